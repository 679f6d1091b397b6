// The entry point for local-first documents. The compiled program is local.js; this file gives its functions their names,
// adds the methods of TextDocument that JsDocumentFunctions.java explains, and stores texts in folders of Node.js.
import { DocumentFunctions, InsecureTokenProvider, Session, TextDocument } from "./local.js";

const methods = TextDocument.prototype;
const PROBE = Symbol.for("thalweg.probe");
const probe = methods[PROBE];
// Behind a deep proxy, the compiled methods throw an error that explains the problem.
const direct = (text) => (text[PROBE] === probe ? text : text.collaborative());
methods.insert = function (position, text) { return DocumentFunctions.textInsert(direct(this), position, text); };
methods.delete = function (position, length) { DocumentFunctions.textDelete(direct(this), position, length); };
methods.encodeFrom = function (events) { return DocumentFunctions.textEncodeFrom(this, events); };
// For the editor bindings, which import no compiled program. The member "constructor" belongs to TeaVM.
methods[Symbol.for("thalweg.class")] = TextDocument;
// Configurable, because a page may load this file from several addresses that import the same local.js.
const configurable = true;
Object.defineProperty(methods, "events", { configurable, get() { return DocumentFunctions.textEvents(this); } });
Object.defineProperty(methods, "length", { configurable, get() { return DocumentFunctions.textLength(this); } });

/** Imports a module of Node.js. Bundlers for browsers fail on the usual imports. */
const builtin = (name) => import(/* @vite-ignore */ /* webpackIgnore: true */ name);

const HEARTBEAT_MILLIS = 5_000;
const GONE_MILLIS = 30_000;

/** Describes a process of this machine: process ids are used again after a while, and in each container. */
async function describeProcess(fs, pid) {
    const space = await fs.readlink("/proc/self/ns/pid").catch(() => "");
    const boot = await fs.readFile("/proc/sys/kernel/random/boot_id", "utf8").catch(() => "");
    const stat = await fs.readFile(`/proc/${pid}/stat`, "utf8").catch(() => "");
    return { pid, space: `${boot.trim()} ${space}`, start: stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19] ?? "" };
}

async function isHeld(fs, lock) {
    try {
        const age = Date.now() - (await fs.stat(lock)).mtimeMs;
        const text = await fs.readFile(lock, "utf8");
        if (text === "") {
            return age < GONE_MILLIS; // It is being written.
        }
        const holder = JSON.parse(text);
        const now = await describeProcess(fs, holder.pid);
        if (holder.space !== now.space) {
            return age < GONE_MILLIS;
        }
        process.kill(holder.pid, 0);
        return holder.start === now.start;
    } catch (error) {
        return error.code === "EPERM";
    }
}

/** Reserves a folder for this process. Each process has a lock file of its own, so old ones can be deleted safely. */
async function lockFolder(fs, { rmSync }, path, folder) {
    await fs.mkdir(folder, { recursive: true });
    const own = `lock.${process.pid}.${Math.random().toString(36).slice(2)}`;
    const lock = path.join(folder, own);
    await fs.writeFile(lock, JSON.stringify(await describeProcess(fs, process.pid)), { flag: "wx" })
        // On a full disk, the file may stay empty. The heartbeat then shows that it is held.
        .catch((error) => fs.stat(lock).catch(() => Promise.reject(error)));
    const remove = () => rmSync(lock, { force: true });
    for (const name of await fs.readdir(folder)) {
        const other = path.join(folder, name);
        if (name.startsWith("lock.") && name !== own) {
            if (await isHeld(fs, other)) {
                remove();
                throw new Error(`another process uses it (${other})`);
            }
            await fs.rm(other, { force: true });
        }
    }
    const heartbeat = setInterval(() => fs.utimes(lock, new Date(), new Date()).catch(() => {}), HEARTBEAT_MILLIS);
    heartbeat.unref();
    process.once("exit", remove);
    return () => {
        clearInterval(heartbeat);
        process.off("exit", remove);
        remove();
    };
}

/** The folders and files that this process uses, by path. */
const folders = new Map();
const files = new Map();

const nodeModules = () => Promise.all(["node:fs/promises", "node:fs", "node:path", "node:crypto"].map(builtin));

/** Opens the file of a text in a folder, for FolderStore.java. The text "" has what concerns the whole folder. */
async function openFile(store, text) {
    const [, , , { createHash }] = await nodeModules();
    const readable = text.replace(/[^\w-]+/g, "_").slice(0, 60) || "store";
    return shareFile(store, `${readable}-${createHash("sha256").update(text).digest("hex").slice(0, 16)}.journal`);
}

/** Returns the same object to all who have a file open. Each of them calls `close` once. */
async function shareFile(store, name) {
    const modules = await nodeModules();
    const place = modules[2].resolve(store, name);
    while (files.get(place)?.closing) {
        await files.get(place).closing;
    }
    const state = files.get(place) ?? { count: 0 };
    files.set(place, state);
    state.count++;
    return (state.file ??= readFile(modules, place, state)).catch((error) => {
        throw Object.assign(new Error(`the store ${store} cannot be opened: ${error.message}`), { code: "service" });
    });
}

/** Reads a file. The methods of the result do what LogJournal.LogFile demands. */
async function readFile([fs, sync, path], place, state) {
    const folder = path.dirname(place);
    const users = folders.get(folder) ?? { count: 0, unlock: lockFolder(fs, sync, path, folder) };
    folders.set(folder, users);
    users.count++;
    const leave = async () => {
        files.delete(place);
        if (--users.count === 0) {
            folders.delete(folder);
            (await users.unlock)();
        }
    };

    let handle;
    let owner;
    let failed = false;
    let last = Promise.resolve();
    const inOrder = (task) => {
        const done = last.then(task);
        last = done.catch(() => {});
        return done;
    };
    const write = (task) => inOrder(async () => {
        const before = failed;
        failed = true;
        await task(before);
        failed = false;
    });
    const closeHandle = async () => {
        await handle?.close();
        handle = undefined;
    };
    try {
        await users.unlock;
        const content = await fs.readFile(place).catch((error) => {
            if (error.code !== "ENOENT") {
                throw error;
            }
            return new Uint8Array();
        });
        return {
            path: place,
            content,
            owner: () => owner ??= openFile(folder, ""),
            append: (bytes) => write(async (unusable) => {
                if (unusable) {
                    throw new Error("an earlier write failed");
                }
                handle ??= await fs.open(place, "a");
                await handle.appendFile(bytes);
                await handle.datasync();
            }),
            replace: (bytes) => write(async () => {
                const next = await fs.open(`${place}.new`, "w");
                try {
                    await next.writeFile(bytes);
                    await next.sync();
                } finally {
                    await next.close();
                }
                await closeHandle();
                await fs.rename(`${place}.new`, place);
                if (process.platform !== "win32") { // Windows cannot open folders.
                    const entries = await fs.open(folder, "r");
                    await entries.sync().finally(() => entries.close());
                }
            }),
            remove: () => inOrder(async () => {
                failed = true; // Nothing can be appended to a file without its header.
                await closeHandle();
                await Promise.all([place, `${place}.new`].map((file) => fs.rm(file, { force: true })));
            }),
            close: async () => {
                if (--state.count === 0) {
                    await (state.closing = inOrder(async () => {
                        await closeHandle().catch(() => {});
                        await owner?.then((file) => file.close(), () => {});
                        await leave();
                    }));
                }
            },
        };
    } catch (error) {
        await leave().catch(() => {});
        throw error;
    }
}

/** Deletes the documents of a folder, and its files. */
async function clearFolder(store, options) {
    const [fs, , path] = await nodeModules();
    const folder = path.resolve(store);
    const stored = await fs.readdir(folder).catch((error) => error.code === "ENOENT" ? [] : Promise.reject(error));
    const unwritten = [...files.keys()].filter((place) => path.dirname(place) === folder);
    const names = [...stored, ...unwritten].map((name) => /[\w-]*-[0-9a-f]{16}\.journal(?=$|\.new$)/.exec(name)?.[0]);
    const open = [];
    try {
        for (const name of new Set(names.filter(Boolean))) {
            open.push(await shareFile(store, name));
        }
        await DocumentFunctions.clearStore(store, options, open);
        await Promise.all(open.map((file) => file.remove()));
    } finally {
        await Promise.all(open.map((file) => file.close()));
    }
}

/** Settles when the stores that are being cleared are. */
let clearing;

export { CollaborativeText, Editable, List, SignedReplica, SignedText, SigningKey, Table, Tables, TextUndo } from "./local.js";
export { InsecureTokenProvider, Session, TextDocument };
const opener = (kind) => async (name, options) => {
    await clearing;
    return DocumentFunctions.open(kind, name, options, openFile);
};
export const openText = opener("text");
export const openTables = opener("tables");
export const openList = opener("list");
export const openSignedText = opener("signed-text");
export const openSignedTables = opener("signed-tables");
export const clearStore = (store, options) => {
    const cleared = Promise.resolve(clearing).then(() => typeof indexedDB === "undefined" && typeof store === "string"
        ? clearFolder(store, options)
        : DocumentFunctions.clearStore(store, options));
    clearing = cleared.catch(() => {});
    return cleared;
};
// For JsStore.java, under a symbol because it is not API. The name cannot be that of a local-first document, whose file
// this program reads.
clearStore[Symbol.for("thalweg.openDocumentFile")] = async (store, id) => {
    await clearing;
    return openFile(store, `\0${id}`);
};
export const requestPersistentStorage = DocumentFunctions.requestPersistentStorage;
export const connect = (document, url, name, options) => document instanceof TextDocument
    ? DocumentFunctions.connectText(document, url, name, options)
    : DocumentFunctions.connectTables(document, url, name, options);
export const create_doc = DocumentFunctions.createDoc;
export const free_doc = DocumentFunctions.freeDoc;
export const doc_insert = DocumentFunctions.docInsert;
export const doc_update = DocumentFunctions.docUpdate;
export const doc_delete = DocumentFunctions.docDelete;
export const doc_merge_remote = DocumentFunctions.docMergeRemote;
export const doc_get_pending = DocumentFunctions.docGetPending;
export const doc_sync_state = DocumentFunctions.docSyncState;
export const ephemeral_set = DocumentFunctions.ephemeralSet;
export const ephemeral_get = DocumentFunctions.ephemeralGet;
export const ephemeral_get_all = DocumentFunctions.ephemeralGetAll;
export const ephemeral_merge = DocumentFunctions.ephemeralMerge;
