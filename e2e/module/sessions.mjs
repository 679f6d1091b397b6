// Tables of two replicas that meet at a service, as one JSON text on the last line.
// usage: node sessions.mjs MODULE URL
import { pathToFileURL } from "node:url";
import { resolve } from "node:path";

const [module, url] = process.argv.slice(2);
const local = await import(pathToFileURL(resolve(module)));
const options = (name) => ({ tokenProvider: new local.InsecureTokenProvider("12345", name) });
const heard = (session, event) => new Promise((done) => {
    const end = session.on(event, (told) => {
        end();
        done(told);
    });
});
const said = { states: [] };

const ada = local.create_doc("ada");
const bob = local.create_doc("bob");
const hers = local.connect(ada, url, "sessions", options("Ada"));
const his = local.connect(bob, url, "sessions", options("Bob"));
his.on("state", ({ state }) => said.states.push(state));
await Promise.all([hers.synced(), his.synced()]);

let news = heard(his, "changed");
local.doc_insert(ada, "todo", "a", '[["title","boat"]]');
said.rows = (await news).changes;
news = heard(his, "present");
hers.setPresence("cursors", "ada", { at: 3 });
await news;
said.told = his.presence("cursors");
news = heard(his, "present");
hers.setPresence("cursors", "ada", undefined);
await news;
said.gone = his.presence("cursors");

// What is done offline is there once he is back.
his.disconnect();
local.doc_update(bob, "todo", "a", "title", '"punt"');
const back = his.synced();
his.connect();
await back;
await hers.synced();
if (!local.doc_get_pending(ada, "{}").includes("punt")) {
    throw new Error("what was done offline is missing");
}
await his.close();

const text = new local.TextDocument("cleo");
const wrong = local.connect(text, url, "sessions", options("Cleo"));
said.kinds = (await heard(wrong, "failed")).message.replace(/^.*?(?=the document)/, "");
said.errors = [];
for (const misuse of [() => his.connect(), () => local.connect("x", url, "sessions", options("Dan")), () => his.synced()]) {
    try {
        await misuse();
        said.errors.push("nothing");
    } catch (e) {
        said.errors.push(e.code);
    }
}
await hers.close();
console.log(JSON.stringify(said));
process.exit(0);
