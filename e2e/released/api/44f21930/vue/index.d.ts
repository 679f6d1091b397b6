import { type App, type ComputedRef, type MaybeRefOrGetter } from "vue";
import { type FormOptions, type InputOptions } from "../forms/index.js";
import { type BlobUrl, type DocumentOptions, type OpenText, type OtherValue, type Status, type ValueSource } from "../stores/index.js";
import type { LocalFirst } from "../stores/status.js";
import type { TextOptions } from "../thalweg-local.js";
import type { NodeFromSchema, SharedTree, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
import type { Container, ContainerSchema, Handle, JsonValue, ReturnedWork, Structure, ThalwegClient } from "../thalweg.js";
import { type Missing } from "./store.js";
export { useField, type FieldModel } from "./field.js";
export type { BlobUrl, DocumentOptions, OpenText, OtherValue, Status, ValueSource };
/** The plugin that provides the client of {@link useDocument}: `app.use(ThalwegProvider, { client })`. */
export declare const ThalwegProvider: {
    install(app: App, options: {
        readonly client: ThalwegClient;
    }): void;
};
/** Returns the client of the application, for example for its `history`. Throws if there is none. */
export declare function useClient(): ThalwegClient;
/** A document, and why it cannot be opened. Both are undefined while it opens. */
export interface DocumentRefs<T> {
    readonly document: ComputedRef<T | undefined>;
    readonly error: ComputedRef<unknown>;
}
/** An opening that fails for a temporary cause is repeated, and keeps its `error` until then. */
export interface OpeningRefs<T> extends DocumentRefs<T> {
    /** Opens the document again if that has failed, or if an error has closed it, for example after a new login. */
    readonly retry: () => void;
}
/**
 * Opens or creates a service document, but not on a server. Components that pass the same id and store share it, with the schema
 * and options of the first. It is closed when none of them is left and its work is saved. If it must be loaded again,
 * `document` gets the new container.
 */
export declare function useDocument<S extends ContainerSchema>(id: MaybeRefOrGetter<string | undefined>, schema: S, options?: DocumentOptions<S>): OpeningRefs<Container<S>>;
/** Like {@link useDocument}, for a local-first text. It needs no provider. The options are those of `openText`. */
export declare function useText(name: MaybeRefOrGetter<string | undefined>, options: Omit<TextOptions, "signal">): OpeningRefs<OpenText>;
/** Returns the elements of an array node. They change when some are inserted, removed or moved, not when edited. */
export declare function useValue<A extends (TreeNode & readonly unknown[]) | undefined>(array: MaybeRefOrGetter<A>): ComputedRef<readonly NonNullable<A>[number][] | Missing<A>>;
/**
 * Returns what a function reads from a source.
 *
 * @param select must not edit, and may read reactive state. Return what is shown: a node or data structure in the result is
 *     compared by identity
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export declare function useValue<S extends ValueSource | undefined, T>(source: MaybeRefOrGetter<S>, select: (source: NonNullable<S>) => T, equal?: (one: T, other: T) => boolean): ComputedRef<T | Missing<S>>;
/** Returns the root of a tree. A document with an older schema is shown as it is, and upgraded with the first edit. */
export declare function useTree<T extends SharedTree | undefined, S>(tree: MaybeRefOrGetter<T>, configuration: TreeViewConfiguration<S>): ComputedRef<NodeFromSchema<S> | Missing<T>>;
/** Returns the status of a container, or of the result of `openText`, `openTables` or `openList`. */
export declare function useStatus<D extends Container | LocalFirst | undefined>(document: MaybeRefOrGetter<D>): ComputedRef<Status | Missing<D>>;
/** Returns the work that was rejected or whose place was deleted, until it is dismissed. It is empty without a container. */
export declare function useReturnedWork<S extends ContainerSchema>(container: MaybeRefOrGetter<Container<S> | undefined>): ComputedRef<readonly ReturnedWork<S>[]>;
/**
 * Returns the values that other connected clients have set under a name, and a function that sets this client's value, or
 * removes it with `undefined`. The value is removed with the component, and set again in a container that replaces this one.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export declare function usePresence<T = JsonValue>(document: MaybeRefOrGetter<Container | undefined>, name: string): readonly [others: ComputedRef<readonly OtherValue<T>[]>, setMine: (value: T | undefined) => void];
/** Returns the data structure of a handle, or undefined if the document has none of this type, such as `SharedString`, there. */
export declare function useStructure<T>(document: MaybeRefOrGetter<Container | undefined>, handle: MaybeRefOrGetter<Handle | undefined>, type: Structure<T>): ComputedRef<T | undefined>;
/**
 * Loads a blob and returns an object URL for it, which is revoked with the component. Neither member is set while it loads.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export declare function useBlobUrl(document: MaybeRefOrGetter<Container | undefined>, handle: MaybeRefOrGetter<Handle | undefined>, type?: string): ComputedRef<BlobUrl>;
type Maybe<T> = MaybeRefOrGetter<T | null | undefined>;
/**
 * Binds the controls inside an element to a tree node or a map, as `bindForm` does. Give them a `name`, and no `v-model`. When the
 * options become undefined, the controls are reset and disabled.
 */
export declare function useForm(element: Maybe<HTMLElement>, options: Maybe<FormOptions>): void;
/** Binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. */
export declare function useInput(element: Maybe<HTMLInputElement | HTMLTextAreaElement>, options: Maybe<InputOptions>): void;
