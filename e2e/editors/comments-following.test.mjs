// Replays the edits of a text for an internal thread. FollowingTest shares the vectors, and describes them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Follower } from "./node_modules/thalweg/comments/follower.js";
import { Anchor } from "./node_modules/thalweg/comments/following.js";
import { replay } from "./node_modules/thalweg/comments/replay.js";
import { Neighbours, surroundingsAt } from "./node_modules/thalweg/comments/surroundings.js";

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

test("replacing a word under each thread looks for lost words only near each replacement", (t) => {
    const line = "The tenant waters the garden.\n";
    const follower = new Follower([{ insert: line.repeat(300) }]);
    const anchors = Array.from({ length: 300 }, (_, i) =>
        Object.assign(new Anchor(`t${i}`, { quote: "tenant waters the" }), { from: i * line.length + 4, to: i * line.length + 21, gone: false }));
    const { mock } = t.mock.method(Anchor.prototype, "recover");
    anchors.forEach((_, i) => follower.follow(anchors, [{ retain: i * line.length + 4 }, { insert: "lessor" }, { delete: 6 }]));
    assert.ok(mock.callCount() < 3 * anchors.length, `${mock.callCount()} searches`);
    assert.ok(anchors.every(({ from, to }) => follower.characters.slice(from, to) === "lessor waters the"));
});

test("replacing the whole words of each thread, and taking that back, reads the text a few times for each", (t) => {
    const lines = Array.from({ length: 300 }, (_, i) => `The tenant of flat ${100 + i} waters the garden.\n`);
    const follower = new Follower([{ insert: lines.join("") }]);
    const ranges = lines.map((line, i) => ({ from: i * line.length + 4, to: i * line.length + 10 }));
    const anchors = ranges.map((range, i) =>
        Object.assign(new Anchor(`t${i}`, { quote: "tenant", around: surroundingsAt(follower.characters, range) }), range, { gone: false }));
    const { mock } = t.mock.method(follower.characters, "slice");
    ranges.forEach(({ from }) => follower.follow(anchors, [{ retain: from }, { insert: "lessor" }, { delete: 6 }]));
    assert.ok(anchors.every(({ gone }) => gone));
    ranges.forEach(({ from }) => follower.follow(anchors, [{ retain: from }, { insert: "tenant" }, { delete: 6 }]));
    assert.deepEqual(anchors.map(({ from, to }) => ({ from, to })), ranges);
    assert.ok(mock.callCount() < 50 * anchors.length, `${mock.callCount()} reads`);
});

for (const [change, others] of [["deleted", ""], ["replaced", "lessor"]]) {
    test(`one undo of words that were ${change} in equal lines takes each thread to its own line, without comparing all lines`, (t) => {
        const line = "The tenant waters the garden.\n";
        const follower = new Follower([{ insert: line.repeat(300) }]);
        const ranges = Array.from({ length: 300 }, (_, i) => ({ from: i * line.length + 4, to: i * line.length + 10 }));
        const anchors = ranges.map((range, i) => Object.assign(new Anchor(`t${i}`, { quote: "tenant" }), range, { gone: false }));
        const inEachLine = (before, after) => ranges.flatMap(() =>
            [{ retain: 4 }, after && { insert: after }, before && { delete: before.length }, { retain: line.length - 10 }].filter(Boolean));
        follower.follow(anchors, inEachLine("tenant", others));
        const { mock } = t.mock.method(Neighbours.prototype, "identify");
        follower.follow(anchors, inEachLine(others, "tenant"));
        assert.deepEqual(anchors.map(({ from, to }) => ({ from, to })), ranges);
        assert.ok(mock.callCount() < 5 * anchors.length, `${mock.callCount()} comparisons`);
    });
}
