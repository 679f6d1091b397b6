// Checks of values that other users have written, before they reach the page.

const LINK_SCHEMES = new Set(["http", "https", "mailto", "tel", "ftp"]);
const IMAGE_SCHEMES = new Set(["http", "https"]);
const RASTER_IMAGE = /^data:image\/(?:png|gif|jpeg|webp|avif)[;,]/i;

/** Returns a URL if it is relative or its scheme cannot run a script, and else undefined. */
export function safeUrl(url: unknown, use: "link" | "image" = "link"): string | undefined {
    if (typeof url !== "string") {
        return undefined;
    }
    // Browsers ignore some control characters and spaces in and before a scheme.
    const scheme = /^([^:/?#]*):/.exec(url)?.[1]?.replace(/[^!-\uFFFF]/g, "").toLowerCase();
    if (scheme === undefined) {
        return url;
    }
    return (use === "link" ? LINK_SCHEMES.has(scheme) : IMAGE_SCHEMES.has(scheme) || RASTER_IMAGE.test(url)) ? url : undefined;
}

/** Returns a CSS colour that is a name, hexadecimal, or a function of numbers such as `rgb(0 90 200)`, and else undefined. */
export function safeColor(color: unknown): string | undefined {
    return typeof color === "string" && color.length <= 64
        && /^(?:#[\da-f]{3,8}|[a-z]+|(?:rgba?|hsla?|hwb|(?:ok)?l(?:ab|ch))\([\da-z\s.,%/+-]+\))$/i.test(color) ? color : undefined;
}
