// The translations of the reasons that a RowLink writes.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { JSDOM } from "jsdom";
import { ThalwegClient } from "thalweg/app";
import { backendTokens } from "thalweg/backend";
import { messages } from "thalweg/elements";
import { formText } from "./node_modules/thalweg/elements/forms.js";

const SOURCES = "../../integrations/spring/src/main/java/dev/thalweg/spring/internal/rows";
const TOO_LONG = "This value is too long";

const shown = (reason, lang, labels) =>
    formText({ reason, code: "row-invalid-value", unlabelled: true, ...labels }, new JSDOM(`<html lang="${lang}">`).window.document.documentElement);

test("a page that has named no language keeps the link's sentences", () => {
    assert.equal(shown(TOO_LONG, "de"), TOO_LONG);
});

test("the option language is sent with each request for a token", async () => {
    const urls = [];
    const fetch = async (url) => (urls.push(url), Response.json({ token: "signed" }));
    await backendTokens("http://shop.test/thalweg", { fetch, language: "de-CH" }).fetchToken({ tenantId: "acme", documentId: "part-1" });
    assert.deepEqual(urls, ["http://shop.test/thalweg/token?document=part-1&language=de-CH&tenant=acme"]);
    assert.throws(() => backendTokens("http://shop.test/thalweg", { language: 7 }), /language must be a string, was 7/);
});

test("each key in the link's sources has a translation", () => {
    const keys = readdirSync(SOURCES, { recursive: true }).filter((file) => file.endsWith(".java"))
        .flatMap((file) => [...readFileSync(`${SOURCES}/${file}`, "utf8").matchAll(/"((?:link|reason)[A-Z]\w+)"/g)].map(([, key]) => key));
    assert.ok(keys.length > 10, `only ${keys.length} keys were found`);
    // The reason of an invalid row has the application's own messages.
    assert.deepEqual(keys.filter((key) => shown("Reworded", "de", { key, arguments: ["{{tag}}"] }) === "Reworded"), ["linkRowInvalid"]);
});

test("a key counts before the sentence, unless the page does not know it", () => {
    assert.equal(shown(TOO_LONG, "de", { key: "linkInUse" }), "Dieser Wert wird bereits verwendet.");
    assert.equal(shown("Reworded", "de", { key: "linkTemplateTag", arguments: ["{{due}}"] }), messages.de.linkTemplateTag("{{due}}"));
    assert.deepEqual(["linkOfALaterRelease", "reasonOfALaterRelease", "constructor"].map((key) => shown("New", "de", { key })), ["New", "New", "New"]);
});

test("the sentences that 0.1.0 has stored have translations", () => {
    assert.deepEqual(["lines.price cannot be changed here", "lines.total cannot be set here", "Rows of lines cannot be deleted here",
        "'1e3' is not a whole number from -9223372036854775808 to 9223372036854775807 without leading zeros",
        "+12000-01-01 is not in the years 1 to 9999", "This text cannot be edited here, because it would lose <figure>",
        "This record cannot be read, because city is empty in the database",
    ].filter((each) => shown(each, "de") === each), []);
    assert.match(shown("This change cannot be saved, because it would also change or move the template tag {{#if due}}", "de"), /^Diese .+: \{\{#if due\}\}$/);
});

test("an opening fails with the key of the starter's refusal", async () => {
    const keyOf = (body) => {
        const tokenProvider = backendTokens("http://shop.test/thalweg", { fetch: async () => Response.json(body, { status: 403 }) });
        return new ThalwegClient({ url: "http://shop.test", tokenProvider }).getContainer("part-1", { initialObjects: {} }).catch(({ key }) => key);
    };
    const bodies = [{ message: "Reworded", key: "linkUnreadable" }, { message: "This record cannot be read from the database" }];
    assert.deepEqual(await Promise.all(bodies.map(keyOf)), ["linkUnreadable", undefined]);
});

test("the text of a rule is not taken for a sentence of a link", () => {
    const texts = ["Amount cannot be changed here", "amount cannot be changed here", TOO_LONG];
    assert.deepEqual(texts.map((each) => shown(each, "de", { unlabelled: undefined })), texts);
    assert.equal(shown(texts[0], "de"), texts[0], "nor if 0.1.0 has stored it");
});

test("English stays exact, a page can add a language, and the reasons of hooks stay", () => {
    assert.equal(shown("lines.price cannot be changed here", "en"), "lines.price cannot be changed here");
    messages.fr = { linkTooLong: "Cette valeur est trop longue." };
    assert.deepEqual([shown(TOO_LONG, "fr-CA"), shown("This choice is not available", "fr")], ["Cette valeur est trop longue.", "This choice is not available"]);
    assert.deepEqual(["Paid invoices cannot be changed here", "This value is too long for a label"].filter((each) => shown(each, "de") !== each), []);
});
