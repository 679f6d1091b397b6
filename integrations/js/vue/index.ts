// Composables for Vue 3.5. An argument that can change is a ref or a getter. While it is undefined, so is the result.

import {
    computed,
    inject,
    shallowRef,
    toValue,
    watch,
    watchPostEffect,
    type App,
    type ComputedRef,
    type MaybeRefOrGetter,
} from "vue";
import { bindForm, bindInput, type FormBinding, type FormOptions, type InputOptions } from "../forms/index.js";
import { stableOptions } from "../forms/stable.js";
import { bindOrDisable } from "../forms/waiting.js";
import {
    blobUrlStore,
    documentStore,
    presenceStore,
    statusStore,
    structureStore,
    textStore,
    treeStore,
    type BlobUrl,
    type DocumentOptions,
    type OpeningStore,
    type OpenText,
    type OtherValue,
    type Status,
    type Store,
    type ValueSource,
} from "../stores/index.js";
import { OwnPresence } from "../stores/presence.js";
import { returnedWorkStore } from "../stores/returned.js";
import type { LocalFirst } from "../stores/status.js";
import { selectionStore, type Equal, type Select } from "../stores/values.js";
import { provideClient } from "../stores/work.js";
import type { TextOptions } from "../thalweg-local.js";
import type { NodeFromSchema, SharedTree, TreeNode, TreeViewConfiguration } from "../thalweg-tree.js";
import type {
    Container,
    ContainerSchema,
    Handle,
    JsonValue,
    ReturnedWork,
    Structure,
    ThalwegClient,
} from "../thalweg.js";
import { useStore, useSubscription, type Missing } from "./store.js";

export { useField, type FieldModel } from "./field.js";
export type { BlobUrl, DocumentOptions, OpenText, OtherValue, Status, ValueSource };

const CLIENT = Symbol("thalweg");

/** The plugin that provides the client of {@link useDocument}: `app.use(ThalwegProvider, { client })`. */
export const ThalwegProvider = {
    install(app: App, options: { readonly client: ThalwegClient }): void {
        app.provide(CLIENT, options.client);
        provideClient(options.client);
    },
};

/** Returns the client of the application, for example for its `history`. Throws if there is none. */
export function useClient(): ThalwegClient {
    const client = inject<ThalwegClient | null>(CLIENT, null);
    if (!client) {
        throw new Error(
            "Thalweg needs a client: call app.use(ThalwegProvider, { client }), and this function in setup",
        );
    }
    return client;
}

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

function useOpening<T>(
    id: MaybeRefOrGetter<string | undefined>,
    storeFor: (id: string) => OpeningStore<T>,
): OpeningRefs<T> {
    const opening = useStore(id, storeFor);
    const retry = () => {
        const present = toValue(id);
        return present == null ? undefined : storeFor(present).retry();
    };
    return { document: computed(() => opening.value?.document), error: computed(() => opening.value?.error), retry };
}

/**
 * Opens or creates a service document, but not on a server. Components that pass the same id and store share it, with the schema
 * and options of the first. It is closed when none of them is left and its work is saved. If it must be loaded again,
 * `document` gets the new container.
 */
export function useDocument<S extends ContainerSchema>(
    id: MaybeRefOrGetter<string | undefined>,
    schema: S,
    options: DocumentOptions<S> = {},
): OpeningRefs<Container<S>> {
    const client = useClient();
    return useOpening(id, (each) => documentStore(client, each, schema, options));
}

/** Like {@link useDocument}, for a local-first text. It needs no provider. The options are those of `openText`. */
export function useText(
    name: MaybeRefOrGetter<string | undefined>,
    options: Omit<TextOptions, "signal">,
): OpeningRefs<OpenText> {
    return useOpening(name, (each) => textStore(each, options));
}

/** Returns the elements of an array node. They change when some are inserted, removed or moved, not when edited. */
export function useValue<A extends (TreeNode & readonly unknown[]) | undefined>(
    array: MaybeRefOrGetter<A>,
): ComputedRef<readonly NonNullable<A>[number][] | Missing<A>>;
/**
 * Returns what a function reads from a source.
 *
 * @param select must not edit, and may read reactive state. Return what is shown: a node or data structure in the result is
 *     compared by identity
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export function useValue<S extends ValueSource | undefined, T>(
    source: MaybeRefOrGetter<S>,
    select: (source: NonNullable<S>) => T,
    equal?: (one: T, other: T) => boolean,
): ComputedRef<T | Missing<S>>;
export function useValue(
    source: MaybeRefOrGetter<ValueSource | undefined>,
    select?: Select,
    equal?: Equal,
): ComputedRef<unknown> {
    return useStore(source, (each) => selectionStore(each, select, equal));
}

/** Returns the root of a tree. A document with an older schema is shown as it is, and upgraded with the first edit. */
export function useTree<T extends SharedTree | undefined, S>(
    tree: MaybeRefOrGetter<T>,
    configuration: TreeViewConfiguration<S>,
): ComputedRef<NodeFromSchema<S> | Missing<T>> {
    return useStore(tree, (each) => treeStore(each, configuration));
}

/** Returns the status of a container, or of the result of `openText`, `openTables` or `openList`. */
export function useStatus<D extends Container | LocalFirst | undefined>(
    document: MaybeRefOrGetter<D>,
): ComputedRef<Status | Missing<D>> {
    return useStore(document, statusStore);
}

/** Returns the work that was rejected or whose place was deleted, until it is dismissed. It is empty without a container. */
export function useReturnedWork<S extends ContainerSchema>(
    container: MaybeRefOrGetter<Container<S> | undefined>,
): ComputedRef<readonly ReturnedWork<S>[]> {
    const work = useStore(container, returnedWorkStore<S>);
    return computed(() => work.value ?? []);
}

/**
 * Returns the values that other connected clients have set under a name, and a function that sets this client's value, or
 * removes it with `undefined`. The value is removed with the component, and set again in a container that replaces this one.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export function usePresence<T = JsonValue>(
    document: MaybeRefOrGetter<Container | undefined>,
    name: string,
): readonly [others: ComputedRef<readonly OtherValue<T>[]>, setMine: (value: T | undefined) => void] {
    const others = useStore(document, (each) => presenceStore<T>(each, name));
    const mine = new OwnPresence<T>();
    useSubscription(
        () => toValue(document),
        (each) => mine.attach(each, name),
    );
    return [computed(() => others.value ?? []), mine.set];
}

/** Follows a store for a handle. Maps return a new object for the same handle each time, so only its URL counts. */
function useHandle<T>(
    document: MaybeRefOrGetter<Container | undefined>,
    handle: MaybeRefOrGetter<Handle | undefined>,
    storeFor: (document: Container, handle: Handle) => Store<T>,
): ComputedRef<T | undefined> {
    const container = computed(() => toValue(document));
    const url = computed(() => toValue(handle)?.url);
    return useStore(
        () => (container.value && url.value !== undefined ? ([container.value, url.value] as const) : undefined),
        ([each, path]) => storeFor(each, { type: "__fluid_handle__", url: path }),
    );
}

/** Returns the data structure of a handle, or undefined if the document has none of this type, such as `SharedString`, there. */
export function useStructure<T>(
    document: MaybeRefOrGetter<Container | undefined>,
    handle: MaybeRefOrGetter<Handle | undefined>,
    type: Structure<T>,
): ComputedRef<T | undefined> {
    return useHandle(document, handle, (container, each) => structureStore(container, each, type));
}

/**
 * Loads a blob and returns an object URL for it, which is revoked with the component. Neither member is set while it loads.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export function useBlobUrl(
    document: MaybeRefOrGetter<Container | undefined>,
    handle: MaybeRefOrGetter<Handle | undefined>,
    type?: string,
): ComputedRef<BlobUrl> {
    const result = useHandle(document, handle, (container, each) => blobUrlStore(container, each, type));
    return computed(() => result.value ?? {});
}

type Maybe<T> = MaybeRefOrGetter<T | null | undefined>;

function useBinding<E extends HTMLElement, O extends object>(
    bind: (element: E, options: O) => FormBinding,
    element: Maybe<E>,
    options: Maybe<O>,
): void {
    const binding = shallowRef<FormBinding>();
    const stable = stableOptions<O>();
    watch(
        [() => toValue(element), () => stable(toValue(options))],
        ([target, given], _, onCleanup) => {
            const unbind = (binding.value = target ? bindOrDisable(bind, target, given) : undefined);
            onCleanup(() => unbind?.());
        },
        { immediate: true, flush: "post" },
    );
    // The option `editable` may read reactive state.
    watchPostEffect(() => stable(toValue(options)) && binding.value?.refresh());
}

/**
 * Binds the controls inside an element to a tree node or a map, as `bindForm` does. Give them a `name`, and no `v-model`.
 *
 * When the options become undefined, the controls are reset and disabled. To use them for something else, pass no element. Controls that
 * were never bound accept early input only while the page's first document opens.
 */
export function useForm(element: Maybe<HTMLElement>, options: Maybe<FormOptions>): void {
    useBinding(bindForm, element, options);
}

/** Binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. Undefined options act as in {@link useForm}. */
export function useInput(element: Maybe<HTMLInputElement | HTMLTextAreaElement>, options: Maybe<InputOptions>): void {
    useBinding(bindInput, element, options);
}
