// Decides whose work a page may show. A page can outlive the login of its user.

import type { Unsubscribe } from "./store.js";

/** What is known of the user of a document. */
export interface Author {
    readonly userId?: unknown;
    /** The client of a service document. */
    readonly client?: object | undefined;
    readonly tokenProvider?: object | undefined;
    readonly closed?: boolean;
}

/* The authors of the documents that are shown, and else the last one. */
const viewers = new Set<{ readonly author: Author }>();
let last: Author | undefined;
/* The work for whose document the backend has named another user than its author: logins.ts. */
const ofOtherUsers = new WeakSet<Author>();

const identityOf = ({ userId, client, tokenProvider }: Author): Author => ({ userId, client, tokenProvider });

export const isOfOtherUser = (work: Author): boolean => ofOtherUsers.has(work);

/** Notes that the backend has named another user than the author of some work. */
export function noteOtherUser(work: Author, userId: unknown): void {
    ofOtherUsers.add(work);
    last = { ...identityOf(work), userId };
}

/** Notes that it has named the author, who may have logged in again after the user of the last document. */
export function noteAuthor(work: Author): void {
    if (ofOtherUsers.delete(work)) {
        last = identityOf(work);
    }
}

function isSame(work: Author, viewer: Author): boolean {
    if (isOfOtherUser(work)) {
        return work.userId !== undefined && work.userId === viewer.userId;
    }
    const [one, other] =
        work.client && viewer.client ? [work.client, viewer.client] : [work.tokenProvider, viewer.tokenProvider];
    // One person can have another id in each document of a client. A document with work closes when it gets another user's token.
    if (one !== undefined && one === other && !work.closed) {
        return true;
    }
    return work.userId !== undefined && viewer.userId !== undefined
        ? work.userId === viewer.userId
        : !one || !other || one === other;
}

/** Returns whether some work belongs to the user of a document, by default of any that the page shows or has shown last. */
export function belongsTo(work: Author, viewer?: Author): boolean {
    const present = viewer ? [viewer] : viewers.size > 0 ? Array.from(viewers, ({ author }) => author) : [last ?? work];
    return present.some((each) => each === work || isSame(work, each));
}

/** Counts an author as the user of the page until the returned function is called. */
export function addViewer(author: Author): Unsubscribe {
    const viewer = { author };
    viewers.add(viewer);
    return () => {
        if (viewers.delete(viewer)) {
            last = identityOf(author);
        }
    };
}

/** Notes that the page has begun to use a client, whose user may be another one. */
export function expectViewer(author: Author): void {
    if (author.client !== last?.client) {
        last = author;
    }
}
