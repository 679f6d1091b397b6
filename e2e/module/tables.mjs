// Edits tables and a list that a Java client has filled, and stores them in folders. Prints each part that works.
// usage: node tables.mjs MODULE URL FOLDER
import assert from "node:assert/strict";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, folder] = process.argv.slice(2);
const { clearStore, InsecureTokenProvider, openList, openTables, openText } = await import(pathToFileURL(resolve(module)));
const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Bob") };
const unique = (name) => `${name}-${folder.replace(/\W/g, "")}`;
console.warn = () => {};

{
    const { list, session } = await openList(unique("slider"), options);
    list.beginUndoStep();
    for (const element of ["a", "b"]) {
        list.insert(0, element);
        await session.synced();
        list.editWithoutUndo(() => list.insert(0, "kept"));
    }
    list.endUndoStep();
    list.undo();
    assert.deepEqual([list.length, list.get(0), list.get(1), list.canUndo], [2, "kept", "kept", false]);
    await session.close();
}

{
    const { tables, session } = await openTables(unique("shed"), options);
    const tools = tables.table("tools");
    assert.deepEqual([tables.names(), tools.entries()], [["tools"], [["saw", { count: 1, place: "wall" }]]]);
    const heard = [];
    const stop = tables.on("changed", ({ changes, local }) => heard.push([local, ...changes.map((each) => each.col ?? each.type)]));
    tools.upsert("saw", { count: 2, place: "wall" });
    await session.synced();
    tools.upsert("axe", { count: 1, place: "door" });
    assert.equal(tools.delete("saw"), true);
    assert.equal(session.dirty, true);
    await session.synced();
    assert.deepEqual([tables.undo(), tables.undo(), tables.undo(), tables.redo()], [true, true, false, true]);
    assert.deepEqual(heard.slice(0, 4), [[true, "count"], [true, "insert_row"], [true, "delete_row"], [true, "delete_row", "insert_row"]]);
    stop();
    assert.throws(() => tools.update("axe", { count: 1 }), { code: "argument", message: /no row axe/ });
    assert.throws(() => tools.upsert("axe", [1]), { code: "argument", message: /must be an object/ });
    assert.throws(() => tools.update("saw", { count: 3, place: "x".repeat(1e6) }), { code: "argument", message: /limit/ });
    assert.equal(tools.get("axe"), undefined);
    await session.close();
    console.log("tables");
}

{
    const { list, session } = await openList(unique("round"), options);
    const watcher = await openList(unique("round"), options);
    const events = [new Promise((heard) => watcher.list.on("changed", heard)), new Promise((heard) => watcher.session.on("changed", heard))];
    list.insert(list.length, "ford");
    const changes = [{ type: "insert", index: 2, value: "ford" }];
    assert.deepEqual(await Promise.all(events), [{ type: "changed", changes, local: false }, { type: "changed", changes }]);
    assert.equal(watcher.list.undo(), false);
    list.move(2, 0);
    list.set(1, "dike");
    list.stopCapturing();
    list.delete(0);
    assert.equal(list.undo(), true);
    assert.throws(() => list.get(3), { code: "argument" });
    await Promise.all([session.close(), watcher.session.close()]);
    console.log("list");
}

const kinds = {
    tables: { open: openTables, add: ({ tables }, word) => tables.table("t").upsert(word, {}), words: ({ tables }) => tables.table("t").ids() },
    list: { open: openList, add: ({ list }, word) => list.insert(0, word), words: ({ list }) => list.toArray().toSorted() },
};
for (const [kind, { open, add, words }] of Object.entries(kinds)) {
    const path = (store) => join(folder, kind, store);
    const inStore = (store, more) => open(unique(kind), { ...options, store: store && path(store), ...more });
    const write = async (store, word, online) => {
        const opened = await inStore(store);
        if (!online) {
            opened.session.disconnect();
        }
        add(opened, word);
        await (online ? opened.session.synced() : opened.session.stored());
        assert.equal(opened.session.dirty, !online);
        await opened.session.close();
    };
    await write("desktop", "awl", false);
    await assert.rejects(clearStore(path("desktop")), { status: 409 });
    const offline = await inStore("desktop", { tokenProvider: { fetchToken: () => new Promise(() => {}) } });
    assert.deepEqual(words(offline), ["awl"]);
    offline.session.disconnect();
    await offline.session.close();

    await cp(path("desktop"), path("laptop"), { recursive: true, filter: (file) => !file.includes("lock.") });
    await write("laptop", "brace", true);
    const other = await inStore("desktop");
    other.session.disconnect(); // Otherwise it may send the edit before the writer has checked that it is dirty.
    await write("desktop", "clamp", false);
    other.session.connect();
    await other.session.synced();
    await other.session.close();

    await write("desktop", "drill", false);
    const file = join(path("desktop"), (await readdir(path("desktop"))).find((name) => name.endsWith(".journal")));
    const bytes = await readFile(file);
    bytes[bytes.indexOf("awl")] ^= 0xff;
    await writeFile(file, bytes);
    const damaged = await inStore("desktop");
    assert.match((await new Promise((heard) => damaged.session.on("failed", heard))).message, /damaged/);
    await damaged.session.synced();
    assert.deepEqual(words(await inStore()), ["awl", "brace", "clamp", "drill"]);
    await damaged.session.close();

    await assert.rejects(openText(unique(kind), { ...options, store: path("desktop") }), { status: 409, message: new RegExp(kind) });
    await clearStore(path("laptop"));
    console.log(`stored ${kind}`);
}
process.exit(0);
