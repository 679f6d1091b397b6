// Keeps values that are not in the document on the device, so that they outlast their page. A store gets them
// immediately. The storage of a tab, and a store on an insecure origin, get them when the page is hidden or ends.

import { randomId } from "../internal/hash.js";
import { storagePrefixOf, tenantOf, workHooksOf } from "../internal/hooks.js";
import { isObject } from "../internal/json.js";
import { isMultiTenant } from "../internal/tenants.js";
import type { Attributes } from "../thalweg-local.js";
import type { Container } from "../thalweg.js";
import type { Cause } from "./typed.js";
import { CLEARED, pageChanged } from "./work.js";

/** A value that a user has entered. */
export interface Kept {
    readonly name: string;
    readonly text: string;
    /** The texts of its options, if it was chosen. */
    readonly words?: string | undefined;
    /** The label of its control. */
    readonly label?: string | undefined;
    /** Whether it must be neither stored on the device nor shown outside its control. */
    readonly secret?: boolean | undefined;
    /** The key of its field, unless the field is gone or the value must not return to it. */
    readonly key?: string | undefined;
    /** The context of its field. The value returns to the control only if this is still the same. */
    readonly context?: string | undefined;
    /** Whether the user must choose between it and the stored value, which they had not seen. */
    readonly competes?: boolean | undefined;
    /** Why it is returned. It is not stored. */
    readonly cause?: Cause | undefined;
    /** For a value from a dialog, the count of the user's actions when its binding ended. It is not stored. */
    readonly unboundAt?: number | undefined;
}

const isKept = (value: unknown): value is Kept & { readonly owner?: unknown } =>
    isObject(value) && typeof value.name === "string" && typeof value.text === "string";

const ifString = (value: unknown) => (typeof value === "string" ? value : undefined);

/** Returns the values of a record. */
export function parse(record: string | null): (Kept & { readonly owner?: Attributes | undefined })[] {
    try {
        return [JSON.parse(record ?? "[]") as unknown]
            .flat()
            .filter(isKept)
            .map(({ name, text, words, label, key, context, competes, owner }) => ({
                name,
                text,
                words: ifString(words),
                label: ifString(label),
                key,
                context,
                competes: competes === true,
                owner: isObject(owner) ? owner : undefined,
            }));
    } catch {
        return [];
    }
}

const tabPrefix = (...names: unknown[]) => `thalweg/typed/${JSON.stringify(names)}/`;

export const hasStore = (container: Container): boolean => storagePrefixOf(container) !== undefined;

/** The record of one container. Without a store, it lasts as long as the tab, and belongs to the user and the tenant of the token. */
export class KeptValues {
    readonly #id = randomId();
    #prefix: string | undefined;
    #userId: string | undefined;
    #written = false;
    /* Whether a logout has cleared the storage, or another container has taken the record. */
    #ended = false;
    #release: (() => void) | undefined;
    /* The number of records whose locks it waits for. */
    #awaited = 0;

    /** @param folder continues the keys of records that are not those of forms, and ends with a slash */
    constructor(
        readonly container: Container,
        private readonly folder = "",
    ) {
        if (hasStore(container) && !container.disposed) {
            container.on("closed", ({ key }) => {
                if (key === CLEARED) {
                    this.write([]);
                    this.#ended = true;
                }
            });
        }
    }

    /** Returns the id of the user once the container has had a token, and also after it has closed. */
    user(): string | undefined {
        const { container } = this;
        return (this.#userId ??= container.disposed
            ? undefined
            : (ifString(container.user["id"]) ?? container.audience.myself()?.id));
    }

    #use<T>(action: (storage: Storage, prefix: string) => T): T | undefined {
        const { container } = this;
        const stored = hasStore(container);
        const user = this.user();
        this.#prefix ??= stored
            ? storagePrefixOf(container)
            : user && tabPrefix(user, container.id, tenantOf(container));
        try {
            const storage = globalThis.document?.defaultView?.[stored ? "localStorage" : "sessionStorage"];
            return storage && this.#prefix ? action(storage, this.#prefix + this.folder) : undefined;
        } catch {
            // The storage is full, or the browser refuses it.
            return undefined;
        }
    }

    /** Replaces the record, and returns whether that has succeeded. */
    write(values: readonly Kept[]): boolean {
        this.#ended ||= this.#written && !this.exists();
        return (
            (values.length === 0 && !this.#written) ||
            (!this.#ended &&
                (this.#use((storage, prefix) => {
                    if (values.length === 0) {
                        storage.removeItem(prefix + this.#id);
                    } else {
                        // The keys of a tab's storage name the user already.
                        const owner = hasStore(this.container) ? workHooksOf(this.container)?.owner() : undefined;
                        storage.setItem(
                            prefix + this.#id,
                            JSON.stringify(
                                values.map(({ name, text, words, label, key, context, competes }) => ({
                                    name,
                                    text,
                                    words,
                                    label,
                                    key,
                                    context,
                                    competes: competes || undefined,
                                    owner,
                                })),
                            ),
                        );
                    }
                    this.#written = values.length > 0;
                    return true;
                }) ??
                    false))
        );
    }

    /** Whether the record is on the device. Another container may have taken it. */
    exists(): boolean {
        return this.#use((storage, prefix) => storage.getItem(prefix + this.#id) !== null) ?? false;
    }

    /** The locks by which pages know of each other. A duplicated tab has a copy of the records of a live one. Insecure origins have none. */
    get locks(): LockManager | undefined {
        return globalThis.document?.defaultView?.navigator.locks;
    }

    /** Sets whether a page shows the values, so that others leave the record alone. */
    setShown(shown: boolean): void {
        if (shown && !this.#release) {
            // While this page was in the browser's cache, the next one may have taken its record.
            this.#written &&= this.exists();
            this.#release = this.#use((_, prefix) => workHooksOf(this.container)?.hold(prefix + this.#id));
        } else if (!shown) {
            this.#release?.();
            this.#release = undefined;
        }
    }

    /** Whether `take` may still pass on values. The listeners of the page learn when that ends. */
    get isTaking(): boolean {
        return this.#awaited > 0;
    }

    /**
     * Removes the user's records that no page shows, also those in subfolders of a folder, and passes on their values. Returns false
     * while the user is not known.
     *
     * @param inUse returns the records of this page that must stay, or undefined if it no longer wants any
     */
    take(inUse: () => readonly (KeptValues | undefined)[] | undefined, receive: (value: Kept) => void): boolean {
        return (
            this.#use((storage, prefix) => {
                // Earlier releases did not record the tenant in the storage of a tab, so their values may belong to another one.
                const earlier = tabPrefix(this.user(), this.container.id);
                const isOther = (key: string) =>
                    (key.startsWith(earlier) && !isMultiTenant() && this.folder === "") ||
                    (key.startsWith(prefix) &&
                        (this.folder !== "" || !key.includes("/", prefix.length)) &&
                        key !== prefix + this.#id);
                const hooks = workHooksOf(this.container);
                const others = Object.keys(storage).filter(isOther);
                const own = others.filter((key) =>
                    parse(storage.getItem(key)).every(({ owner }) => !owner || hooks?.owns(owner) !== false),
                );
                for (const key of own) {
                    const take = () => {
                        if (inUse()?.every((each) => !each || key !== prefix + each.#id)) {
                            const values = parse(storage.getItem(key));
                            storage.removeItem(key);
                            values.forEach(receive);
                        }
                    };
                    if (this.locks && hooks) {
                        this.#awaited++;
                        hooks.whenLeft(key, (isLeft) => {
                            this.#awaited--;
                            pageChanged();
                            if (isLeft) {
                                take();
                            }
                        });
                    } else {
                        take();
                    }
                }
                return own.length === others.length || hooks?.owner() !== undefined;
            }) ?? false
        );
    }
}

/** Whether an earlier container may have another user or tenant. If it has the same one after all, `take` finds its values. */
export function isForeign(present: KeptValues, earlier: KeptValues): boolean {
    const differ = (read: (each: KeptValues) => unknown) =>
        new Set([read(present), read(earlier)].filter(Boolean)).size > 1;
    const isUnknown = !hasStore(present.container) && present.user() === undefined && earlier.user() !== undefined;
    return (
        isUnknown ||
        differ((each) => each.user()) ||
        [storagePrefixOf, tenantOf].some((read) => differ(({ container }) => read(container)))
    );
}
