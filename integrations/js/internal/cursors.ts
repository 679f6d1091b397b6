// The selections of other users, over the presence of a service document or of a local-first session.
// A selection is attached to characters and moves with them in every client, so typing sends none.

import type { CollaborativeText, Edit, JsonValue, Session } from "../thalweg-local.js";
import type { EditedContainer } from "./binding.js";
import { colorOf, MAX_NAME_LENGTH, onColorsChanged, setUsers } from "./colors.js";
import { transformPosition } from "./edits.js";
import { isObject } from "./json.js";
import { randomId } from "./hash.js";
import { safeColor } from "./safe.js";
import { addStyle, type Editor } from "./styles.js";
import { NAMESPACE, SELECTION, usersOf } from "./users.js";

const REQUESTS = "unresolved";
const SEND_DELAY_MILLIS = 40;
const CHECK_DELAY_MILLIS = 1000;
/* The edits that a cursor refers to usually arrive within this time. */
const REQUEST_DELAY_MILLIS = 250;
const ID_LENGTH = 8;
/* So many ids fit into a value of presence. */
const MAX_REQUESTS = 1000;
const NOT_PRINTED =
    "@media print { .thalweg-caret { display: none !important } .thalweg-selection { background: none !important } }";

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
    /** Reports new requests, and clients that have connected. */
    subscribe(listener: () => void): () => void;
}

function presenceRenewal(container: EditedContainer): Renewal {
    const { presence } = container;
    const requests = presence.workspace(NAMESPACE).latest(REQUESTS);
    const own = new Map<string, readonly string[]>();
    const publish = () => container.disposed || requests.set([...own.values()].flat().slice(-MAX_REQUESTS));
    const others = () => (container.disposed ? [] : requests.others());
    return {
        request(text, ids) {
            own.set(text, ids);
            publish();
        },
        isRequested: (id) => others().some(({ value }) => Array.isArray(value) && value.includes(id)),
        subscribe(listener) {
            const ends = [
                presence.on(
                    "valueChanged",
                    ({ workspace, name }) => workspace === NAMESPACE && name === REQUESTS && listener(),
                ),
                presence.on("attendeeConnected", listener),
            ];
            return () => ends.forEach((end) => end());
        },
    };
}

const channels = new WeakMap<object, Channel>();

function remember(key: object, create: () => Channel): Channel {
    const channel = channels.get(key) ?? create();
    channels.set(key, channel);
    return channel;
}

export function presenceChannel(container: EditedContainer): Channel {
    return remember(container, () => {
        const { presence } = container;
        const latest = presence.workspace(NAMESPACE).latest(SELECTION);
        return {
            renewal: presenceRenewal(container),
            send(value) {
                if (container.disposed) {
                    return;
                }
                if (value === undefined) {
                    latest.clear();
                } else {
                    latest.set(value);
                    usersOf(container).readCursors();
                }
            },
            others: () => (container.disposed ? [] : latest.others().map(({ id, value }) => [id, value])),
            subscribe(listener) {
                const ends = [
                    presence.on(
                        "valueChanged",
                        ({ workspace, name }) => workspace === NAMESPACE && name === SELECTION && listener(),
                    ),
                    presence.on("attendeeConnected", listener),
                    presence.on("attendeeDisconnected", listener),
                    container.on("closed", listener),
                    usersOf(container).watch(),
                    onColorsChanged(listener),
                ];
                return () => ends.forEach((end) => end());
            },
        };
    });
}

export function sessionChannel(session: Pick<Session<unknown>, "state" | "setPresence" | "presence" | "on">): Channel {
    const space = `${NAMESPACE}/${SELECTION}`;
    return remember(session, () => {
        const myself = randomId();
        // A session knows users only by their cursors.
        const readUsers = () =>
            setUsers(
                session,
                Object.values(session.presence(space)).flatMap((value) =>
                    isObject(value) && typeof value.name === "string" ? [[value.name]] : [],
                ),
            );
        return {
            send(value) {
                if (session.state !== "closed") {
                    session.setPresence(space, myself, value);
                    readUsers();
                }
            },
            others: () => Object.entries(session.presence(space)).filter(([id]) => id !== myself),
            subscribe(listener) {
                readUsers();
                const ends = [
                    session.on("present", ({ namespace, key }) => {
                        if (namespace === space && key !== myself) {
                            readUsers();
                            listener();
                        }
                    }),
                    onColorsChanged(listener),
                    () => setUsers(session, undefined),
                ];
                return () => ends.forEach((end) => end());
            },
        };
    });
}

/** A selection as other clients have it. */
interface Sent {
    readonly id: string;
    /** Where it is now. It is undefined if a character that it was attached to is gone. */
    selection: TextSelection | undefined;
}

/** Returns where other clients have a selection after edits, unless these delete a character that it is attached to. */
function follow({ anchor, head }: TextSelection, edits: readonly Edit[]): TextSelection | undefined {
    const end = (position: number, other: number) => {
        const character = position > other ? position - 1 : position;
        const before = transformPosition(character, edits, true);
        const after = transformPosition(character + 1, edits, false);
        return after <= before ? undefined : position > other ? after : before;
    };
    const newAnchor = end(anchor, head);
    const newHead = end(head, anchor);
    return newAnchor === undefined || newHead === undefined ? undefined : { anchor: newAnchor, head: newHead };
}

/** Returns a cursor for a position that an editor has reported. */
export function cursorAt(text: CollaborativeText, wanted: number, affinity: "before" | "after"): JsonValue {
    const position = Math.min(wanted, text.length);
    try {
        return text.cursor(position, affinity);
    } catch {
        // Editors can be told to select half of a surrogate pair.
        return text.cursor(position - 1, affinity);
    }
}

/** Sends the selection of one editor, and resolves those of other users in its text. */
export class Cursors {
    /* The last value of each user that could be resolved. A newer one may arrive before the text that it refers to. */
    #resolved = new Map<string, JsonValue>();
    #values: ReturnType<Channel["others"]> | undefined;
    readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();
    /* Whether the selection has changed in an editor with the focus since it was last compared. */
    #moved = false;
    #sent: Sent | undefined;
    /* The ids of the latest values that could not be resolved. */
    #unresolved: string[] = [];
    #requested: string[] = [];
    readonly #unsubscribe: () => void;

    /** @param key identifies the text among those of the document */
    constructor(
        private readonly channel: Channel,
        private readonly text: CollaborativeText,
        private readonly key: string,
        private readonly user: User | undefined,
        private readonly selection: () => TextSelection | undefined,
        changed: () => void,
    ) {
        let scheduled = false;
        let closed = false;
        const end = channel.subscribe(() => {
            this.#values = undefined;
            // Presence may change while the editor is updating, or before the events of the text are delivered.
            if (!scheduled) {
                scheduled = true;
                queueMicrotask(() => {
                    scheduled = false;
                    if (!closed) {
                        changed();
                    }
                });
            }
        });
        const endRenewal = channel.renewal?.subscribe(() => {
            if (channel.sender === this) {
                this.#after("answer", SEND_DELAY_MILLIS, () => this.#answer());
            }
        });
        this.#unsubscribe = () => {
            closed = true;
            end();
            endRenewal?.();
        };
    }

    /* Starts a timer, unless one with this name is running. */
    #after(name: string, millis: number, task: () => void): void {
        if (!this.#timers.has(name)) {
            this.#timers.set(
                name,
                setTimeout(() => {
                    this.#timers.delete(name);
                    task();
                }, millis),
            );
        }
    }

    /** Sends the selection soon if others have another one for this user, in any text of the document. */
    moved(): void {
        if (this.user) {
            this.#moved = true;
            this.#after("move", SEND_DELAY_MILLIS, () => this.#send());
        }
    }

    /** Follows an edit of any user. The selection is sent again only if it does not stay with its characters. */
    edited(edits: readonly Edit[]): void {
        const sent = this.#sent;
        if (!sent || this.channel.sender !== this) {
            return;
        }
        sent.selection &&= follow(sent.selection, edits);
        if (!sent.selection) {
            // Where the character was may differ between clients, for example in one that restores it by undo.
            this.#after("move", SEND_DELAY_MILLIS, () => this.#send());
        }
        this.#after("check", CHECK_DELAY_MILLIS, () => this.#send());
    }

    #answer(): void {
        if (this.#sent && this.channel.renewal?.isRequested(this.#sent.id)) {
            this.#send(true);
        }
    }

    /** @param always whether to send a selection that others have, too */
    #send(always = false): void {
        const isSender = this.channel.sender === this;
        const selection = this.#moved || isSender ? this.selection() : undefined;
        this.#moved = false;
        if (!selection || !this.user) {
            return;
        }
        const { anchor, head } = selection;
        const known = isSender && !always ? this.#sent?.selection : undefined;
        if (known?.anchor === anchor && known.head === head) {
            return;
        }
        // A caret is attached to the next character, so it stays behind what its user types.
        const cursor = (position: number, other: number) =>
            cursorAt(this.text, position, position > other ? "before" : "after");
        const { name, color } = this.user;
        this.#sent = { id: randomId().slice(-ID_LENGTH), selection: { anchor, head } };
        this.channel.sender = this;
        this.channel.send({
            text: this.key,
            name: String(name)
                .slice(0, MAX_NAME_LENGTH)
                .replace(/\p{Surrogate}/gu, ""),
            ...(safeColor(color) && { color }),
            ...(this.channel.renewal && { id: this.#sent.id }),
            head: cursor(head, anchor),
            ...(anchor !== head && { anchor: cursor(anchor, head) }),
        });
    }

    remote(): RemoteCursor[] {
        this.#values ??= this.channel.others().filter(([, value]) => isObject(value) && value.text === this.key);
        const cursors: RemoteCursor[] = [];
        const resolved = new Map<string, JsonValue>();
        this.#unresolved = [];
        for (const [id, latest] of this.#values) {
            for (const value of [latest, this.#resolved.get(id)]) {
                const cursor = this.#resolve(id, value);
                if (cursor) {
                    cursors.push(cursor);
                    resolved.set(id, value!);
                    break;
                }
            }
            if (
                resolved.get(id) !== latest &&
                isObject(latest) &&
                typeof latest.id === "string" &&
                latest.id.length <= ID_LENGTH
            ) {
                this.#unresolved.push(latest.id);
            }
        }
        this.#resolved = resolved;
        const missing = this.#unresolved;
        if (missing.some((id) => !this.#requested.includes(id))) {
            this.#after("request", REQUEST_DELAY_MILLIS, () => this.#request(missing));
        }
        return cursors;
    }

    /* Asks for the values that have been unresolved for some time. Newer ones may still be waiting for their edits. */
    #request(missing: readonly string[]): void {
        this.remote();
        const ids = this.#unresolved.filter((id) => missing.includes(id));
        if (ids.some((id) => !this.#requested.includes(id))) {
            this.#requested = ids;
            this.channel.renewal?.request(this.key, ids);
        }
    }

    #resolve(id: string, value: JsonValue | undefined): RemoteCursor | undefined {
        if (!isObject(value)) {
            return undefined;
        }
        const head = this.#position(value.head);
        const anchor = value.anchor === undefined ? head : this.#position(value.anchor);
        if (head === undefined || anchor === undefined) {
            return undefined;
        }
        const name = typeof value.name === "string" ? value.name.slice(0, MAX_NAME_LENGTH) : "";
        const color = safeColor(value.color) ?? colorOf(name);
        return { id, name, color, anchor, head };
    }

    #position(cursor: JsonValue | undefined): number | undefined {
        try {
            return cursor === undefined ? undefined : this.text.position(cursor);
        } catch {
            // Any client can send any value.
            return undefined;
        }
    }

    /** Removes the selection from the presence until {@link moved} is called. */
    withdraw(): void {
        this.#moved = false;
        if (this.channel.sender === this) {
            this.channel.sender = undefined;
            this.channel.send(undefined);
        }
    }

    close(): void {
        this.#timers.forEach((timer) => clearTimeout(timer));
        this.withdraw();
        this.#unsubscribe();
    }
}

/** Returns the CSS background of the text that another user has selected. Its class is `thalweg-selection`. */
export function selectionColor({ color }: RemoteCursor): string {
    return `color-mix(in srgb, ${color} 25%, transparent)`;
}

/** Returns an inline element without width that shows the caret and the name of another user. It needs no style sheet. */
export function caretElement(editor: Editor, { name, color }: Pick<RemoteCursor, "name" | "color">): HTMLElement {
    addStyle(editor, NOT_PRINTED);
    const document = editor.dom.ownerDocument;
    const caret = document.createElement("span");
    caret.className = "thalweg-caret";
    caret.setAttribute("aria-hidden", "true");
    // If a line begins with text that cannot be selected, Home leads to the start of the editor in WebKit.
    caret.style.cssText = "position:relative;margin:0 -1px;border-left:2px solid;pointer-events:none";
    caret.style.borderColor = color;
    const label = document.createElement("span");
    label.className = "thalweg-caret-name";
    label.style.cssText =
        "position:absolute;left:-2px;bottom:100%;max-width:12em;overflow:hidden;text-overflow:ellipsis;" +
        "white-space:nowrap;padding:0 3px;border-radius:3px 3px 3px 0;font:600 11px/14px system-ui,sans-serif;color:#fff;" +
        "user-select:none;-webkit-user-select:none";
    label.style.backgroundColor = color;
    label.textContent = name;
    // Word joiners give the caret the height of the line, and keep it from breaking a word.
    caret.append("\u2060", label, "\u2060");
    return caret;
}
