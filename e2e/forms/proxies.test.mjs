// The objects of the package in the state of Vue, Pinia, MobX and Svelte, and behind a proxy that wraps everything.
// usage: node --preserve-symlinks proxies.test.mjs
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { observable } from "mobx";
import { createPinia, defineStore } from "pinia";
import { proxy as svelteState } from "svelte/internal/client";
import { Comments } from "thalweg/comments";
import { SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, Tree, TreeViewConfiguration } from "thalweg/app";
import { TextDocument } from "thalweg/local";
import { reactive } from "vue";

const sf = new SchemaFactory("proxies");
class Plant extends sf.object("Plant", { name: sf.string, tags: sf.map(sf.number) }) {}
const configuration = new TreeViewConfiguration({ schema: sf.array(Plant) });
const schema = { initialObjects: { beds: SharedMap, plants: SharedTree, diary: SharedString, comments: SharedMap } };
const service = ThalwegClient.inMemory();
after(() => service.close());

async function open(id, user) {
    const container = await service.client(user).open(id, schema, { initialize({ plants, diary }) {
        plants.viewWith(configuration).initialize([{ name: "fern", tags: {} }]);
        diary.insertText(0, "rain");
    } });
    const plants = container.initialObjects.plants.viewWith(configuration).root;
    const comments = new Comments({ container, text: container.initialObjects.diary, user: { id: user, name: user } });
    return { container, plants, first: plants[0], comments, local: new TextDocument(user) };
}

const piniaState = (state) => defineStore("garden", { state: () => state })(createPinia());

for (const [library, wrap] of Object.entries({ vue: reactive, pinia: piniaState, mobx: observable, svelte: svelteState })) {
    test(`edits through the state of ${library} are sent`, async () => {
        const raw = await open(library, "Ada");
        const bob = await open(library, "Bob");
        const state = wrap({ ...raw });
        Object.keys(raw).forEach((name) => assert.ok(state[name] === raw[name], name));

        state.container.initialObjects.beds.set("north", 2);
        state.first.tags.set("height", 40);
        state.plants.push({ name: "moss", tags: {} });
        state.comments.add({ from: 0, to: 4 }, "Again?");
        await state.container.synced();
        await service.settled();

        assert.equal(bob.container.initialObjects.beds.get("north"), 2);
        assert.equal(JSON.stringify(bob.plants), JSON.stringify([{ name: "fern", tags: { height: 40 } }, { name: "moss", tags: {} }]));
        assert.equal(bob.comments.threads().length, 1);
    });
}

test("a patch in Pinia replaces objects instead of editing them", async () => {
    const [one, other] = [await open("one", "Ada"), await open("other", "Ada")];
    other.first.name = "ivy";
    const store = piniaState({ ...one });
    store.$patch({ ...other });
    Object.keys(other).forEach((name) => assert.ok(store[name] === other[name], name));
    assert.deepEqual([one.first.name, one.container.id], ["fern", "one"]);
});

test("behind any other deep proxy, nodes work and other objects say why they do not", async () => {
    const deep = (value) => (typeof value === "object" && value !== null
        ? new Proxy(value, { get: (target, name, receiver) => deep(Reflect.get(target, name, receiver)) }) : value);
    const raw = await open("deep", "Ada");
    const state = deep({ ...raw, beds: raw.container.initialObjects.beds });

    state.plants[0].name = "reed";
    state.plants.push({ name: "moss", tags: {} });
    assert.equal(Tree.parent(state.first), raw.plants);
    await raw.container.synced();
    assert.deepEqual((await open("deep", "Bob")).plants.map(({ name }) => name), ["reed", "moss"]);

    for (const use of [() => state.container.initialObjects, () => state.beds.set("south", 1), () => state.local.insert(0, "x")]) {
        assert.throws(use, { code: "argument", message: /cannot be used through a deep proxy/ });
    }
    assert.deepEqual([raw.container.initialObjects.beds.size, raw.local.length], [0, 0]);
});
