/** Returns a hash of 64 bits as 16 hexadecimal digits. It is not cryptographic, and stored names depend on it. */
export function hash(text: string): string {
    // FNV-1a over UTF-16 code units, in two halves. The prime is 2^40 + 0x1b3.
    let high = 0xcbf29ce4;
    let low = 0x84222325;
    for (let i = 0; i < text.length; i++) {
        low = (low ^ text.charCodeAt(i)) >>> 0;
        const product = low * 0x1b3;
        high = (Math.imul(high, 0x1b3) + (low << 8) + Math.floor(product / 2 ** 32)) >>> 0;
        low = product >>> 0;
    }
    return high.toString(16).padStart(8, "0") + low.toString(16).padStart(8, "0");
}

/** Returns 48 random bits as 12 hexadecimal digits. */
export function randomId(): string {
    return Array.from(crypto.getRandomValues(new Uint8Array(6)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Returns an id for an element of the page. */
export const elementId = (): string => `thalweg-${randomId()}`;
