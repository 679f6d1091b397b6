// The formats of images that every reader shows, and their data URLs.

const SIGNATURES = Object.entries({
    png: /^\x89PNG/,
    jpeg: /^\xFF\xD8\xFF/,
    gif: /^GIF8/,
    webp: /^RIFF.{4}WEBP/s,
    avif: /^.{4}ftypavi[fs]/s,
});
/* A function accepts a limited number of arguments. */
const CHUNK = 8192;

/** The default size of the largest attached image. */
export const MAX_BYTES = 10_000_000;
export const UNKNOWN_FORMAT = "it is not a PNG, JPEG, GIF, WebP or AVIF image";
export const NO_BYTES = "the clipboard does not have its bytes";

/** Returns the media type of an image by its first bytes, or undefined for other formats. */
export function imageType(bytes: Uint8Array): string | undefined {
    const start = String.fromCharCode(...bytes.subarray(0, 12));
    const found = SIGNATURES.find(([, pattern]) => pattern.test(start));
    return found && `image/${found[0]}`;
}

export const typeOf = async (file: Blob): Promise<string | undefined> =>
    imageType(new Uint8Array(await file.slice(0, 12).arrayBuffer()));

export function toDataUrl(bytes: Uint8Array): string | undefined {
    const type = imageType(bytes);
    let binary = "";
    for (let at = 0; type && at < bytes.length; at += CHUNK) {
        binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK));
    }
    return type && `data:${type};base64,${btoa(binary)}`;
}

/** Returns the content of a data URL in Base64, or undefined if it is malformed. */
export function fromDataUrl(url: string): Blob | undefined {
    const [start] = /^data:[^,]*;base64,/i.exec(url) ?? [];
    try {
        return start
            ? new Blob([
                  Uint8Array.from(atob(decodeURIComponent(url.slice(start.length))), (each) => each.charCodeAt(0)),
              ])
            : undefined;
    } catch {
        return undefined;
    }
}
