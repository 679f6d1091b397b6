// Lets a view take a document over from `sendUnsent`. It would otherwise open without the stored edits, which that has claimed.

const senders = new Set<{ readonly client: object; readonly id: string; readonly stop: () => Promise<unknown> }>();

/** Runs a task that sends a document, with a signal that is also aborted when a view wants the document. */
export async function sendUntilShown<T>(
    client: object,
    id: string,
    signal: AbortSignal,
    send: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
    const ended = new AbortController();
    signal.addEventListener("abort", () => ended.abort(signal.reason), ended);
    const sent = send(ended.signal);
    const sender = { client, id, stop: () => (ended.abort(), sent) };
    senders.add(sender);
    try {
        return await sent;
    } finally {
        senders.delete(sender);
        ended.abort();
    }
}

export const isSending = (client: object, id: string): boolean =>
    [...senders].some((each) => each.client === client && each.id === id);

/** Ends these tasks for a document, and waits until they have closed it. */
export function stopSenders(client: object, id: string): Promise<unknown> {
    return Promise.allSettled(
        [...senders].filter((each) => each.client === client && each.id === id).map(({ stop }) => stop()),
    );
}
