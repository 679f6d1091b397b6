// Compares the current names of both modules with their deprecated aliases, and prints each difference.
// usage: node aliases.mjs MODULE LOCAL_MODULE
import { pathToFileURL } from "node:url";
import { resolve } from "node:path";

const [service, local] = await Promise.all(process.argv.slice(2).map((file) => import(pathToFileURL(resolve(file)))));

function compare(what, current, former) {
    const [one, other] = [current, former].map((value) => JSON.stringify(value) ?? "undefined");
    if (one !== other) {
        console.log(`${what}: ${one}, but ${other} with the former name`);
    }
}

function codeOf(misuse) {
    try {
        return misuse();
    } catch (error) {
        return error.code;
    }
}

const text = new local.TextDocument("ada");
text.insert(0, "first");
text.stopCapturing();
text.insert(5, " second");
text.undo();
compare("stopCapturing", text.text, "first");
compare("versionVector", text.versionVector(), text.known());
compare("checkout", [text.checkout(3), text.checkedOutText], [[{ insert: "fir" }], "fir"]);
compare("play", [text.play(0), text.played], [[{ delete: 3 }], text.checkedOutText]);

const tokenProvider = { fetchToken: () => "" };
const options = { tokenProvider, webSocket: class { addEventListener() {} close() {} } };
const session = local.connect(text, "http://localhost:1", "minutes", options);
session.setPresence("cursors", "ada", 3);
compare("presence", session.presence("cursors"), { ada: 3 });
session.tell("cursors", "ada", 4);
compare("told", session.presence("cursors"), session.told("cursors"));
session.disconnect();
session.connect();
const state = session.state;
session.disconnect();
session.reconnect();
compare("connect", state, session.state);
session.disconnect();
await session.close();
compare("close", session.state, "closed");
const other = local.connect(text, "http://localhost:1", "minutes", options);
other.dispose();
compare("dispose", session.state, other.state);

const client = new service.ThalwegClient({ url: "http://localhost:1", ...options });
const schema = { initialObjects: { votes: service.SharedCounterMap, same: service.SharedTallyMap } };
const container = await client.createContainer(schema);
const { votes, same } = container.initialObjects;
compare("edit", container.edit(() => votes.keys()), container.runTransaction(() => votes.keys()));
compare("synced", await container.synced(), await container.saved());
compare("type", service.SharedCounterMap.type(), service.SharedTallyMap.type());
compare("instanceof", votes instanceof service.SharedCounterMap, same instanceof service.SharedTallyMap);
votes.add("tea");
same.open("tea");
compare("add", votes.keys(), same.keys());
compare("merge", codeOf(() => votes.merge(7)), codeOf(() => same.absorb(7)));
container.dispose();
const closed = await client.createContainer(schema);
await closed.close();
compare("close", closed.disposed, container.disposed);
console.log("compared");
process.exit(0);
