// The starter's routes for the inbox, which specifications/inbox.md describes.

import { csrfParameters, JSON_HEADERS, send } from "../internal/starter.js";

/** The count stops here. */
export const MAX_COUNT = 20;

const MAX_DOCUMENTS = 20;
const TIMEOUT_MILLIS = 20_000;
const OPTIONS = { headers: JSON_HEADERS, redirect: "manual" } as const;

/** An unread notification in a document that the page shows. Without a thread, `comment` is the id of a suggestion, or empty. */
export interface Mark {
    readonly id: string;
    readonly thread: string;
    readonly comment: string;
}

export interface Entry {
    /** The ids of its unread notifications. */
    readonly ids: readonly string[];
    readonly reason: string;
    readonly internal: boolean;
    readonly title: string;
    readonly url: string;
    readonly name: string;
    readonly excerpt: string;
    readonly time: number;
}

export interface State {
    readonly unread: number;
    readonly upTo: number;
    readonly marks: readonly Mark[];
    readonly entries?: readonly Entry[] | undefined;
}

export type Failure = "signedOut" | "failed";
export type Read = { readonly ids: string } | { readonly upTo: string };

export class Routes {
    readonly #path: string;
    readonly #tenant: Record<string, string>;

    constructor(path: string, tenant: string | undefined) {
        this.#path = path.replace(/\/$/, "");
        this.#tenant = tenant ? { tenant } : {};
    }

    async state(documents: readonly string[], withEntries: boolean): Promise<State | Failure> {
        const query = new URLSearchParams({ ...this.#tenant, ...(withEntries && { entries: "true" }) });
        documents.slice(0, MAX_DOCUMENTS).forEach((id) => query.append("document", id));
        try {
            const response = await send(`${this.#path}/inbox?${query}`, {
                ...OPTIONS,
                signal: AbortSignal.timeout(TIMEOUT_MILLIS),
            });
            if (response.status === 404) {
                console.warn(
                    `thalweg-inbox: ${this.#path}/inbox does not exist. Declare an Inbox bean, or set the attribute path.`,
                );
            }
            const state = response.ok ? ((await response.json()) as State) : undefined;
            return Array.isArray(state?.marks)
                ? state
                : response.type === "opaqueredirect" || [401, 403].includes(response.status)
                  ? "signedOut"
                  : "failed";
        } catch {
            return "failed";
        }
    }

    /** Returns what `markRead` needs. It never fails. */
    csrf(): Promise<Record<string, string>> {
        return csrfParameters(this.#path).catch(() => ({}));
    }

    /** Returns whether that has succeeded. The request continues if the user leaves the page. */
    async markRead(read: Read, csrf: Record<string, string>): Promise<boolean> {
        const body = new URLSearchParams({ ...this.#tenant, ...read, ...csrf });
        return send(`${this.#path}/inbox/read`, { ...OPTIONS, method: "POST", body, keepalive: true }).then(
            ({ ok }) => ok,
            () => false,
        );
    }
}
