// The threads that the pages of earlier releases have written and edited.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import { Comments } from "thalweg/comments";

const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap } };

async function openReleased(t, release) {
    const file = new URL(`../released/data/${release}/editors/threads.json`, import.meta.url);
    const { stored, comments: entries, intervals, shown } = JSON.parse(readFileSync(file, "utf8"));
    const service = ThalwegClient.inMemory();
    t.after(() => service.close());
    const container = await service.client("fay").open("text", SCHEMA);
    const { text, comments: map } = container.initialObjects;
    text.collaborative().apply(stored);
    for (const [key, entry] of Object.entries(entries)) {
        // The path of a text depends on the other parts of its document.
        map.set(key, entry.text?.startsWith("/A/") ? { ...entry, text: text.handle.url } : entry);
    }
    await container.synced();
    return { comments: new Comments({ container, text, user: { id: "fay", name: "Fay" } }), intervals, shown };
}

for (const release of ["58de32c2", "ff267fd4"]) {
    test(`the threads of ${release} are shown on their words, and can be continued`, async (t) => {
        const { comments, intervals, shown } = await openReleased(t, release);
        assert.deepEqual(JSON.parse(JSON.stringify(comments.threads())), shown);
        assert.deepEqual(intervals.map(({ id }) => comments.range(id)), intervals.map(({ start, end }) => ({ from: start, to: end + 1 })));
        comments.reply(shown[0].id, "Still open?");
        assert.deepEqual(comments.thread(shown[0].id).comments.map(({ body }) => body),
            [...shown[0].comments.map(({ body }) => body), "Still open?"]);
    });
}
