// Finds out whether the author of left work is still logged in. A single-page application keeps its client when the user changes.

import { storesOf, workHooksOf } from "../internal/hooks.js";
import type { TokenProvider, TokenRequest } from "../thalweg.js";
import { isOfOtherUser, noteAuthor, noteOtherUser } from "./authors.js";
import { pageChanged, trackedWork, type DocumentWork } from "./work.js";

/* As long as `backendTokens` waits. Another provider may never answer without a connection. */
const TOKEN_MILLIS = 20_000;

/** How to get a token for a document, and whose the first one was. */
interface Login {
    readonly provider: TokenProvider;
    request?: TokenRequest;
    userId?: unknown;
}

interface Answer {
    readonly userId: unknown;
    readonly refused: boolean;
}

const textLogins = new WeakMap<DocumentWork, Login>();
const checks = new WeakMap<DocumentWork, Promise<boolean>>();

/** Returns the id of a token's user, unless it is no JWT. */
export function userIdOf(token: string): unknown {
    try {
        const claims = atob(token.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/"));
        return (
            JSON.parse(new TextDecoder().decode(Uint8Array.from(claims, (each) => each.charCodeAt(0)))) as {
                user?: { id?: unknown };
            }
        ).user?.id;
    } catch {
        return undefined;
    }
}

/** Returns a provider for a local-first text, whose session does not tell its user, and the function to call when that is open. */
export function recordingLogin(
    provider: TokenProvider,
): readonly [TokenProvider, opened: (work: DocumentWork) => void] {
    const login: Login = { provider };
    const fetchToken = async (request: TokenRequest) => {
        login.request ??= { ...request, refresh: false };
        const token = await provider.fetchToken(request);
        login.userId ??= userIdOf(token);
        return token;
    };
    // Opening reports a provider without that method.
    return [
        typeof provider.fetchToken === "function" ? { fetchToken } : provider,
        (work) => textLogins.set(work, login),
    ];
}

function loginOf(work: DocumentWork): Login | undefined {
    const [options, tenantId = ""] = storesOf(workHooksOf(work.link)?.client ?? {}) ?? [];
    return options && work.id !== undefined
        ? {
              provider: options.tokenProvider,
              request: { tenantId, documentId: work.id, refresh: false },
              userId: work.userId,
          }
        : textLogins.get(work);
}

/** Returns whether {@link checkAuthor} can ask a backend now. Nobody logs in without a network. */
export const canCheckAuthor = (work: DocumentWork): boolean =>
    loginOf(work)?.request !== undefined && globalThis.navigator?.onLine !== false;

/* Returns undefined after a temporary failure. */
async function ask(provider: TokenProvider, request: TokenRequest): Promise<Answer | undefined> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    try {
        const token = await Promise.race([
            provider.fetchToken(request),
            new Promise<undefined>((resolve) => (timer = setTimeout(resolve, TOKEN_MILLIS))),
        ]);
        return token === undefined ? undefined : { userId: userIdOf(token), refused: false };
    } catch (error) {
        const { canRetry, retryable, userId } = Object(error) as Record<string, unknown>;
        return canRetry === false || retryable === false ? { userId, refused: true } : undefined;
    } finally {
        clearTimeout(timer);
    }
}

async function check(work: DocumentWork): Promise<boolean> {
    const { provider, request, userId: author } = loginOf(work)!;
    const answer = await ask(provider, request!);
    if (answer?.userId !== undefined && author !== undefined) {
        // Some providers give the same person another id in each token. A client finds that out itself, but a session does not.
        const isOther =
            answer.userId !== author &&
            (answer.refused ||
                work.container !== undefined ||
                ((await ask(provider, request!))?.userId ?? answer.userId) === answer.userId);
        if (isOther) {
            noteOtherUser(work, answer.userId);
        } else {
            noteAuthor(work);
        }
        pageChanged();
    }
    return answer?.refused !== true && !isOfOtherUser(work);
}

/**
 * Asks for a token of the work's own document, because one person can have another id in each document. If the answer names another user,
 * the work no longer belongs to the page, until a later answer names its author.
 *
 * @returns whether the present user may take the document over: not after a refusal, but after a temporary failure
 */
export function checkAuthor(work: DocumentWork): Promise<boolean> {
    if (!canCheckAuthor(work)) {
        return Promise.resolve(!isOfOtherUser(work));
    }
    const running = checks.get(work) ?? check(work).finally(() => checks.delete(work));
    checks.set(work, running);
    return running;
}

/**
 * Checks the authors of the unsaved work that no view shows, and returns these checks.
 *
 * @param opened a document that has just got a token. Work with the same user needs no check
 */
export function checkLeftWork(opened?: DocumentWork): Map<DocumentWork, Promise<boolean>> {
    const present = opened && loginOf(opened)?.userId;
    const isKnown = (work: DocumentWork) =>
        present !== undefined && present === loginOf(work)?.userId && !isOfOtherUser(work);
    return new Map(
        trackedWork()
            .filter(
                (work) =>
                    work !== opened &&
                    !work.shown &&
                    !work.isDraft &&
                    work.unsaved &&
                    !isKnown(work) &&
                    canCheckAuthor(work),
            )
            .map((work) => [work, checkAuthor(work)]),
    );
}
