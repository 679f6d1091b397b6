// Requests the contents of a document beside its token, which saves a round trip: PageContents.java and BrowserHttp.java.

import { isOfPage, JSON_HEADERS, send, starterPath } from "../internal/starter.js";
import { isUnattended } from "../internal/unattended.js";

/* Later, the client asks the service itself. It assumes that what it has loaded is recent. */
const USABLE_MILLIS = 10_000;

/** The responses that no client has taken yet, by token. Only the copy of this module that has defined the element uses it. */
const preloaded = new Map<string, () => Promise<Response | undefined>>();

function take(url: string, headers: Headers): Promise<Response | undefined> | undefined {
    if (preloaded.size === 0 || !url.endsWith("&contents=1&packed=1")) {
        return undefined;
    }
    const token = atob(headers.get("Authorization")!.slice("Basic ".length)).split(":").pop()!;
    const response = preloaded.get(token);
    preloaded.delete(token);
    return response?.();
}

/* Both sides are only compared, so they need not be decoded as UTF-8. */
function readerOf(token: string): string {
    const { tenantId, user } = JSON.parse(atob(token.split(".")[1]!.replace(/-/g, "+").replace(/_/g, "/"))) as {
        tenantId: string;
        user: { id: string };
    };
    return btoa(`${tenantId}\n${user.id}`);
}

/** Offers the contents to the client that opens the document with the granted token. If anything fails, that client loads as usual. */
export function preloadContents(
    name: string,
    tenant: string | undefined,
    granted: Promise<{ readonly token: string }>,
): void {
    const backend = starterPath();
    // A page of another origin could not read the header of the response.
    if (!isOfPage(backend) || isUnattended()) {
        return;
    }
    const signal = AbortSignal.timeout(USABLE_MILLIS);
    const received = send(
        `${backend}/token?${new URLSearchParams({ document: name, ...(tenant && { tenant }), contents: "1" })}`,
        { headers: JSON_HEADERS, redirect: "manual", cache: "no-store", signal },
    ).then(async (response) => ({
        reader: response.headers.get("Thalweg-Reader"),
        body: await response.arrayBuffer(),
    }));
    received.catch(() => {});
    Reflect.set(globalThis, Symbol.for("thalweg.preloaded"), take);
    granted.then(
        ({ token }) => {
            // The header is missing if the application has its own route, and differs if the login has changed between the requests.
            const response = () =>
                received
                    .then(({ reader, body }) =>
                        !signal.aborted && reader === readerOf(token) ? new Response(body) : undefined,
                    )
                    .catch(() => undefined);
            if (!signal.aborted) {
                preloaded.set(token, response);
                signal.addEventListener("abort", () => preloaded.get(token) === response && preloaded.delete(token));
            }
        },
        () => {},
    );
}
