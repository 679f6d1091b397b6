import type { CollaborativeText, Edit, JsonValue, Session } from "../thalweg-local.js";
import type { EditedContainer } from "./binding.js";
import { type Editor } from "./styles.js";
/** How other users see this one. */
export interface User {
    /** The first 100 characters are shown. */
    readonly name: string;
    /** A CSS colour that is dark enough for white text. By default, it is derived from the name. */
    readonly color?: string | undefined;
}
/** Positions in a text. The head is the end with the caret. */
export interface TextSelection {
    readonly anchor: number;
    readonly head: number;
}
/** The selection of another user. The colour is safe in CSS; the name must be shown as text. */
export interface RemoteCursor extends TextSelection {
    readonly id: string;
    readonly name: string;
    readonly color: string;
}
/** One value for each client of a document. A user has one selection, however many texts the document has. */
export interface Channel {
    /** The cursors that have sent the present value. */
    sender?: Cursors | undefined;
    /** Present if cursors expire for clients that have not resolved them yet. */
    readonly renewal?: Renewal;
    send(value: JsonValue | undefined): void;
    others(): (readonly [id: string, value: JsonValue])[];
    subscribe(listener: () => void): () => void;
}
/** How clients get a new value for a selection that they cannot resolve. */
export interface Renewal {
    /** Asks for the selections with these ids in a text, instead of the earlier ones. */
    request(text: string, ids: readonly string[]): void;
    isRequested(id: string): boolean;
    /** Returns the milliseconds between renewals for clients that cannot ask, or undefined if there are none. */
    interval(): number | undefined;
    /** Reports new requests, and clients that have connected. */
    subscribe(listener: () => void): () => void;
}
export declare function presenceChannel(container: EditedContainer): Channel;
export declare function sessionChannel(session: Pick<Session<unknown>, "state" | "setPresence" | "presence" | "on">): Channel;
/** Returns a cursor for a position that an editor has reported. */
export declare function cursorAt(text: CollaborativeText, wanted: number, affinity: "before" | "after"): JsonValue;
/** Sends the selection of one editor, and resolves those of other users in its text. */
export declare class Cursors {
    #private;
    private readonly channel;
    private readonly text;
    private readonly key;
    private readonly user;
    private readonly selection;
    /** @param key identifies the text among those of the document */
    constructor(channel: Channel, text: CollaborativeText, key: string, user: User | undefined, selection: () => TextSelection | undefined, changed: () => void);
    /** Sends the selection soon if others have another one for this user, in any text of the document. */
    moved(): void;
    /** Follows an edit of any user. The selection is sent again only if it does not stay with its characters. */
    edited(edits: readonly Edit[]): void;
    remote(): RemoteCursor[];
    /** Removes the selection from the presence until {@link moved} is called. */
    withdraw(): void;
    close(): void;
}
/** Returns the CSS background of the text that another user has selected. Its class is `thalweg-selection`. */
export declare function selectionColor({ color }: RemoteCursor): string;
/** Returns an inline element without width that shows the caret and the name of another user. It needs no style sheet. */
export declare function caretElement(editor: Editor, { name, color }: Pick<RemoteCursor, "name" | "color">): HTMLElement;
