// Checks the interface CollaborativeText on both kinds of text, through a service. Prints each kind that works.
// usage: node collaborative.mjs MODULE URL FOLDER
import assert from "node:assert/strict";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [module, url, folder] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(module)));
const local = await import(pathToFileURL(resolve(module, "../thalweg-local.js")));
const id = `editors-${Date.now()}`;
const options = (from, name) => ({ url, tokenProvider: new from.InsecureTokenProvider("12345", name) });

async function until(what, met) {
    const limit = Date.now() + 20_000;
    while (!met()) {
        assert.ok(Date.now() < limit, `timeout: ${what}`);
        await sleep(5);
    }
}

async function openString(name) {
    const document = await new full.ThalwegClient(options(full, name)).open(id, { initialObjects: { text: full.SharedString } });
    const { text } = document.initialObjects;
    return { text, prepend: (word) => text.insertText(0, word), synced: () => document.synced(), close: () => document.close() };
}

async function openLocal(name, store) {
    const { text, session } = await local.openText(id, { ...options(local, name), store });
    return { text, session, prepend: (word) => text.insert(0, word), synced: () => session.synced(), close: () => session.close() };
}

const plain = (text) => text.contents().map((edit) => edit.insert).join("");

async function check(open) {
    const clients = [await open("Ada"), await open("Bob")];
    const [ada, bob] = clients.map(({ text }) => text.collaborative());
    assert.equal(clients[0].text.collaborative(), ada);
    const [hers, his] = [[], []];
    ada.on("changed", (event) => hers.push(event));
    bob.on("changed", (event) => his.push(event));
    const editor = { name: "editor" };
    const undo = ada.undoManager([editor]);

    clients[0].prepend("ferry");
    assert.deepEqual(hers.pop(), { type: "changed", edits: [{ insert: "ferry" }], local: true });
    await until("the first edit", () => his.pop());
    const edits = [{ insert: "\uFFFC", attributes: { $block: "heading" } }, { retain: 5, attributes: { bold: true } }, { insert: "\n" }];
    ada.apply(edits, { origin: editor });
    const cursor = ada.cursor(7);
    assert.equal(bob.position(cursor), undefined);
    assert.deepEqual(hers, [{ type: "changed", edits, local: true, origin: editor }]);
    assert.equal(hers[0].origin, editor);
    await until("the second edit", () => his.length > 0);
    assert.deepEqual(his, [{ type: "changed", edits, local: false }]);
    assert.deepEqual([bob.length, bob.readOnly, bob.position(cursor)], [7, false, 7]);
    assert.deepEqual(bob.contents(4, 7), [{ insert: "ry", attributes: { bold: true } }, { insert: "\n" }]);

    for (const invalid of [{ delete: 8 }, { retain: 0.5 }, { insert: 1 }, { insert: "x", delete: 1 }, { insert: "x", attributes: 1 }, null]) {
        assert.throws(() => ada.apply([{ insert: "x" }, invalid]), { code: "argument" });
    }
    assert.throws(() => ada.undoManager([editor]), { code: "state" });
    assert.equal(ada.length, 7);

    const release = bob.holdRemote();
    ada.apply([{ retain: 1 }, { insert: "last " }], { origin: "paste" });
    await clients[0].synced();
    // The service has sent Ada's edit to Bob before it acknowledged it, and passes on his next one later.
    bob.apply([{ retain: 6 }, { insert: "!" }]);
    await until("the edit during the hold", () => plain(ada).includes("!"));
    assert.equal(plain(bob), "\uFFFCferry!\n");
    release();
    await until("the held edit", () => plain(bob) === "\uFFFClast ferry!\n");

    assert.ok(undo.undo());
    assert.equal(hers.at(-1).origin, undo);
    assert.deepEqual([undo.canUndo, undo.canRedo], [false, true]);
    await until("the undo", () => plain(bob) === "last ferry!");
    assert.deepEqual(bob.contents(), [{ insert: "last ferry!" }]);
    undo.close();
    await Promise.all(clients.map((client) => client.close()));
}

await check(openString);
console.log("SharedString");
await check((name) => openLocal(name, join(folder, name)));
console.log("TextDocument");

// A text that is closed during a hold has stored its edits, and so has one whose listener answered a remote edit.
const [ada, bob] = [await openLocal("Ada", join(folder, "Ada")), await openLocal("Bob")];
const text = ada.text.collaborative();
text.on("changed", (event) => event.local || text.apply([{ insert: "> " }]));
bob.prepend("yes, ");
await until("the answer", () => bob.text.text === "> yes, last ferry!");
ada.session.disconnect();
text.holdRemote();
text.apply([{ delete: 2 }]);
await Promise.all([ada.close(), bob.close()]);
const again = await openLocal("Ada", join(folder, "Ada"));
assert.equal(again.text.text, "yes, last ferry!");
await again.close();
console.log("store");
