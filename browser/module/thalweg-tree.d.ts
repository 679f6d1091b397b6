/** Trees in service documents. Programs import these names from `thalweg/app` or `thalweg/full`. */
import { SharedObject, type Emitter, type Handle, type JsonValue } from "./thalweg.js";

// ------------------------------------------------------------------------------------------------------- schemas

/** Declares node types. They are stored as those of Fluid's SchemaFactory are, under the name `scope.name`. */
export class SchemaFactory {
    constructor(scope: string | undefined);
    readonly scope: string | undefined;
    readonly string: LeafSchema<string>;
    /** Finite numbers. */
    readonly number: LeafSchema<number>;
    readonly boolean: LeafSchema<boolean>;
    readonly null: LeafSchema<null>;
    readonly handle: LeafSchema<Handle>;
    /** A field with a string that never changes: a new UUID, unless the content of the new node has one. */
    readonly identifier: FieldSchema<"identifier", LeafSchema<string>>;
    required<const T extends AllowedTypes>(types: T, options?: FieldOptions): FieldSchema<"required", T>;
    optional<const T extends AllowedTypes>(types: T, options?: FieldOptions): FieldSchema<"optional", T>;
    /** Returns a class. Extend it to add methods; a subclass must not have a constructor of its own. */
    object<const N extends string | number, const F extends { readonly [property: string]: ImplicitFieldSchema }>(
        name: N,
        fields: F,
        options?: ObjectOptions,
    ): ObjectSchema<N, F>;
    /**
     * Returns the array type that is named after its element types. A later release can add types: a document that is
     * upgraded keeps the previous name. The same holds for maps.
     *
     * The upgraded document allows the added type in all arrays that had the same name, even if the release adds it to only one. If one
     * field allows several unnamed arrays, they are found only by their names, so declare the previous name there.
     */
    array<const T extends AllowedTypes>(types: T): ArraySchema<string, T>;
    array<const N extends string | number, const T extends AllowedTypes>(name: N, types: T): ArraySchema<N, T>;
    /** Returns the map type that is named after its value types. */
    map<const T extends AllowedTypes>(types: T): MapSchema<string, T>;
    map<const N extends string | number, const T extends AllowedTypes>(name: N, types: T): MapSchema<N, T>;

    /**
     * The methods that end in `Recursive` declare types that contain themselves. Such a type refers to itself through a function, as in
     * `sf.arrayRecursive("Items", [() => Group, Card])`. TypeScript cannot check these arguments.
     */
    requiredRecursive<const T>(types: T, options?: FieldOptions): FieldSchema<"required", T>;
    optionalRecursive<const T>(types: T, options?: FieldOptions): FieldSchema<"optional", T>;
    objectRecursive<const N extends string | number, const F>(
        name: N,
        fields: F,
        options?: ObjectOptions,
    ): ObjectSchema<N, F>;
    arrayRecursive<const N extends string | number, const T>(name: N, types: T): ArraySchema<N, T>;
    mapRecursive<const N extends string | number, const T>(name: N, types: T): MapSchema<N, T>;
}

export interface FieldOptions {
    /** The field's key in the document, by default the name of its property. It lets a program rename the property. */
    readonly key?: string;
}

export interface ObjectOptions {
    /**
     * Whether the view stays usable after another client has added optional fields to this type. A generated schema with a `release` sets
     * this option.
     */
    readonly allowUnknownOptionalFields?: boolean;
}

// These members exist only for type inference.
declare const leafValue: unique symbol;
declare const plainContent: unique symbol;
declare const typeName: unique symbol;

export interface TreeNodeSchema {
    /** The name of the type in the document. */
    readonly identifier: string;
    readonly kind: "leaf" | "object" | "array" | "map";
}

export interface LeafSchema<V> extends TreeNodeSchema {
    readonly kind: "leaf";
    readonly [leafValue]: V;
}

export interface ObjectSchema<N, F> extends TreeNodeSchema {
    readonly kind: "object";
    readonly [plainContent]: ObjectContent<F>;
    new (content: ObjectContent<F>): TreeNode<N> & ObjectFields<F>;
    readonly prototype: TreeNode<N> & ObjectFields<F>;
}

export interface ArraySchema<N, T> extends TreeNodeSchema {
    readonly kind: "array";
    readonly [plainContent]: ArrayContent<T>;
    new (content?: ArrayContent<T>): TreeArrayNode<T, N>;
    readonly prototype: TreeArrayNode<T, N>;
}

export interface MapSchema<N, T> extends TreeNodeSchema {
    readonly kind: "map";
    readonly [plainContent]: MapEntries<T> | MapRecord<T>;
    new (content?: MapEntries<T> | MapRecord<T>): TreeMapNode<T, N>;
    readonly prototype: TreeMapNode<T, N>;
}

export interface FieldSchema<K extends "required" | "optional" | "identifier", T> {
    readonly kind: K;
    readonly allowedTypes: T;
}

export type AllowedTypes = TreeNodeSchema | readonly (TreeNodeSchema | (() => TreeNodeSchema))[];
/** A field, or the types of a required one. */
export type ImplicitFieldSchema = AllowedTypes | FieldSchema<"required" | "optional" | "identifier", unknown>;

/** What is read from a field of these types. */
export type NodeFromSchema<S> = ValueOf<TypesOf<S>> | (S extends { kind: "optional" } ? undefined : never);
/**
 * What can be put into a field of these types: a node that was made with `new`, or a plain object, array or `Map` that fits exactly one of
 * the types. It is checked against the stored schema when it is inserted. A failure has the code `argument`.
 */
export type InsertableContent<S> =
    | ValueOf<TypesOf<S>>
    | ContentOf<TypesOf<S>>
    | (S extends Omissible ? undefined : never);

// With `infer` in place of indexed access, TypeScript compares recursive types without end.
type TypesOf<S> = Listed<S extends { readonly allowedTypes: unknown } ? S["allowedTypes"] : S>;
type Listed<T> = T extends readonly unknown[] ? Evaluated<T[number]> : T;
type Evaluated<E> = E extends () => infer S ? S : E;
type ValueOf<S> = S extends { readonly [leafValue]: unknown }
    ? S[typeof leafValue]
    : S extends { readonly prototype: unknown }
      ? S["prototype"]
      : never;
type ContentOf<S> = S extends { readonly [plainContent]: unknown } ? S[typeof plainContent] : never;
type Omissible = { readonly kind: "optional" | "identifier" };
type ObjectFields<F> = {
    -readonly [P in keyof F as F[P] extends { kind: "identifier" } ? never : P]: NodeFromSchema<F[P]>;
} & { readonly [P in keyof F as F[P] extends { kind: "identifier" } ? P : never]: string };
type ObjectContent<F> = { readonly [P in keyof F as F[P] extends Omissible ? never : P]: InsertableContent<F[P]> } & {
    readonly [P in keyof F as F[P] extends Omissible ? P : never]?: InsertableContent<F[P]>;
};
interface ArrayContent<T> {
    [Symbol.iterator](): Iterator<InsertableContent<T>>;
}
interface MapEntries<T> {
    [Symbol.iterator](): Iterator<readonly [string, InsertableContent<T>]>;
}
interface MapRecord<T> {
    readonly [key: string]: InsertableContent<T>;
}

// --------------------------------------------------------------------------------------------------------- nodes

/**
 * An object, array or map node. It is the same object for as long as the node exists, and always shows the current state.
 * A node that was made with `new` becomes the inserted node, and can be inserted once.
 *
 * An edit that violates the schema throws and changes nothing. So does an edit of a removed node.
 *
 * Libraries that do not import this module call `node[Symbol.for("thalweg.on")](event, listener)` for {@link Tree.on}.
 */
export interface TreeNode<N = unknown> {
    readonly [typeName]: N;
}

/** Reads like an array. A `gap` is counted before the moved elements leave their places; `end` is exclusive. */
export interface TreeArrayNode<T = AllowedTypes, N = unknown> extends TreeNode<N>, ReadonlyArray<NodeFromSchema<T>> {
    insertAt(index: number, ...values: readonly InsertableContent<T>[]): void;
    insertAtStart(...values: readonly InsertableContent<T>[]): void;
    insertAtEnd(...values: readonly InsertableContent<T>[]): void;
    push(...values: readonly InsertableContent<T>[]): void;
    removeAt(index: number): void;
    removeRange(start?: number, end?: number): void;
    /** @param source the array that has the element, by default this one */
    moveToStart(index: number, source?: AnyArrayNode): void;
    moveToEnd(index: number, source?: AnyArrayNode): void;
    moveToIndex(gap: number, index: number, source?: AnyArrayNode): void;
    moveRangeToStart(start: number, end: number, source?: AnyArrayNode): void;
    moveRangeToEnd(start: number, end: number, source?: AnyArrayNode): void;
    moveRangeToIndex(gap: number, start: number, end: number, source?: AnyArrayNode): void;
}
type AnyArrayNode = TreeNode & { readonly length: number };

/** Reads like a map, in the order of its keys. */
export interface TreeMapNode<T = AllowedTypes, N = unknown>
    extends TreeNode<N>, ReadonlyMap<string, NodeFromSchema<T>> {
    /** @param value undefined deletes the entry */
    set(key: string, value: InsertableContent<T> | undefined): this;
    delete(key: string): void;
}

export interface TreeChangeEvents {
    /** The node has other children. Changes inside its children do not count. Arrays have no `changedProperties`. */
    nodeChanged: { readonly local: boolean; readonly changedProperties?: ReadonlySet<string> };
    /** The node or some of its descendants have other children. */
    treeChanged: { readonly local: boolean };
}

/** The transaction has no effect on any client if a concurrent edit that is sequenced before it removes the node. */
export interface TransactionConstraint {
    readonly type: "nodeInDocument";
    readonly node: TreeNode;
}

export interface RunTransaction {
    <T extends TreeNode, R>(node: T, transaction: (node: T) => R, preconditions?: readonly TransactionConstraint[]): R;
    <V, R>(
        view: { readonly root: V; upgradeSchema(): void },
        transaction: (root: V) => R,
        preconditions?: readonly TransactionConstraint[],
    ): R;
    /** A transaction that returns this is reverted, as is one that throws. */
    readonly rollback: symbol;
}

export class Tree {
    private constructor();
    /**
     * Listeners run after an edit, after the outermost transaction, and after a whole message of another client.
     *
     * @returns a function that removes the listener
     */
    static on<E extends keyof TreeChangeEvents>(
        node: TreeNode,
        event: E,
        listener: (event: TreeChangeEvents[E]) => void,
    ): () => void;
    static is<const T extends AllowedTypes>(value: unknown, schema: T): value is NodeFromSchema<T>;
    static schema(value: TreeNode | Handle | string | number | boolean | null): TreeNodeSchema;
    /** Returns undefined for the root and for the top of a removed or new subtree. */
    static parent(node: TreeNode): TreeNode | undefined;
    /** Returns the property, key or index in the parent, or "rootFieldKey" if there is no parent. */
    static key(node: TreeNode): string | number;
    /** Returns whether `other` is `node` or one of its descendants. */
    static contains(node: TreeNode, other: TreeNode): boolean;
    /**
     * Returns the object with a value in its identifier field, among `node` and its descendants. `node` must have been inserted.
     * The first call reads all of them, and so does each that finds no node or a newer one.
     *
     * @param schema the classes that the result may have
     */
    static find<const T extends AllowedTypes>(
        node: TreeNode,
        identifier: string,
        schema: T,
    ): NodeFromSchema<T> | undefined;
    static find(node: TreeNode, identifier: string): TreeNode | undefined;
    /** Removes a node from its array, its map or its optional field, wherever it is now. Throws if it is not in the document. */
    static remove(node: TreeNode): void;
    static status(node: TreeNode): "new" | "inDocument" | "removed" | "deleted";
    /**
     * Copies a node within its document, as one edit and one step of undo, and returns the copy. That and its descendants get new
     * identifiers. Each structure to which their handles lead is copied once; handles of parts and attachments stay as they are. Texts lose
     * their pending suggestions and the anchors of comments, and their mentions notify nobody.
     *
     * A string that names another node by its identifier stays as it is. Copied texts have the same pictures, and comments stay on the
     * original. Trees, maps, directories, cells, matrices, counters, sets and OR-maps are copied with their content. A handle of the node's
     * own tree stays as it is.
     *
     * @param parent gets the copy. Without it, the node must be in an array, and the copy follows it
     * @param key the index in an array, by default its end, or the property or key
     * @throws before anything changes, if a handle leads to something that cannot be copied, such as a queue
     */
    static copy<T extends TreeNode>(node: T, parent?: TreeNode, key?: number | string): T;
    /** Makes edits as one commit, which other clients apply and which is undone as a whole. It must be synchronous. */
    static readonly runTransaction: RunTransaction;
}

/** The results of {@link Tree.status}. */
export class TreeStatus {
    private constructor();
    /** Not inserted yet. */
    static readonly New: "new";
    static readonly InDocument: "inDocument";
    /** Removed, itself or with an ancestor. It may come back by an undo or a concurrent move. */
    static readonly Removed: "removed";
    /** It will not come back. */
    static readonly Deleted: "deleted";
}

// --------------------------------------------------------------------------------------------------------- views

export class TreeViewConfiguration<const S = ImplicitFieldSchema> {
    /** @param options.schema what the root may be */
    constructor(options: { readonly schema: S & ImplicitFieldSchema });
    /**
     * @param options.initial what views show while the document has no content for the tree. The first edit stores it.
     *        Clients that have the same value keep their edits, in any order
     */
    constructor(options: { readonly schema: S & ImplicitFieldSchema; readonly initial: InsertableContent<S> });
    readonly schema: S;
}

export interface ViewOptions {
    /**
     * Makes the view usable with an older stored schema, also without the right to write. The first edit through the view
     * then upgrades the schema.
     */
    readonly upgradeOnWrite?: boolean | undefined;
}

/**
 * Check it after opening, and when the view reports `schemaChanged`. If no member is true, the document allows something that the view
 * does not, and the page must load a newer program.
 */
export interface SchemaCompatibilityStatus {
    /** The tree has no schema yet. Call {@link TreeView.initialize}. */
    readonly canInitialize: boolean;
    /** `root` can be used, because both schemas allow the same documents, or the view upgrades when it writes. */
    readonly canView: boolean;
    /** The view's schema allows everything that the stored one does. Call {@link TreeView.upgradeSchema} if it allows more. */
    readonly canUpgrade: boolean;
    readonly isEquivalent: boolean;
}

export interface TreeEvents {
    schemaChanged: { local: boolean };
    /** The tree has another root. A view also reports this after `schemaChanged`. */
    rootChanged: { local: boolean };
    /** Some node has other children. */
    nodeChanged: { local: boolean };
    /** This client has made an edit or a transaction. */
    commitApplied: { local: boolean };
}

/** A tree as seen through a schema. A tree can have several views; those with the same classes share their nodes. */
export class TreeView<S = ImplicitFieldSchema> implements Emitter<TreeEvents> {
    private constructor();
    /** Throws unless `compatibility.canView`. */
    get root(): NodeFromSchema<S>;
    set root(content: InsertableContent<S>);
    readonly compatibility: SchemaCompatibilityStatus;
    /** Stores the schema and the first content. Best called in the `initialize` option of `open`. */
    initialize(content: InsertableContent<S>): void;
    /** Stores the view's schema, if `compatibility.canUpgrade`. Thalweg repeats it, or edits, if they are concurrent. */
    upgradeSchema(): void;
    /** Returns the class of a type in this view. */
    nodeSchema(identifier: string): (TreeNodeSchema & (new (content?: unknown) => TreeNode)) | undefined;
    /** The view itself, for programs written for Fluid. */
    readonly events: Emitter<TreeEvents>;
    on: Emitter<TreeEvents>["on"];
    off: Emitter<TreeEvents>["off"];
    /** Removes the view's listeners. */
    dispose(): void;
}

/**
 * Typed, nested data whose array elements can be moved. Compatible with Fluid's SharedTree.
 *
 * The API differs from Fluid's in these points:
 *
 * - A handle is the JSON object that `document.resolve` accepts; it has no `get`.
 * - Undo belongs to the document. There are no revertibles, and `commitApplied` has no `getRevertible`.
 * - A member that the type does not have is an error in new content, instead of being ignored.
 * - Use `...items` in place of `TreeArrayNode.spread(items)`, and omit `ValidateRecursiveSchema`.
 * - `Tree.status` returns strings; `TreeStatus` has them under Fluid's names.
 * - Fluid's alpha and beta APIs are missing, among them branches and records. A map type views a stored record type.
 */
export class SharedTree extends SharedObject<TreeEvents> {
    private constructor();
    static type(): string;
    viewWith<S>(configuration: TreeViewConfiguration<S>, options?: ViewOptions): TreeView<S>;
    /**
     * Returns a view with whatever schema the tree has. When that changes, `root` returns new objects for the nodes.
     *
     * Its nodes have the stored keys as properties, and take plain JSON as new content. If that fits several types, construct it with the
     * class from {@link TreeView.nodeSchema}.
     */
    view(): TreeView<LeafSchema<any>>; // oxlint-disable-line typescript/no-explicit-any -- unchecked, like JSON.parse
    /** Returns the content without types, with stored keys; undefined if there is no root. */
    toJson(): JsonValue | undefined;
    /** The schema in Fluid's format. */
    readonly storedSchema: JsonValue;
}

declare module "./thalweg.js" {
    interface UndoRedoStackManager {
        /** Starts recording the edits that this client makes to a tree. */
        track(structure: SharedTree): () => void;
    }
}

export {};
