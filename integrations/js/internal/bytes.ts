/** Returns copies of consecutive parts of at most `size` bytes; one empty part if there are no bytes. */
export function split(bytes: Uint8Array, size: number): Uint8Array<ArrayBuffer>[] {
    const parts = [bytes.slice(0, size)];
    for (let start = size; start < bytes.length; start += size) {
        parts.push(bytes.slice(start, start + size));
    }
    return parts;
}

/** Returns the bytes of all parts in one array. */
export function join(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
    let start = 0;
    for (const part of parts) {
        bytes.set(part, start);
        start += part.length;
    }
    return bytes;
}
