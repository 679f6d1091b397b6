// Converts between Quill's inline formats and embeds and the stored attributes, which have the names of Tiptap.

import { LINE_BREAK, MARKER, embedMarker, type Span } from "../internal/blocks.js";
import { differing, isObject, sameJson } from "../internal/json.js";
import { combined } from "../internal/parts.js";
import type { Policy } from "../internal/safe.js";
import type { Attributes, JsonValue } from "../thalweg-local.js";

/** The attributes of an operation in a delta of Quill. */
export type Formats = Attributes;
/** The embed that shows what Quill has no format for. Its value is the stored marker, or {@link BREAK}. */
export const PLACEHOLDER = "thalweg";
export const BREAK: Attributes = { $break: true };

/** The formats that an editor has. */
export interface Registry {
    readonly policy: Policy;
    /** Returns the value that the editor reports after it was given one, or undefined if it rejects it. */
    format(name: string, value: JsonValue, scope: "inline" | "line"): JsonValue | undefined;
    /** Whether the editor can show an inline embed. */
    hasEmbed(name: string, value: JsonValue): boolean;
    /** Whether an embed is a line of its own, without a line feed. */
    isBlockEmbed(name: string): boolean;
}

/** The names that Quill itself uses. Other formats are the application's, and are stored under their own names. */
export const QUILL_NAMES: ReadonlySet<string> = new Set([
    "align",
    "background",
    "block",
    "blockquote",
    "break",
    "code-block",
    "code-token",
    "color",
    "cursor",
    "direction",
    "font",
    "header",
    "image",
    "indent",
    "inline",
    "link",
    "list",
    "script",
    "size",
    "table",
    "text",
    "video",
    PLACEHOLDER,
]);
const TEXT_STYLES = new Map([
    ["color", "color"],
    ["background", "backgroundColor"],
    ["font", "fontFamily"],
    ["size", "fontSize"],
]);
const SCRIPTS = new Map([
    ["subscript", "sub"],
    ["superscript", "super"],
]);
const IMAGE_FORMATS = ["alt", "width", "height"];

/** Returns attributes with one replaced, or without it if the value is undefined. */
export function withAttribute(attributes: Attributes, name: string, value: JsonValue | undefined): Attributes {
    const { [name]: _, ...others } = attributes;
    return value === undefined ? others : { ...others, [name]: value };
}

/** Returns the formats that the editor accepts, as it reports them. */
export function accepted(
    wanted: Iterable<readonly [string, JsonValue | undefined]>,
    scope: "inline" | "line",
    registry: Registry,
): Formats {
    const formats: Record<string, JsonValue> = {};
    for (const [name, value] of wanted) {
        const reported = value ? registry.format(name, value, scope) : undefined;
        if (reported) {
            formats[name] = reported;
        } else if (value) {
            registry.policy.report(name, "Quill lacks this format, or refuses the value", value);
        }
    }
    return formats;
}

export function inlineFormats(attributes: Attributes, registry: Registry): Formats {
    const wanted: [string, JsonValue | undefined][] = [];
    for (const [name, mark] of Object.entries(combined(attributes))) {
        if (name.startsWith("$") || (mark !== true && !isObject(mark))) {
            continue;
        }
        const attrs: Attributes = mark === true ? {} : mark;
        if (name === "link") {
            wanted.push([
                name,
                attrs.href && registry.policy.acceptsUrl(name, "href", attrs.href, "link") ? attrs.href : undefined,
            ]);
        } else if (name === "textStyle") {
            TEXT_STYLES.forEach((key, format) =>
                wanted.push([format, typeof attrs[key] === "string" ? attrs[key] : undefined]),
            );
            Object.keys(attrs)
                .filter((key) => attrs[key] && ![...TEXT_STYLES.values()].includes(key))
                .forEach((key) => registry.policy.report(`${name}.${key}`, "Quill lacks this format"));
        } else if (SCRIPTS.has(name)) {
            wanted.push(["script", SCRIPTS.get(name)]);
        } else if (!QUILL_NAMES.has(name)) {
            wanted.push([name, attrs.value ?? true]);
        }
    }
    return accepted(wanted, "inline", registry);
}

/** Applies a change of formats to the combined attributes of a character, and keeps all that the formats do not show. */
export function changeMarks(attributes: Attributes, before: Formats, after: Formats, policy: Policy): Attributes {
    let marks = attributes;
    const setMember = (name: string, member: string, value: JsonValue | undefined) => {
        const mark = marks[name];
        const attrs = withAttribute(isObject(mark) ? mark : {}, member, value);
        marks = withAttribute(marks, name, Object.keys(attrs).length > 0 ? attrs : undefined);
    };
    for (const name of differing(before, after)) {
        const value = after[name] || undefined;
        if (name === "link" && value && policy.acceptsUrl(name, "href", value, "link")) {
            setMember(name, "href", value);
        } else if (name === "link") {
            marks = withAttribute(marks, name, undefined);
        } else if (TEXT_STYLES.has(name)) {
            setMember("textStyle", TEXT_STYLES.get(name)!, value);
        } else if (name === "script") {
            SCRIPTS.forEach((script, mark) => (marks = withAttribute(marks, mark, value === script || undefined)));
        } else if (IMAGE_FORMATS.includes(name) && (marks.$embed ?? marks.$block) === "image") {
            marks = withAttribute(
                marks,
                `$.${name}`,
                name !== "alt" && /^\d{1,9}$/.test(String(value)) ? Number(value) : value,
            );
        } else if (!QUILL_NAMES.has(name) && !name.startsWith("$")) {
            marks = withAttribute(marks, name, value === true || value === undefined ? value : { value });
        }
    }
    return marks;
}

/** Returns how Quill shows the marker of an inline object, or of a block without content. */
export function embedOf(marker: Attributes, registry: Registry): { value: Attributes; formats: Formats } {
    const type = typeof marker.$block === "string" ? marker.$block : marker.$embed;
    const formats = typeof marker.$block === "string" ? {} : inlineFormats(marker, registry);
    const source = marker["$.src"];
    if (
        type === "image" &&
        source &&
        registry.policy.acceptsUrl(type, "src", source, "image") &&
        registry.hasEmbed(type, source)
    ) {
        const sizes = IMAGE_FORMATS.map((name) => [name, marker[`$.${name}`]] as const).filter(
            ([, value]) => value && (typeof value === "string" || typeof value === "number"),
        );
        return {
            value: { image: source },
            formats: { ...formats, ...Object.fromEntries(sizes.map(([name, value]) => [name, String(value)])) },
        };
    }
    const value = marker["$.value"];
    if (typeof type === "string" && !QUILL_NAMES.has(type) && value !== undefined && registry.hasEmbed(type, value)) {
        return { value: { [type]: value }, formats };
    }
    if (typeof type === "string" && type !== "mention" && type !== "horizontalRule") {
        registry.policy.report(type, "Quill shows a placeholder for it");
    }
    return { value: { [PLACEHOLDER]: objectOf(marker) }, formats };
}

/* Without marks and containers, which change while the object stays the same. */
function objectOf(marker: Attributes): Attributes {
    return Object.fromEntries(Object.entries(marker).filter(([name]) => /^\$(?:embed$|block$|\.)/.test(name)));
}

/** Whether blocks of a type have no content. */
export function isLeaf(type: JsonValue | undefined): boolean {
    return type === "image" || type === "horizontalRule";
}

/** Returns what is stored for an embed that was inserted, or undefined for a placeholder that stands for nothing. */
export function spanOf(embed: Attributes): Span | undefined {
    const [name, value] = Object.entries(embed)[0] ?? [];
    if (name === undefined || value === undefined) {
        return undefined;
    }
    if (name !== PLACEHOLDER) {
        return { insert: MARKER, attributes: embedMarker(name, name === "image" ? { src: value } : { value }) };
    }
    if (sameJson(value, BREAK)) {
        return { insert: LINE_BREAK };
    }
    // It may have been pasted from anywhere.
    const valid =
        isObject(value) && (value.$block === undefined ? typeof value.$embed === "string" : isLeaf(value.$block));
    return valid ? { insert: MARKER, attributes: objectOf(value) } : undefined;
}
