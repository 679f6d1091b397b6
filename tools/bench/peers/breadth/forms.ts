// A shared form with n rows, in jsdom. Ada's page shows it, and Bob edits without one.

import assert from "node:assert/strict";
import { SchemaFactory, SharedTree, TreeViewConfiguration } from "thalweg/full";
import { feature, range } from "./feature.js";
import { inThalweg } from "./pairs.js";

const FORM = `<input name="title">
<ul data-rows="items">
  <template><li><input name="article"><input name="amount" inputmode="decimal"><button type="button" data-remove>Remove</button></li></template>
</ul>`;

const factory = new SchemaFactory("forms");
class Item extends factory.object("Item", { article: factory.string, amount: factory.number }) {}
class Order extends factory.object("Order", { title: factory.string, items: factory.array("Items", Item) }) {}
const ORDER = new TreeViewConfiguration({ schema: Order });

/* The processes of the other features neither load jsdom nor find a DOM. */
async function openWindow(): Promise<void> {
    const { JSDOM } = await import("jsdom");
    const { window } = new JSDOM("<!doctype html><body></body>", { pretendToBeVisual: true, url: "http://localhost/" });
    // A listener of jsdom accepts only its own signals and events.
    const replaced = new Set(["AbortController", "Event", "CustomEvent"]);
    for (const name of Object.getOwnPropertyNames(window).filter(
        (each) => replaced.has(each) || !(each in globalThis),
    )) {
        Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
    }
    for (const name of ["addEventListener", "removeEventListener", "dispatchEvent"]) {
        Object.defineProperty(globalThis, name, { value: (window[name] as () => unknown).bind(window) });
    }
    // The fetch of Node.js refuses those signals.
    const { fetch } = globalThis;
    globalThis.fetch = (url, options) => fetch(url, { ...options, signal: null });
}

async function orderForm(n: number) {
    if (!("document" in globalThis)) {
        await openWindow();
    }
    const { bindForm } = await import("thalweg/forms");
    const items = range(n).map((i) => ({ article: `Article ${i}`, amount: i }));
    const pair = await inThalweg(
        { initialObjects: { order: SharedTree } },
        ({ initialObjects }) => {
            const order = initialObjects.order.viewWith(ORDER).root;
            return { order, read: () => order.items.map(({ article }) => article) };
        },
        { initialize: ({ order }) => order.viewWith(ORDER).initialize({ title: "Order", items }) },
    );
    const form = document.body.appendChild(Object.assign(document.createElement("form"), { innerHTML: FORM }));
    let unbind = () => {};
    return {
        pair,
        bind: () => void (unbind = bindForm(form, { value: pair.mine.order, container: pair.ada })),
        unbind: () => unbind(),
        inputs: (name: string) => [...form.querySelectorAll<HTMLInputElement>(`[name=${name}]`)],
        close() {
            unbind();
            form.remove();
            return pair.close();
        },
    };
}

function enter(input: HTMLInputElement, text: string): void {
    input.focus();
    input.value = text;
    input.dispatchEvent(new InputEvent("input", { bubbles: true, inputType: "insertText" }));
    input.dispatchEvent(new Event("change", { bubbles: true }));
    input.blur();
}

export const FORMS = [
    feature("form", 30, { Thalweg: orderForm }, [
        {
            name: "bind n rows",
            run({ bind, inputs }, n) {
                bind();
                assert.equal(inputs("article").length, n);
            },
        },
        {
            name: "enter a value in each row",
            async run({ pair, inputs }, n) {
                inputs("article").forEach((input, i) => enter(input, `Part ${i}`));
                await pair.received();
                assert.deepEqual(
                    pair.read(),
                    range(n).map((i) => `Part ${i}`),
                );
            },
        },
        {
            name: "receive a value for each row",
            async run({ pair, inputs }) {
                await pair.editAsBob(({ order }) => order.items.forEach((item) => void (item.amount = -1)));
                assert(inputs("amount").every(({ value }) => value === "-1"));
            },
        },
        {
            name: "receive n more rows",
            async run({ pair, inputs }, n) {
                await pair.editAsBob(({ order }) =>
                    range(n).forEach((i) => order.items.insertAtEnd({ article: "New", amount: i })),
                );
                assert.equal(inputs("article").length, 2 * n);
            },
        },
        {
            name: "receive the removal of n rows",
            async run({ pair, inputs }, n) {
                await pair.editAsBob(({ order }) => range(n).forEach((i) => order.items.removeAt(i)));
                assert.equal(inputs("article").length, n);
            },
        },
        { name: "end the binding", run: ({ unbind }) => unbind() },
    ]),
];
