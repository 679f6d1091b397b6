import type * as compiled from "../hub.js";
import { hubSocket, send } from "../internal/sockets.js";
import type { ObjectState, WorkerSocket } from "./runtime.js";

/** Times in milliseconds. A client that has sent nothing for so long is asked for a ping; idle ones ping every 12 s. */
const QUIET = 13_000;
const RESPONSE_WITHIN = 12_000;
/** A client that is not asked still pings once a minute, which is how often browsers run the timers of hidden pages. */
const LOST_AFTER = 120_000;
/** How far the saved time of a client's last message may be off. Saving it for each message would copy the state. */
const PRECISION = 10_000;
/** The slowest link that must work, as in the sync API. A client cannot respond before it has received what was sent. */
const BYTES_PER_MILLI = 6;

/** What stays with a socket during hibernation. */
interface Attachment {
    /** The state of the hub's connection. */
    state: string;
    /** When the client's last message arrived, plus the time to transfer what it was sent since. Absent if it is not checked. */
    heard?: number;
    /** When it was asked for a ping that has not arrived. */
    asked?: number;
    /** The runtime lists a socket until its client confirms the close, which a lost one never does. */
    closed?: boolean;
}

/**
 * A WebSocket of a Durable Object. The runtime neither sends pings nor notices a client that has vanished, so this does,
 * without the hub: it may be hibernating.
 */
export class HibernatingSocket implements compiled.Socket {
    readonly #socket: WorkerSocket;
    readonly #saved: Attachment;
    #heard: number | undefined;

    /** @param answers whether a new socket's client responds to pings; other clients of the sync API need not */
    constructor(socket: WorkerSocket, answers = false) {
        const attached = socket.deserializeAttachment() as Attachment | string | null;
        this.#socket = socket;
        this.#saved = typeof attached === "string" ? { state: attached } : (attached ?? { state: "" });
        this.#heard = answers ? Date.now() : this.#saved.heard;
    }

    get state(): string {
        return this.#saved.state;
    }

    get isClosed(): boolean {
        return this.#saved.closed === true;
    }

    /** Whether {@link isLost} can be true. */
    get isChecked(): boolean {
        return this.#heard !== undefined;
    }

    sendText(text: string): void {
        this.#send(text, text.length);
    }

    sendBytes(bytes: Int8Array): void {
        this.#send(bytes, bytes.length);
    }

    close(code: number, reason: string): void {
        this.#saved.closed = true;
        this.save("");
        hubSocket(this.#socket).close(code, reason);
    }

    save(state: string): void {
        this.#saved.state = state;
        this.#saved.heard = this.#heard;
        try {
            this.#socket.serializeAttachment(this.#saved);
        } catch {
            // Without its state, for example one with very long names, a client connects again after hibernation.
            if (state !== "") {
                this.save("");
            }
        }
    }

    /** Notes that a message has arrived. */
    received(): void {
        this.#setHeard(Date.now());
    }

    /** Returns whether the client has vanished, and asks a quiet one for a ping. */
    isLost(object: ObjectState, ping: string): boolean {
        if (this.#heard === undefined) {
            return false;
        }
        const now = Date.now();
        const heard = Math.max(this.#heard, object.getWebSocketAutoResponseTimestamp(this.#socket)?.getTime() ?? 0);
        const { asked = 0 } = this.#saved;
        if (asked > heard || now - heard > LOST_AFTER) {
            return now - asked >= RESPONSE_WITHIN;
        }
        if (now - heard > QUIET) {
            this.#saved.asked = now;
            this.save(this.state);
            send(this.#socket, ping);
        }
        return false;
    }

    #send(message: string | Int8Array, size: number): void {
        send(this.#socket, message);
        // A large message counts from now. Small ones must not, or the edits of others would hide a lost client.
        const transfer = size / BYTES_PER_MILLI;
        this.#setHeard(Math.max(this.#heard ?? 0, transfer > PRECISION ? Date.now() : 0) + transfer);
    }

    #setHeard(time: number): void {
        if (this.#heard !== undefined) {
            this.#heard = time;
            const { heard = 0, asked = 0 } = this.#saved;
            if (Math.abs(time - heard) > PRECISION || (heard < asked && time >= asked)) {
                this.save(this.state);
            }
        }
    }
}
