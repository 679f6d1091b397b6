// The copy with which Undo brings a removed row back.
import assert from "node:assert/strict";
import { test } from "node:test";
import { SchemaFactory, SharedMap, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { copierOf } from "./node_modules/thalweg/forms/model/sources.js";

const sf = new SchemaFactory("orders");
class Part extends sf.object("Part", { code: sf.string }) {}
class Item extends sf.object("Item", { id: sf.identifier, parts: sf.array(Part), spare: sf.optional(Part), prices: sf.map(sf.number), link: sf.handle }) {}
const VIEW = new TreeViewConfiguration({ schema: sf.array(Item) });
const contentOf = ({ id, parts, spare, prices, link }) => [id, parts.map(({ code }) => code), spare, [...prices], link.url];

for (const declared of [true, false]) {
    test(`a copy has all content of a row, with the ${declared ? "page's" : "stored"} schema`, async (t) => {
        const service = ThalwegClient.inMemory();
        const schema = { initialObjects: { tree: SharedTree, extras: SharedMap } };
        const initialize = ({ tree, extras }) => tree.viewWith(VIEW).initialize([{ parts: [{ code: "M8" }], prices: { net: 3 }, link: extras.handle }]);
        const containers = [await service.client("Ada").open("order", schema, { initialize }), await service.client("Bob").open("order", schema)];
        t.after(() => Promise.all(containers.map((each) => each.close())));
        const { tree } = containers[1].initialObjects;
        const rows = (declared ? tree.viewWith(VIEW) : tree.view()).root;
        const [before, copy] = [contentOf(rows[0]), copierOf(rows[0])];
        rows.removeAt(0);
        rows.insertAt(0, copy());
        assert.deepEqual(contentOf(rows[0]), before);
    });
}
