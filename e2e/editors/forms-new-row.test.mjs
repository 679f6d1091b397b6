// Collecting a new row with each kind of control. CustomersSampleIT tests rejections, in a browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { JSDOM } from "jsdom";
import { SchemaFactory, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { bindForm } from "thalweg/forms";
import { statusStore } from "thalweg/stores";

const sf = new SchemaFactory("orders");
class Address extends sf.object("Address", { city: sf.string }) {}
class Part extends sf.object("Part", { code: sf.string }) {}
class Item extends sf.object("Item", {
    id: sf.identifier, name: sf.string, count: sf.number, unit: sf.string, size: sf.string, state: sf.string, urgent: sf.boolean,
    address: sf.optional(Address), parts: sf.array(Part),
}) {
    static formats = { count: "integer", state: ["OPEN", "DONE"] };
}
class Order extends sf.object("Order", { name: sf.string, items: sf.array(Item) }) {}
const VIEW = new TreeViewConfiguration({ schema: Order, initial: { name: "Order", items: [] } });
const HTML = `<form><input name="name"><button type="button" data-set="name" value="Sent"></button>
    <ul data-rows="items"><template><li>
        <ul data-rows="parts"><template><li></li></template></ul>
        <p data-new-row="parts"><input name="code"><button type="button" data-add="parts"></button></p>
    </li></template></ul>
    <div data-new-row="items"><input name="name" required><input name="count" value="1"><select name="state"></select>
        <input name="size" type="radio" value="S"><input name="size" type="radio" value="L"><input name="urgent" type="checkbox">
        <input name="address.city"><button type="button" data-add="items"></button></div></form>`;

const find = (selector) => globalThis.document.querySelector(selector);
const errors = () => Array.from(globalThis.document.querySelectorAll(".thalweg-error"), ({ textContent }) => textContent);

function type(name, value) {
    Object.assign(find(`[data-new-row] [name="${name}"]`), { value })
        .dispatchEvent(new globalThis.document.defaultView.Event("input", { bubbles: true }));
}

function addItem(name) {
    type("name", name);
    find("[value=L]").click();
    find("[data-add=items]").click();
}

async function open(t) {
    const [service, { window }] = [ThalwegClient.inMemory(), new JSDOM(HTML, { url: "http://localhost" })];
    t.after(() => (service.close(), window.close()));
    const { document, MutationObserver, AbortController } = window;
    Object.assign(globalThis, { document, MutationObserver, AbortController });
    const container = await service.client("ada").open("order", { initialObjects: { order: SharedTree } });
    const order = container.initialObjects.order.viewWith(VIEW).root;
    const editable = () => order.name !== "Sent";
    bindForm(document.forms[0], { container, value: order, editable, newRow: (list) => (list === "items" ? { unit: "kg" } : undefined) });
    return { container, order };
}

test("a row is added only when all its values are valid", async (t) => {
    const { order } = await open(t);
    type("name", "Sand");
    type("count", "1.5");
    find("[data-add=items]").click();
    assert.deepEqual([order.items.length, ...errors()], [0, "Enter a whole number.", "Enter a value."]);
    type("count", "3");
    type("state", "DONE");
    type("address.city", "Porto");
    find("[name=urgent]").click();
    addItem("Sand");
    addItem("Lime");
    assert.deepEqual(Array.from(order.items, (item) => [item.name, item.count, item.unit, item.size, item.state, item.urgent, item.address?.city]),
        [["Sand", 3, "kg", "L", "DONE", true, "Porto"], ["Lime", 1, "kg", "L", "OPEN", false, undefined]]);
    assert.deepEqual([order.name, ...errors()], ["Order"]);
    assert.notEqual(order.items[0].id, order.items[1].id);
});

test("its empty controls do not block the form, and follow the rights of their list", async (t) => {
    const { container, order } = await open(t);
    await container.synced();
    find("[data-set]").click();
    await container.synced();
    assert.equal(order.name, "Sent");
    assert.equal(find("[name=count]").disabled, true);
});

test("its values are returned when the parent row is removed", async (t) => {
    const { container, order } = await open(t);
    addItem("Sand");
    type("code", "A1");
    find("[data-add=parts]").click();
    assert.equal(order.items[0].parts[0].code, "A1");
    type("code", "B2");
    order.items.removeAt(0);
    assert.deepEqual(statusStore(container).get().returnedValues.map(({ text }) => text), ["B2"]);
});

test("without newRow, a double click on Add appends one empty row", async (t) => {
    class Stop extends sf.object("Stop", { id: sf.identifier, place: sf.optional(sf.string), done: sf.boolean, parts: sf.array(Part) }) {}
    class Tour extends sf.object("Tour", { stops: sf.array(Stop) }) {}
    await open(t);
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const container = await service.client("ada").open("tour", { initialObjects: { tour: SharedTree } });
    const tour = container.initialObjects.tour.viewWith(new TreeViewConfiguration({ schema: Tour, initial: { stops: [] } })).root;
    const { body, defaultView } = globalThis.document;
    body.insertAdjacentHTML("beforeend", `<form id="tour"><ul data-rows="stops"><template><li><input name="place"></li></template></ul>
        <button type="button" data-add="stops"></button></form>`);
    bindForm(find("#tour"), { container, value: tour });
    for (const detail of [1, 2]) {
        find("[data-add=stops]").dispatchEvent(new defaultView.MouseEvent("click", { bubbles: true, detail }));
    }
    assert.deepEqual(Array.from(tour.stops, ({ place, done, parts }) => [place, done, parts.length]), [[undefined, false, 0]]);
    assert.equal(globalThis.document.activeElement.name, "place");
});
