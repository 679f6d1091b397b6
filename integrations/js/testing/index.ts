// Helpers for the tests of applications. No other module of the package exports them.

import { setInMemoryService } from "../internal/hooks.js";
import { Testing } from "../local.js";
import { startService } from "../memory.js";
import type { SigningKey } from "../thalweg-local.js";

declare const process: { readonly env: { readonly NODE_ENV?: string } } | undefined;

// ThalwegClient.inMemory() otherwise loads the service from a file, which bundlers leave out.
setInMemoryService({ startService });

/**
 * Returns a key for signed documents that depends only on a name, and uses FNV-1a instead of SHA-256 and Ed25519.
 * **Anyone can forge its signatures.** Replicas with such keys accept only each other's entries, and services and replicas
 * with real keys reject them.
 *
 * @throws if `process.env.NODE_ENV` is `production`
 */
export function insecureTestKey(name: string): SigningKey {
    if (typeof process !== "undefined" && process.env.NODE_ENV === "production") {
        throw new Error("insecureTestKey is for tests, but NODE_ENV is production: use SigningKey.generate");
    }
    return Testing.insecureTestKey(name);
}
