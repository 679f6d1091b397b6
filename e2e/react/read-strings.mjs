// The scenario of read-strings.test.mjs here and in e2e/forms: a page shows many strings without building their merge trees.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

const CARDS = 500;
/** A merge tree takes about 4,000. */
const MIN_BYTES_PER_TREE = 2_000;

setFlagsFromString("--expose-gc");
const gc = runInNewContext("gc");

function heap() {
    gc();
    return process.memoryUsage().heapUsed;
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
        const ada = await service.client("Ada").open(await ben.attach(), schema, { undoAll: true });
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

        // Reading a part of a string builds its merge tree, unless the page has done so.
        const before = heap();
        handles.forEach((handle) => ada.resolve(handle).object.getText(0, 1));
        const bytes = (heap() - before) / CARDS;
        assert.ok(bytes > MIN_BYTES_PER_TREE, `each string has grown by only ${bytes} bytes`);
    } finally {
        service.close();
    }
}
