// What thalweg/backend does with responses that a working application does not send.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { backendOptions, backendTokens } from "thalweg/backend";
import table from "./backend-cases.json" with { type: "json" };

const ORIGIN = "http://127.0.0.1:1";
const BASE = `${ORIGIN}/app/thalweg/`;
const REQUEST = { tenantId: "acme", documentId: "d", refresh: false };

/** Gives the globals what thalweg/backend needs of a page, until the test ends. */
function simulatePage(t) {
    const page = { events: [], listeners: new Map(), now: 0, keepAlive: false };
    const items = new Map();
    const globals = {
        window: { localStorage: { getItem: (key) => items.get(key), setItem: (key, value) => items.set(key, value) } },
        document: {
            defaultView: { addEventListener: (type, listener) => page.listeners.set(type, listener) },
            head: { querySelector: () => page.keepAlive },
        },
        dispatchEvent: ({ type }) => page.events.push(type),
    };
    Object.assign(globalThis, globals);
    t.mock.method(Date, "now", () => page.now);
    t.after(() => {
        Object.keys(globals).forEach((name) => delete globalThis[name]);
        Object.assign(globalThis[Symbol.for("thalweg.attendance")], { used: undefined, isAnnounced: false }).timeouts.clear();
    });
    return page;
}

async function respond(response, signal) {
    if (response === "silent") await delay(10_000, undefined, { signal });
    if (response === "broken") throw new TypeError("Failed to fetch");
    const { body = "", status, headers } = response;
    return new Response(typeof body === "string" ? body : JSON.stringify(body), { status, headers });
}

async function ask(step) {
    const requests = [];
    const fetch = (url, { signal, ...init }) => {
        requests.push({ url, init });
        return respond(step.response, signal);
    };
    const { tenant, language, document: documentId = "d" } = step;
    const answer =
        step.ask === "token"
            ? backendTokens(BASE, { fetch, language })
                  .fetchToken({ ...REQUEST, tenantId: tenant ?? "acme", documentId })
                  .then((token) => ({ token }))
            : backendOptions(BASE, { fetch, tenant }).then((found) => ({ path: found.url.replace(ORIGIN, ""), tenant: found.tenant }));
    if (step.failure) {
        const { message = "", ...members } = step.failure;
        await assert.rejects(answer, { key: undefined, userId: undefined, ...members, message: new RegExp(RegExp.escape(message)) });
    } else {
        assert.deepEqual(await answer, step.result);
    }
    assert.deepEqual(
        requests.map(({ init }) => init),
        step.response ? [{ headers: table.headers, redirect: "manual", cache: "no-store" }] : [],
    );
    if (step.request) assert.equal(requests[0].url, BASE + step.request);
}

for (const [name, steps] of Object.entries(table.cases)) {
    test(name, async (t) => {
        const page = simulatePage(t);
        for (const step of steps) {
            page.now += (step.seconds ?? 0) * 1000;
            page.keepAlive ||= step.keepAlive;
            if (step.use) page.listeners.get("keydown")({ isTrusted: true });
            if (step.ask) await ask(step);
            await delay(1);
            if (step.events) assert.deepEqual(page.events, step.events);
        }
    });
}

test("a tenant must not be empty", async () => {
    await assert.rejects(backendOptions(BASE, { tenant: "" }), TypeError);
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

const tokenOf = (tenantId) => `e30.${Buffer.from(JSON.stringify({ tenantId })).toString("base64url")}.signature`;

test("a preloaded token of another tenant is not used", async (t) => {
    t.after(() => delete globalThis.document);
    globalThis.document = { querySelectorAll: () => [{ href: `${BASE}token?document=d` }] };
    t.mock.method(globalThis, "fetch", async (url) => Response.json({ token: tokenOf(new URL(url).searchParams.get("tenant") ?? "globex") }));
    assert.equal(await backendTokens(BASE).fetchToken({ ...REQUEST, documentId: "d" }), tokenOf("acme"));
});

test("outside of a browser, the URL must be absolute", () => {
    assert.throws(() => backendTokens(), /must be absolute/);
});
