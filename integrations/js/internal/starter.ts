// What the elements need of the Spring Boot starter's routes. The state is global, because document.js has its own copy of this module.

const PATH = Symbol.for("thalweg.backend");
const GIVEN = Symbol.for("thalweg.givenBackend");

/** The arguments of `setBackend`, with an absolute URL. */
export interface Backend {
    readonly url: string;
    readonly fetch?: ((url: string, init: RequestInit) => Promise<Response>) | undefined;
}

/** With this header, Spring Security shows no password dialog, and does not return to the request's URL after a login. */
export const FROM_SCRIPT = { "X-Requested-With": "XMLHttpRequest" } as const;
export const JSON_HEADERS = { Accept: "application/json", ...FROM_SCRIPT } as const;

export const givenBackend = (): Backend | undefined => Reflect.get(globalThis, GIVEN) as Backend | undefined;

export const giveBackend = (backend: Backend): void => void Reflect.set(globalThis, GIVEN, backend);

/** Returns the URL below which the starter has its routes: that of `setBackend`, that which the WebJar's `document.js` has found, or the default. */
export const starterPath = (): string =>
    givenBackend()?.url ?? (Reflect.get(globalThis, PATH) as string | undefined) ?? "/thalweg";

export const setStarterPath = (url: string): void => void Reflect.set(globalThis, PATH, url);

/** A variable of the page can replace the global `origin`. But only that has the origin of a frame with `srcdoc`. */
export const pageOrigin = (): string =>
    document.location.origin === "null" ? globalThis.origin : document.location.origin;

export const isOfPage = (url: string): boolean => new URL(url, document.baseURI).origin === pageOrigin();

/** Returns whether a URL has the origin that `setBackend` has got. */
export function isOfBackend(url: string): boolean {
    const backend = givenBackend();
    return backend !== undefined && new URL(url, document.baseURI).origin === new URL(backend.url).origin;
}

/** Sends a request of an element. The application's `fetch` adds credentials, so it gets only those for the backend's origin. */
export async function send(url: string, init: RequestInit): Promise<Response> {
    const own = isOfBackend(url) ? givenBackend()?.fetch : undefined;
    // It may add its headers to those that it gets.
    return own ? own(new URL(url, document.baseURI).href, { ...init, headers: { ...init.headers } }) : fetch(url, init);
}

/**
 * Returns the form parameters that a POST needs for Spring Security's protection against CSRF. Ask for each request, because a page can
 * outlive its session. They are empty without a login or without that route; the POST's own status then tells what is wrong. They are
 * also empty for another origin, which that route refuses.
 */
export async function csrfParameters(path = starterPath()): Promise<Record<string, string>> {
    const response = isOfPage(path)
        ? await send(`${path}/csrf`, {
              headers: JSON_HEADERS,
              mode: "same-origin",
              redirect: "manual",
              cache: "no-store",
          })
        : undefined;
    return response?.ok ? ((await response.json().catch(() => ({}))) as Record<string, string>) : {};
}
