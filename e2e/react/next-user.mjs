// One client outlives a login, while a document that its previous user has left stays open for their work.
// usage: node --preserve-symlinks next-user.mjs URL
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { InsecureTokenProvider, SharedMap, ThalwegClient } from "thalweg/full";
import { documentStore, textStore } from "thalweg/stores";
import { belongsTo } from "./node_modules/thalweg/stores/authors.js";
import { workOf } from "./node_modules/thalweg/stores/work.js";

const [url] = process.argv.slice(2);
const refusal = (status, userId) => Object.assign(new Error("refused"), { status, retryable: false, userId });
/* Returns the user of a request, or throws. */
let login;
const tokenProvider = { fetchToken: async (request) => new InsecureTokenProvider("12345", { id: login(request) }).fetchToken(request) };
let client = new ThalwegClient({ url, tokenProvider });
const as = (name) => () => name;
const failing = (error) => () => {
    throw error;
};

async function until(condition) {
    for (const deadline = Date.now() + 60_000; !condition(); await sleep(5)) {
        assert.ok(Date.now() < deadline, String(condition));
    }
}

/** Shows a document as a component does, and leaves it again. Returns the result. */
async function visit(store, user) {
    login = user;
    assert.deepEqual(store.get(), {}, "a component renders before it subscribes");
    const leave = store.subscribe(() => {});
    await until(() => store.get().document ?? store.get().error);
    const { document, error } = store.get();
    leave();
    if (document && user.leavesWork) {
        workOf(document).set(user, { kind: "values", exist: () => true, atRisk: () => true });
    }
    await until(() => Object.keys(store.get()).length === 0);
    return document ?? error.status;
}

const working = (user) => Object.assign(user, { leavesWork: true });
const containers = () => documentStore(client, randomUUID(), { initialObjects: { root: SharedMap } });

for (const store of [containers(), textStore(randomUUID(), { url, tokenProvider })]) {
    const left = await visit(store, working(as("ada")));
    const work = workOf(left);
    assert.equal(await visit(store, failing(new Error("offline"))), left);
    assert.equal(await visit(store, failing(refusal(401))), 401);
    assert.equal(await visit(store, failing(refusal(403, "ada"))), 403);
    assert.ok(belongsTo(work), "a refusal does not hide the user's own work");

    assert.equal(await visit(store, failing(refusal(403, "nora"))), 403);
    assert.ok(!belongsTo(work));
    const other = await visit(store, as("ben"));
    assert.ok(typeof other === "object" && other !== left && !belongsTo(work) && work.unsaved && !work.closed);

    assert.equal(await visit(store, as("ada")), left);
    assert.ok(belongsTo(work));
    // The next user opens only another document.
    await visit(containers(), as("ben"));
    assert.ok(!belongsTo(work));
    await visit(containers(), as("ada"));
    assert.ok(belongsTo(work));
}

// One person can have another id in each document, or in each token.
for (const user of [({ documentId }) => `ada of ${documentId}`, () => randomUUID()]) {
    client = new ThalwegClient({ url, tokenProvider });
    const store = containers();
    const left = await visit(store, working(user));
    await visit(containers(), (request) => user(request));
    assert.ok(belongsTo(workOf(left)), JSON.stringify([left.id, left.user, left.connectionState]));
    assert.equal(await visit(store, user), left);
}
// The left documents are still open.
process.exit();
