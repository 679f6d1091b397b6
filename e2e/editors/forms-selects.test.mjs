// The warning about a select that cannot store any of its options in a number.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { JSDOM } from "jsdom";
import { SchemaFactory, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { bindForm } from "thalweg/forms";

const sf = new SchemaFactory("shop");
class Product extends sf.object("Product", {
    category: sf.optional(sf.number), labels: sf.array(sf.number), supplier: sf.string, price: sf.string, colour: sf.string, active: sf.boolean,
}) {}
const configuration = new TreeViewConfiguration({ schema: Product });
const select = (name, values, attributes = "") =>
    `<select name="${name}" ${attributes}>${values.map((value) => `<option value="${value}">Label</option>`).join("")}</select>`;

/** Binds a form, and returns it with a function that returns the warnings so far. */
async function bind(t, html) {
    const service = ThalwegClient.inMemory();
    const initialize = ({ form }) => form.viewWith(configuration).initialize({ labels: [], supplier: "7", price: "1.50", colour: "red", active: true });
    const container = await service.client("Ada").open("product", { initialObjects: { form: SharedTree } }, { initialize });
    const { window } = new JSDOM(`<form>${html}</form>`, { url: "http://localhost" });
    const { document, MutationObserver, AbortController } = window;
    Object.assign(globalThis, { document, MutationObserver, AbortController });
    const warn = t.mock.method(console, "warn", () => {});
    const value = container.initialObjects.form.viewWith(configuration).root;
    const unbind = bindForm(document.forms[0], { container, value, formats: { supplier: "integer", price: "decimal" } });
    t.after(async () => {
        unbind();
        await container.close();
        await service.close();
        window.close();
    });
    const warnings = async () => {
        // The form notices a mutation in a microtask, and warns in the next task.
        await setTimeout().then(() => setTimeout());
        return warn.mock.calls.map((call) => call.arguments[0]);
    };
    return { form: document.forms[0], warnings };
}

for (const [name, attributes] of [["category"], ["labels", "multiple"], ["supplier"], ["price"]]) {
    test(`names as the values of ${name} cause one warning`, async (t) => {
        const { form, warnings } = await bind(t, select(name, ["", "Pumps", "Zone 2"], attributes));
        await warnings();
        form.insertAdjacentHTML("beforeend", select("colour", ["red"]));
        assert.deepEqual(await warnings(), [`Thalweg does not save the control "${name}", because its field is a number, `
            + "but none of its options has a number as its value. If that is intended, add data-unbound."]);
    });
}

test("selects that can store an option cause none", async (t) => {
    const { warnings } = await bind(t, select("category", ["none", "3"]) + select("price", ["1,5"]) + select("colour", ["red"])
        + select("active", ["yes", "no"]) + select("supplier", ["Acme"], "data-unbound"));
    assert.deepEqual(await warnings(), []);
});

test("options that arrive later are checked then", async (t) => {
    const { form, warnings } = await bind(t, select("category", [""]));
    assert.deepEqual(await warnings(), []);
    form.elements.category.insertAdjacentHTML("beforeend", "<option>Pumps</option>");
    assert.equal((await warnings()).length, 1);
});
