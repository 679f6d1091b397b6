import type { JsonValue } from "../thalweg-local.js";
declare const SCHEMES: {
    link: string[];
    image: string[];
};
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
    readonly schemes?: {
        readonly link?: readonly string[] | undefined;
        readonly image?: readonly string[] | undefined;
    } | undefined;
    /**
     * Is asked about each URL, style or value of an unexpected type that the binding would refuse, and returns whether to
     * accept it. A URL that runs a script is never accepted.
     */
    readonly allowAttribute?: ((type: string, name: string, value: JsonValue) => boolean) | undefined;
    /** Is called once, in a microtask, for each thing that the editor hides or removes. The default warns on the console. */
    readonly onRemoved?: ((removal: Removal) => void) | undefined;
}
/** Returns whether an application may allow all URLs with a scheme. */
export declare function isHarmlessScheme(scheme: string): boolean;
/** The {@link ContentOptions} of one editor. */
export declare class Policy {
    #private;
    private readonly options;
    constructor(options?: ContentOptions);
    /** Returns whether an attribute is a URL that is relative or allowed, and else reports it. */
    acceptsUrl(type: string, name: string, url: JsonValue, use: keyof typeof SCHEMES): boolean;
    /** Returns whether the application allows a value that the binding would refuse, and else reports it. */
    allows(type: string, name: string, value: JsonValue, reason: string): boolean;
    report(name: string, reason: string, value?: JsonValue): void;
    /** Reports if typed or pasted text has characters that cannot be stored. */
    checkText(text: string): void;
}
/** Returns a CSS colour that is a name, hexadecimal, or a function of numbers such as `rgb(0 90 200)`, and else undefined. */
export declare function safeColor(color: unknown): string | undefined;
export {};
