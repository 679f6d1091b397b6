// Whose tokens a client accepts, and how long it waits. PagesIT passes the address and the key of a service.
import assert from "node:assert/strict";
import { createHmac, randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { ThalwegClient } from "thalweg/full";
import { openText } from "thalweg/local";

const { SERVICE_URL: url, SERVICE_KEY: key } = process.env;
const OTHER_USER = { status: 401, message: /Another user has logged in$/ };
const folder = mkdtempSync(join(tmpdir(), "thalweg-clients-"));
const newStore = () => join(folder, randomUUID());
const guest = () => randomUUID();
after(() => rmSync(folder, { recursive: true }));

/* A backend whose function `user` names the user of each token. These expire so soon that each connection needs a new one. */
const backendOf = (user, seconds = 29) => ({
    user,
    requests: 0,
    async fetchToken({ tenantId, documentId }) {
        const id = await this.user(++this.requests, documentId);
        const user = typeof id === "string" ? { id } : id;
        const iat = Math.floor(Date.now() / 1000);
        const claims = { documentId, tenantId, scopes: ["doc:read", "doc:write", "doc:manage"], user, iat, exp: iat + seconds, ver: "1.0", jti: randomUUID() };
        const signed = [{ alg: "HS256", typ: "JWT" }, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
        return `${signed}.${createHmac("sha256", key).update(signed).digest("base64url")}`;
    },
});

/* A provider that keeps each token until it is asked with `refresh`. */
const cacheOf = (backend, tokens = new Map()) => ({
    refreshes: [],
    fetchToken(request) {
        this.refreshes.push(request.refresh);
        if (request.refresh || !tokens.has(request.documentId)) tokens.set(request.documentId, backend.fetchToken(request));
        return tokens.get(request.documentId);
    },
});

async function existingId() {
    const container = await new ThalwegClient({ url, tokenProvider: backendOf(() => "ada", 3600) }).open(randomUUID());
    await container.close();
    return container.id;
}

async function editOffline(t, client, id = randomUUID()) {
    const container = await client.open(id);
    t.after(() => container.close({ discard: true }));
    await container.connected();
    container.disconnect();
    container.initialObjects.root.set("idea", "lunch");
    return container;
}

function send(container) {
    container.connect();
    return container.synced();
}

for (const [name, storeOf] of [["with a store", newStore], ["without a store", () => undefined]]) {
    const clientOf = (tokenProvider, options) => new ThalwegClient({ url, tokenProvider, store: storeOf(), ...options });

    test(`a guest gets a new id with each token, ${name}`, async (t) => {
        await send(await editOffline(t, clientOf(backendOf(guest))));
    });

    test(`a guest is recognized despite a cache or a failed request, ${name}`, async (t) => {
        await send(await editOffline(t, clientOf(cacheOf(backendOf(guest)))));
        await send(await editOffline(t, clientOf(backendOf((request) => (request === 2 ? Promise.reject(new Error("offline")) : guest())))));
    });

    test(`a valid token is not refreshed, ${name}`, { timeout: 60_000 }, async (t) => {
        const provider = cacheOf(backendOf(guest, 3600));
        const container = await editOffline(t, clientOf(provider), await existingId());
        while (provider.refreshes.length < 3) await pause(50, undefined, { signal: t.signal });
        await send(container);
        assert.deepEqual(provider.refreshes, [false, false, false]);
    });

    test(`neither Bob nor the guests after a logout get Ada's work, ${name}`, async (t) => {
        for (const next of [() => "bob", guest]) {
            const backend = backendOf(() => "ada");
            const container = await editOffline(t, clientOf(backend));
            backend.user = next;
            await assert.rejects(send(container), OTHER_USER);
        }
    });

    test(`a guest who has signed in is protected, ${name}`, async (t) => {
        const backend = backendOf(guest);
        const client = clientOf(backend);
        const before = await editOffline(t, client);
        backend.user = () => "ada";
        await send(before);
        const container = await editOffline(t, client);
        backend.user = () => "bob";
        await assert.rejects(send(container), OTHER_USER);
    });

    test(`continueAs passes the work on, ${name}`, async (t) => {
        const backend = backendOf(() => "visitor");
        const client = clientOf(backend);
        const container = await editOffline(t, client);
        backend.user = () => "ada";
        client.continueAs("ada");
        await send(container);
    });
}

test("the guests after a logout do not get the store of a cached login", async (t) => {
    const backend = backendOf(() => ({ id: "ada", name: "Ada" }), 3600);
    const client = new ThalwegClient({ url, tokenProvider: cacheOf(backend), store: newStore() });
    await editOffline(t, client, await existingId());
    backend.user = guest;
    await assert.rejects(editOffline(t, client), OTHER_USER);
});

test("the error names the remedies for a cached guest who has entered a name", async (t) => {
    for (const [options, message] of [[{}, /continueAs or changingUserIds: Another user has logged in$/], [{ userId: "guest" }, /^(no login: )?Another user/]]) {
        const backend = backendOf(() => "guest", 3600);
        const client = new ThalwegClient({ url, tokenProvider: cacheOf(backend), store: newStore(), ...options });
        await editOffline(t, client, await existingId());
        backend.user = () => ({ id: "ada", name: "Ada" });
        await assert.rejects(editOffline(t, client), { status: 401, message });
    }
});

test("an import opens documents under several authors", async (t) => {
    const backend = backendOf(() => "ada", 3600);
    const client = new ThalwegClient({ url, tokenProvider: backend });
    const first = await editOffline(t, client);
    backend.user = () => "bob";
    const all = [first, await editOffline(t, client), await editOffline(t, client, first.id)];
    await Promise.all(all.map(send));
    assert.deepEqual(all.map(({ user }) => user.id), ["ada", "bob", "bob"]);
});

for (const [name, user, options] of [
    ["a login right after the first token", (request) => (request === 1 ? "ada" : "bob")],
    ["changingUserIds: false", guest, { changingUserIds: false }],
    ["userId", (request) => (request === 1 ? "ada" : guest()), { userId: "ada", changingUserIds: true }],
]) {
    test(`${name} admits no other user`, async (t) => {
        await assert.rejects(editOffline(t, new ThalwegClient({ url, tokenProvider: backendOf(user), store: newStore(), ...options })), OTHER_USER);
    });
}

test("there is one further request, which does not delay the opening", async (t) => {
    const backends = [backendOf(() => "ada", 3600), backendOf(() => "ada", 3600), backendOf((request) => (request === 2 ? new Promise(() => {}) : "ada"), 3600)];
    for (const [index, tokenProvider] of backends.entries()) {
        await send(await editOffline(t, new ThalwegClient({ url, tokenProvider, userId: index === 0 ? "ada" : undefined })));
    }
    assert.deepEqual(backends.map(({ requests }) => requests - backends[0].requests), [0, 1, 1]);
});

test("a pseudonym for each document of a store needs the option", async (t) => {
    const clientOf = (changingUserIds) => new ThalwegClient({ url, tokenProvider: backendOf((_, id) => `reader of ${id}`), store: newStore(), changingUserIds });
    const editTwo = async (client) => Promise.all([await editOffline(t, client), await editOffline(t, client)].map(send));
    await assert.rejects(editTwo(clientOf(undefined)), OTHER_USER);
    await editTwo(clientOf(true));
    assert.throws(() => clientOf("false"), /changingUserIds must be a boolean, was "false"/);
});

test("a guest sends a stored local-first text", async (t) => {
    const { text, session } = await openText(randomUUID(), { url, tokenProvider: backendOf(guest), store: newStore() });
    t.after(() => session.close());
    session.disconnect();
    text.insert(0, "lunch");
    await send(session);
    assert.equal(session.dirty, false);
});

test("an erasure waits longer than the service does for its bucket", async (t) => {
    const client = new ThalwegClient({ url, tokenProvider: backendOf(() => "ada", 3600), userId: "ada" });
    const container = await client.open(randomUUID());
    await container.close();
    const [timers, schedule, request] = [[], setTimeout, fetch];
    t.mock.method(globalThis, "setTimeout", (task, millis) => (timers.push({ task, millis }), schedule(task, millis)));
    t.mock.method(globalThis, "fetch", async (address, options) => {
        // The last timer is the request's limit. It runs as if 90 seconds had passed.
        const { task, millis } = timers.at(-1);
        await pause(0);
        if (millis <= 90_000) task();
        return request(address, options);
    });
    await assert.rejects(client.history(container.id), /no response/);
    assert.deepEqual((await client.eraseHistory(container.id)).deletedVersions, []);
});
