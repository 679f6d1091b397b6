// Local-first documents that browsers synchronize with each other over WebRTC. The service only introduces them.

import { setTextClass } from "../internal/hooks.js";
import { DocumentFunctions, Peers, TextDocument } from "../local-peers.js";
import type * as local from "../thalweg-local.js";
import { dataChannels } from "./webrtc.js";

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
} from "../local-peers.js";

setTextClass(TextDocument);
// This program has its own class of texts; JsDocumentFunctions.java explains why these are not among its methods.
Object.assign(TextDocument.prototype, {
    insert(this: TextDocument, position: number, text: string) {
        return DocumentFunctions.textInsert(this, position, text);
    },
    delete(this: TextDocument, position: number, length: number) {
        DocumentFunctions.textDelete(this, position, length);
    },
    encodeFrom(this: TextDocument, events: number) {
        return DocumentFunctions.textEncodeFrom(this, events);
    },
});
Object.defineProperties(TextDocument.prototype, {
    events: {
        configurable: true,
        get(this: TextDocument) {
            return DocumentFunctions.textEvents(this);
        },
    },
    length: {
        configurable: true,
        get(this: TextDocument) {
            return DocumentFunctions.textLength(this);
        },
    },
});

export type Topology = "mesh" | "star" | "gossip";

/** The options of `thalweg/local`, whose `url` is that of the service with the relay, and those of the connections. */
export interface PeerOptions extends local.TextOptions {
    /**
     * Which peers connect to each other. By default a mesh up to 12 peers, a star up to 24, and else gossip.
     *
     * - In a `mesh`, each peer connects to all others, so an edit takes one hop.
     * - In a `star`, each peer connects to two centres, the writers with the smallest ids. An edit takes up to two hops.
     * - With `gossip`, the writers form a ring with shortcuts. A writer has up to 10 connections to other writers, and a viewer has two. An
     *   edit takes several hops.
     *
     * In each topology, the writers stay connected when any one peer vanishes, even without the relay. A connection that is interrupted,
     * for example by a change of network, is restarted after about 5 seconds. Connections are opened and repaired only through the relay.
     * Without the relay, no peer can join or reload the page, and a connection that was interrupted for more than about 15 seconds stays
     * closed. The edits of both sides are merged when the relay is back.
     */
    readonly topology?: Topology | undefined;
    /** STUN and TURN servers. By default there are none, so peers in different networks usually communicate through the relay. */
    readonly iceServers?: readonly IceServer[] | undefined;
    /**
     * Returns servers in place of `iceServers`, for credentials that expire. It is called whenever a connection is opened or
     * restarted. If it fails or takes more than five seconds, the previous servers are used.
     */
    readonly fetchIceServers?: (() => readonly IceServer[] | Promise<readonly IceServer[]>) | undefined;
}

/** A STUN or TURN server, as in WebRTC. */
export interface IceServer {
    readonly urls: string | string[];
    readonly username?: string;
    readonly credential?: string;
}

export interface SignedPeerOptions extends PeerOptions, local.SignedOptions {}

/** The connections of a peer at one moment. */
export interface Network {
    /** The id of this peer, which is new for each opening. */
    readonly id: string;
    readonly topology: Topology;
    /** Whether the relay is connected. Without it, no new connections are made. */
    readonly relay: boolean;
    /** The peers that this one exchanges messages with: `direct`ly, or through the relay. */
    readonly neighbors: readonly { readonly id: string; readonly direct: boolean; readonly readOnly: boolean }[];
}

/** What all open documents have. */
export interface Opened<Change> {
    readonly session: local.Session<Change>;
    /** Returns the current connections. */
    readonly network: () => Network;
}

/** Settles when the stores that are being cleared are. */
let clearing: Promise<unknown> | undefined;

const noFolders = (): Promise<never> => Promise.reject(new Error("the stores of thalweg/peers need IndexedDB"));

async function open<Contents>(kind: string, name: string, options: PeerOptions): Promise<Contents> {
    await clearing;
    return Peers.open(
        kind,
        name,
        options,
        noFolders,
        dataChannels(options?.iceServers ?? [], options?.fetchIceServers),
    );
}

/**
 * Opens a text. Resolves when it has been fetched from an editor, or the relay says that there is none, or the store has it.
 *
 * If the relay lists writers, but these are silent for 30 seconds, it resolves without them. The session has the usual members:
 *
 * - `state` is `online` while the relay or a neighbor is connected.
 * - For `synced()` and `dirty`, edits count as sent when another writer has them.
 * - `failed` reports that a peer was disconnected for invalid data (status 400), or that there is neither a relay nor a neighbor.
 * - The presence of a peer is visible while some path of connections leads to it.
 */
export function openText(
    name: string,
    options: PeerOptions,
): Promise<Opened<local.Edit> & { readonly text: TextDocument }> {
    return open("text", name, options);
}

/** Like {@link openText}, for tables. */
export function openTables<Rows extends { [Name in keyof Rows]: object } = Record<string, local.Row>>(
    name: string,
    options: PeerOptions,
): Promise<Opened<local.TableChange> & { readonly tables: local.Tables<Rows> }> {
    return open("tables", name, options);
}

/** Like {@link openText}, for a list. */
export function openList<Element = local.JsonValue>(
    name: string,
    options: PeerOptions,
): Promise<Opened<local.ListChange<Element>> & { readonly list: local.List<Element> }> {
    return open("list", name, options);
}

/** Like {@link openText}, for a signed text. A `key` must come from the `SigningKey` of this module. */
export function openSignedText(
    name: string,
    options: SignedPeerOptions,
): Promise<
    Opened<local.Edit> & { readonly text: local.SignedText; readonly replica: local.SignedReplica<local.SignedText> }
> {
    return open("signed-text", name, options);
}

/** Like {@link openSignedText}, for signed tables. */
export function openSignedTables<Rows extends { [Name in keyof Rows]: object } = Record<string, local.Row>>(
    name: string,
    options: SignedPeerOptions,
): Promise<
    Opened<local.TableChange> & {
        readonly tables: local.Tables<Rows>;
        readonly replica: local.SignedReplica<local.Tables<Rows>>;
    }
> {
    return open("signed-tables", name, options);
}

/** Asks the browser never to evict the stores of this origin, as in `thalweg/local`. */
export function requestPersistentStorage(): Promise<boolean> {
    return DocumentFunctions.requestPersistentStorage();
}

/** Deletes all documents of a store, as in `thalweg/local`. */
export function clearStore(store: string, options?: { readonly force?: boolean | undefined }): Promise<void> {
    const cleared = Promise.resolve(clearing).then(() =>
        typeof indexedDB === "undefined" ? noFolders() : DocumentFunctions.clearStore(store, options),
    );
    clearing = cleared.catch(() => {});
    return cleared;
}
