// Tiptap's schema with the editor plugins and the client of each product.
import { getSchema } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { EditorState, type Plugin, type PluginView, type Transaction } from "@tiptap/pm/state";
import type { DecorationSet, EditorView } from "@tiptap/pm/view";
import { StarterKit } from "@tiptap/starter-kit";
import { WebSocket } from "ws";
import { TENANT, token } from "./tokens.ts";

export const schema = getSchema([StarterKit.configure({ undoRedo: false })]);

/** What the plugins use of an EditorView. It has the focus, and draws nothing. */
export class View {
    state: EditorState;
    readonly dom = new EventTarget();
    readonly #views: PluginView[] = [];

    constructor(plugins: Plugin[], doc?: Node) {
        this.state = EditorState.create({ schema, doc, plugins });
        for (const { spec } of plugins) if (spec.view) this.#views.push(spec.view(this as unknown as EditorView));
    }

    readonly hasFocus = () => true;
    readonly dispatch = (tr: Transaction) => this.updateState(this.state.apply(tr));

    updateState(state: EditorState): void {
        const previous = this.state;
        this.state = state;
        for (const view of this.#views) view.update?.(this as unknown as EditorView, previous);
    }

    /** Returns the positions of the carets of other users. */
    carets(): number[] {
        return this.state.plugins
            .flatMap(
                (plugin) =>
                    (plugin.props.decorations?.call(plugin, this.state) as DecorationSet | undefined)?.find() ?? [],
            )
            .filter(({ from, to }) => from === to)
            .map(({ from }) => from);
    }

    destroy(): void {
        for (const view of this.#views.splice(0)) view.destroy?.();
    }
}

/** A user's connection to a document. */
export interface Visit {
    edit(): View;
    /** Sets a caret, as an editor would. It stands for a user who only reads, without the cost of an editor. */
    rest(): void;
    /** Waits until the service has all edits, and leaves. */
    close(): Promise<void>;
}

/** Opens a document. With content, it creates it. */
export type Product = (port: number, document: string, name: string, content?: Node) => Promise<Visit>;

export const PRODUCTS: Record<string, () => Promise<Product>> = {
    async hocuspocus() {
        const { HocuspocusProvider, HocuspocusProviderWebsocket } = await import("@hocuspocus/provider");
        const y = await import("@tiptap/y-tiptap");
        const { createRelativePositionFromTypeIndex } = await import("yjs");
        return async (port, document, name, content) => {
            const websocketProvider = new HocuspocusProviderWebsocket({
                url: `ws://127.0.0.1:${port}`,
                WebSocketPolyfill: WebSocket,
            });
            const provider = new HocuspocusProvider({
                websocketProvider,
                name: document,
                token: token(document, name),
            });
            provider.attach();
            await new Promise((synced) => provider.on("synced", synced));
            const fragment = provider.document.getXmlFragment("default");
            if (content) y.prosemirrorToYXmlFragment(content, fragment);
            provider.setAwarenessField("user", { name, color: "#1d63c9" });
            return {
                edit() {
                    const { doc, mapping } = y.initProseMirrorDoc(fragment, schema);
                    return new View(
                        [y.ySyncPlugin(fragment, { mapping }), y.yCursorPlugin(provider.awareness!), y.yUndoPlugin()],
                        doc,
                    );
                },
                rest() {
                    const position = createRelativePositionFromTypeIndex(fragment, 0);
                    provider.setAwarenessField("cursor", { anchor: position, head: position });
                },
                async close() {
                    while (provider.hasUnsyncedChanges)
                        await new Promise((changed) => provider.on("unsyncedChanges", changed));
                    provider.destroy();
                    websocketProvider.destroy();
                },
            };
        };
    },

    async thalweg() {
        const { SharedString, ThalwegClient } = await import("thalweg/full");
        const { collaboration, setInitialContent } = await import("thalweg/prosemirror");
        const { Binding } = await import(
            new URL("../internal/binding.js", import.meta.resolve("thalweg/prosemirror")).href
        );
        return async (port, document, name, content) => {
            const tokenProvider = { fetchToken: async () => token(document, name) };
            const client = new ThalwegClient({
                url: `http://127.0.0.1:${port}`,
                tenant: TENANT,
                tokenProvider,
                webSocket: WebSocket,
            });
            const container = await client.open(
                document,
                { initialObjects: { text: SharedString } },
                content && { initialize: ({ text }) => void setInitialContent(text, content) },
            );
            const options = { text: container.initialObjects.text, container, user: { name } };
            return {
                edit: () => new View([collaboration(options)]),
                rest() {
                    const editor = {
                        dom: new EventTarget(),
                        selection: () => ({ anchor: 1, head: 1 }),
                        changed() {},
                        cursorsChanged() {},
                        readOnlyChanged() {},
                    };
                    new Binding(options, editor).selectionChanged();
                },
                async close() {
                    await container.synced();
                    await container.close();
                },
            };
        };
    },
};
