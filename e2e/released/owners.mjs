// Opens the documents that Ada and Bob have left in one folder, and prints as JSON what each of them and the service then have.
// usage: node owners.mjs MODULES FOLDER URL
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [modules, folder, url] = process.argv.slice(2);
const full = await import(pathToFileURL(resolve(modules, "thalweg-full.js")));
const local = await import(pathToFileURL(resolve(modules, "thalweg-local.js")));
setTimeout(() => {
    throw new Error("the documents were not read within two minutes");
}, 120_000);

const as = (userId) => ({ url, userId, tokenProvider: new local.InsecureTokenProvider("12345", { id: userId }) });

async function readRota(user, store) {
    const rota = await new full.ThalwegClient(as(user)).open("rota", { initialObjects: { days: full.SharedMap } }, { store });
    await rota.connected();
    await rota.synced();
    const days = [...rota.initialObjects.days.keys()].sort();
    await rota.close();
    return days;
}

async function read(opening, contentsOf) {
    const opened = await opening;
    await opened.session.synced();
    const contents = contentsOf(opened);
    await opened.session.close();
    return contents;
}

/** Without a store, it returns what the service has. */
async function readAll(user, store) {
    const options = { ...as(user), store };
    return {
        rota: await readRota(user, store),
        diary: await read(local.openText("diary", options), ({ text }) => text.text),
        signedText: await read(local.openSignedText("pledge", options), ({ text }) => ({
            text: text.text,
            authors: [...new Set(text.blame(0, text.text.length).map(({ author }) => author))],
        })),
        signedTables: await read(local.openSignedTables("pumps", options), ({ tables }) => {
            const pumps = tables.table("pumps");
            return pumps.entries().map(([id, { place }]) => [place, pumps.writtenBy(id, "place")]);
        }),
    };
}

// Bob is first, so he would send Ada's edits if he took them for his own.
console.log(JSON.stringify({ bob: await readAll("bob", folder), ada: await readAll("ada", folder), service: await readAll("reader") }));
process.exit(0);
