// The scenario of read-strings.test.mjs here and in e2e/forms: a page shows many strings without building their merge trees.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { queryObjects } from "node:v8";

const CARDS = 500;

/**
 * Reads a part of each string, which builds its merge tree if it has none, and returns the new live objects per string.
 * Bytes would not do: the size of the heap varies between runs by a third of what all the trees take.
 */
function objectsAddedByReading(container, handles) {
    const strings = handles.map((handle) => container.resolve(handle).object);
    const before = queryObjects(Object);
    strings.forEach((string) => string.getText(0, 1));
    return (queryObjects(Object) - before) / strings.length;
}

async function until(condition) {
    for (const deadline = Date.now() + 60_000; !condition(); await sleep(5)) {
        assert.ok(Date.now() < deadline, String(condition));
    }
}

/** @param show renders the status of a document and the strings of some handles, and returns a function that reads their texts */
export async function showsStringsWithoutMergeTrees({ SharedMap, SharedString, ThalwegClient }, show) {
    const [service, schema] = [ThalwegClient.inMemory(), { initialObjects: { root: SharedMap } }];
    try {
        const ben = await service.client("Ben").createContainer(schema);
        const strings = Array.from({ length: CARDS }, () => ben.create(SharedString));
        strings.forEach((string, index) => string.insertText(0, `card ${index}`));
        const handles = strings.map((string) => string.handle);
        ben.initialObjects.root.set("cards", handles);
        const id = await ben.attach();
        const ada = await service.client("Ada").open(id, schema, { undoAll: true });
        const withoutPage = await service.client("Ada").open(id, schema, { undoAll: true });
        let changes = 0;
        ada.on("changed", () => changes++);
        const shown = show(ada, handles);
        await until(() => shown().at(-1) === `card ${CARDS - 1}`);

        strings[0].insertText(0, "Ben's ");
        await until(() => shown()[0] === "Ben's card 0" && changes === 1);
        ada.resolve(handles[1]).object.removeText(0, 5);
        await until(() => shown()[1] === "1");
        assert.ok(ada.undo());
        await until(() => shown()[1] === "card 1");
        await service.settled();

        const perTree = objectsAddedByReading(withoutPage, handles);
        assert.ok(perTree > 10, `without a page, each string has grown by only ${perTree} objects`);
        const added = objectsAddedByReading(ada, handles);
        assert.ok(added > 0.9 * perTree, `each string has grown by only ${added} objects, but a merge tree has ${perTree}`);
    } finally {
        service.close();
    }
}
