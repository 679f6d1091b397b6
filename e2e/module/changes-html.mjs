// Gets the changes of a text as HTML from a service.
// usage: node changes-html.mjs MODULE URL
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, url] = process.argv.slice(2);
const { InsecureTokenProvider, SharedString, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const ada = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider("12345", "Ada") });

const letter = await ada.open(`letter-${Date.now()}`, { initialObjects: { "a&b": SharedString } }, { initialize: (parts) => parts["a&b"].insertText(0, "Dear") });
const body = letter.initialObjects["a&b"];
body.insertText(4, " <Bo>");
await letter.synced();
for (const text of ["a&b", body.handle]) {
    assert.match(await ada.changesHtml(letter.id, 0, letter.sequenceNumber, text), /^<p>Dear<ins [^>]*title="Ada"[^>]*> &lt;Bo&gt;<\/ins><\/p>/);
}
await assert.rejects(ada.changesHtml(letter.id, 0, 0, "missing"), { status: 400, message: /missing/ });
await letter.close();
console.log("html");
