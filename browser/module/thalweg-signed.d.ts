// Signed documents, which `thalweg/local` exports: tables and texts for peers that do not trust each other or the server.
import type { Edit, JsonValue, Row, Session, TableChange, Tables, TextOptions } from "./thalweg-local.js";
import { Editable } from "./thalweg-local.js";

/** An Ed25519 key of WebCrypto, which browsers provide only over HTTPS and on the local machine. */
export class SigningKey {
    private constructor();
    /** Generates a key whose private part cannot be extracted. */
    static generate(): Promise<SigningKey>;
    /** Uses a `CryptoKeyPair` of Ed25519, for example one that the application keeps in IndexedDB. */
    static from(pair: { readonly privateKey: object; readonly publicKey: object }): Promise<SigningKey>;
    /** 64 hexadecimal digits, which are the id of the author. */
    readonly publicKey: string;
}

/** An entry with signed edits, or a proof of an equivocation, as JSON. */
export type SignedItem = { readonly [member: string]: JsonValue };

/** A check that an entry has failed. Only after `equivocation` is the entry applied. */
export interface Alert {
    /** After `notVerified` and `bufferFull`, the entry can be delivered again. */
    readonly check:
        | "otherDocument"
        | "tooLarge"
        | "hashMismatch"
        | "refusedBefore"
        | "invalidSignature"
        | "notVerified"
        | "equivocation"
        | "brokenChain"
        | "refusedCause"
        | "bufferFull"
        | "badContent";
    /** The public key that the entry names. Anyone can name any key in an entry whose signature was not accepted. */
    readonly author: string;
    /** The id of the entry. */
    readonly digest: string;
    /** A description for people. */
    readonly detail: string;
}

/** An author has signed two histories of the document. All replicas keep both, and agree on the result. */
export interface Equivocation {
    readonly author: string;
    /** Convinces every replica of the document to which it is delivered. */
    readonly proof: SignedItem;
}

export interface SignedReplicaEvents {
    readonly alert: Alert;
    /** Dispatched once for each author. Earlier local edits cannot be undone afterwards. */
    readonly equivocation: Equivocation;
}

/** A text without formatting, whose edits are signed. Positions count UTF-16 code units. */
export class SignedText extends Editable<Edit> {
    private constructor();
    readonly text: string;
    readonly length: number;
    insert(position: number, text: string): void;
    delete(position: number, length: number): void;
    /** Returns the public keys of the authors of a range, part by part. */
    blame(from: number, to: number): { readonly author: string; readonly length: number }[];
}

/**
 * A replica of a signed document. It signs the edits of its {@link contents}, and verifies all that it receives.
 *
 * **Without a session, use a key for one replica of a document at a time, and only after that replica has all of the key's earlier
 * entries.** Otherwise the key equivocates, and its edits throw an error with the code `state` from then on.
 */
export class SignedReplica<Contents = Tables | SignedText> {
    private constructor();
    /**
     * Creates empty tables without a session.
     *
     * @param name of the document, at most 256 characters; entries are not valid for any other
     */
    static tables<Rows extends { [Name in keyof Rows]: object } = Record<string, Row>>(
        name: string,
        options: { readonly key: SigningKey },
    ): SignedReplica<Tables<Rows>>;
    /** Like {@link tables}, for a text. */
    static text(name: string, options: { readonly key: SigningKey }): SignedReplica<SignedText>;
    readonly contents: Contents;
    /** The public key of this replica's author. */
    readonly author: string;
    /** Returns the version of this replica, for {@link itemsSince} at another one. */
    heads(): string[];
    /** Waits until local edits are signed, and returns all proofs and the entries that a replica with the given heads lacks. */
    itemsSince(heads?: readonly string[]): Promise<SignedItem[]>;
    /**
     * Verifies and applies items of another replica, in any order and with duplicates. Entries that fail a check become
     * alerts, and invalid proofs are ignored. Throws an error with the code `unreadable` if an item is malformed.
     */
    deliver(items: readonly SignedItem[]): Promise<void>;
    /** Returns the latest 100 alerts, including those of the opening, oldest first. */
    alerts(): Alert[];
    /** Returns the authors who are known to equivocate, sorted. */
    equivocations(): Equivocation[];
    /** @returns a function that removes the listener */
    on<Name extends keyof SignedReplicaEvents>(
        event: Name,
        listener: (event: { readonly type: Name } & SignedReplicaEvents[Name]) => void,
    ): () => void;
    off<Name extends keyof SignedReplicaEvents>(
        event: Name,
        listener: (event: { readonly type: Name } & SignedReplicaEvents[Name]) => void,
    ): void;
}

/** Options of {@link openSignedTables} and {@link openSignedText}. */
export interface SignedOptions extends TextOptions {
    /**
     * The author of the edits. It certifies a new key for this opening, so it can be used offline and on several devices. By
     * default, each opening is another author.
     */
    readonly key?: SigningKey | undefined;
}

/** Like `openTables`, for signed tables. The presence of the session is not signed. */
export function openSignedTables<Rows extends { [Name in keyof Rows]: object } = Record<string, Row>>(
    name: string,
    options: SignedOptions,
): Promise<{
    readonly tables: Tables<Rows>;
    readonly replica: SignedReplica<Tables<Rows>>;
    readonly session: Session<TableChange>;
}>;

/**
 * Like `openText`, for a signed text. The presence of the session is not signed.
 *
 * The service cannot tell signed tables from a signed text, so opening one as the other gives the alert `badContent` for its entries.
 */
export function openSignedText(
    name: string,
    options: SignedOptions,
): Promise<{ readonly text: SignedText; readonly replica: SignedReplica<SignedText>; readonly session: Session<Edit> }>;
