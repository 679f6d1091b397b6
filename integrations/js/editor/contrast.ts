// The contrast of colours, as WCAG defines it.

/** Red, green and blue, from 0 to 255. */
export type Color = readonly number[];

export const WHITE: Color = [255, 255, 255];
export const BLACK: Color = [0, 0, 0];
/** Below this contrast, not even large text counts as readable. */
export const READABLE = 3;

let canvas: CanvasRenderingContext2D | undefined;

export const toCss = (color: Color): string => `rgb(${color.join(" ")})`;

/** Returns how a CSS colour looks on another. Returns undefined for an empty one, and for one that depends on the page. */
export function painted(css: string, below: Color): Color | undefined {
    if (!CSS.supports("color", css) || /var\(|current|inherit|initial|unset|revert/i.test(css)) {
        return undefined;
    }
    canvas ??= document.createElement("canvas").getContext("2d", { willReadFrequently: true })!;
    for (const layer of [toCss(below), css]) {
        canvas.fillStyle = layer;
        canvas.fillRect(0, 0, 1, 1);
    }
    // Browsers that resist fingerprinting return wrong pixels, so only unusual colours are read from these.
    const hex = /^#(..)(..)(..)$/.exec(canvas.fillStyle as string);
    return hex ? hex.slice(1).map((each) => parseInt(each, 16)) : [...canvas.getImageData(0, 0, 1, 1).data].slice(0, 3);
}

function luminance(color: Color): number {
    const [red, green, blue] = color.map((value) =>
        value <= 10 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

export function contrast(one: Color, other: Color): number {
    const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
    return Math.max(ratio, 1 / ratio);
}

/** Darkens or lightens a colour until it has a contrast with its background, or is black or white. */
export function withContrast(color: Color, background: Color, wanted: number): Color {
    const end = contrast(BLACK, background) > contrast(WHITE, background) ? BLACK : WHITE;
    const steps = Array.from({ length: 20 }, (_, step) =>
        color.map((value, i) => Math.round(value + ((end[i]! - value) * step) / 20)),
    );
    return steps.find((each) => contrast(each, background) >= wanted) ?? end;
}
