import type { SigningKey } from "../thalweg-local.js";
/**
 * Returns a key for signed documents that depends only on a name, and uses FNV-1a instead of SHA-256 and Ed25519.
 * **Anyone can forge its signatures.** Replicas with such keys accept only each other's entries, and services and replicas
 * with real keys reject them.
 *
 * @throws if `process.env.NODE_ENV` is `production`
 */
export declare function insecureTestKey(name: string): SigningKey;
