import type { TokenProvider } from "../thalweg.js";
export interface BackendRequestOptions {
    /**
     * Replaces the global `fetch`, for example to add an `Authorization` header, or to send cookies to another origin.
     * It must keep the headers of `init`.
     */
    readonly fetch?: (url: string, init: RequestInit) => Promise<Response>;
}
export interface BackendTenantOptions extends BackendRequestOptions {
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
/**
 * Asks the backend for the address of the service, and returns it with a token provider. A browser remembers the answer in
 * `localStorage`, and uses it while the backend is unreachable.
 *
 * ```js
 * const client = new ThalwegClient(await backendOptions());
 * ```
 *
 * With `<link rel="preload" as="fetch" crossorigin href="/thalweg/service">`, and the same for `/thalweg/token?document=ID`,
 * the browser makes these requests while it downloads the scripts.
 *
 * @param base the URL below which the backend has the routes `service` and `token`; absolute outside of browsers
 * @throws an error with `status` and `retryable`; the status is 401 if the user has to log in first
 */
export declare function backendOptions(base?: string, options?: BackendTenantOptions): Promise<BackendOptions>;
/**
 * Returns a provider that requests tokens from the backend, for pages that know the address of the service.
 *
 * @param base the URL below which the backend has the route `token`; absolute outside of browsers
 */
export declare function backendTokens(base?: string, options?: BackendRequestOptions): TokenProvider;
