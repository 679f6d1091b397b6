/** The largest body of a request in bytes, and the longest text of a WebSocket. Parsing takes several times as much. */
export const MAX_MESSAGE = 8 * 1024 * 1024;

// Requests have tokens and no cookies, so pages of any origin may send them.
const CORS = { "access-control-allow-origin": "*", "access-control-expose-headers": "retry-after" };

export function json(status: number, body: string, retrySeconds = 0): Response {
    const headers = new Headers({ ...CORS, "content-type": "application/json", "cache-control": "no-store" });
    if (retrySeconds > 0) {
        headers.set("retry-after", String(retrySeconds));
    }
    return new Response(body, { status, headers });
}

/** Returns an error in the format of the sync API. */
export function error(status: number, message: string): Response {
    return json(status, JSON.stringify({ code: status, message, error: message }));
}

export function preflight(): Response {
    return new Response(null, {
        status: 204,
        headers: {
            ...CORS,
            "access-control-allow-methods": "GET, POST",
            "access-control-allow-headers": "authorization, content-type",
            "access-control-max-age": "86400",
        },
    });
}

/** Returns whether a request opens the WebSocket of the sync API. */
export function isSocket(request: Request, url: URL): boolean {
    return url.pathname === "/ws" && request.headers.get("upgrade")?.toLowerCase() === "websocket";
}

/** Returns the body of a request, or the response to one that is too large. */
export async function readBody(request: Request): Promise<string | Response> {
    const reader = request.body?.getReader();
    const decoder = new TextDecoder();
    let text = "";
    let size = 0;
    // A client that is still sending may not read the response, so the rest is read, too.
    for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
        size += part.value.length;
        text = size > MAX_MESSAGE ? "" : text + decoder.decode(part.value, { stream: true });
    }
    return size > MAX_MESSAGE
        ? error(413, `The body has ${size} bytes, the limit is ${MAX_MESSAGE}`)
        : text + decoder.decode();
}

/** Returns the result of a deletion, or throws its error. */
export async function wasDeleted(response: Response): Promise<boolean> {
    const body = (await response.json()) as { deleted: boolean; message: string };
    if (!response.ok) {
        throw new Error(body.message);
    }
    return body.deleted;
}

export function messageOf(thrown: unknown): string {
    return thrown instanceof Error ? thrown.message : String(thrown);
}
