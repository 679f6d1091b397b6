// What the users of Thalweg and of Fluid need from the service.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { access } from "./feature.js";

interface Message {
    readonly type: string;
    readonly sequenceNumber: number;
    readonly minimumSequenceNumber: number;
}

export async function until(condition: () => boolean): Promise<void> {
    while (!condition()) {
        await sleep(2);
    }
}

interface LogState {
    /** Whether all clients have confirmed all operations, so that a summary needs none of the history. */
    readonly settled: boolean;
    /** Whether a summary follows the last operation. */
    readonly summarized: boolean;
}

/** Returns a function that reads the new messages of a document's log. */
export function logOf(documentId: string): () => Promise<LogState> {
    const { url, tenant, tokenProvider } = access("observer");
    const token = tokenProvider.fetchToken({ tenantId: tenant, documentId, refresh: false });
    let read = 0;
    let edited = 0;
    let confirmed = 0;
    let summarized = 0;
    return async () => {
        for (;;) {
            const response = await fetch(`${url}/deltas/${tenant}/${documentId}?from=${read}`, {
                headers: { Authorization: `Bearer ${token}` },
            });
            assert(response.ok, `the service has answered ${response.status} for the operations of a document`);
            const messages: Message[] = await response.json();
            if (messages.length === 0) {
                return { settled: confirmed >= edited, summarized: summarized > edited };
            }
            edited = messages.findLast(({ type }) => type === "op")?.sequenceNumber ?? edited;
            summarized = messages.findLast(({ type }) => type === "summaryAck")?.sequenceNumber ?? summarized;
            ({ sequenceNumber: read, minimumSequenceNumber: confirmed } = messages.at(-1)!);
        }
    };
}

/** Waits until a document has settled. */
export async function settled(documentId: string): Promise<void> {
    const read = logOf(documentId);
    while (!(await read()).settled) {
        await sleep(250);
    }
}

/** Begins a summary, and ends when its upload would begin. Returns a function that uploads it. */
export function withoutUpload(summarize: () => Promise<unknown>): Promise<() => Promise<unknown>> {
    const { fetch } = globalThis;
    return new Promise((written, failed) => {
        globalThis.fetch = async (url, options) => {
            if (options?.method === "POST") {
                globalThis.fetch = fetch;
                await new Promise<void>((resume) =>
                    written(() => {
                        resume();
                        return done;
                    }),
                );
            }
            return fetch(url, options);
        };
        const done = summarize();
        done.then(() => failed(new Error("the summary has had no upload")), failed);
    });
}
