// A board with each product's own client: a list of cards with an id, a title and a shared text.
// All use the package ws, which compresses in both directions as browsers do. The WebSocket of Node.js only decompresses.
import { randomUUID } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { WebSocket } from "ws";
import { repository } from "./settings.ts";
import { TENANT, token } from "./tokens.ts";

export interface Board {
    length(): number;
    title(index: number): string;
    /** Returns the text, and listens to its changes, as the component that shows it does. */
    description(index: number, listener: () => void): string;
    insert(index: number, title: string): void;
    move(from: number, to: number): void;
    setTitle(index: number, title: string): void;
    /** Keeps the next edit apart from the last one, in a client that would send them together. */
    endBatch?(): Promise<void>;
    /** Listens to all changes of the document, as a page does. */
    listen(listener: () => void): void;
    disconnect(): void;
    /** Connects, and waits like {@link synced}. */
    reconnect(): Promise<void>;
    /** Waits until the client is connected, has caught up, and the service has its edits. */
    synced(): Promise<void>;
    close(): unknown;
}

export interface Boards {
    /** Returns the id of a new board. */
    create(port: number, descriptions: string[]): Promise<string>;
    open(port: number, id: string, user: string): Promise<Board>;
}

/** @param sendsOnce whether offline edits are sent only in the answer to the service's state vector, and not also one by one */
export async function yjsBoards(sendsOnce: boolean): Promise<Boards> {
    const { HocuspocusProvider } = await import("@hocuspocus/provider");
    const Y = await import("yjs");
    const card = (title: string, description?: string) =>
        new Y.Map<unknown>(
            Object.entries({
                id: randomUUID(),
                title,
                ...(description !== undefined && { description: new Y.Text(description) }),
            }),
        );

    async function connect(port: number, id: string, user: string) {
        const options = {
            url: `ws://127.0.0.1:${port}`,
            name: id,
            token: token(id, user),
            WebSocketPolyfill: WebSocket,
        };
        const provider = new HocuspocusProvider(options);
        const synced = () =>
            new Promise<void>((resolve) => {
                const check = () => {
                    if (!provider.isSynced || provider.hasUnsyncedChanges) return;
                    provider.off("synced", check).off("unsyncedChanges", check);
                    resolve();
                };
                provider.on("synced", check).on("unsyncedChanges", check);
                check();
            });
        await synced();
        return { provider, synced, cards: provider.document.getArray<ReturnType<typeof card>>("cards") };
    }

    return {
        async create(port, descriptions) {
            const id = randomUUID();
            const { provider, synced, cards } = await connect(port, id, "Author");
            cards.insert(
                0,
                descriptions.map((description, index) => card(`Card ${index}`, description)),
            );
            await synced();
            provider.destroy();
            return id;
        },
        async open(port, id, user) {
            const { provider, synced, cards } = await connect(port, id, user);
            const undo = new Y.UndoManager(cards);
            return {
                length: () => cards.length,
                title: (index) => cards.get(index).get("title") as string,
                description(index, listener) {
                    const text = cards.get(index).get("description") as InstanceType<typeof Y.Text>;
                    text.observe(listener);
                    return text.toJSON();
                },
                insert: (index, title) => cards.insert(index, [card(title)]),
                // Yjs has no move, so the card is deleted and a copy is inserted.
                move: (from, to) =>
                    provider.document.transact(() => {
                        const copy = cards.get(from).clone();
                        cards.delete(from);
                        cards.insert(to > from ? to - 1 : to, [copy]);
                    }),
                setTitle: (index, title) => void cards.get(index).set("title", title),
                listen: (listener) => cards.observeDeep(listener),
                disconnect: () => provider.disconnect(),
                async reconnect() {
                    if (sendsOnce) {
                        // The provider has no option for this.
                        const { messageQueue } = provider.configuration.websocketProvider as unknown as {
                            messageQueue: unknown[];
                        };
                        messageQueue.length = 0;
                    }
                    void provider.connect();
                    await synced();
                    // After a reconnect, the provider reports that with the first acknowledgement, and not with the last.
                    await new Promise((resolve) => provider.on("stateless", resolve).sendStateless("done"));
                },
                synced,
                close() {
                    undo.destroy();
                    provider.destroy();
                },
            };
        },
    };
}

export async function thalwegBoards(): Promise<Boards> {
    const {
        SchemaFactory,
        SharedString,
        SharedTree,
        ThalwegClient,
        Tree,
        TreeViewConfiguration,
    }: typeof import("thalweg/full") = await import(
        pathToFileURL(repository("web/target/module/thalweg-full.js")).href
    );
    const types = new SchemaFactory("board");
    class Card extends types.object("Card", {
        id: types.identifier,
        title: types.string,
        description: types.optional(types.handle),
    }) {}
    class Root extends types.object("Board", { cards: types.array(Card) }) {}
    const configuration = new TreeViewConfiguration({ schema: Root });
    const schema = { initialObjects: { tree: SharedTree } };
    const client = (port: number, user: string) =>
        new ThalwegClient({
            url: `http://127.0.0.1:${port}`,
            tenant: TENANT,
            webSocket: WebSocket,
            tokenProvider: { fetchToken: async ({ documentId }) => token(documentId ?? "", user) },
        });

    return {
        async create(port, descriptions) {
            const document = await client(port, "Author").createContainer(schema);
            document.initialObjects.tree.viewWith(configuration).initialize({
                cards: descriptions.map((description, index) => {
                    const text = document.create(SharedString);
                    text.insertText(0, description);
                    return { title: `Card ${index}`, description: text.handle };
                }),
            });
            const id = await document.attach();
            await document.close();
            return id;
        },
        async open(port, id, user) {
            const document = await client(port, user).open(id, schema, { undoAll: true });
            const { cards } = document.initialObjects.tree.viewWith(configuration).root;
            return {
                length: () => cards.length,
                title: (index) => cards[index].title,
                description(index, listener) {
                    const found = document.resolve(cards[index].description!);
                    if (found.kind !== "structure" || !(found.object instanceof SharedString))
                        throw new Error(`card ${index} has no text`);
                    found.object.on("sequenceDelta", listener);
                    return found.object.getText();
                },
                insert: (index, title) => document.edit(() => cards.insertAt(index, { title })),
                move: (from, to) => document.edit(() => cards.moveToIndex(to, from)),
                setTitle: (index, title) => document.edit(() => void (cards[index].title = title)),
                listen(listener) {
                    Tree.on(cards, "treeChanged", listener);
                    document.on("changed", listener);
                    // The client then looks for pending edits in removed cards, as it does with a store.
                    document.onReturnedWork(listener);
                },
                disconnect: () => document.disconnect(),
                reconnect(this: Board) {
                    document.connect();
                    return this.synced();
                },
                async synced() {
                    while (document.connectionState !== "connected") {
                        await new Promise<void>((resolve) => {
                            const stop = document.on("connected", () => resolve(stop()));
                        });
                    }
                    await document.synced();
                },
                close: () => document.close(),
            };
        },
    };
}

/** Fluid's own client with Thalweg's service. It is only measured for a return, and has neither descriptions nor an undo. */
export async function fluidBoards(): Promise<Boards> {
    const { AzureClient } = await import("@fluidframework/azure-client");
    const { ConnectionState, SchemaFactory, SharedTree, Tree, TreeViewConfiguration } = await import("fluid-framework");
    const types = new SchemaFactory("board");
    class Card extends types.object("Card", { id: types.identifier, title: types.string }) {}
    class Root extends types.object("Board", { cards: types.array(Card) }) {}
    const configuration = new TreeViewConfiguration({ schema: Root });
    const schema = { initialObjects: { tree: SharedTree } };
    const client = (port: number, user: string) => {
        const fetchToken = async (_tenant: string, id = "") => ({ jwt: token(id, user) });
        const tokenProvider = { fetchOrdererToken: fetchToken, fetchStorageToken: fetchToken };
        return new AzureClient({
            connection: { type: "remote", endpoint: `http://127.0.0.1:${port}`, tenantId: TENANT, tokenProvider },
        });
    };

    return {
        async create(port, descriptions) {
            const { container } = await client(port, "Author").createContainer(schema, "2.0.0");
            container.initialObjects.tree
                .viewWith(configuration)
                .initialize({ cards: descriptions.map((_, index) => ({ title: `Card ${index}` })) });
            const id = await container.attach();
            container.dispose();
            return id;
        },
        async open(port, id, user) {
            const { container } = await client(port, user).getContainer(id, schema, "2.0.0");
            const { cards } = container.initialObjects.tree.viewWith(configuration).root;
            async function synced() {
                if (container.connectionState !== ConnectionState.Connected)
                    await new Promise<void>((resolve) => container.once("connected", resolve));
                if (container.isDirty) await new Promise<void>((resolve) => container.once("saved", resolve));
            }
            await synced();
            return {
                length: () => cards.length,
                title: (index) => cards[index].title,
                description: () => "",
                insert: (index, title) => cards.insertAt(index, { title }),
                move: (from, to) => cards.moveToIndex(to, from),
                setTitle: (index, title) => void (cards[index].title = title),
                endBatch: () => setImmediate(),
                listen: (listener) => void Tree.on(cards, "treeChanged", listener),
                disconnect: () => container.disconnect(),
                reconnect() {
                    container.connect();
                    return synced();
                },
                synced,
                close: () => container.dispose(),
            };
        },
    };
}
