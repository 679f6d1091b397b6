// Removes the metadata of images, and shrinks them.

import { typeOf, UNKNOWN_FORMAT } from "./files.js";
import { canStrip, mayMove, stripped } from "./stripping.js";

export interface CleanOptions {
    /** The largest width and height in pixels. A larger image is scaled down, unless it is a GIF or an animation. By default, it keeps its size. */
    readonly maxSide?: number | undefined;
}

/* Of JPEG and WebP, from 0 to 1. */
const QUALITY = 0.9;
/* The first bytes of HEIC, TIFF with most raw formats, JPEG XL and JPEG 2000. */
const PHOTOS = ["....ftyp(hei|hev|mif|msf)", "II[*]\0", "MM\0[*]", "\xff\n", "....JXL ", "....jP  "];
/* The first bytes of BMP, and of icons and cursors. */
const DRAWINGS = ["BM", "\0\0[\x01\x02]\0"];
/* The first bytes of XML in UTF-8 or UTF-16, and of gzip. */
const MARKUP = ["(\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\0\\s]*(<|$)", "\x1f\x8b"];

async function begins(file: Blob, patterns: readonly string[]): Promise<boolean> {
    return new RegExp(`^(${patterns.join("|")})`, "s").test(
        String.fromCharCode(...new Uint8Array(await file.slice(0, 256).arrayBuffer())),
    );
}

/**
 * Returns an image without its metadata, such as the place and time of a photo. The format is that of the bytes, whatever the name says.
 *
 * - A JPEG, PNG, WebP or GIF file keeps only its pixels, animation, colour profile and orientation, all without loss. It is drawn again
 *   only for `maxSide`. The result is the same `Blob` if it has nothing else.
 * - Other raster formats are drawn again, upright and without animation. AVIF becomes WebP, and BMP becomes PNG. Photos in formats
 *   such as HEIC and TIFF, which few browsers can read, become JPEG, or PNG if they are transparent.
 *
 * @throws TypeError if the file is damaged, is no raster image, or must be drawn and this browser cannot read it
 */
export async function cleanImage(file: Blob, { maxSide = Infinity }: CleanOptions = {}): Promise<Blob> {
    if (!(maxSide >= 1)) {
        throw Object.assign(new RangeError(`maxSide must be at least 1, was ${maxSide}`), { code: "argument" });
    }
    const type = await typeOf(file);
    if (!canStrip(type)) {
        const target = type ? "image/webp" : (await begins(file, DRAWINGS)) ? "image/png" : undefined;
        if (!target && !(await begins(file, PHOTOS))) {
            throw new TypeError(UNKNOWN_FORMAT);
        }
        return drawn(await decoded(file), maxSide, target);
    }
    const bytes = new Uint8Array(await file.arrayBuffer());
    const kept = stripped(bytes, type);
    const clean = kept === bytes ? file : new Blob([kept], { type });
    const bitmap = maxSide === Infinity || mayMove(kept, type) ? undefined : await decoded(clean);
    if (bitmap && Math.max(bitmap.width, bitmap.height) > maxSide) {
        return drawn(bitmap, maxSide, type);
    }
    bitmap?.close();
    return clean;
}

/** Returns a picture as {@link cleanImage} does, with the name that it has. SVG is returned unchanged. */
export async function withoutMetadata(file: Blob, options?: CleanOptions): Promise<Blob> {
    const clean =
        file.type === "image/svg+xml" && (await begins(file, MARKUP)) ? file : await cleanImage(file, options);
    if (clean === file || !(file instanceof File)) {
        return clean;
    }
    // Servers take the format from the name, and a browser that cannot write a format writes PNG.
    const name =
        clean.type === (await typeOf(file))
            ? file.name
            : file.name.replace(/(\.\w+)?$/, clean.type.replace("image/", "."));
    return new File([clean], name, { type: clean.type });
}

/* Decoding applies the orientation. */
const decoded = (file: Blob) =>
    createImageBitmap(file).catch((cause: unknown) =>
        Promise.reject(new TypeError("this browser cannot read it", { cause })),
    );

function isOpaque({ data }: ImageData): boolean {
    let alpha = 3;
    while (data[alpha] === 255) {
        alpha += 4;
    }
    return alpha > data.length;
}

/** @param type by default JPEG, or PNG for a transparent image */
function drawn(bitmap: ImageBitmap, maxSide: number, type: string | undefined): Promise<Blob> {
    try {
        const scale = Math.min(1, Math.floor(maxSide) / Math.max(bitmap.width, bitmap.height));
        const [width, height] = [bitmap.width, bitmap.height].map((pixels) =>
            Math.max(1, Math.round(pixels * scale)),
        ) as [number, number];
        const canvas = new OffscreenCanvas(width, height);
        const context = canvas.getContext("2d");
        // Against fingerprinting, some browsers slightly change what is read from a canvas, and others replace it by stripes.
        if (!context || context.getImageData(0, 0, 8, 1).data.some((value) => value > 8)) {
            throw new RangeError(`this browser does not let the page draw ${width} × ${height} pixels`);
        }
        context.imageSmoothingQuality = "high";
        context.drawImage(bitmap, 0, 0, width, height);
        return canvas.convertToBlob({
            type: type ?? (isOpaque(context.getImageData(0, 0, width, height)) ? "image/jpeg" : "image/png"),
            quality: QUALITY,
        });
    } finally {
        bitmap.close();
    }
}
