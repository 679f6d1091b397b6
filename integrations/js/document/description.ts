// Declares the schema that the starter has described in JSON: specifications/document-element.md. A script could not be imported with a header.

import type { Format } from "../forms/options.js";
import type { AllowedTypes, ImplicitFieldSchema, TreeNodeSchema } from "../thalweg-tree.js";
import type { Codec, ContainerSchema } from "../thalweg.js";

const LEAF = "com.fluidframework.leaf.";

interface Formatted {
    readonly name: string;
    readonly format?: Format;
}

type CodecDescription =
    | { readonly kind: "string" | "number" | "bool" | "json" }
    | { readonly kind: "integer"; readonly min: number; readonly max: number }
    | { readonly kind: "choice"; readonly words: readonly string[] }
    | { readonly kind: "list" | "dictionary"; readonly element: CodecDescription }
    | {
          readonly kind: "object";
          readonly fields: readonly (Formatted & { readonly optional: boolean; readonly codec: CodecDescription })[];
      }
    | { readonly kind: "oneOf"; readonly tag: string; readonly variants: Readonly<Record<string, CodecDescription>> };

interface FieldDescription extends Formatted {
    readonly key: string;
    readonly kind: "required" | "optional" | "identifier";
    readonly types: readonly string[];
}

type NodeDescription =
    | { readonly kind: "object"; readonly fields: readonly FieldDescription[] }
    | { readonly kind: "array" | "map"; readonly types: readonly string[] };

type Content =
    | { readonly value: unknown }
    | { readonly type: string; readonly elements: readonly Content[] }
    | { readonly type: string; readonly fields: Readonly<Record<string, Content>> };

interface PartDescription {
    readonly structure: string;
    readonly codec?: CodecDescription;
    readonly root?: readonly string[];
    readonly initial?: Content;
}

export interface Description {
    readonly release: number;
    readonly parts: Readonly<Record<string, PartDescription>>;
    readonly types: Readonly<Record<string, NodeDescription>>;
}

export interface Declared {
    readonly schema: ContainerSchema;
    readonly configurations: Readonly<Record<string, unknown>>;
}

/* A schema that is declared with `thalweg/app` uses only what that module has. */
type Client = typeof import("../thalweg-full.js");
type NodeClass = TreeNodeSchema & (new (content: unknown) => object);

const mapValues = <From, To>(members: Readonly<Record<string, From>>, map: (value: From) => To): Record<string, To> =>
    Object.fromEntries(Object.entries(members).map(([name, value]) => [name, map(value)]));

function withFormats<T extends object>(target: T, fields: readonly Formatted[]): T {
    const formats = fields.flatMap(({ name, format }) => (format ? [[name, format] as const] : []));
    return formats.length > 0 ? Object.assign(target, { formats: Object.fromEntries(formats) }) : target;
}

function codecOf(codecs: typeof Codec, description: CodecDescription): Codec<unknown> {
    const inner = (each: CodecDescription) => codecOf(codecs, each);
    switch (description.kind) {
        case "integer":
            return codecs.integer(description.min, description.max);
        case "choice":
            return codecs.choice(description.words);
        case "list":
        case "dictionary":
            return codecs[description.kind](inner(description.element));
        case "oneOf":
            return codecs.oneOf(description.tag, mapValues(description.variants, inner));
        case "object": {
            const members = (optional: boolean) =>
                Object.fromEntries(
                    description.fields
                        .filter((each) => each.optional === optional)
                        .map(({ name, codec }) => [name, inner(codec)]),
                );
            return withFormats(codecs.object(members(false), members(true)), description.fields);
        }
        default:
            return codecs[description.kind]();
    }
}

/** Returns the same as the function of the starter's module. */
export function declare({ release, parts, types }: Description, module: object): Declared {
    const client = module as Client;
    // The described names have their scopes already.
    const factory = new client.SchemaFactory(undefined);
    // Types refer to each other through functions, because they can contain themselves.
    const allowed = (names: readonly string[]): AllowedTypes =>
        names.map((name) =>
            Object.hasOwn(types, name)
                ? () => classes[name]!
                : (Reflect.get(factory, name.slice(LEAF.length)) as TreeNodeSchema),
        );
    const fieldOf = ({ kind, types: names, key }: FieldDescription): ImplicitFieldSchema =>
        kind === "identifier" ? factory.identifier : factory[kind](allowed(names), { key });
    const classOf = (name: string, node: NodeDescription) =>
        (node.kind === "object"
            ? withFormats(
                  factory.object(name, Object.fromEntries(node.fields.map((field) => [field.name, fieldOf(field)])), {
                      allowUnknownOptionalFields: true,
                  }),
                  node.fields,
              )
            : node.kind === "array"
              ? factory.array(name, allowed(node.types))
              : factory.map(name, allowed(node.types))) as NodeClass;
    const classes: Record<string, NodeClass> = Object.fromEntries(
        Object.entries(types).map(([name, node]) => [name, classOf(name, node)]),
    );

    function valueOf(content: Content): unknown {
        if ("value" in content) {
            return content.value;
        }
        const node = types[content.type]!;
        const nameOf = (key: string) =>
            node.kind === "object" ? node.fields.find((field) => field.key === key)!.name : key;
        return new classes[content.type]!(
            "elements" in content
                ? content.elements.map(valueOf)
                : Object.fromEntries(
                      Object.entries(content.fields).map(([key, child]) => [nameOf(key), valueOf(child)]),
                  ),
        );
    }

    const initialObjects = mapValues(parts, ({ structure, codec }): unknown =>
        codec
            ? codecOf(client.Codec, codec).in(Reflect.get(client, structure) as never)
            : Reflect.get(client, structure),
    );
    const configurations = mapValues(
        parts,
        ({ root, initial }) =>
            root &&
            new client.TreeViewConfiguration({ schema: allowed(root), ...(initial && { initial: valueOf(initial) }) }),
    );
    return { schema: { ...(release > 0 && { release }), initialObjects } as ContainerSchema, configurations };
}
