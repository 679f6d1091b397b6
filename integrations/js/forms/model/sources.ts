// Finds the value for the name of a control, in a tree or a map.

import { invalidArgument } from "../../internal/errors.js";
import { asFormWrite, classOf, isTreeNode, placeOf, setCreates, topOf, type Placed } from "../../internal/hooks.js";
import { isObject } from "../../internal/json.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { watch } from "../../stores/values.js";
import type { SharedString } from "../../thalweg-string.js";
import type { Reading } from "../../thalweg.js";
import type { Format, FormOptions, FormValue } from "../options.js";
import { watchKey } from "./keys.js";
import type { Path } from "./operations.js";

const LEAF = "com.fluidframework.leaf.";

interface Schema {
    readonly kind: string;
    readonly identifier?: string;
    readonly allowedTypes?: unknown;
    /** That under which a field is stored, if it is not its name. */
    readonly key?: string | undefined;
    /** The fields of an object, or the types in an array or a map. Classes that are derived from a stored schema have none. */
    readonly info?: Record<string, Schema>;
    readonly formats?: Record<string, Format>;
}

interface Node extends Placed<Node> {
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

/** Returns the valid value that the user has entered for another name of the form, if it is not written yet. */
export type Entered = (name: string) => { readonly value: unknown } | undefined;

/** A missing object cannot be created, because a field that it requires has no value yet. */
export class IncompleteObject extends Error {}

/** A field of a node or a key of a map. */
export interface Slot {
    /** Such as `string` or `array`; undefined if the schema does not tell. */
    readonly type?: string | undefined;
    /** That of the elements of an array. */
    readonly elementType?: string | undefined;
    readonly elementSchema?: Schema | undefined;
    readonly format?: Format | undefined;
    /** What is stored for an empty control. It is missing if a value is required. */
    readonly empty?: { readonly value: null | undefined } | undefined;
    /** Whether it cannot be set, like an identifier. */
    readonly fixed?: boolean;
    /** Whether its object does not exist yet. */
    readonly missing?: boolean;
    get(): unknown;
    /** @param entered gives the other fields of an object that must be created first */
    set(value: unknown, entered?: Entered): void;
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
    /** Returns the place of a field as operations name it. */
    storedPath(name: string): Path;
    /** Returns what tells a row from others if its stable path has an index. */
    fingerprint(): unknown;
    /** Whether the node has been removed, itself or with an ancestor. */
    removed(): boolean;
    /** Calls a listener when the value for a name may have changed. */
    watch(name: string, listener: () => void): Unsubscribe;
}

/** Below a missing object whose type is unknown. */
const UNREACHABLE: Slot = { fixed: true, get: () => undefined, set() {} };

export const isNode = (value: unknown): value is Node => isTreeNode(value);
const schemaOf = classOf<Schema>;
const member = <T>(members: Readonly<Record<string, T>> | undefined, name: string) =>
    members && Object.hasOwn(members, name) ? members[name] : undefined;

/** Returns a copy of a stored value. An array node is mutable, and other nodes can be large. */
export const snapshot = (value: unknown): unknown =>
    Array.isArray(value)
        ? Array.from(value, (each) => (isNode(each) ? null : each))
        : isNode(value)
          ? undefined
          : value;

export const withValue = (slot: Slot, value: unknown): Slot => ({ ...slot, get: () => value ?? undefined });

/** Returns a function that creates a new node with the content that a node has now. */
export function copierOf(value: unknown): () => unknown {
    if (!isNode(value)) {
        return () => value;
    }
    const schema = schemaOf(value) as Schema & (new (content: unknown) => unknown);
    const entries =
        schema.kind === "object" ? Object.entries(value) : [...(value as unknown as Map<string, unknown>).entries()];
    const copiers = entries.map(([key, child]) => [key, copierOf(child)] as const);
    return () =>
        new schema(
            schema.kind === "array"
                ? copiers.map(([, copy]) => copy())
                : Object.fromEntries(copiers.map(([key, copy]) => [key, copy()])),
        );
}

/** Returns the type of a place if it has only one, and whether it allows null. */
function typesOf(declared: unknown): { schema: Schema | undefined; type: string | undefined; nullable: boolean } {
    const types = [(declared as Schema | undefined)?.allowedTypes ?? declared ?? []]
        .flat()
        .map((each) =>
            typeof each === "function" && !("identifier" in each) ? (each as () => Schema)() : (each as Schema),
        );
    const others = types.filter(({ identifier }) => identifier !== `${LEAF}null`);
    const schema = others.length === 1 ? others[0] : undefined;
    return {
        schema,
        type: schema?.kind === "leaf" ? schema.identifier!.slice(LEAF.length) : schema?.kind,
        nullable: others.length < types.length,
    };
}

/** Returns what an object's schema says about one of its fields. */
function declarationOf({ info, formats }: Schema, name: string, format: Format | undefined): Omit<Slot, "get" | "set"> {
    const declared = member(info, name);
    const { schema, type, nullable } = typesOf(declared);
    return {
        type,
        elementType: type === "array" ? typesOf(schema!.info).type : undefined,
        elementSchema: type === "array" ? typesOf(schema!.info).schema : undefined,
        format: format ?? member(formats, name),
        empty:
            !declared || declared.kind === "optional" ? { value: undefined } : nullable ? { value: null } : undefined,
        fixed: declared?.kind === "identifier",
    };
}

/** Returns the content of a new object. A required field without an entered value gets that of an empty control. */
function contentOf(schema: Schema, prefix: string, entered: Entered): Record<string, unknown> {
    return Object.fromEntries(
        Object.keys(schema.info ?? {}).flatMap((name) => {
            const { type, format, empty, fixed } = declarationOf(schema, name, undefined);
            const nested = type === "object" && (!empty || entered(`${prefix}${name}.`));
            const blank = new Map<unknown, unknown>([
                ["string", format ? undefined : ""],
                ["boolean", false],
                ["array", []],
                ["map", {}],
            ]).get(type);
            const found = nested
                ? { value: contentOf(typesOf(schema.info![name]).schema!, `${prefix}${name}.`, entered) }
                : (entered(prefix + name) ?? empty ?? (blank === undefined || fixed ? undefined : { value: blank }));
            if (!found && !fixed) {
                throw new IncompleteObject(prefix + name);
            }
            return found?.value === undefined ? [] : [[name, found.value]];
        }),
    );
}

const inside = (schema: Schema | undefined, field: string) => typesOf(member(schema?.info, field)).schema;

/** Returns a field of a row that a list does not have yet. It has no value, and cannot be set. */
export function rowSlot(list: Slot | undefined, name: string, formats: FormOptions["formats"]): Slot | undefined {
    const path = name.split(".");
    const key = path.pop()!;
    const owner = path.reduce(inside, list?.elementSchema);
    return member(owner?.info, key) && { ...UNREACHABLE, ...declarationOf(owner!, key, member(formats, name)) };
}

/** Returns the content of a new row of a list. */
export function rowContent(list: Slot | undefined, entered: Entered): unknown {
    if (list?.elementSchema?.kind !== "object") {
        throw new TypeError("data-new-row needs an array whose schema declares one type of objects");
    }
    return contentOf(list.elementSchema, "", entered);
}

const withoutElements = (content: unknown): unknown =>
    Array.isArray(content)
        ? []
        : isObject(content)
          ? Object.fromEntries(Object.entries(content).map(([name, each]) => [name, withoutElements(each)]))
          : content;

function addElements(node: unknown, content: unknown): void {
    if (Array.isArray(content)) {
        content.forEach((each) => (node as unknown[]).push(each));
    } else if (isObject(content)) {
        Object.entries(content).forEach(([name, each]) => addElements((node as Node)[name], each));
    }
}

/** Sets a missing object or array. If another user does so concurrently, it gets the fields and the elements of both. */
function create(node: Node, key: string, content: unknown): void {
    setCreates(node, true);
    try {
        node[key] = withoutElements(content);
    } finally {
        setCreates(node);
    }
    addElements(node[key], content);
}

/**
 * Returns a field below an optional object that is missing. Setting it creates the object.
 *
 * @param prefix the name of `node` in the form, with a point
 */
function missingSlot(node: Node, prefix: string, name: string, format: Format | undefined): Slot | undefined {
    const [key, ...rest] = name.split(".") as [string, ...string[]];
    const outer = inside(schemaOf(node), key);
    const owner = rest.slice(0, -1).reduce(inside, outer);
    if (owner?.kind !== "object" || !owner.info) {
        return UNREACHABLE;
    }
    const full = prefix + name;
    return (
        member(owner.info, rest.at(-1)!) && {
            ...declarationOf(owner, rest.at(-1)!, format),
            missing: true,
            get: () => undefined,
            set(value, entered) {
                // The objects on the way to this field are needed even if they are optional.
                const given: Entered = (each) =>
                    each === full || (each.endsWith(".") && full.startsWith(each)) ? { value } : entered?.(each);
                create(node, key, contentOf(outer!, `${prefix}${key}.`, given));
            },
        }
    );
}

function keySlot(map: Keyed, key: string, type: string | undefined, format: Format | undefined): Slot {
    return {
        type,
        format,
        empty: { value: undefined },
        get() {
            const reading = map.get(key) as Reading<unknown>;
            return !map.structure
                ? reading
                : reading.kind === "decoded"
                  ? reading.value
                  : reading.kind === "notDecoded"
                    ? reading.raw
                    : undefined;
        },
        set: (value) => void (value === undefined ? map.delete(key) : map.set(key, value)),
    };
}

function nodeSlot(node: Node, name: string, format: Format | undefined, prefix = ""): Slot | undefined {
    const schema = schemaOf(node);
    const { kind, info } = schema;
    if (kind === "map") {
        return keySlot(node as unknown as Keyed, name, typesOf(info).type, format);
    }
    if (kind === "object" && Object.hasOwn(node, name)) {
        const declaration = declarationOf(schema, name, format);
        const isNewList = (value: unknown) =>
            declaration.type === "array" && Array.isArray(value) && node[name] == null;
        return {
            ...declaration,
            get: () => node[name],
            set: (value) => (isNewList(value) ? create(node, name, value) : void (node[name] = value)),
        };
    }
    const dot = name.indexOf(".");
    if (kind === "object" && dot > 0 && Object.hasOwn(node, name.slice(0, dot))) {
        const child = node[name.slice(0, dot)];
        return child == null
            ? missingSlot(node, prefix, name, format)
            : isNode(child)
              ? nodeSlot(child, name.slice(dot + 1), format, prefix + name.slice(0, dot + 1))
              : undefined;
    }
    // A getter of the application's class, such as a sum.
    return kind === "object" && name in node && typeof node[name] !== "function"
        ? { ...UNREACHABLE, format, get: () => node[name] }
        : undefined;
}

/** Watches each node on the way to a field, and the array that the field may have. */
function watchField(node: Node, name: string, listener: () => void): Unsubscribe {
    const value = node as unknown as FormValue;
    const isMap = schemaOf(node).kind === "map";
    const key = isMap || Object.hasOwn(node, name) ? name : name.split(".")[0]!;
    if (!isMap && !Object.hasOwn(node, key)) {
        // A getter can read anything.
        return watch(value, listener);
    }
    const watchChild = () => {
        const child = isMap ? (node as unknown as Keyed).get(key) : node[key];
        return !isNode(child)
            ? undefined
            : key === name
              ? watch(child as unknown as FormValue, listener, "nodeChanged")
              : watchField(child, name.slice(key.length + 1), listener);
    };
    let unwatchChild = watchChild();
    return all(
        () => unwatchChild?.(),
        watchKey(value, key, () => {
            unwatchChild?.();
            unwatchChild = watchChild();
            listener();
        }),
    );
}

/** Returns the value of a node's identifier field, if it has one. */
export function identifierOf(node: Node): string | undefined {
    const found = Object.entries(schemaOf(node).info ?? {}).find(([, field]) => field?.kind === "identifier");
    return found && String(node[found[0]]);
}

function pathOf(node: Node, stable: boolean): string[] {
    const { parent, key } = placeOf(node);
    if (!parent) {
        return [];
    }
    const identifier = stable && typeof key === "number" ? identifierOf(node) : undefined;
    return [...pathOf(parent, stable), identifier ?? String(key)];
}

const storedKey = (schema: Schema | undefined, name: string) =>
    (schema?.kind === "object" ? member(schema.info, name)?.key : undefined) ?? name;

function storedPathOf(node: Node): Path {
    const { parent, key } = placeOf(node);
    return !parent ? [] : [...storedPathOf(parent), typeof key === "number" ? key : storedKey(schemaOf(parent), key!)];
}

function storedKeys(node: Node, name: string): string[] {
    let schema: Schema | undefined = schemaOf(node);
    return (schema.kind === "map" || Object.hasOwn(node, name) ? [name] : name.split(".")).map((each) => {
        const key = storedKey(schema, each);
        schema = inside(schema, each);
        return key;
    });
}

/* The client returns such a write if it has missed another value, instead of letting the last one win. */
const marked = (owner: object, slot: Slot | undefined): Slot | undefined =>
    slot && { ...slot, set: (value, entered) => asFormWrite(owner, () => slot.set(value, entered)) };

/* Maps and strings keep their place. */
const FIXED = { fingerprint: () => undefined, removed: () => false };

export function valueSource(value: FormValue, formats: FormOptions["formats"]): Source {
    const common = { ...FIXED, value, watch: (name: string, listener: () => void) => watchKey(value, name, listener) };
    const given: unknown = value;
    if (isNode(given) && !Array.isArray(value)) {
        const root = topOf(given);
        return {
            ...common,
            fingerprint: () =>
                pathOf(given, true).some((key) => /^\d+$/.test(key))
                    ? Object.values(given).filter((each) => !isNode(each))
                    : undefined,
            removed: () => topOf(given) !== root,
            structure: placeOf(given).tree ?? "",
            slot: (name) => marked(given, nodeSlot(given, name, member(formats, name))),
            path: (stable) => pathOf(given, stable),
            storedPath: (name) => [...storedPathOf(given), ...storedKeys(given, name)],
            watch: (name, listener) => watchField(given, name, listener),
        };
    }
    const map = given as Keyed | undefined;
    if (
        typeof map?.get !== "function" ||
        typeof map.set !== "function" ||
        !("keys" in map) ||
        !("on" in (map.structure ?? map))
    ) {
        throw invalidArgument(`value must be an object or map node of a tree, or a map, was ${String(value)}`);
    }
    const { id = "", path = "" } = map.structure ?? map;
    const keys = path.split("/").filter(Boolean);
    return {
        ...common,
        structure: id,
        slot: (name) => marked(map.structure ?? map, keySlot(map, name, undefined, member(formats, name))),
        path: () => keys,
        storedPath: (name) => [...keys, name],
    };
}

export function textSource(text: SharedString): Source {
    return {
        ...FIXED,
        value: text as unknown as FormValue,
        structure: text.id,
        slot: () => ({ get: () => text, set() {} }),
        path: () => [],
        storedPath: () => [],
        watch: () => () => {},
    };
}
