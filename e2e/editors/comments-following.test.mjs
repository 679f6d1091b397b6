// Replays the edits of a text for an internal thread. FollowingTest shares the vectors, and describes them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { replay } from "./node_modules/thalweg/comments/replay.js";

for (const { name, text: marked, edits, result } of JSON.parse(readFileSync("../../jvm/src/test/resources/following.json", "utf8"))) {
    test(name, async () => {
        const [before, quote, after] = marked.split(/[[\]]/);
        const place = { point: 0, from: before.length, to: before.length + quote.length };
        let present = before + quote + after;
        const stored = edits.map(([position, count, inserted], index) => {
            const removed = present.slice(position, position + count);
            present = present.slice(0, position) + inserted + present.slice(position + count);
            const changes = [removed && { kind: "remove", before: { text: removed } }, inserted && { kind: "insert", after: { text: inserted } }];
            return { sequenceNumber: index + 1, changes: changes.filter(Boolean).map((change) => ({ ...change, structure: "/text", position })) };
        });

        const threads = { thread: () => ({ comments: [["first", { quote }]] }) };
        const { from, to } = (await replay(threads, "/text", new Map([["note", place]]), stored, present)).get("note");
        assert.equal(`${present.slice(0, from)}[${present.slice(from, to)}]${present.slice(to)}`, result);
    });
}
