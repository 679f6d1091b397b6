// Signed documents: without a service, with test keys, in folders, and with a Java client. Prints each part that works.
// usage: node signed.mjs MODULE URL FOLDER AUTHOR, where AUTHOR has written the tables "votes"
import assert from "node:assert/strict";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url, folder, javaAuthor] = process.argv.slice(2);
const local = await import(pathToFileURL(resolve(module)));
const { insecureTestKey } = await import(pathToFileURL(resolve(module, "../testing/index.js")));
const { clearStore, InsecureTokenProvider, openSignedTables, openSignedText, SignedReplica, SigningKey } = local;
const options = { url, tokenProvider: new InsecureTokenProvider("12345", "Bob") };
const unique = (name) => `${name}-${folder.replace(/\W/g, "")}`;
const send = async (from, to) => to.deliver(await from.itemsSince(to.heads()));
const checks = (replica) => replica.alerts().map(({ check }) => check);
console.warn = () => {};

for (const newKey of [() => SigningKey.generate(), insecureTestKey]) {
    const [ada, eve, twin, bob] = (await Promise.all(["ada", "eve", "bob"].map((name) => newKey(name))))
        .flatMap((key, index) => index === 1 ? [key, key] : [key]).map((key) => SignedReplica.text("plan", { key }));
    let copy = "";
    ada.contents.on("changed", ({ changes }) => {
        let at = 0;
        for (const { retain = 0, insert = "", delete: deleted = 0 } of changes) {
            at += retain;
            copy = copy.slice(0, at) + insert + copy.slice(at + deleted);
            at += insert.length;
        }
    });
    ada.contents.insert(0, "Pay ");
    const [entry] = await ada.itemsSince();
    await bob.deliver([{ ...entry, content: [[0, "Owe "]] }, { ...entry, signature: "0".repeat(128) }]);
    assert.deepEqual([checks(bob), bob.contents.text], [["hashMismatch", "invalidSignature"], ""]);
    assert.throws(() => bob.deliver([{}]), { code: "unreadable" });

    const reports = [];
    ada.on("equivocation", ({ author }) => reports.push(author));
    for (const [replica, sum] of [[eve, "1"], [twin, "9"]]) {
        await replica.deliver([entry]);
        replica.contents.insert(4, sum);
        await send(replica, ada);
    }
    await bob.deliver([ada.equivocations()[0].proof]);
    assert.deepEqual([reports, bob.equivocations()], [[eve.author], ada.equivocations()]);
    ada.contents.insert(0, "!");
    assert.deepEqual([ada.contents.undo(), ada.contents.undo()], [true, false]);
    await send(ada, bob);
    await send(ada, eve);
    assert.match(copy, /^Pay (19|91)$/);
    assert.deepEqual([ada.contents.text, bob.contents.text, eve.contents.text], [copy, copy, copy]);
    assert.deepEqual(bob.contents.blame(3, 5), [{ author: ada.author, length: 1 }, { author: eve.author, length: 1 }]);
    assert.throws(() => eve.contents.insert(0, "x"), { code: "state", message: /two histories/ });
}
console.log("replicas");

{
    const real = SignedReplica.tables("plan", { key: await SigningKey.generate() });
    const test = SignedReplica.tables("plan", { key: insecureTestKey("ada") });
    real.contents.table("t").upsert("real", {});
    test.contents.table("t").upsert("test", {});
    await send(real, test);
    await send(test, real);
    assert.deepEqual([checks(real), real.contents.table("t").ids()], [["hashMismatch"], ["real"]]);
    assert.deepEqual([checks(test), test.contents.table("t").ids()], [["hashMismatch"], ["test"]]);
    assert.equal(Buffer.from(test.author, "hex").subarray(8).toString(), "insecure key for testing");
    const forged = await openSignedTables(unique("forged"), { ...options, key: insecureTestKey("ada") });
    forged.tables.table("t").upsert("test", {});
    await assert.rejects(forged.session.synced(), { status: 409, message: /HASH_MISMATCH/ });
    assert.deepEqual(Object.keys(local).filter((name) => /test/i.test(name)), []);
    await assert.rejects(openSignedText("plan", { ...options, key: "ada" }), { code: "argument" });
    await assert.rejects(SigningKey.from({}), { code: "argument" });
    process.env.NODE_ENV = "production";
    assert.throws(() => insecureTestKey("ada"), /NODE_ENV is production/);
    console.log("test keys");
}

{
    const open = (store, more) => openSignedText(unique("diary"), { ...options, store: store && join(folder, store), ...more });
    const write = async (store, word, online, more) => {
        const { text, session } = await open(store, more);
        if (online) {
            await session.synced();
        } else {
            session.disconnect();
        }
        text.insert(text.length, word);
        assert.equal(session.dirty, true);
        await (online ? session.synced() : session.stored());
        assert.equal(session.dirty, !online);
        await session.close();
    };
    await write("desktop", "one ", false);
    await assert.rejects(clearStore(join(folder, "desktop")), { status: 409 });
    await cp(join(folder, "desktop"), join(folder, "laptop"), { recursive: true, filter: (file) => !file.includes("lock.") });
    const pair = await crypto.subtle.generateKey("Ed25519", false, ["sign", "verify"]);
    await write("desktop", "two ", true, { key: await SigningKey.from(pair) });
    await write("laptop", "three ", true, { key: await SigningKey.from(pair) });
    const left = await open("laptop");
    // While it is online, it sends the edits of the other session as soon as they are stored.
    left.session.disconnect();
    await write("laptop", "four", false);
    left.session.connect();
    await left.session.synced();
    await left.session.close();
    const { text, replica } = await open();
    assert.deepEqual([text.text, replica.alerts(), text.canUndo], ["one two three four", [], false]);
    await clearStore(join(folder, "laptop"));

    await write("desktop", "lost", false);
    const offline = await open("desktop", { tokenProvider: { fetchToken: () => new Promise(() => {}) } });
    offline.session.disconnect();
    assert.match(offline.text.text, /^one two .*lost$/);
    offline.text.insert(offline.text.length, "orphan");
    await offline.session.close();
    const file = join(folder, "desktop", (await readdir(join(folder, "desktop"))).find((name) => name.endsWith(".journal")));
    const bytes = await readFile(file);
    bytes[bytes.indexOf('"lost"')] ^= 0xff;
    await writeFile(file, bytes);
    const damaged = await open("desktop");
    await damaged.session.synced();
    assert.equal(damaged.text.text, "one two three four");
    assert.match(damaged.session.unsentTexts.join(), /orphan/);
    console.log("stored");
}

{
    const key = await SigningKey.generate();
    const offline = { tokenProvider: { fetchToken: () => new Promise(() => {}) } };
    const open = (device, more) => openSignedText(unique("notes"), { ...options, key, store: join(folder, device), ...more });
    const office = await open("office");
    office.text.insert(0, ".");
    await office.session.synced();
    for (const device of ["phone", "tablet"]) {
        await (await open(device)).session.close();
        const { text, session, replica } = await open(device, offline);
        assert.equal(replica.author, key.publicKey);
        session.disconnect();
        text.insert(0, device);
        await session.close();
    }
    for (const device of ["phone", "tablet"]) {
        const { session } = await open(device);
        await session.synced();
        await session.close();
    }
    for (const { text, replica } of [await open("tablet", offline), await openSignedText(unique("notes"), options)]) {
        assert.match(text.text, /^(phonetablet|tabletphone)\.$/);
        assert.deepEqual([...new Set(text.blame(0, text.length).map(({ author }) => author))], [key.publicKey]);
        assert.deepEqual([replica.alerts(), replica.equivocations()], [[], []]);
    }
    console.log("devices");
}

{
    const { tables, session, replica } = await openSignedTables(unique("votes"), options);
    const votes = tables.table("votes");
    assert.deepEqual([votes.get("java"), votes.writtenBy("java", "for")], [{ for: "tea" }, javaAuthor]);
    votes.upsert("node", { for: replica.author });
    await session.synced();

    const key = await SigningKey.generate();
    const reported = new Promise((heard) => replica.on("equivocation", heard));
    const changed = new Promise((heard) => session.on("changed", heard));
    for (const index of [0, 1]) {
        // Only a replica without a session signs with the key itself.
        const twin = SignedReplica.tables(unique("votes"), { key });
        twin.contents.table("votes").upsert(`twin ${index}`, {});
        const sender = await openSignedTables(unique("votes"), options);
        await sender.replica.deliver(await twin.itemsSince());
        await sender.session.synced();
    }
    assert.equal((await reported).author, key.publicKey);
    assert.equal((await changed).changes[0].row_id, "twin 0");
    await session.synced();
    assert.deepEqual(votes.ids(), ["java", "node", "twin 0", "twin 1"]);
    console.log("service");
}
process.exit(0);
