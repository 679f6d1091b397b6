// Removes the metadata of images, and shrinks them.

import { typeOf, UNKNOWN_FORMAT } from "./files.js";

export interface CleanOptions {
    /** The largest width and height in pixels. A larger image is scaled down. By default, it keeps its size. */
    readonly maxSide?: number | undefined;
}

/* Of JPEG and WebP, from 0 to 1. */
const QUALITY = 0.9;
/* The chunks of a PNG file that describe only its pixels and colours. */
const PLAIN_CHUNK = /^(IHDR|PLTE|IDAT|IEND|tRNS|cHRM|gAMA|iCCP|sBIT|sRGB|cICP|bKGD|pHYs)$/;

type Content = "plain" | "metadata" | "animation";

const textAt = (bytes: Uint8Array, at: number, length: number) => String.fromCharCode(...bytes.subarray(at, at + length));
const numberAt = (bytes: Uint8Array, at: number, length: number) => bytes.subarray(at, at + length).reduce((sum, byte) => sum * 256 + byte, 0);

function ofJpeg(bytes: Uint8Array): Content {
    for (let at = 2; bytes[at] === 0xff; at += 2 + numberAt(bytes, at + 2, 2)) {
        const marker = bytes[at + 1] ?? 0xff;
        if (marker === 0xda) {
            // The scan begins. Phones append videos and further pictures to the end of the image.
            const end = bytes.findIndex((byte, i) => i > at && byte === 0xff && (bytes[i + 1] === 0xd9 || bytes[i + 1]! >= 0xe0));
            return end === bytes.length - 2 ? "plain" : "metadata";
        }
        if (marker >= 0xe0 && !/^(JFIF\0|ICC_P|Adobe)/.test(textAt(bytes, at + 4, 5))) {
            break;
        }
    }
    return "metadata";
}

function ofPng(bytes: Uint8Array): Content {
    const chunks: string[] = [];
    for (let at = 8; at < bytes.length; at += 12 + numberAt(bytes, at, 4)) {
        chunks.push(textAt(bytes, at + 4, 4));
    }
    return chunks.includes("acTL") ? "animation" : chunks.every((name) => PLAIN_CHUNK.test(name)) ? "plain" : "metadata";
}

function ofWebp(bytes: Uint8Array): Content {
    // The flags of the extended format: 2 for an animation, 4 for XMP, and 8 for EXIF.
    const flags = textAt(bytes, 12, 4) === "VP8X" ? bytes[20] ?? 0 : 0;
    return flags & 2 ? "animation" : flags & 12 ? "metadata" : "plain";
}

function contentOf(type: string, bytes: Uint8Array): Content {
    return type === "image/jpeg" ? ofJpeg(bytes) : type === "image/png" ? ofPng(bytes) : type === "image/webp" ? ofWebp(bytes)
        : type === "image/gif" || textAt(bytes, 8, 4) === "avis" ? "animation" : "metadata";
}

/**
 * Returns an image without its metadata, such as the place and time of a photo. It is drawn again, upright, unless it has no
 * metadata and is small enough. AVIF then becomes WebP. GIF files and animations are returned unchanged.
 *
 * @throws TypeError if the file is no PNG, JPEG, GIF, WebP or AVIF image that the browser can read
 */
export async function cleanImage(file: Blob, { maxSide = Infinity }: CleanOptions = {}): Promise<Blob> {
    if (!(maxSide >= 1)) {
        throw Object.assign(new RangeError(`maxSide must be at least 1, was ${maxSide}`), { code: "argument" });
    }
    const type = await typeOf(file);
    if (!type) {
        throw new TypeError(UNKNOWN_FORMAT);
    }
    const content = contentOf(type, new Uint8Array(await file.arrayBuffer()));
    if (content === "animation" || content === "plain" && maxSide === Infinity) {
        return file;
    }
    // Decoding applies the orientation in the metadata.
    const bitmap = await createImageBitmap(file).catch((cause: unknown) => Promise.reject(new TypeError("this browser cannot read it", { cause })));
    try {
        const scale = Math.min(1, Math.floor(maxSide) / Math.max(bitmap.width, bitmap.height));
        return content === "plain" && scale === 1 ? file : await drawn(bitmap, scale, type === "image/avif" ? "image/webp" : type);
    } finally {
        bitmap.close();
    }
}

/** Returns a picture as {@link cleanImage} does, with the name that it has. Other formats, such as SVG, are returned unchanged. */
export async function withoutMetadata(file: Blob, options?: CleanOptions): Promise<Blob> {
    const clean = await typeOf(file) ? await cleanImage(file, options) : file;
    if (clean === file || !(file instanceof File)) {
        return clean;
    }
    // Servers take the format from the name, and a browser that cannot write a format writes PNG.
    const name = clean.type === await typeOf(file) ? file.name : file.name.replace(/(\.\w+)?$/, clean.type.replace("image/", "."));
    return new File([clean], name, { type: clean.type });
}

function drawn(bitmap: ImageBitmap, scale: number, type: string): Promise<Blob> {
    const scaled = (pixels: number) => Math.max(1, Math.round(pixels * scale));
    const canvas = new OffscreenCanvas(scaled(bitmap.width), scaled(bitmap.height));
    const context = canvas.getContext("2d");
    if (!context) {
        throw new RangeError(`this browser cannot draw ${canvas.width} × ${canvas.height} pixels`);
    }
    context.imageSmoothingQuality = "high";
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
    return canvas.convertToBlob({ type, quality: QUALITY });
}
