// usage: node --preserve-symlinks read-strings.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import { Window } from "happy-dom";
import { createElement as h } from "react";
import * as thalweg from "thalweg/full";
import { useStatus, useStructure, useValue } from "thalweg/react";
import { structureStore } from "thalweg/stores";
import { showsStringsWithoutMergeTrees } from "./read-strings.mjs";

const dom = new Window();
Object.assign(globalThis, { window: dom, document: dom.document });
globalThis.navigator ??= dom.navigator;
const { createRoot } = await import("react-dom/client");

function Card({ container, handle }) {
    return h("p", null, useValue(useStructure(container, handle, thalweg.SharedString), (string) => string.getText()));
}

function Status({ container }) {
    return useStatus(container).connectionState;
}

test("React shows strings without building their merge trees", async () => {
    const element = dom.document.createElement("div");
    const root = createRoot(element);
    await showsStringsWithoutMergeTrees(thalweg, (container, handles) => {
        root.render([h(Status, { key: "status", container }), handles.map((handle) => h(Card, { key: handle.url, container, handle }))]);
        return () => [...element.children].map((card) => card.textContent);
    }).finally(() => root.unmount());
});

test("only the store of a missing structure listens to the document", async (t) => {
    const [service, schema] = [thalweg.ThalwegClient.inMemory(), { initialObjects: { root: thalweg.SharedMap } }];
    t.after(() => service.close());
    const [ada, ben] = [await service.client("Ada").open("late", schema), await service.client("Ben").open("late", schema)];
    const [own, late] = [ada, ben].map((author) => structureStore(ada, author.create(thalweg.SharedString).handle, thalweg.SharedString));
    const notified = [];
    own.subscribe(() => notified.push("own"));
    late.subscribe(() => notified.push("late"));
    assert.equal(late.get(), undefined);
    await service.settled();
    assert.deepEqual([...new Set(notified)], ["late"]);
    assert.ok(late.get());
});
