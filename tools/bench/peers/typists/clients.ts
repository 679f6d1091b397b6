// Each product's own JavaScript client, behind one interface.
import { pathToFileURL } from "node:url";
import { WebSocket } from "ws";
import { repository } from "./settings.ts";
import { TENANT, token } from "./tokens.ts";

/** A document with one paragraph per typist. Each typist adds their own capital letter to the end of theirs. */
export interface Editor {
    /** Sets the first text of a new document, and waits until the service has it. */
    initialize(text: string): Promise<void>;
    type(position: number): void;
    text(): string;
    close(): unknown;
}

export interface Visit {
    readonly port: number;
    readonly document: string;
    readonly letter: string;
    /** Receives the letters that the document has when it opens, and then those that others type. */
    readonly receive: (letters: string) => void;
}

export type Client = (visit: Visit) => Promise<Editor>;

const thalwegModule = (name: string) => import(pathToFileURL(repository(`web/target/module/${name}`)).href);

const thalwegOptions = ({ port, letter }: Visit, path = "") => ({
    url: `http://127.0.0.1:${port}${path}`,
    tenant: TENANT,
    tokenProvider: { fetchToken: async ({ documentId }: { documentId: string }) => token(documentId, letter) },
});

/** The WebSocket of Node.js never compresses what it sends. That of the package `ws` does, as browsers do, if the service agrees. */
export async function yjsText(): Promise<Client> {
    const { HocuspocusProvider, HocuspocusProviderWebsocket } = await import("@hocuspocus/provider");
    return async ({ port, document, letter, receive }) => {
        const websocketProvider = new HocuspocusProviderWebsocket({
            url: `ws://127.0.0.1:${port}`,
            WebSocketPolyfill: WebSocket,
        });
        const provider = new HocuspocusProvider({ websocketProvider, name: document, token: token(document, letter) });
        provider.attach();
        await new Promise((synced) => provider.on("synced", synced));
        const text = provider.document.getText("text");
        receive(text.toString());
        text.observe((event, transaction) => {
            if (transaction.local) return;
            for (const { insert } of event.delta) if (typeof insert === "string") receive(insert);
        });
        return {
            async initialize(first) {
                text.insert(0, first);
                await new Promise<void>((saved) =>
                    provider.on("unsyncedChanges", () => provider.hasUnsyncedChanges || saved()),
                );
            },
            type: (position) => text.insert(position, letter),
            text: () => text.toString(),
            close() {
                provider.destroy();
                websocketProvider.destroy();
            },
        };
    };
}

export async function thalwegText(path = ""): Promise<Client> {
    const { openText }: typeof import("thalweg/local") = await thalwegModule("thalweg-local.js");
    return async (visit) => {
        const { text, session } = await openText(visit.document, thalwegOptions(visit, path));
        visit.receive(text.text);
        session.on("changed", ({ changes }) => {
            for (const change of changes)
                if ("insert" in change && typeof change.insert === "string") visit.receive(change.insert);
        });
        return {
            async initialize(first) {
                text.insert(0, first);
                await session.synced();
            },
            type: (position) => text.insert(position, visit.letter),
            text: () => text.text,
            close: () => session.close(),
        };
    };
}

/** A service document, whose edits the service applies to its replica. */
export async function thalwegString(): Promise<Client> {
    const { SharedString, ThalwegClient }: typeof import("thalweg/full") = await thalwegModule("thalweg-full.js");
    return async (visit) => {
        const client = new ThalwegClient({ ...thalwegOptions(visit), webSocket: WebSocket });
        const container = await client.open(visit.document, { initialObjects: { text: SharedString } });
        const { text } = container.initialObjects;
        visit.receive(text.getText());
        text.on("sequenceDelta", ({ edits, local }) => {
            if (local) return;
            for (const edit of edits)
                if (edit.type === "insert" && "text" in edit.segment) visit.receive(edit.segment.text);
        });
        return {
            async initialize(first) {
                text.insertText(0, first);
                await container.synced();
            },
            type: (position) => text.insertText(position, visit.letter),
            text: () => text.getText(),
            close: () => container.close(),
        };
    };
}
