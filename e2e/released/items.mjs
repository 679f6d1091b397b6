// Sends the edits that Bob has left in a folder, repeats his returned work, and prints its items as JSON.
// usage: node items.mjs MODULES FOLDER URL ID
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [modules, store, url, id] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(modules, "thalweg-full.js")));
setTimeout(() => {
    throw new Error("the work was not repeated within two minutes");
}, 120_000);

const types = new full.SchemaFactory("released");
class Card extends types.object("Card", { id: types.identifier, title: types.string, description: types.optional(types.handle) }) {}
class Lanes extends types.object("Lanes", { todo: types.array(Card), done: types.array(Card) }) {}
const initialObjects = { lanes: full.SharedTree, notes: full.SharedMap, text: full.SharedString, votes: full.SharedCounter };

const client = new full.ThalwegClient({ url, tokenProvider: new full.InsecureTokenProvider("12345", { id: "bob" }) });
const board = await client.open(id, { initialObjects }, { store });
board.initialObjects.lanes.viewWith(new full.TreeViewConfiguration({ schema: Lanes }));
await board.connected();
// It fails if an edit is returned after this call.
await board.synced().catch(() => {});
await board.synced();
const returned = await new Promise((received) => board.watchReturnedWork(received));

const pick = (object, ...names) => Object.fromEntries(names.map((name) => [name, object[name]]));
const items = returned.flatMap((work) => work.items).map((item) => ({
    ...pick(item, "reason", "code", "field", "key", "arguments"),
    users: item.users.map((user) => user.id),
    ids: item.edits.map((edit) => edit.id),
    places: item.edits.flatMap((edit) => edit.places).map((place) => pick(place, "action", "part", "path", "identifiers", "value", "replaced")),
    repeated: item.repeat(),
}));
await board.synced();
await board.close();
console.log(JSON.stringify(items));
process.exit(0);
