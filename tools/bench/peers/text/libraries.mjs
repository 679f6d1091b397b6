// Adapters for the compared libraries with the operations that are measured. A replica has a text, a list and a map
// where the library has them. `heard` is called with the update of each transaction; an edit outside a transaction is
// one of its own.

const yjs = async () => {
    const Y = await import("yjs");
    const replica = (agent, heard) => {
        const doc = new Y.Doc();
        if (agent) {
            doc.clientID = agent.number;
        }
        const self = { doc, text: doc.getText("text"), list: doc.getArray("list"), map: doc.getMap("map") };
        if (heard) {
            // The default encoding is faster and smaller for single edits, version 2 for whole documents.
            doc.on("update", (update, origin, at, transaction) => transaction.local && heard(update));
        }
        return self;
    };
    return {
        create: replica,
        insert: (self, at, text) => self.text.insert(at, text),
        remove: (self, at, count) => self.text.delete(at, count),
        insertValues: (self, at, values) => self.list.insert(at, values),
        set: (self, key, value) => self.map.set(key, value),
        all: (self, edits) => self.doc.transact(edits),
        merge: (self, updates) => self.doc.transact(() => updates.forEach((update) => Y.applyUpdate(self.doc, update))),
        save: (self) => Y.encodeStateAsUpdateV2(self.doc),
        load: (bytes) => {
            const self = replica();
            Y.applyUpdateV2(self.doc, bytes);
            return self;
        },
        text: (self) => self.text.toString(),
        list: (self) => self.list.toJSON(),
        map: (self) => self.map.toJSON(),
        free: (self) => self.doc.destroy(),
    };
};

const loro = async () => {
    const { LoroDoc } = await import("loro-crdt");
    const wrap = (doc) => ({ doc, text: doc.getText("text"), list: doc.getList("list"), map: doc.getMap("map"), open: false });
    const edit = (self, edits) => {
        if (self.open) {
            edits();
        } else {
            self.open = true;
            edits();
            self.open = false;
            self.doc.commit();
        }
    };
    return {
        create: (agent, heard) => {
            const doc = new LoroDoc();
            if (agent) {
                doc.setPeerId(BigInt(agent.number));
            }
            if (heard) {
                doc.subscribeLocalUpdates(heard);
            }
            return wrap(doc);
        },
        insert: (self, at, text) => edit(self, () => self.text.insert(at, text)),
        remove: (self, at, count) => edit(self, () => self.text.delete(at, count)),
        insertValues: (self, at, values) => edit(self, () => values.forEach((value, i) => self.list.insert(at + i, value))),
        set: (self, key, value) => edit(self, () => self.map.set(key, value)),
        all: edit,
        merge: (self, updates) => updates.length === 1 ? self.doc.import(updates[0]) : self.doc.importBatch(updates),
        save: (self) => self.doc.export({ mode: "update" }),
        load: (bytes) => {
            const doc = new LoroDoc();
            doc.import(bytes);
            return wrap(doc);
        },
        saveWithText: (self) => self.doc.export({ mode: "snapshot" }),
        text: (self) => self.text.toString(),
        list: (self) => self.list.toJSON(),
        map: (self) => self.map.toJSON(),
        free: (self) => self.doc.free(),
    };
};

const automerge = async () => {
    const A = await import("@automerge/automerge");
    // All replicas start from the same containers.
    const start = A.save(A.from({ text: "", list: [], map: {} }, { actor: "00" }));
    const edit = (self, edits) => {
        if (self.open) {
            edits();
            return;
        }
        self.at = A.change(self.at, (open) => {
            self.open = open;
            edits();
        });
        self.open = null;
        self.heard?.(A.getLastLocalChange(self.at));
    };
    return {
        create: (agent, heard) => ({
            at: agent ? A.load(start, { actor: agent.number.toString(16).padStart(8, "0") }) : A.load(start), open: null, heard,
        }),
        insert: (self, at, text) => edit(self, () => A.splice(self.open, ["text"], at, 0, text)),
        remove: (self, at, count) => edit(self, () => A.splice(self.open, ["text"], at, count)),
        insertValues: (self, at, values) => edit(self, () => self.open.list.splice(at, 0, ...values)),
        // A plain string, as in the other libraries, instead of an editable text.
        set: (self, key, value) => edit(self, () => {
            self.open.map[key] = typeof value === "string" ? new A.ImmutableString(value) : value;
        }),
        all: edit,
        merge: (self, updates) => { [self.at] = A.applyChanges(self.at, updates); },
        save: (self) => A.save(self.at),
        load: (bytes) => ({ at: A.load(bytes), open: null }),
        text: (self) => self.at.text,
        list: (self) => [...self.at.list],
        map: (self) => JSON.parse(JSON.stringify(self.at.map)),
        free: (self) => A.free(self.at),
    };
};

const diamond = async () => {
    const { Doc } = (await import("diamond-types-node")).default;
    const edit = (self, edits) => {
        if (!self.heard || self.open) {
            edits();
            return;
        }
        const before = self.doc.getLocalVersion();
        self.open = true;
        edits();
        self.open = false;
        self.heard(self.doc.getPatchSince(before));
    };
    return {
        create: (agent, heard) => ({ doc: new Doc(agent ? agent.name : "a"), heard, open: false }),
        insert: (self, at, text) => edit(self, () => self.doc.ins(at, text)),
        remove: (self, at, count) => edit(self, () => self.doc.del(at, count)),
        all: edit,
        merge: (self, updates) => updates.forEach((update) => self.doc.mergeBytes(update)),
        save: (self) => self.doc.toBytes(),
        load: (bytes) => ({ doc: Doc.fromBytes(bytes, "reader") }),
        text: (self) => self.doc.get(),
        free: (self) => self.doc.free(),
    };
};

/** By npm package. */
export const libraries = {
    yjs, "loro-crdt": loro, "@automerge/automerge": automerge, "diamond-types-node": diamond,
};
