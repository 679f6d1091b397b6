// The option typingInterval. Prints the name of each part that works.
// usage: node typing-interval.mjs MODULE
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const { SharedString, ThalwegClient } = await import(pathToFileURL(resolve(process.argv[2])));
const page = new EventTarget();
globalThis.addEventListener = page.addEventListener.bind(page);
globalThis.document = { visibilityState: "visible" };
const service = ThalwegClient.inMemory();
const open = (name, options) => service.client(name).open("notes", { initialObjects: { text: SharedString } }, options);

for (const typingInterval of [-1, 10_001, 0.5, "500"]) {
    await assert.rejects(open("Ada", { typingInterval }), { message: /^typingInterval must be/ });
}
console.log("invalid values");

const [ada, ben] = [await open("Ada", { typingInterval: 10_000 }), await open("Ben")];
await Promise.all([ada.connected(), ben.connected()]);
const [hers, his] = [ada.initialObjects.text, ben.initialObjects.text];
function show(visibilityState) {
    document.visibilityState = visibilityState;
    page.dispatchEvent(new Event("visibilitychange"));
}
const endings = {
    synced: () => ada.synced(),
    hidden: () => show("hidden"),
    left: () => page.dispatchEvent(new Event("pagehide")),
    closed: () => ada.close(),
};
for (const [name, end] of Object.entries(endings)) {
    show("visible");
    const [before, start] = [his.getText(), Date.now()];
    for (const key of name) {
        hers.insertText(hers.getLength(), key);
        await setImmediate();
    }
    assert.deepEqual([ada.dirty, his.getText()], [true, before]);
    await end();
    while (his.getText() === before) {
        await setImmediate();
    }
    assert.equal(his.getText(), before + name);
    assert.ok(Date.now() - start < 9000, "the interval has not ended by itself");
    console.log(name);
}
await ben.close();
