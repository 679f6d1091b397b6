// Two users of the tutorial's application sign up, share an offer and review it, without a browser.
// tools/scripts/test-tutorial copies this file into that project, and passes the application's address.
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { ThalwegClient } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import { Comments } from "thalweg/comments";
import { Suggestions } from "thalweg/suggestions";
import { configurations, schema } from "./schema.mts";

const url = process.argv[2];
async function signUp(username) {
  let cookie = "";
  async function send(path, parameters) {
    const body = parameters && new URLSearchParams(parameters);
    const response = await fetch(new URL(path, url), { method: body ? "POST" : "GET", body, headers: { cookie }, redirect: "manual" });
    cookie = response.headers.get("set-cookie")?.split(";")[0] ?? cookie;
    return response;
  }
  const login = { username, password: "ten letters", _csrf: /_csrf" value="(.*?)"/.exec(await (await send("/login")).text())[1] };
  await send("/sign-up", login);
  await send("/login", login);
  const json = async (...request) => (await send(...request)).json();
  const { csrf } = await json("/api/session");
  const options = await backendOptions(`${url}/thalweg`, { fetch: (address) => send(address) });
  const client = new ThalwegClient(options);
  return { send, json, client, post: (path, parameters) => json(path, { ...parameters, _csrf: csrf }) };
}
const fieldsOf = ({ initialObjects }) => initialObjects.fields.viewWith(configurations.fields).root;

const [ada, bob] = [await signUp("ada"), await signUp("bob")];
const index = await ada.send("/");
const html = await index.text();
assert.match(html, /thalweg-status/);
assert.match(index.headers.get("cache-control"), /no-cache/);
for (const type of ["js", "css"]) {
  const asset = await ada.send(html.match(`/assets/[^"]*[.]${type}`)[0]);
  assert.match(asset.headers.get("cache-control"), /^max-age=31536000/);
  assert.equal(asset.headers.get("content-encoding"), "gzip");
  await asset.arrayBuffer();
}
assert.equal((await ada.send("/api/offers", {})).status, 403, "a request without the CSRF token");
const { id } = await ada.post("/api/offers");
assert.deepEqual(await bob.json("/api/offers"), []);
assert.equal((await bob.send(`/api/offers/${id}`)).status, 404);
await assert.rejects(bob.client.open(id, schema), { status: 403 });
assert.equal((await bob.post(`/api/offers/${id}/members`, { name: "bob", role: "EDITOR" })).status, 403);

await ada.post(`/api/offers/${id}/members`, { name: "bob", role: "REVIEWER" });
const his = await bob.client.open(id, schema);
const text = his.initialObjects.terms;
// A marker follows the paragraph.
const days = text.getLength() - "30 days.".length - 1;
const suggestion = new Suggestions({ container: his, text }).suggest([{ retain: days }, { delete: 2 }, { insert: "14" }]);
new Comments({ container: his }).add({}, "Sooner");
await his.synced();
fieldsOf(his).title = "Mine";
await assert.rejects(his.synced(), { status: 403 });

const hers = await ada.client.open(id, schema);
new Suggestions({ container: hers, text: hers.initialObjects.terms }).accept(suggestion);
Object.assign(fieldsOf(hers), { title: "Ropes", status: "APPROVED" });
await hers.synced();
const rejected = new Promise((resolve) => hers.onRejectedEdit(resolve));
fieldsOf(hers).items.insertAtEnd({ article: "Rope", price: "5" });
assert.equal((await rejected).reason, "The prices of an approved offer cannot be changed");
const { fields, terms } = await bob.json(`/api/offers/${id}`);
assert.deepEqual([fields.status, fields.items], ["APPROVED", []]);
assert.equal(terms.replace(/<.*?>/g, "").trim(), "Payment is due within 14 days.");
while ((await bob.json("/api/offers"))[0].title !== "Ropes") await setTimeout(100);

const closed = new Promise((resolve) => his.on("closed", resolve));
await ada.post(`/api/offers/${id}/members`, { name: "bob", role: "NONE" });
assert.equal((await closed).status, 403);
await hers.close();
