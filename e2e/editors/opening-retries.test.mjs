// When the hooks and thalweg-document repeat an opening that has failed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { JSDOM } from "jsdom";
import { Cache } from "./node_modules/thalweg/stores/cache.js";

const { window } = new JSDOM("", { pretendToBeVisual: true });
Object.assign(globalThis, {
    document: window.document,
    addEventListener: window.addEventListener.bind(window),
    removeEventListener: window.removeEventListener.bind(window),
});
const WAKE_UPS = { "online": window, "visibilitychange": window.document, "thalweg-resume": window };

for (const [type, target] of Object.entries(WAKE_UPS)) {
    for (const [retryAfterMillis, expected] of [[0, 2], [60_000, 1]]) {
        test(`${type} ends the wait unless the service has asked for it: ${retryAfterMillis} ms`, async (t) => {
            t.mock.timers.enable({ apis: ["setTimeout"] });
            let attempts = 0;
            const cache = new Cache();
            const { state } = cache.entry("plan", { open: () => (attempts++, Promise.reject({ retryable: true, retryAfterMillis })) });
            const release = cache.retain("plan", () => {});
            await state.opening;

            target.dispatchEvent(new window.Event(type));
            t.mock.timers.tick(1);

            assert.equal(attempts, expected);
            release();
        });
    }
}
