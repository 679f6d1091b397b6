// A user of Tiptap, whom text-return.ts directs. The pages of both products offer these actions.
import { type AnyExtension, Editor, type JSONContent } from "@tiptap/core";
import { StarterKit } from "@tiptap/starter-kit";
import { generator, initialContent, keyboard } from "../prose.ts";

const CHARACTERS = 30_000;

export interface Visit {
    readonly port: number;
    readonly id: string;
    readonly name: string;
    readonly token: string;
    /** Whether the device stores the document. */
    readonly store: boolean;
    readonly step: "create" | "open" | "reload";
}

export interface SharedText {
    readonly extensions: AnyExtension[];
    disconnect(): void;
    connect(): void;
    /** Waits until the client is connected, has caught up, and the service has its edits. */
    synced(): Promise<unknown>;
    /** Waits until the device has stored the edits. */
    stored(): Promise<unknown>;
}

declare global {
    var writer: SharedText & {
        /** Presses keys in one third of the text, each in a task of its own. */
        type(count: number, seat: number, online: boolean): Promise<void>;
        html(): string;
        drawn(): Promise<unknown>;
    };
    var begin: (visit: Visit) => Promise<void>;
}

const channel = new MessageChannel();
channel.port1.start();
const nextTask = () =>
    new Promise((resolve) => {
        channel.port1.addEventListener("message", resolve, { once: true });
        channel.port2.postMessage(0);
    });

/** @param open stays disconnected after a reload */
export function offer(open: (visit: Visit, content: () => JSONContent) => Promise<SharedText>): void {
    globalThis.begin = async (visit) => {
        const text = await open(visit, () => initialContent(CHARACTERS));
        const editor = new Editor({
            element: document.querySelector("main"),
            extensions: [StarterKit.configure({ undoRedo: false }), ...text.extensions],
        });
        globalThis.writer = {
            ...text,
            async type(count, seat, online) {
                // Typing is not measured, so drawing would only prolong it.
                document.body.hidden = true;
                const press = keyboard(editor.view, seat, generator(4711 + seat));
                for (let key = 1; key <= count; key++) {
                    press();
                    await (online && key % 50 === 0 ? text.synced() : nextTask());
                }
                await (online ? text.synced() : text.stored());
            },
            html: () => editor.getHTML(),
            drawn: () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))),
        };
    };
}
