// Finds the value for the name of a control, in a tree or a map.

import type { Unsubscribe } from "../stores/store.js";
import { watch } from "../stores/values.js";
import type { Reading } from "../thalweg.js";
import type { SharedString } from "../thalweg-string.js";
import type { Format, FormOptions, FormValue } from "./options.js";

const PLACE = Symbol.for("thalweg.place");
const LEAF = "com.fluidframework.leaf.";

interface Schema {
    readonly kind: string;
    readonly identifier?: string;
    readonly allowedTypes?: unknown;
    /** The fields of an object, or the types in an array or a map. Classes that are derived from a stored schema have none. */
    readonly info?: Record<string, Schema>;
    readonly formats?: Record<string, Format>;
}

interface Node {
    [PLACE](): { readonly parent?: Node; readonly key?: string | number; readonly tree?: string };
    [field: string]: unknown;
}

interface Keyed {
    readonly id?: string;
    readonly path?: string;
    readonly structure?: Keyed;
    get(key: string): unknown;
    set(key: string, value: unknown): unknown;
    delete(key: string): unknown;
}

/** A field of a node or a key of a map. */
export interface Slot {
    /** Such as `string` or `array`; undefined if the schema does not tell. */
    readonly type?: string | undefined;
    readonly format?: Format | undefined;
    /** What is stored for an empty control. It is missing if a value is required. */
    readonly empty?: { readonly value: null | undefined } | undefined;
    /** Whether it cannot be set, like an identifier. */
    readonly fixed?: boolean;
    get(): unknown;
    set(value: unknown): void;
}

/** What the controls of one form are bound to. */
export interface Source {
    readonly value: FormValue;
    /** The id of its data structure. */
    readonly structure: string;
    /** Returns undefined if there is no such field. */
    slot(name: string): Slot | undefined;
    /** Returns the keys and indexes from the root of the tree. With `stable`, identifiers replace indexes, which others may not share. */
    path(stable: boolean): string[];
    watch(listener: () => void): Unsubscribe;
}

/** Below an optional object that is missing. */
const UNREACHABLE: Slot = { fixed: true, get: () => undefined, set() {} };

export const isNode = (value: unknown): value is Node => typeof value === "object" && value !== null && PLACE in value;
/* A field can have the name "constructor". */
const schemaOf = (node: Node) => (Object.getPrototypeOf(node) as { constructor: Schema }).constructor;
const member = <T>(members: Readonly<Record<string, T>> | undefined, name: string) => (members && Object.hasOwn(members, name) ? members[name] : undefined);

/** Returns the type of a place, and whether it allows null. */
function typesOf(declared: unknown): { type: string | undefined; nullable: boolean } {
    const types = [(declared as Schema | undefined)?.allowedTypes ?? declared ?? []].flat()
        .map((each) => (typeof each === "function" && !("identifier" in each) ? (each as () => Schema)() : each as Schema))
        .map(({ kind, identifier }) => (kind === "leaf" ? identifier!.slice(LEAF.length) : kind));
    const others = types.filter((type) => type !== "null");
    return { type: others.length === 1 ? others[0] : undefined, nullable: others.length < types.length };
}

function keySlot(map: Keyed, key: string, type: string | undefined, format: Format | undefined): Slot {
    return {
        type,
        format,
        empty: { value: undefined },
        get() {
            const reading = map.get(key) as Reading<unknown>;
            return !map.structure ? reading : reading.kind === "decoded" ? reading.value : reading.kind === "notDecoded" ? reading.raw : undefined;
        },
        set: (value) => void (value === undefined ? map.delete(key) : map.set(key, value)),
    };
}

function nodeSlot(node: Node, name: string, format: Format | undefined): Slot | undefined {
    const { kind, info, formats } = schemaOf(node);
    if (kind === "map") {
        return keySlot(node as unknown as Keyed, name, typesOf(info).type, format);
    }
    if (kind === "object" && Object.hasOwn(node, name)) {
        const declared = member(info, name);
        const { type, nullable } = typesOf(declared);
        return {
            type,
            format: format ?? member(formats, name),
            empty: !declared || declared.kind === "optional" ? { value: undefined } : nullable ? { value: null } : undefined,
            fixed: declared?.kind === "identifier",
            get: () => node[name],
            set: (value) => void (node[name] = value),
        };
    }
    const dot = name.indexOf(".");
    if (kind === "object" && dot > 0 && Object.hasOwn(node, name.slice(0, dot))) {
        const child = node[name.slice(0, dot)];
        return child == null ? UNREACHABLE : isNode(child) ? nodeSlot(child, name.slice(dot + 1), format) : undefined;
    }
    // A getter of the application's class, such as a sum.
    return kind === "object" && name in node && typeof node[name] !== "function" ? { ...UNREACHABLE, format, get: () => node[name] } : undefined;
}

function pathOf(node: Node, stable: boolean): string[] {
    const { parent, key } = node[PLACE]();
    if (!parent) {
        return [];
    }
    const identifier = stable && typeof key === "number" ? Object.entries(schemaOf(node).info ?? {}).find(([, field]) => field?.kind === "identifier") : undefined;
    return [...pathOf(parent, stable), String(identifier ? node[identifier[0]] : key)];
}

export function valueSource(value: FormValue, formats: FormOptions["formats"]): Source {
    const common = { value, watch: (listener: () => void) => watch(value, listener) };
    const given: unknown = value;
    if (isNode(given) && !Array.isArray(value)) {
        return {
            ...common,
            structure: given[PLACE]().tree ?? "",
            slot: (name) => nodeSlot(given, name, member(formats, name)),
            path: (stable) => pathOf(given, stable),
        };
    }
    const map = given as Keyed | undefined;
    if (typeof map?.get !== "function" || typeof map.set !== "function" || !("keys" in map) || !("on" in (map.structure ?? map))) {
        throw Object.assign(new TypeError(`value must be an object or map node of a tree, or a map, was ${String(value)}`), { code: "argument" });
    }
    const { id = "", path = "" } = map.structure ?? map;
    return { ...common, structure: id, slot: (name) => keySlot(map, name, undefined, member(formats, name)), path: () => path.split("/").filter(Boolean) };
}

export function textSource(text: SharedString): Source {
    return { value: text as unknown as FormValue, structure: text.id, slot: () => ({ get: () => text, set() {} }), path: () => [], watch: () => () => {} };
}
