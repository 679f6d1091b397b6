// Signals for Angular 19 and later. Call the functions in an injection context, such as the initializer of a field. An argument
// that can change is a signal or a function. While it is undefined, so is the result.

import {
    afterRenderEffect,
    computed,
    effect,
    inject,
    InjectionToken,
    signal,
    type Provider,
    type Signal,
} from "@angular/core";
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
import { reportValues, warnOfControls } from "./reactive.js";
import { injectOutside, injectStore, injectSubscription, toSignal, type MaybeSignal, type Missing } from "./store.js";

export type { BlobUrl, DocumentOptions, MaybeSignal, OpenText, OtherValue, Status, ValueSource };

const CLIENT = new InjectionToken<ThalwegClient>("ThalwegClient");

/**
 * Provides the client of {@link injectDocument}, for an application, a route or a component.
 *
 * @param client or a function that creates it, which may call `inject`
 */
export function provideThalweg(client: ThalwegClient | (() => ThalwegClient)): Provider {
    const useFactory = () => {
        const provided = typeof client === "function" ? client() : client;
        provideClient(provided);
        return provided;
    };
    return { provide: CLIENT, useFactory };
}

/** Returns the provided client, for example for its `history`. Throws if there is none. */
export function injectClient(): ThalwegClient {
    const client = inject(CLIENT, { optional: true });
    if (!client) {
        throw new Error("Thalweg needs a client: add provideThalweg(client) to the providers");
    }
    return client;
}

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

function injectOpening<T>(
    id: MaybeSignal<string | undefined>,
    storeFor: (id: string) => OpeningStore<T>,
): OpeningSignals<T> {
    const opening = injectStore(id, storeFor);
    const name = toSignal(id);
    const outside = injectOutside();
    const retry = () => {
        const present = name();
        return present == null ? undefined : outside(() => storeFor(present).retry());
    };
    return { document: computed(() => opening()?.document), error: computed(() => opening()?.error), retry };
}

/**
 * Opens or creates a service document, but not on a server. Components that pass the same id and store share it, with the schema
 * and options of the first. It is closed when none of them is left and its work is saved. If it must be loaded again,
 * `document` gets the new container.
 */
export function injectDocument<S extends ContainerSchema>(
    id: MaybeSignal<string | undefined>,
    schema: S,
    options: DocumentOptions<S> = {},
): OpeningSignals<Container<S>> {
    const client = injectClient();
    return injectOpening(id, (each) => documentStore(client, each, schema, options));
}

/** Like {@link injectDocument}, for a local-first text. It needs no provider. The options are those of `openText`. */
export function injectText(
    name: MaybeSignal<string | undefined>,
    options: Omit<TextOptions, "signal">,
): OpeningSignals<OpenText> {
    return injectOpening(name, (each) => textStore(each, options));
}

/** Returns the elements of an array node. They change when some are inserted, removed or moved, not when edited. */
export function injectValue<A extends (TreeNode & readonly unknown[]) | undefined>(
    array: MaybeSignal<A>,
): Signal<readonly NonNullable<A>[number][] | Missing<A>>;
/**
 * Returns what a function reads from a source.
 *
 * @param select must not edit, and may read signals. Return what is shown: a node or data structure in the result is compared
 *     by identity
 * @param equal by default, plain arrays and objects are compared by their contents
 */
export function injectValue<S extends ValueSource | undefined, T>(
    source: MaybeSignal<S>,
    select: (source: NonNullable<S>) => T,
    equal?: (one: T, other: T) => boolean,
): Signal<T | Missing<S>>;
export function injectValue(
    source: MaybeSignal<ValueSource | undefined>,
    select?: Select,
    equal?: Equal,
): Signal<unknown> {
    return injectStore(source, (each) => selectionStore(each, select, equal));
}

/** Returns the root of a tree. A document with an older schema is shown as it is, and upgraded with the first edit. */
export function injectTree<T extends SharedTree | undefined, S>(
    tree: MaybeSignal<T>,
    configuration: TreeViewConfiguration<S>,
): Signal<NodeFromSchema<S> | Missing<T>> {
    return injectStore(tree, (each) => treeStore(each, configuration));
}

/** Returns the status of a container, or of the result of `openText`, `openTables` or `openList`. */
export function injectStatus<D extends Container | LocalFirst | undefined>(
    document: MaybeSignal<D>,
): Signal<Status | Missing<D>> {
    return injectStore(document, statusStore);
}

/** Returns the work that was rejected or whose place was deleted, until it is dismissed. It is empty without a container. */
export function injectReturnedWork<S extends ContainerSchema>(
    container: MaybeSignal<Container<S> | undefined>,
): Signal<readonly ReturnedWork<S>[]> {
    const work = injectStore(container, returnedWorkStore<S>);
    return computed(() => work() ?? []);
}

/**
 * Returns the values that other connected clients have set under a name, and a function that sets this client's value, or
 * removes it with `undefined`. The value is removed with the component, and set again in a container that replaces this one.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export function injectPresence<T = JsonValue>(
    document: MaybeSignal<Container | undefined>,
    name: string,
): readonly [others: Signal<readonly OtherValue<T>[]>, setMine: (value: T | undefined) => void] {
    const others = injectStore(document, (each) => presenceStore<T>(each, name));
    const mine = new OwnPresence<T>();
    injectSubscription(toSignal(document), (each) => mine.attach(each, name));
    return [computed(() => others() ?? []), mine.set];
}

/** Follows a store for a handle. Maps return a new object for the same handle each time, so only its URL counts. */
function injectHandle<T>(
    document: MaybeSignal<Container | undefined>,
    handle: MaybeSignal<Handle | undefined>,
    storeFor: (document: Container, handle: Handle) => Store<T>,
): Signal<T | undefined> {
    const container = toSignal(document);
    const given = toSignal(handle);
    const url = computed(() => given()?.url);
    return injectStore(
        () => {
            const each = container();
            const path = url();
            return each && path !== undefined ? ([each, path] as const) : undefined;
        },
        ([each, path]) => storeFor(each, { type: "__fluid_handle__", url: path }),
    );
}

/** Returns the data structure of a handle, or undefined if the document has none of this type, such as `SharedString`, there. */
export function injectStructure<T>(
    document: MaybeSignal<Container | undefined>,
    handle: MaybeSignal<Handle | undefined>,
    type: Structure<T>,
): Signal<T | undefined> {
    return injectHandle(document, handle, (container, each) => structureStore(container, each, type));
}

/**
 * Loads a blob and returns an object URL for it, which is revoked with the component. Neither member is set while it loads.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export function injectBlobUrl(
    document: MaybeSignal<Container | undefined>,
    handle: MaybeSignal<Handle | undefined>,
    type?: string,
): Signal<BlobUrl> {
    const result = injectHandle(document, handle, (container, each) => blobUrlStore(container, each, type));
    return computed(() => result() ?? {});
}

/** An `ElementRef`, such as that of `viewChild`. */
type View<E> = MaybeSignal<{ readonly nativeElement: E } | undefined>;

function injectBinding<E extends HTMLElement, O extends object>(
    bind: (element: E, options: O) => FormBinding,
    element: View<E>,
    options: MaybeSignal<O | undefined>,
): void {
    const view = toSignal(element);
    const latest = toSignal(options);
    const stable = stableOptions<O>();
    const given = computed(() => stable(latest()));
    const binding = signal<FormBinding | undefined>(undefined);
    injectSubscription(
        computed(() => view() && ([view()!.nativeElement, given()] as const)),
        ([target, present]) => {
            const unbind = bindOrDisable(bind, target, present);
            binding.set(unbind);
            return unbind;
        },
    );
    // The option `editable` may read signals.
    effect(() => latest() && given() && binding()?.refresh());
}

/**
 * Binds the controls inside an element to a tree node or a map, as `bindForm` does. Give them a `name`, and no `ngModel`.
 *
 * When the options become undefined, the controls are reset and disabled. To use them for something else, pass no element. Controls that
 * were never bound accept early input only while the page's first document opens.
 *
 * A reactive form has these limits:
 *
 * - Give options a `value` instead of `ngValue`, and radio buttons `[attr.value]` beside `[value]`. A `select` with `multiple` cannot
 *   have a `FormControl`. The binding warns about these controls.
 * - Keep the default of `updateOn`.
 * - If a new value selects none of a group's radio buttons, their `FormControl` keeps the previous one.
 *
 * @param settings with `reactive`, the controls may also belong to a reactive form, which then follows the document: a control sends
 *     `input` and `change` when the binding has changed its value. So it becomes `dirty`, and your validators and handlers also run for
 *     the edits of other users
 */
export function injectForm(
    element: View<HTMLElement>,
    options: MaybeSignal<FormOptions | undefined>,
    settings: { readonly reactive?: boolean } = {},
): void {
    const view = toSignal(element);
    const root = computed(() => view()?.nativeElement);
    injectSubscription(root, warnOfControls);
    if (!settings.reactive) {
        return injectBinding(bindForm, view, options);
    }
    injectSubscription(root, reportValues);
    // When it first renders a control, Angular overwrites its value, and only then listens to it.
    const rendered = signal<ReturnType<typeof view>>(undefined);
    afterRenderEffect(() => rendered.set(view()));
    injectBinding(bindForm, rendered, options);
}

/** Binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. Undefined options act as in {@link injectForm}. */
export function injectInput(
    element: View<HTMLInputElement | HTMLTextAreaElement>,
    options: MaybeSignal<InputOptions | undefined>,
): void {
    injectBinding(bindInput, element, options);
}
