// The exports of the compiled program behind `thalweg/peers`: those of `thalweg/local`, and the peer protocol. Not part of the API.
import type { TextDocument } from "./thalweg-local.js";

export {
    CollaborativeText,
    Editable,
    InsecureTokenProvider,
    List,
    Session,
    SignedReplica,
    SignedText,
    SigningKey,
    Table,
    Tables,
    TextDocument,
    TextUndo,
} from "./thalweg-local.js";

/** A reliable, ordered connection to another peer. Its methods do not throw, and call none of its listeners. */
export interface Channel {
    send(message: Int8Array<ArrayBuffer>): void;
    /** Returns the number of bytes that wait to be sent. */
    buffered(): number;
    /** Handles a signal of the other end, which may be invalid. */
    handleSignal(data: string): void;
    close(): void;
}

export interface Channels {
    /** Starts to connect, or returns null if there are no direct connections. */
    open(
        calls: boolean,
        signal: (data: string) => void,
        usable: (usable: boolean) => void,
        received: (message: Int8Array) => void,
        closed: () => void,
    ): Channel | null;
}

export const Peers: {
    open<Opened>(
        kind: string,
        name: string,
        options: object,
        openFile: () => Promise<never>,
        channels: Channels,
    ): Promise<Opened>;
};

export const DocumentFunctions: {
    clearStore(store: string, options: object | undefined): Promise<void>;
    requestPersistentStorage(): Promise<boolean>;
    textInsert(text: TextDocument, position: number, inserted: string): ReturnType<TextDocument["insert"]>;
    textDelete(text: TextDocument, position: number, length: number): void;
    textEncodeFrom(text: TextDocument, events: number): ReturnType<TextDocument["encodeFrom"]>;
    textEvents(text: TextDocument): number;
    textLength(text: TextDocument): number;
};
