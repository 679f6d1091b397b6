import { TextDocument } from "../local-peers.js";
import type * as local from "../thalweg-local.js";
export { CollaborativeText, Editable, InsecureTokenProvider, List, Session, SignedReplica, SignedText, SigningKey, Table, Tables, TextDocument, TextUndo, } from "../local-peers.js";
export type Topology = "mesh" | "star" | "gossip";
/** The options of `thalweg/local`, whose `url` is that of the service with the relay, and those of the connections. */
export interface PeerOptions extends local.TextOptions {
    /** Which peers connect to each other. By default a mesh up to 12 peers, a star up to 24, and else gossip. */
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
export interface SignedPeerOptions extends PeerOptions, local.SignedOptions {
}
/** The connections of a peer at one moment. */
export interface Network {
    /** The id of this peer, which is new for each opening. */
    readonly id: string;
    readonly topology: Topology;
    /** Whether the relay is connected. Without it, no new connections are made. */
    readonly relay: boolean;
    /** The peers that this one exchanges messages with: `direct`ly, or through the relay. */
    readonly neighbors: readonly {
        readonly id: string;
        readonly direct: boolean;
        readonly readOnly: boolean;
    }[];
}
/** What all open documents have. */
export interface Opened<Change> {
    readonly session: local.Session<Change>;
    /** Returns the current connections. */
    readonly network: () => Network;
}
/** Opens a text. Resolves when it has been fetched from an editor, or the relay says that there is none, or the store has it. */
export declare function openText(name: string, options: PeerOptions): Promise<Opened<local.Edit> & {
    readonly text: TextDocument;
}>;
/** Like {@link openText}, for tables. */
export declare function openTables<Rows extends {
    [Name in keyof Rows]: object;
} = Record<string, local.Row>>(name: string, options: PeerOptions): Promise<Opened<local.TableChange> & {
    readonly tables: local.Tables<Rows>;
}>;
/** Like {@link openText}, for a list. */
export declare function openList<Element = local.JsonValue>(name: string, options: PeerOptions): Promise<Opened<local.ListChange<Element>> & {
    readonly list: local.List<Element>;
}>;
/** Like {@link openText}, for a signed text. A `key` must come from the `SigningKey` of this module. */
export declare function openSignedText(name: string, options: SignedPeerOptions): Promise<Opened<local.Edit> & {
    readonly text: local.SignedText;
    readonly replica: local.SignedReplica<local.SignedText>;
}>;
/** Like {@link openSignedText}, for signed tables. */
export declare function openSignedTables<Rows extends {
    [Name in keyof Rows]: object;
} = Record<string, local.Row>>(name: string, options: SignedPeerOptions): Promise<Opened<local.TableChange> & {
    readonly tables: local.Tables<Rows>;
    readonly replica: local.SignedReplica<local.Tables<Rows>>;
}>;
/** Asks the browser never to evict the stores of this origin, as in `thalweg/local`. */
export declare function requestPersistentStorage(): Promise<boolean>;
/** Deletes all documents of a store, as in `thalweg/local`. */
export declare function clearStore(store: string, options?: {
    readonly force?: boolean | undefined;
}): Promise<void>;
