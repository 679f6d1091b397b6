// Three Tiptap editors on one text, whose edits travel only when they are exchanged.

import { setTimeout as sleep } from "node:timers/promises";
import { createDocument, Editor, Extension, getSchema, type AnyExtension, type JSONContent } from "@tiptap/core";
import { TableKit } from "@tiptap/extension-table";
import type { Plugin } from "@tiptap/pm/state";
import { StarterKit } from "@tiptap/starter-kit";
import { SharedString, ThalwegClient } from "thalweg/full";
import { Collaboration, setInitialContent } from "thalweg/tiptap";
import { prosemirrorToYXmlFragment, undo, ySyncPlugin, yUndoPlugin } from "y-prosemirror";
import * as Y from "yjs";

/** Users are indexes of the editors. */
export interface Replicas {
    readonly editors: readonly Editor[];
    undo(user: number): void;
    setOnline(user: number, online: boolean): void;
    /** Lets some users send, in this order, and receive. */
    exchange(users: readonly number[]): Promise<void> | void;
    close(): void;
}

export type Product = (content: JSONContent, random: () => number) => Promise<Replicas>;

const NAMES = ["Ada", "Bob", "Eve"];
const EXCHANGE_LIMIT_MILLIS = 120_000;

const extensions = [StarterKit.configure({ undoRedo: false, link: false, trailingNode: false }), TableKit];
const editorWith = (binding: AnyExtension) =>
    new Editor({
        element: document.createElement("div"),
        extensions: [...extensions, binding],
        injectCSS: false,
        enableInputRules: false,
        enablePasteRules: false,
        editorProps: { handleScrollToSelection: () => true },
    });

const thalweg: Product = async (content) => {
    const service = ThalwegClient.inMemory();
    const clients = NAMES.map((name) => service.client(name));
    const open = (client: (typeof clients)[number]) =>
        client.open(
            "page",
            { initialObjects: { text: SharedString } },
            { initialize: ({ text }) => void setInitialContent(text, content, extensions) },
        );
    const containers: Awaited<ReturnType<typeof open>>[] = [];
    for (const client of clients) {
        containers.push(await open(client));
        await containers.at(-1)!.connected();
    }
    const editors = containers.map(({ initialObjects: { text } }) => editorWith(Collaboration.configure({ text })));
    await service.settled();
    service.pause();
    return {
        editors,
        undo: (user) => editors[user]!.commands.undo(),
        setOnline: (user, online) => containers[user]![online ? "connect" : "disconnect"](),
        async exchange(users) {
            users.forEach((user) => service.resume(clients[user]));
            const online = users.map((user) => containers[user]!);
            const isSettled = () =>
                online.every(
                    (each) =>
                        each.connectionState === "connected" &&
                        !each.dirty &&
                        each.sequenceNumber === online[0]!.sequenceNumber,
                );
            await service.settled();
            for (const end = performance.now() + EXCHANGE_LIMIT_MILLIS; !isSettled(); await service.settled()) {
                if (performance.now() > end) {
                    throw new Error(`the edits were not stored within ${EXCHANGE_LIMIT_MILLIS} ms`);
                }
                await sleep(1);
            }
            service.pause();
        },
        close: () => service.close(),
    };
};

const yjs: Product = async (content, random) => {
    const first = new Y.Doc();
    first.clientID = 1;
    prosemirrorToYXmlFragment(createDocument(content, getSchema(extensions)), first.getXmlFragment("text"));
    const peers = NAMES.map(() => {
        const peer = { doc: new Y.Doc(), inbox: [] as Uint8Array[], outbox: [] as Uint8Array[] };
        peer.doc.clientID = 2 + Math.floor(random() * 1e9);
        Y.applyUpdate(peer.doc, Y.encodeStateAsUpdate(first));
        peer.doc.on("update", (update, origin) => origin === "remote" || peer.outbox.push(update));
        return peer;
    });
    const editors = peers.map(({ doc }) =>
        editorWith(
            Extension.create({
                name: "yjs",
                priority: 1000,
                addProseMirrorPlugins: () => [ySyncPlugin(doc.getXmlFragment("text")) as Plugin, yUndoPlugin()],
            }),
        ),
    );
    await sleep(1);
    return {
        editors,
        undo: (user) => void undo(editors[user]!.state),
        setOnline() {},
        exchange(users) {
            const online = users.map((user) => peers[user]!);
            do {
                for (const sender of online) {
                    const updates = sender.outbox.splice(0);
                    peers.forEach((peer) => peer === sender || peer.inbox.push(...updates));
                }
                for (const { doc, inbox } of online.filter((peer) => peer.inbox.length > 0)) {
                    Y.applyUpdate(doc, Y.mergeUpdates(inbox.splice(0)), "remote");
                }
            } while (online.some(({ outbox }) => outbox.length > 0));
        },
        close() {},
    };
};

export const PRODUCTS = new Map([
    ["thalweg", { title: "Thalweg", open: thalweg }],
    ["yjs", { title: "Yjs", open: yjs }],
]);
