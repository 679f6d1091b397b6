// Where the margin of thalweg-threads puts its cards.
import assert from "node:assert/strict";
import { test } from "node:test";
import { arrange, GAP } from "./node_modules/thalweg/elements/threads/stacking.js";

const FRAME = { origin: -5000, top: 0, bottom: 800, start: 60, folded: 30 };
const box = (wanted, least = 30) => ({ wanted, height: 100, least });
const extents = (slots) => slots.map(({ top, height }) => [top, height]);

test("cards with room are level with their words, also next to the window", () => {
    assert.deepEqual(extents(arrange([-300, 100, 400, 900].map((top) => box(top)), undefined, FRAME)), [[-300, 100], [100, 100], [400, 100], [900, 100]]);
});

test("the neighbours of the selected card make room", () => {
    const boxes = [box(300), box(300, 100), box(300)];
    assert.deepEqual(extents(arrange(boxes, boxes[1], FRAME)), [[200 - GAP, 100], [300, 100], [400 + GAP, 100]]);
});

test("a crowd folds, and a card that is alone does not", () => {
    const slots = arrange([...Array.from({ length: 8 }, () => box(100)), box(600)], undefined, FRAME);
    assert.deepEqual([slots.length, slots[0].height, extents(slots).at(-1)], [9, 30, [600, 100]]);
});

test("each card of the window is placed or counted, and nothing overlaps", () => {
    for (let count = 1; count <= 40; count++) {
        for (let chosen = -1; chosen < count; chosen++) {
            const boxes = Array.from({ length: count }, (_, i) => box(200 + i * (count % 11), i === chosen ? 100 : 30));
            const slots = arrange(boxes, boxes[chosen], FRAME).sort((one, other) => one.top - other.top);
            const name = `card ${chosen} of ${count}`;
            assert.equal(slots.reduce((sum, slot) => sum + (slot.count ?? 1), 0), count, name);
            assert.ok(slots.every(({ top, height }, i) => top >= FRAME.start - 1 && top + height <= (slots[i + 1]?.top ?? FRAME.bottom)), name);
            assert.equal(slots.find((slot) => slot.box === boxes[chosen])?.top, boxes[chosen]?.wanted, name);
            const first = boxes.indexOf(slots[0].box);
            assert.deepEqual(slots.map((slot) => boxes.indexOf(slot.box)), slots.map((_, i) => first + i), name);
        }
    }
});
