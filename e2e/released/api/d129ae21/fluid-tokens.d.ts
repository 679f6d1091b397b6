/**
 * Requests document tokens from a Thalweg service for the user who has logged in. It implements `ITokenProvider` of
 * Fluid's clients and `TokenProvider` of Thalweg's.
 */
export class ThalwegTokenProvider {
    /**
     * @param url     the address of the service, for example `https://docs.example.org`
     * @param session the token of a session. Without one, the cookie of the page's session is used, which requires that
     *                the service has the same address as the page. Other values are ignored, so that an application can
     *                continue to pass a user
     */
    constructor(url: string, session?: unknown);

    /** Logs in. The promise is rejected if the address or password is wrong. */
    static login(url: string, email: string, password: string): Promise<ThalwegTokenProvider>;

    fetchOrdererToken(tenantId: string, documentId?: string, refresh?: boolean): Promise<TokenResponse>;
    fetchStorageToken(tenantId: string, documentId: string, refresh?: boolean): Promise<TokenResponse>;
    fetchToken(request: {
        readonly tenantId: string;
        readonly documentId: string;
        readonly refresh: boolean;
    }): Promise<string>;
}

export interface TokenResponse {
    jwt: string;
    fromCache?: boolean;
}
