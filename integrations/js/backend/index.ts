// Connects pages to the routes of their backend, such as those of the Spring Boot starter. Java pages have the same rules in
// dev.thalweg.teavm.Backend, and the tests of both read backend-cases.json.

import { noteGivenLanguage } from "../internal/language.js";
import type { LinkedRequest } from "../internal/scopes.js";
import { giveBackend, JSON_HEADERS } from "../internal/starter.js";
import { setMultiTenant } from "../internal/tenants.js";
import type { TokenProvider } from "../thalweg.js";
import { noteSessionTimeout, pauses } from "./attendance.js";

export interface BackendRequestOptions {
    /**
     * Replaces the global `fetch`, for example to add an `Authorization` header, or to send cookies to another origin.
     * It must keep the headers of `init`. For such cookies, add `credentials: "include"`.
     */
    readonly fetch?: (url: string, init: RequestInit) => Promise<Response>;
}

export interface BackendTokenOptions extends BackendRequestOptions {
    /**
     * The page's language, such as `de-CH`. A `RowLink` then words the messages of Bean Validation in it, and the elements translate the
     * link's own reasons. A preloaded token needs it as the parameter `language`, after `document`.
     */
    readonly language?: string | undefined;
}

export interface BackendTenantOptions extends BackendTokenOptions {
    /**
     * The tenant whose documents the page shows. By default, the backend names that of the user. If the backend has several
     * tenants, a page needs this option to start while the backend is unreachable.
     */
    readonly tenant?: string | undefined;
}

/** Options for `new ThalwegClient` and for `openText`, `openList` and `openTables`. */
export interface BackendOptions {
    readonly url: string;
    readonly tenant: string;
    readonly tokenProvider: TokenProvider;
}

const TIMEOUT_MILLIS = 20_000;
/** A page that knows the last answer does not wait longer for a new one. */
const KNOWN_MILLIS = 2_000;
/** An older page does not use preloaded responses, because the user or their access may have changed. */
const PRELOAD_MILLIS = 30_000;

const usedLinks = new Set<string>();

type Body = Record<string, unknown>;

/** A request without a tenant, which the page may have preloaded. Its response is for the user's current tenant. */
interface Early {
    readonly url: string;
    readonly fits: (body: Body) => boolean;
}

/** An error in the form that clients expect of token providers. */
class BackendError extends Error {
    /** As in the errors of a client. `thalweg-document` shows its own requests' errors, which pass through none. */
    readonly sentence = this.message;

    /**
     * @param userId that of a refused user, if the backend has named it
     * @param key that of the reason, which the client passes on
     */
    constructor(
        message: string,
        readonly status: number,
        readonly retryable: boolean,
        readonly userId?: unknown,
        readonly key?: unknown,
    ) {
        super(message);
    }
}

/**
 * Asks the backend for the address of the service, and returns it with a token provider. A browser remembers the answer in
 * `localStorage`, and uses it while the backend is unreachable.
 *
 * ```js
 * const client = new ThalwegClient(await backendOptions());
 * ```
 *
 * With `<link rel="preload" as="fetch" crossorigin href="/thalweg/service">`, and the same for `/thalweg/token?document=ID`,
 * the browser makes these requests while it downloads the scripts. Each response is used once, within 30 seconds, unless you pass
 * `fetch`. If a public page preloads these routes, Spring Security's default request cache does not redirect the user to them after
 * the login. It does redirect to a protected route of your own that the page preloads.
 *
 * A response of 401 or a redirect to the login counts as the status 401. Open documents then close with it, and their stores keep
 * the edits. While the backend is unreachable, they keep trying. A resource server's 403 with `insufficient_scope` counts as a refusal;
 * for another origin, expose the header `WWW-Authenticate`.
 *
 * If the backend names the timeout of its session, a page that nobody has used for that long sends it no more requests. These fail with a
 * retryable error whose `key` is `reasonPaused`. The window gets the event `thalweg-pause` at the first of them, and `thalweg-resume` at
 * the next use. A page with `<meta name="thalweg-session" content="keep-alive">` in its head never pauses.
 *
 * @param base the URL below which the backend has the routes `service` and `token`; absolute outside of browsers
 * @throws an error with `status` and `retryable`; the status is 401 if the user has to log in first
 */
export async function backendOptions(base = "/thalweg", options: BackendTenantOptions = {}): Promise<BackendOptions> {
    const { tenant } = options;
    if (tenant !== undefined && (typeof tenant !== "string" || !tenant)) {
        throw new TypeError(`tenant must be a string that is not empty, was ${JSON.stringify(tenant)}`);
    }
    const plain = route(base, "service");
    const url = tenant ? `${plain}?tenant=${encodeURIComponent(tenant)}` : plain;
    const last = recall(plain);
    // The user may have switched since the last answer, and would then edit the documents of the previous tenant.
    const known = last && (tenant ? { ...last, tenant } : last.multiTenant ? undefined : last);
    let service: Service;
    try {
        const early = { url: plain, fits: (body: Body) => !tenant || body.tenant === tenant };
        const answer = parse(await get(url, options, known ? KNOWN_MILLIS : TIMEOUT_MILLIS, early));
        if (!answer) throw new BackendError(`${url} did not respond with a url and a tenant`, 0, true);
        if (tenant && answer.tenant !== tenant) {
            throw new BackendError(`the backend serves the tenant ${answer.tenant}, not ${tenant}`, 403, false);
        }
        service = answer;
        remember(plain, service);
    } catch (error) {
        if (!last || !(error instanceof BackendError) || !error.retryable) throw error;
        if (!known)
            throw new BackendError(`${error.message}; to start offline, pass the option tenant`, error.status, true);
        service = known;
    }
    if (service.multiTenant) setMultiTenant();
    return { url: new URL(service.url, url).href, tenant: service.tenant, tokenProvider: backendTokens(base, options) };
}

/**
 * Returns a provider that requests tokens from the backend, for pages that know the address of the service.
 *
 * Use it in code that cannot wait for {@link backendOptions}, such as the factory of `provideThalweg`. Create the client with the
 * service's absolute `url`, the `tenant`, and this provider as `tokenProvider`.
 *
 * @param base the URL below which the backend has the route `token`; absolute outside of browsers
 */
export function backendTokens(base = "/thalweg", options: BackendTokenOptions = {}): TokenProvider {
    const url = route(base, "token");
    const { language = "" } = options;
    if (typeof language !== "string") throw new TypeError(`language must be a string, was ${String(language)}`);
    if (language) noteGivenLanguage();
    return {
        async fetchToken({ tenantId: requested, documentId, anyTenant, linked = "" }: LinkedRequest) {
            const tenantId = anyTenant ? undefined : requested;
            // Such a token could create any document. After this refusal, `open` asks for that of its id.
            if (!documentId)
                throw new BackendError("the backend has tokens only for documents with an id: use open", 403, false);
            const plain =
                `${url}?document=${encodeURIComponent(documentId)}${language && `&language=${encodeURIComponent(language)}`}` +
                (linked && `&linked=${encodeURIComponent(linked)}`);
            const fits = (body: Body) => !tenantId || (tenantOf(String(body.token)) ?? tenantId) === tenantId;
            const named = tenantId ? `${plain}&tenant=${encodeURIComponent(tenantId)}` : plain;
            const { token } = await get(named, options, TIMEOUT_MILLIS, { url: plain, fits });
            if (typeof token !== "string") throw new BackendError(`${url} did not respond with a token`, 0, true);
            // The service would refuse it with 403, after which a store hands its edits over.
            if (!fits({ token }))
                throw new BackendError(`the user is not logged in to the tenant ${tenantId}`, 401, false);
            return token;
        },
    };
}

/**
 * Tells the elements how to reach the Spring Boot starter: `thalweg-document`, `thalweg-inbox`, and the uploads of `thalweg-editor`. Call it
 * once, before they are in the page.
 *
 * ```js
 * setBackend("https://api.example.org/thalweg", {
 *     fetch: async (url, init) => fetch(url, { ...init, headers: { ...init.headers, Authorization: `Bearer ${await accessToken()}` } }),
 * });
 * ```
 *
 * `fetch` is called for each request to the origin of `base`, and never for another one. If nobody is logged in, send the request without a
 * token: an error that `fetch` throws counts as a lost connection. The starter gives its CSRF token only to its own origin, so with cookies
 * from another one, `fetch` must add that token to each `POST`.
 *
 * @param base the URL below which the backend has its routes, with the context path
 */
export function setBackend(base: string, options: BackendRequestOptions = {}): void {
    if (typeof base !== "string" || (options.fetch !== undefined && typeof options.fetch !== "function")) {
        throw new TypeError(
            `setBackend takes a URL and { fetch } with a function, was given ${String(base)} and { fetch: ${String(options.fetch)} }`,
        );
    }
    // A server that renders the page has no elements, and may have no absolute URL.
    if (globalThis.document) {
        giveBackend({ url: route(base, "").slice(0, -1), fetch: options.fetch });
    }
}

/** Returns the tenant that a token names, unless it is no JWT. */
function tenantOf(token: string): unknown {
    try {
        const claims = atob((token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
        return object(new TextDecoder().decode(Uint8Array.from(claims, (character) => character.charCodeAt(0))))
            ?.tenantId;
    } catch {
        return undefined;
    }
}

function route(base: string, name: string): string {
    const path = `${base.replace(/\/+$/, "")}/${name}`;
    try {
        return new URL(path, globalThis.location?.href).href;
    } catch {
        throw new TypeError(`the URL of the backend must be absolute here, was "${base}"`);
    }
}

async function get(url: string, options: BackendRequestOptions, timeout: number, early: Early): Promise<Body> {
    const send = options.fetch ?? fetch;
    const backend = new URL(".", url).href;
    if (pauses(backend))
        throw new BackendError("the page has paused until its next use", 0, true, undefined, "reasonPaused");
    let response: Response;
    let text: string;
    try {
        const signal = AbortSignal.timeout(timeout);
        const ready = options.fetch
            ? undefined
            : ((await preloaded(url, signal)) ?? (await preloaded(early.url, signal)));
        if (ready && early.fits(ready)) return noted(backend, ready);
        response = await send(url, {
            headers: { ...JSON_HEADERS },
            redirect: "manual",
            // After Back, browsers would use the token of the previous user.
            cache: "no-store",
            signal,
        });
        text = await response.text();
    } catch (error) {
        throw new BackendError(`cannot reach ${url}: ${String(error)}`, 0, true);
    }
    const { status } = response;
    // A backend with a login page redirects to it.
    if (status === 401 || response.type === "opaqueredirect" || (status >= 300 && status < 400)) {
        throw new BackendError("the user is not logged in", 401, false);
    }
    const body = noted(backend, object(text));
    if (response.ok && /^\s*</.test(text)) {
        // Single-page applications serve their page for all unknown paths. It may also be a notice of maintenance, which ends.
        throw new BackendError(
            `${url} responded with HTML instead of JSON: check that it reaches the backend's thalweg.path`,
            0,
            true,
        );
    }
    if (response.ok) return body ?? {};
    // A refusal has a store hand its edits over. Error pages are none: neither a proxy's, nor that of Spring Boot, which has
    // a timestamp. Without an entry point, Spring Security sends it with 403 after a login has expired.
    // A resource server refuses a valid bearer token with a challenge (RFC 6750), and usually without a body.
    const challenged = /\binsufficient_scope\b/.test(response.headers.get("WWW-Authenticate") ?? "");
    const refused = status === 403 && (challenged || (body !== undefined && body.timestamp === undefined));
    const message =
        typeof body?.message === "string" && body.message ? body.message : `${url} responded with ${status}`;
    throw new BackendError(message, status, !refused, body?.userId, body?.key);
}

/* A token without a timeout is of a login that needs no session. Other responses need not name it. */
function noted<T extends Body | undefined>(backend: string, body: T): T {
    if (body?.token ?? body?.sessionTimeout) noteSessionTimeout(backend, body?.sessionTimeout);
    return body;
}

/** Returns the successful response that a link of the page has requested. A browser gives it to one request without options. */
async function preloaded(url: string, signal: AbortSignal): Promise<Record<string, unknown> | undefined> {
    const links = globalThis.document?.querySelectorAll<HTMLLinkElement>("link[rel=preload][as=fetch]") ?? [];
    if (usedLinks.has(url) || ![...links].some(({ href }) => href === url)) return undefined;
    usedLinks.add(url);
    try {
        const response = await fetch(url, { signal });
        const body = object(await response.text());
        return response.ok && !response.redirected && performance.now() < PRELOAD_MILLIS ? body : undefined;
    } catch {
        return undefined;
    }
}

function object(text: string): Record<string, unknown> | undefined {
    try {
        const value: unknown = JSON.parse(text);
        return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : undefined;
    } catch {
        return undefined;
    }
}

interface Service {
    readonly url: string;
    readonly tenant: string;
    /** Whether the tenant depends on the user. */
    readonly multiTenant: boolean;
}

function parse({ url, tenant, multiTenant }: Record<string, unknown> = {}): Service | undefined {
    return typeof url === "string" && typeof tenant === "string"
        ? { url, tenant, multiTenant: multiTenant === true }
        : undefined;
}

// Workers and Node.js have no storage, and a browser's may be blocked or full. Then the backend has to respond.

function recall(url: string): Service | undefined {
    try {
        return parse(object(window.localStorage.getItem(`thalweg:${url}`) ?? ""));
    } catch {
        return undefined;
    }
}

function remember(url: string, service: Service): void {
    try {
        window.localStorage.setItem(`thalweg:${url}`, JSON.stringify(service));
    } catch {
        // See above.
    }
}
