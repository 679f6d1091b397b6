// What thalweg/backend does with responses that a working application does not send.

import assert from "node:assert/strict";
import { test } from "node:test";
import { backendOptions, backendTokens } from "thalweg/backend";

const BASE = "http://127.0.0.1:1/app/thalweg/";
const REQUEST = { tenantId: "acme", documentId: "a&b", refresh: false };
const responding = (status, body, headers) => ({ fetch: async () => new Response(body, { status, headers }) });
const offline = { fetch: () => Promise.reject(new TypeError("Failed to fetch")) };

test("the id of the document is encoded", async () => {
    const tokens = backendTokens(BASE, { fetch: async (url) => Response.json({ token: url }) });
    assert.equal(await tokens.fetchToken(REQUEST), "http://127.0.0.1:1/app/thalweg/token?document=a%26b&tenant=acme");
});

test("a token does not come from the browser's cache", async () => {
    const tokens = backendTokens(BASE, { fetch: async (_, { cache }) => Response.json({ token: cache }) });
    assert.equal(await tokens.fetchToken(REQUEST), "no-store");
});

test("the backend is not asked for a token without an id", async () => {
    await assert.rejects(backendTokens(BASE, offline).fetchToken({ ...REQUEST, documentId: "" }), { status: 403, retryable: false });
});

test("only the backend's refusals are final", async () => {
    for (const [options, expected] of [
        [responding(403, '{"message":"no access"}'), { status: 403, retryable: false, message: "no access" }],
        [responding(403, "", { "WWW-Authenticate": 'Bearer error="insufficient_scope"' }), { status: 403, retryable: false }],
        [responding(403, ""), { status: 403, retryable: true }],
        [responding(401, ""), { status: 401, retryable: false }],
        [responding(302, ""), { status: 401, retryable: false }],
        [responding(403, "<h1>Forbidden</h1>"), { status: 403, retryable: true }],
        [responding(403, '{"timestamp":1,"status":403,"message":"Access Denied"}'), { status: 403, retryable: true }],
        [responding(404, "{}"), { status: 404, retryable: true }],
        [responding(500, "{}"), { status: 500, retryable: true }],
        [responding(200, "<h1>Maintenance</h1>"), { status: 0, retryable: true }],
        [offline, { status: 0, retryable: true }],
    ]) {
        await assert.rejects(backendTokens(BASE, options).fetchToken(REQUEST), expected);
    }
});

test("the page of a single-page application is reported with the property to set", async () => {
    const page = responding(200, "\n<!doctype html><app-root></app-root>");
    await assert.rejects(backendOptions(BASE, page), { retryable: true, message: /service responded with HTML.*thalweg\.path/ });
});

test("a preloaded token is used once, and only if it is recent and no failure", async (t) => {
    t.after(() => delete globalThis.document);
    for (const [documentId, status, age, expected] of [["a", 200, 0, "early"], ["b", 401, 0, "new"], ["c", 200, 60_000, "new"]]) {
        globalThis.document = { querySelectorAll: () => [{ href: `${BASE}token?document=${documentId}` }] };
        t.mock.method(performance, "now", () => age);
        t.mock.method(globalThis, "fetch", async (_, { headers }) =>
            (headers ? Response.json({ token: "new" }) : Response.json({ token: "early" }, { status })));
        const next = () => backendTokens(BASE).fetchToken({ ...REQUEST, documentId });
        assert.deepEqual([await next(), await next()], [expected, "new"]);
        t.mock.reset();
    }
});

test("a page remembers the service for when the backend is unreachable", async (t) => {
    const items = new Map();
    globalThis.window = { localStorage: { getItem: (key) => items.get(key), setItem: (key, value) => items.set(key, value) } };
    t.after(() => delete globalThis.window);
    await assert.rejects(backendOptions(BASE, offline), { retryable: true });

    await backendOptions(BASE, responding(200, '{"url":"/documents","tenant":"acme"}'));
    const { url, tenant } = await backendOptions(BASE, offline);

    assert.deepEqual([url, tenant], ["http://127.0.0.1:1/documents", "acme"]);
    await assert.rejects(backendOptions(BASE, responding(401, "")), { status: 401 });
});

test("with several tenants, only a page that names its tenant starts without the backend", async (t) => {
    const items = new Map();
    globalThis.window = { localStorage: { getItem: (key) => items.get(key), setItem: (key, value) => items.set(key, value) } };
    t.after(() => delete globalThis.window);
    const acme = responding(200, '{"url":"/documents","tenant":"acme","multiTenant":true}');
    await backendOptions(BASE, acme);

    await assert.rejects(backendOptions(BASE, offline), { retryable: true, message: /pass the option tenant/ });
    assert.equal((await backendOptions(BASE, { ...offline, tenant: "globex" })).tenant, "globex");
    await assert.rejects(backendOptions(BASE, { ...acme, tenant: "globex" }), { status: 403, retryable: false });
    await assert.rejects(backendOptions(BASE, { ...acme, tenant: "" }), TypeError);
});

const tokenOf = (tenantId) => `e30.${Buffer.from(JSON.stringify({ tenantId })).toString("base64url")}.signature`;

test("a token of another tenant counts as a missing login", async () => {
    const tokens = backendTokens(BASE, responding(200, JSON.stringify({ token: tokenOf("müller") })));
    await assert.rejects(tokens.fetchToken(REQUEST), { status: 401, retryable: false });
    assert.equal(await tokens.fetchToken({ ...REQUEST, tenantId: "müller" }), tokenOf("müller"));
});

test("a preloaded token of another tenant is not used", async (t) => {
    t.after(() => delete globalThis.document);
    globalThis.document = { querySelectorAll: () => [{ href: `${BASE}token?document=d` }] };
    t.mock.method(globalThis, "fetch", async (url) => Response.json({ token: tokenOf(new URL(url).searchParams.get("tenant") ?? "globex") }));
    assert.equal(await backendTokens(BASE).fetchToken({ ...REQUEST, documentId: "d" }), tokenOf("acme"));
});

test("outside of a browser, the URL must be absolute", () => {
    assert.throws(() => backendTokens(), /must be absolute/);
});
