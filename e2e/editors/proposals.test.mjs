// What the bound controls of each kind do with a proposed value. ThreadsElementIT tests the element.
import assert from "node:assert/strict";
import { test } from "node:test";
import { JSDOM } from "jsdom";
import { SchemaFactory, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { bindForm } from "thalweg/forms";
import { SingleField } from "./node_modules/thalweg/forms/field/single.js";
import { editedBy } from "./node_modules/thalweg/internal/adapters.js";

const sf = new SchemaFactory("orders");
const text = sf.optional(sf.string);
class Address extends sf.object("Address", { city: sf.string }) {}
class Order extends sf.object("Order", {
    fee: text, due: text, at: text, size: text, state: text, urgent: sf.boolean, tags: sf.array(sf.string), address: sf.optional(Address),
}) {
    static formats = { fee: "decimal", due: "date", at: "instant", state: ["OPEN", "DONE"] };
}
const VIEW = new TreeViewConfiguration({ schema: Order, initial: { fee: "1.50", urgent: false, tags: ["a"] } });
const HTML = `<form lang="de"><input name="fee"><input name="due" type="date"><input name="at" type="datetime-local"><select name="state"></select>
    <label><input name="size" type="radio" value="S">Small</label><input name="size" type="radio" value="L" disabled><input name="urgent" type="checkbox">
    <input name="tags" type="checkbox" value="a"><input name="tags" type="checkbox" value="b"><input name="address.city"></form>`;

/* The field, its value, a value that it takes, how a form shows that, and those that it refuses. */
const CASES = [
    ["fee", "1.50", "12.50", "12,50", "12,50", "dear", 12.5],
    ["fee", "12.50", null, "", ""],
    ["due", null, "2030-02-28", "2030-02-28", "2030-02-30", "soon"],
    ["state", null, "DONE", "DONE", "LOST"],
    ["urgent", false, true, true, "true", null],
    ["tags", ["a"], ["b"], "b", "b", [1]],
    ["address.city", null, "Porto", "Porto", 7, true, ["Porto"]],
];

for (const isComponent of [false, true]) {
    test(isComponent ? "components" : "controls", async (t) => {
        const [service, { window }] = [ThalwegClient.inMemory(), new JSDOM(HTML, { url: "http://localhost" })];
        t.after(() => (service.close(), window.close()));
        const { document, MutationObserver, AbortController } = window;
        Object.assign(globalThis, { document, MutationObserver, AbortController });
        const container = await service.client("ada").open("order", { initialObjects: { order: SharedTree } });
        const value = container.initialObjects.order.viewWith(VIEW).root;
        for (const control of isComponent ? document.forms[0].elements : []) {
            const field = new SingleField({ container, value, name: control.name });
            field.store.subscribe(() => {});
            field.controlRef(control);
        }
        if (!isComponent) {
            bindForm(document.forms[0], { container, value });
        }
        let changes = 0;
        const changed = () => changes++;
        const offer = (name, from, to) => editedBy.get(document.querySelector(`[name="${name}"]`)).offer({ from, to }, changed);

        for (const [name, from, to, shown, ...refused] of CASES) {
            assert.deepEqual(refused.map((each) => offer(name, from, each).obstacle), refused.map(() => "invalid"), name);
            assert.ok(isComponent || offer(name, from, to).to === shown, name);
            changes = 0;
            assert.equal(offer(name, from, to).apply(), true, name);
            const stored = name.split(".").reduce((node, key) => node[key], value);
            assert.deepEqual([Array.isArray(stored) ? [...stored] : stored ?? null, changes], [to, 1], name);
            assert.deepEqual([offer(name, from, to).obstacle, offer(name, from, to).apply()], ["stale", false], name);
        }
        assert.equal(offer("at", null, "2030-05-01T10:00:00Z").apply(), true);
        assert.equal(Date.parse(value.at), Date.parse("2030-05-01T10:00:00Z"));
        assert.equal(offer("size", null, { type: "__fluid_handle__", url: "/" }), undefined);
        if (!isComponent) {
            assert.deepEqual([offer("size", null, "S").to, offer("size", null, "L").obstacle], ["Small", "invalid"]);
        }
    });
}
