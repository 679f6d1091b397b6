// Checks of values that other users have written, before they reach the page.

import type { JsonValue } from "../thalweg-local.js";

const SCHEMES = {
    link: ["http", "https", "mailto", "tel", "sms", "callto", "cid", "xmpp", "ftp", "ftps"],
    image: ["http", "https"],
};
const RASTER_IMAGE = /^data:image\/(?:png|gif|jpeg|webp|avif)[;,]/i;
const SCRIPT_SCHEMES = ["javascript", "vbscript"];
/* Values can be whole images. */
const MAX_QUOTED = 200;

/** Something that an editor does not show, or that the text cannot hold. */
export interface Removal {
    /** A type such as `mention`, or a type and its attribute such as `link.href`. */
    readonly name: string;
    /** The value that was refused, if it is the cause. Another user may have written it. */
    readonly value?: JsonValue | undefined;
    /** Why, in English. */
    readonly reason: string;
}

/** What an editor accepts beyond the defaults, and how it tells of the rest. */
export interface ContentOptions {
    /** Further URL schemes, such as `{ link: ["slack"] }`. `javascript`, `vbscript` and `data` are errors. */
    readonly schemes?:
        | { readonly link?: readonly string[] | undefined; readonly image?: readonly string[] | undefined }
        | undefined;
    /**
     * Is asked about each URL, style or value of an unexpected type that the binding would refuse, and returns whether to
     * accept it. A URL that runs a script is never accepted.
     */
    readonly allowAttribute?: ((type: string, name: string, value: JsonValue) => boolean) | undefined;
    /** Is called once, in a microtask, for each thing that the editor hides or removes. The default warns on the console. */
    readonly onRemoved?: ((removal: Removal) => void) | undefined;
}

function schemeOf(url: string): string | undefined {
    // Browsers ignore some control characters and spaces in and before a scheme.
    return /^([^:/?#]*):/
        .exec(url)?.[1]
        ?.replace(/[^!-\uFFFF]/g, "")
        .toLowerCase();
}

/** Returns whether an application may allow all URLs with a scheme. */
export function isHarmlessScheme(scheme: string): boolean {
    return /^[a-z][a-z\d+.-]*$/i.test(scheme) && ![...SCRIPT_SCHEMES, "data"].includes(scheme.toLowerCase());
}

/* An array becomes its first element when it is converted to a string. */
function runsScript(value: JsonValue | undefined): boolean {
    return Array.isArray(value)
        ? runsScript(value[0] as JsonValue)
        : typeof value === "string" && SCRIPT_SCHEMES.includes(schemeOf(value) ?? "");
}

/** The {@link ContentOptions} of one editor. */
export class Policy {
    readonly #reported = new Set<string>();
    readonly #schemes: Record<keyof typeof SCHEMES, readonly string[]>;

    constructor(private readonly options: ContentOptions = {}) {
        const allowed = (use: keyof typeof SCHEMES) => {
            const more = options.schemes?.[use] ?? [];
            if (
                !Array.isArray(more) ||
                !more.every((scheme) => typeof scheme === "string" && isHarmlessScheme(scheme))
            ) {
                throw Object.assign(
                    new RangeError(
                        `schemes.${use} must be an array of schemes without a colon, other than ` +
                            `javascript, vbscript and data, was ${JSON.stringify(more)}`,
                    ),
                    { code: "argument" },
                );
            }
            return [...SCHEMES[use], ...more.map((scheme: string) => scheme.toLowerCase())];
        };
        this.#schemes = { link: allowed("link"), image: allowed("image") };
    }

    /** Returns whether an attribute is a URL that is relative or allowed, and else reports it. */
    acceptsUrl(type: string, name: string, url: JsonValue, use: keyof typeof SCHEMES): boolean {
        const scheme = typeof url === "string" ? schemeOf(url) : "";
        return (
            scheme === undefined ||
            this.#schemes[use].includes(scheme) ||
            (use === "image" && typeof url === "string" && RASTER_IMAGE.test(url)) ||
            this.allows(
                type,
                name,
                url,
                runsScript(url) ? "the URL would run a script" : `the URL's scheme is not in the option schemes.${use}`,
            )
        );
    }

    /** Returns whether the application allows a value that the binding would refuse, and else reports it. */
    allows(type: string, name: string, value: JsonValue, reason: string): boolean {
        const allowed = !runsScript(value) && this.options.allowAttribute?.(type, name, value) === true;
        if (!allowed) {
            this.report(`${type}.${name}`, reason, value);
        }
        return allowed;
    }

    report(name: string, reason: string, value?: JsonValue): void {
        const message = `${JSON.stringify(name.slice(0, MAX_QUOTED))}${value === undefined ? "" : ` = ${JSON.stringify(value).slice(0, MAX_QUOTED)}`}: ${reason}`;
        if (!this.#reported.has(message)) {
            this.#reported.add(message);
            const { onRemoved = () => console.warn(`Thalweg has left out ${message}`) } = this.options;
            // The listener may edit, and the editor is in the middle of an update.
            queueMicrotask(() => onRemoved({ name, reason, ...(value !== undefined && { value }) }));
        }
    }

    /** Reports if typed or pasted text has characters that cannot be stored. */
    checkText(text: string): void {
        if (/[\uFFFC\p{Surrogate}]/u.test(text)) {
            this.report("text", "U+FFFC and halves of surrogate pairs cannot be stored");
        }
    }
}

/** Returns a CSS colour that is a name, hexadecimal, or a function of numbers such as `rgb(0 90 200)`, and else undefined. */
export function safeColor(color: unknown): string | undefined {
    return typeof color === "string" &&
        color.length <= 64 &&
        /^(?:#[\da-f]{3,8}|[a-z]+|(?:rgba?|hsla?|hwb|(?:ok)?l(?:ab|ch))\([\da-z\s.,%/+-]+\))$/i.test(color)
        ? color
        : undefined;
}
