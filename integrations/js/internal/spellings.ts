// Booleans and numbers can be written in several ways.

const BOOLEANS = /^(?:(true|on|yes|1)|false|off|no|0)$/i;
const NUMBER = /^([+-]?)(?=\.?\d)(\d*)\.?(\d*)e([+-]?\d{1,3})$/i;

/** Returns the boolean that Spring MVC binds for a text, or undefined if it refuses that. */
export function booleanOf(text: string): boolean | undefined {
    const match = BOOLEANS.exec(text.trim());
    return match ? match[1] !== undefined : undefined;
}

/** Returns a number with an exponent as a plain decimal, without rounding it. Any other text stays as it is. */
export function withoutExponent(text: string): string {
    const [, sign, whole = "", fraction = "", exponent] = NUMBER.exec(text) ?? [];
    if (exponent === undefined) {
        return text;
    }
    const point = whole.length + Number(exponent);
    const digits = "0".repeat(Math.max(0, 1 - point)) + (whole + fraction).padEnd(point, "0");
    const split = Math.max(1, point);
    return sign + `${digits.slice(0, split)}.${digits.slice(split)}`.replace(/^0+(?=\d)|\.$/g, "");
}

/** Returns the same text for all plain decimals that are equal. A conversion to `number` would lose digits. */
export function normalDecimal(text: string): string {
    const [, sign = "", whole = "", fraction = ""] = /^(-?)0*(\d*)\.?(\d*)$/.exec(text) ?? [];
    const digits = `${whole}.${fraction}`.replace(/0+$/, "");
    return digits === "." ? "0" : sign + digits;
}
