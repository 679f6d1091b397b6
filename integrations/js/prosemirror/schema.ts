// Names and attributes of a ProseMirror schema, as they are stored.

import {
    Mark,
    type AttributeSpec,
    type Attrs,
    type ContentMatch,
    type MarkType,
    type NodeType,
    type Schema,
} from "prosemirror-model";
import { NO_ATTRIBUTES } from "../internal/blocks.js";
import { isObject, sameJson } from "../internal/json.js";
import { hash } from "../internal/hash.js";
import { combined } from "../internal/parts.js";
import type { Policy } from "../internal/safe.js";
import type { Attributes, JsonValue } from "../thalweg-local.js";

type Check = (value: JsonValue) => boolean;

const isString: Check = (value) => typeof value === "string";
const isSize: Check = (value) => typeof value === "string" || typeof value === "number";
const isInteger =
    (min: number, max: number): Check =>
    (value) =>
        Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
/* Extensions concatenate these values into a style attribute. */
const isStyle: Check = (value) =>
    typeof value === "number" || (typeof value === "string" && !/[;{}\\]|url\(|image-set\(/i.test(value));

const CELL: Record<string, Check> = {
    colspan: isInteger(1, 1000),
    rowspan: isInteger(1, 1000),
    colwidth: (value) => Array.isArray(value) && value.every((width) => typeof width === "number"),
    align: (value) => value === "left" || value === "center" || value === "right",
};

/* The attributes of the standard schema, by type. */
const STANDARD = new Map(
    Object.entries<Record<string, Check>>({
        heading: { level: isInteger(1, 6) },
        codeBlock: { language: isString },
        image: { alt: isString, title: isString, width: isSize, height: isSize },
        mention: { id: isString, label: isString, mentionSuggestionChar: isString },
        orderedList: { start: isInteger(-(2 ** 31), 2 ** 31 - 1), type: isString },
        tableCell: CELL,
        tableHeader: CELL,
        link: { title: isString, target: isString, rel: isString, class: isString },
    }),
);

/* Attributes that have the same meaning in all types. */
const URLS = new Map<string, "link" | "image">([
    ["href", "link"],
    ["url", "link"],
    ["src", "image"],
    ["poster", "image"],
]);
const STYLES = new Set(["color", "background", "backgroundColor", "fontFamily", "fontSize", "lineHeight", "textAlign"]);

/** Reasons for hiding stored content. */
export const UNKNOWN = "the editor's schema lacks it";
export const MISPLACED = "the editor's schema does not allow it at its place";

const RENAMED = new Map([
    ["strong", "bold"],
    ["em", "italic"],
]);

/** Returns Tiptap's name for a type, so that `code_block` and `strong` of ProseMirror's basic schema are understood by all. */
export function storedName(type: NodeType | MarkType): string {
    return RENAMED.get(type.name) ?? type.name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/* An object with one of these members throws when a template converts it to a string. */
function isPrintable(value: JsonValue): boolean {
    return Array.isArray(value) ? value.every(isPrintable) : !isObject(value) || !Object.hasOwn(value, "toString");
}

function passesValidation({ validate }: AttributeSpec, value: JsonValue): boolean {
    if (typeof validate !== "function") {
        return !validate || validate.split("|").includes(value === null ? "null" : typeof value);
    }
    try {
        validate(value);
        return true;
    } catch {
        return false;
    }
}

/* Reports a value that is not. */
function isValid(policy: Policy, type: string, name: string, spec: AttributeSpec, value: JsonValue): boolean {
    const check = STANDARD.get(type)?.[name];
    const use = URLS.get(name);
    // A default such as the target of a link can be switched off.
    const fits =
        value === null
            ? check === isString || !(check || use || STYLES.has(name))
            : (check?.(value) ?? isPrintable(value));
    if (!fits || !passesValidation(spec, value)) {
        policy.report(`${type}.${name}`, "the value is not valid for this attribute", value);
        return false;
    }
    if (value === null || check) {
        return true;
    }
    if (use) {
        return policy.acceptsUrl(type, name, value, use);
    }
    if (STYLES.has(name)) {
        return isStyle(value) || policy.allows(type, name, value, "the value could add CSS declarations or load a URL");
    }
    // Extensions mix numbers and strings, such as 640 and "100%" for a width.
    const isLength = isSize(spec.default) && isSize(value) && /^-?[\d.]+[a-z%]*$/.test(String(value));
    return (
        spec.default == null ||
        typeof spec.default === typeof value ||
        isLength ||
        policy.allows(type, name, value, "the value has another type than the attribute's default")
    );
}

/** Returns the attributes of a node or mark that are not the default. */
export function writeAttrs({ type, attrs }: { readonly type: NodeType | MarkType; readonly attrs: Attrs }): Attributes {
    const stored: Record<string, JsonValue> = {};
    for (const [name, spec] of Object.entries(type.spec.attrs ?? {})) {
        const value = attrs[name] as JsonValue | undefined;
        if (value !== undefined && !sameJson(value, spec.default)) {
            // Applications often use numbers as the ids of mentions.
            stored[name] =
                typeof value === "number" && STANDARD.get(storedName(type))?.[name] === isString
                    ? String(value)
                    : value;
        }
    }
    return stored;
}

/** Returns the attributes of text with some marks. Marks that can overlap others of their type have a key each. */
export function writeMarks(marks: readonly Mark[]): Attributes {
    if (marks.length === 0) {
        return NO_ATTRIBUTES;
    }
    return Object.fromEntries(
        marks.map((mark) => {
            const attrs = writeAttrs(mark);
            const suffix = mark.type.excludes(mark.type) ? "" : `:${hash(JSON.stringify(attrs))}`;
            return [storedName(mark.type) + suffix, Object.keys(attrs).length > 0 ? attrs : true];
        }),
    );
}

/** The types of a schema by their stored names. */
export class Vocabulary {
    readonly nodes: ReadonlyMap<string, NodeType>;
    readonly #marks: ReadonlyMap<string, MarkType>;
    readonly #children = new Map<NodeType, Set<NodeType>>();
    /** What unknown blocks are shown as. */
    readonly paragraph: NodeType;
    readonly lineBreak: NodeType | undefined;

    constructor(
        readonly schema: Schema,
        readonly policy: Policy,
    ) {
        const nodes = Object.values(schema.nodes).filter((type) => type !== schema.topNodeType && !type.isText);
        this.nodes = new Map(nodes.map((type) => [storedName(type), type]));
        this.#marks = new Map(Object.values(schema.marks).map((type) => [storedName(type), type]));
        const paragraph =
            this.nodes.get("paragraph") ?? nodes.find((type) => type.isTextblock && !type.hasRequiredAttrs());
        if (!paragraph || schema.topNodeType.inlineContent) {
            throw Object.assign(
                new RangeError(
                    `the top node ${schema.topNodeType.name} must contain blocks with text, such as paragraphs`,
                ),
                { code: "argument" },
            );
        }
        this.paragraph = paragraph;
        this.lineBreak = schema.linebreakReplacement ?? this.nodes.get("hardBreak");
    }

    /** Returns the types that a node can have as children, at any index. */
    childrenOf(parent: NodeType): ReadonlySet<NodeType> {
        let children = this.#children.get(parent);
        if (!children) {
            this.#children.set(parent, (children = new Set()));
            const matches = new Set<ContentMatch>([parent.contentMatch]);
            for (const match of matches) {
                for (let i = 0; i < match.edgeCount; i++) {
                    children.add(match.edge(i).type);
                    matches.add(match.edge(i).next);
                }
            }
        }
        return children;
    }

    /** Returns the type with a stored name, and reports if the schema has none. */
    nodeType(name: string): NodeType | undefined {
        const type = this.nodes.get(name);
        if (!type) {
            this.policy.report(name, UNKNOWN);
        }
        return type;
    }

    /** Returns the valid attributes that a type knows, or undefined if one without a default is missing. */
    readAttrs(type: NodeType | MarkType, stored: Attributes = NO_ATTRIBUTES): Attrs | undefined {
        const specs = type.spec.attrs ?? {};
        for (const name of Object.keys(stored).filter((each) => !Object.hasOwn(specs, each))) {
            this.policy.report(`${storedName(type)}.${name}`, UNKNOWN);
        }
        const attrs: Record<string, unknown> = {};
        for (const [name, spec] of Object.entries(specs)) {
            const value = Object.hasOwn(stored, name) ? stored[name] : undefined;
            if (value !== undefined && isValid(this.policy, storedName(type), name, spec, value)) {
                attrs[name] = value;
            } else if (Object.hasOwn(spec, "default")) {
                attrs[name] = spec.default;
            } else {
                if (value === undefined) {
                    this.policy.report(storedName(type), `it lacks the attribute ${name}`);
                }
                return undefined;
            }
        }
        return attrs;
    }

    /** Returns the mark that an attribute of text stands for, unless it is unknown or malformed. */
    readMark(key: string, value: JsonValue | undefined): Mark | undefined {
        const name = key.split(":", 1)[0]!;
        const type = this.#marks.get(name);
        if (!type || (value !== true && !isObject(value))) {
            this.policy.report(name, type ? "a mark must be true or an object" : UNKNOWN);
            return undefined;
        }
        const attrs = this.readAttrs(type, value === true ? undefined : value);
        return attrs && (name !== "link" || attrs.href !== null) ? type.create(attrs) : undefined;
    }

    /** Returns the marks that text with some attributes has in a block. */
    readMarks(stored: Attributes, parent: NodeType): readonly Mark[] {
        if (stored === NO_ATTRIBUTES) {
            return Mark.none;
        }
        const attributes = combined(stored);
        // Of marks that exclude each other, all clients must choose the same.
        const all = Object.keys(attributes)
            .filter((key) => !key.startsWith("$"))
            .sort()
            .flatMap((key) => this.readMark(key, attributes[key]) ?? []);
        const marks = all.reduce(
            (set, mark) => (parent.allowsMarkType(mark.type) ? mark.addToSet(set) : set),
            Mark.none,
        );
        all.filter((mark) => !mark.isInSet(marks)).forEach((mark) =>
            this.policy.report(storedName(mark.type), MISPLACED),
        );
        return marks;
    }
}

/** Returns whether a type is stored as a block, and not in the containers of blocks. */
export function isBlockType(type: NodeType): boolean {
    return type.isTextblock || (type.isBlock && type.isLeaf);
}
