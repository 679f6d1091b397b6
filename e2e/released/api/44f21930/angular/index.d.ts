import { type Provider, type Signal } from "@angular/core";
import { type FormOptions, type InputOptions } from "../forms/index.js";
import { type BlobUrl, type DocumentOptions, type OpenText, type OtherValue, type Status, type ValueSource } from "../stores/index.js";
import type { LocalFirst } from "../stores/status.js";
import type { TextOptions } from "../thalweg-local.js";
import type { NodeFromSchema, SharedTree, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
import type { Container, ContainerSchema, Handle, JsonValue, ReturnedWork, Structure, ThalwegClient } from "../thalweg.js";
import { type MaybeSignal, type Missing } from "./store.js";
export type { BlobUrl, DocumentOptions, MaybeSignal, OpenText, OtherValue, Status, ValueSource };
/**
 * Provides the client of {@link injectDocument}, for an application, a route or a component.
 *
 * @param client or a function that creates it, which may call `inject`
 */
export declare function provideThalweg(client: ThalwegClient | (() => ThalwegClient)): Provider;
/** Returns the provided client, for example for its `history`. Throws if there is none. */
export declare function injectClient(): ThalwegClient;
/** A document, and why it cannot be opened. Both are undefined while it opens. */
export interface DocumentSignals<T> {
    readonly document: Signal<T | undefined>;
    readonly error: Signal<unknown>;
}
/** An opening that fails for a temporary cause is repeated, and keeps its `error` until then. */
export interface OpeningSignals<T> extends DocumentSignals<T> {
    /** Opens the document again if that has failed, or if an error has closed it, for example after a new login. */
    readonly retry: () => void;
}
/**
 * Opens or creates a service document, but not on a server. Components that pass the same id and store share it, with the schema
 * and options of the first. It is closed when none of them is left and its work is saved. If it must be loaded again,
 * `document` gets the new container.
 */
export declare function injectDocument<S extends ContainerSchema>(id: MaybeSignal<string | undefined>, schema: S, options?: DocumentOptions<S>): OpeningSignals<Container<S>>;
/** Like {@link injectDocument}, for a local-first text. It needs no provider. The options are those of `openText`. */
export declare function injectText(name: MaybeSignal<string | undefined>, options: Omit<TextOptions, "signal">): OpeningSignals<OpenText>;
/** Returns the elements of an array node. They change when some are inserted, removed or moved, not when edited. */
export declare function injectValue<A extends (TreeNode & readonly unknown[]) | undefined>(array: MaybeSignal<A>): Signal<readonly NonNullable<A>[number][] | Missing<A>>;
/**
 * Returns what a function reads from a source.
 *
 * @param select must not edit, and may read signals. Return what is shown: a node or data structure in the result is compared
 *     by identity
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export declare function injectValue<S extends ValueSource | undefined, T>(source: MaybeSignal<S>, select: (source: NonNullable<S>) => T, equal?: (one: T, other: T) => boolean): Signal<T | Missing<S>>;
/** Returns the root of a tree. A document with an older schema is shown as it is, and upgraded with the first edit. */
export declare function injectTree<T extends SharedTree | undefined, S>(tree: MaybeSignal<T>, configuration: TreeViewConfiguration<S>): Signal<NodeFromSchema<S> | Missing<T>>;
/** Returns the status of a container, or of the result of `openText`, `openTables` or `openList`. */
export declare function injectStatus<D extends Container | LocalFirst | undefined>(document: MaybeSignal<D>): Signal<Status | Missing<D>>;
/** Returns the work that was rejected or whose place was deleted, until it is dismissed. It is empty without a container. */
export declare function injectReturnedWork<S extends ContainerSchema>(container: MaybeSignal<Container<S> | undefined>): Signal<readonly ReturnedWork<S>[]>;
/**
 * Returns the values that other connected clients have set under a name, and a function that sets this client's value, or
 * removes it with `undefined`. The value is removed with the component, and set again in a container that replaces this one.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export declare function injectPresence<T = JsonValue>(document: MaybeSignal<Container | undefined>, name: string): readonly [others: Signal<readonly OtherValue<T>[]>, setMine: (value: T | undefined) => void];
/** Returns the data structure of a handle, or undefined if the document has none of this type, such as `SharedString`, there. */
export declare function injectStructure<T>(document: MaybeSignal<Container | undefined>, handle: MaybeSignal<Handle | undefined>, type: Structure<T>): Signal<T | undefined>;
/**
 * Loads a blob and returns an object URL for it, which is revoked with the component. Neither member is set while it loads.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export declare function injectBlobUrl(document: MaybeSignal<Container | undefined>, handle: MaybeSignal<Handle | undefined>, type?: string): Signal<BlobUrl>;
/** An `ElementRef`, such as that of `viewChild`. */
type View<E> = MaybeSignal<{
    readonly nativeElement: E;
} | undefined>;
/**
 * Binds the controls inside an element to a tree node or a map, as `bindForm` does. Give them a `name`, and no `ngModel`. When the
 * options become undefined, the controls are reset and disabled.
 *
 * @param settings with `reactive`, the controls may also belong to a reactive form, which then follows the document: a control sends
 *     `input` and `change` when the binding has changed its value, so your handlers also run for the edits of other users
 */
export declare function injectForm(element: View<HTMLElement>, options: MaybeSignal<FormOptions | undefined>, settings?: {
    readonly reactive?: boolean;
}): void;
/** Binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. */
export declare function injectInput(element: View<HTMLInputElement | HTMLTextAreaElement>, options: MaybeSignal<InputOptions | undefined>): void;
