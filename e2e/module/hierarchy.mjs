// Three users move, add and remove pages and undo that, with the functions of the manual and often without a connection.
// usage: node hierarchy.mjs, in a folder with the package thalweg
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [, program] = /```js program\n(.*?)```/s.exec(readFileSync(new URL("../../docs/data/hierarchy.md", import.meta.url), "utf8"));
writeFileSync("outline.mjs", `${program}\nexport { ancestors, move, pagesOf, parentsOf, SharedTree, ThalwegClient };`);
const { ancestors, move, pagesOf, parentsOf, SharedTree, ThalwegClient } = await import(pathToFileURL(resolve("outline.mjs")));

/* Returns the ids that a user reaches from the top level. */
const reached = (parents, parent) => [...parents].flatMap(([id, own]) => (own === parent ? [id, ...reached(parents, id)] : []));

let cycles = 0;
for (let seed = 1; seed <= 10; seed++) {
    let state = seed;
    const random = (bound) => (state = state * 48_271 % 2_147_483_647) % bound;
    const service = ThalwegClient.inMemory();
    const users = [];
    for (const name of ["Ada", "Bob", "Cy"]) {
        const document = await service.client(name).open("wiki", { initialObjects: { outline: SharedTree } });
        users.push({ document, pages: pagesOf(document.initialObjects) });
    }
    const kept = ["a", "b", "c", "d", "e"];
    users[0].pages.insertAtEnd(...kept.map((id) => ({ id, title: id })));
    await service.settled();
    for (let round = 0; round < 8; round++) {
        users.forEach(({ document }) => document.disconnect());
        for (let step = 0; step < 6; step++) {
            const { document, pages } = users[random(3)];
            const [index, parent] = [random(pages.length), pages[random(pages.length + 1)]];
            const [page, before] = [pages[index], parentsOf(pages)];
            if (random(5) === 0) {
                pages.insertAtEnd({ title: "added", parent: parent?.id });
            } else if (page.title === "added" && random(2) === 0) {
                pages.removeAt(index);
            } else if (parent === page || ancestors(before, parent?.id).has(page.id)) {
                assert.throws(() => move(pages, page, parent), RangeError);
            } else {
                move(pages, page, parent);
                assert.deepEqual(parentsOf(pages), before.set(page.id, parent?.id), `seed ${seed}: only that page has moved`);
                await Promise.resolve();
                if (random(6) === 0) {
                    document.undo();
                }
            }
            await Promise.resolve();
        }
        users.forEach(({ document }) => document.connect());
        await service.settled();
        const [{ pages }] = users;
        const parents = parentsOf(pages);
        cycles += pages.filter(({ id, parent }) => parents.has(parent) && parents.get(id) === undefined).length;
        users.forEach((user) => assert.deepEqual([...parentsOf(user.pages)], [...parents], `seed ${seed}`));
        assert.deepEqual(reached(parents).toSorted(), pages.map(({ id }) => id).toSorted(), `seed ${seed}`);
        assert.ok(kept.every((id) => parents.has(id)), `seed ${seed}`);
    }
    await service.close();
}
assert.ok(cycles > 0, "no moves have crossed");
