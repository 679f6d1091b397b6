// Opens a store without its service, and prints as JSON what StoredPermit returns on the JVM.
// usage: node permit.mjs MODULE FOLDER ID URL PROJECT, where PROJECT has the package ws
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [module, store, id, url, project] = process.argv.slice(2);
const { SharedMap, ThalwegClient } = await import(pathToFileURL(resolve(module)));
const { WebSocket: webSocket } = createRequire(pathToFileURL(`${resolve(project)}/`))("ws");
setTimeout(() => {
    throw new Error("the document was not read within a minute");
}, 60_000);

// Without a token, nothing is sent to the address that the store has recorded.
const tokenProvider = { fetchToken: () => Promise.reject(new Error("offline")) };
const permit = await new ThalwegClient({ url, tokenProvider, webSocket })
    .open(id, { initialObjects: { notes: SharedMap, remarks: SharedMap } }, { store });
const { notes, remarks } = permit.initialObjects;
const refused = await new Promise((done) => {
    permit.onUnsentWork(({ document, edits }) => {
        const scan = document.initialObjects.remarks.get("scan");
        done(edits.filter(({ path }) => path === scan.url).map(({ operation }) => atob(operation.bytes).length));
    });
});
console.log(JSON.stringify({
    editable: ["notes", "remarks"].filter((part) => permit.canEdit(part)),
    photo: new TextDecoder().decode(await permit.readBlob(notes.get("photo"))),
    late: remarks.get("late"),
    refused,
}));
process.exit(0);
