// The page of VersionsIT.
import { addElements, openOrder } from "./order-page.mjs";

await openOrder();
await addElements();
window.colorOf = (await import("thalweg/elements")).colorOf;

/** Makes random edits of the lines as Bob, and returns the texts of the differences that they lead to. */
window.editAtRandom = async (seed) => {
    const { order: { lines }, container } = window.bob;
    const random = (bound) => (seed = seed * 48271 % 2147483647) % bound;
    const read = () => new Map(lines.map(({ article, count }) => [article, count]));
    const before = read();
    for (let step = random(12); step >= 0; step--) {
        const [choice, index] = [lines.length === 0 ? 0 : random(5), random(lines.length || 1)];
        if (choice <= 1 && lines.length < 3) {
            lines.insertAt(index, { article: `tool ${seed}`, count: random(4) });
        } else if (choice === 2) {
            lines.removeAt(index);
        } else if (choice === 3) {
            lines.moveToEnd(index);
        } else {
            lines[index].count = random(4);
        }
        await container.synced();
    }
    const after = read();
    const kept = (one, other) => [...one.keys()].filter((article) => other.has(article)).join();
    return [
        ...[...before.keys()].filter((article) => !after.has(article)).map((article) => `Lines Removed: “${article}”`),
        ...[...after].flatMap(([article, count]) => (!before.has(article) ? [`Lines Added: “${article}”`, `Quantity of “${article}” Added: ${count}`]
            : before.get(article) === count ? [] : `Quantity of “${article}” Removed: ${before.get(article)} Added: ${count}`)),
        ...kept(before, after) === kept(after, before) ? [] : ["Lines The order has changed"],
    ].sort();
};

window.differences = () => [...document.querySelectorAll(".thalweg-difference")].map((each) => each.innerText.replaceAll(/\s+/g, " ").trim());
