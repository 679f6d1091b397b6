/** The options that the services on Cloudflare and Deno share. */
export interface HubOptions {
    /**
     * The tenants by id, each with the key that signs its tokens, or with two keys while one replaces the other. There is
     * no default: a key that is `undefined`, such as that of a missing environment variable, is an error.
     */
    tenants: Readonly<Record<string, string | readonly string[] | undefined>>;
    /**
     * The estimated memory in bytes from which on documents accept no more edits. On Cloudflare this is the limit for one
     * document (default: 40 MiB), on Deno for all documents in use (default: 256 MiB).
     */
    maxMemory?: number;
}
