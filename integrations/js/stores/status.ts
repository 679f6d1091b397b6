import { storeHealthOf } from "../internal/hooks.js";
import type { Session } from "../thalweg-local.js";
import type { ConnectionState, Container, DeferredEdit, RejectedEdit, UnsentEdit } from "../thalweg.js";
import { onFailedEdit } from "./outdated.js";
import { fullQuotaOf, waitingUploadsOf, type FullQuota } from "./quota.js";
import { all, storeOf, type Store } from "./store.js";
import { typedValuesOf, type ReturnedValue } from "./typed.js";
import { watch, type ValueSource } from "./values.js";
import { closingOf, recordClosing, watchPage, workOf, type Link } from "./work.js";

/** The state of a document's connection and edits. */
export interface Status {
    readonly connectionState: ConnectionState;
    /** Whether there are edits that the service has not acknowledged. */
    readonly dirty: boolean;
    /**
     * Whether it is `dirty`, an attachment is being uploaded, or a bound control has a value that the document lacks. Say "Saved"
     * only if this is false.
     */
    readonly unsaved?: boolean;
    /**
     * Whether all edits would survive a reload: the service has them, or the store while there is no connection. It is false
     * during an upload, and while a bound control has a value that the document lacks.
     */
    readonly stored: boolean;
    /** Whether edits throw, because the user may only read. */
    readonly readOnly: boolean;
    /**
     * Whether the document is locked, wholly or except for some parts. If it is also `readOnly` and `dirty`, it differs from the locked
     * one.
     */
    readonly locked?: boolean;
    /**
     * The latest edit that the service has rejected: see `Container.onRejectedEdit`. Without a store, it can also be one that does not fit
     * a changed schema. Each rejection is a new object.
     */
    readonly rejected?: RejectedEdit | undefined;
    /** The edit that the service defers, while it waits. See `Container.onDeferredEdit`. */
    readonly deferred?: DeferredEdit | undefined;
    /** The tenant's quota for which an edit, an upload or the connection waits, or because of which the last upload failed. */
    readonly full?: FullQuota | undefined;
    /**
     * Typed values that could not be written and have lost their control, for example with its row. A bound `form` shows them. `unsaved`
     * and `stored` leave them out. The text of several choices has a line for each.
     */
    readonly returnedValues?: readonly ReturnedValue[];
    /** Why the document was closed, for example with the status 403 after access was withdrawn. */
    readonly closed:
        | { readonly status: number; readonly reason: string; readonly key?: string; readonly sentence?: string }
        | undefined;
    /** Set if `useDocument` has loaded the document again. See `Container.replaceWhenOutdated`. */
    readonly replaced:
        | {
              /** The closed container, which can still be read. */
              readonly previous: Container;
              readonly cause: "outdated" | "restored" | "recreated";
              /** The edits that are missing in the new container, including those of earlier replacements. */
              readonly unsentEdits: readonly UnsentEdit[];
          }
        | undefined;
}

/** The result of `useText`, `openText`, `openTables` or `openList`. */
export type LocalFirst = { readonly session: Session<unknown> } & (
    | { readonly text: ValueSource }
    | { readonly tables: ValueSource }
    | { readonly list: ValueSource }
);

// Documents report these only as events, which may come before a component asks.
const replacements = new WeakMap<Link, NonNullable<Status["replaced"]>>();
const rejections = new WeakMap<Link, RejectedEdit>();

export function recordReplacement(container: Container, replaced: NonNullable<Status["replaced"]>): void {
    const earlier = replacements.get(replaced.previous)?.unsentEdits ?? [];
    // Otherwise the latest container would keep all earlier ones in memory.
    replacements.delete(replaced.previous);
    replacements.set(container, { ...replaced, unsentEdits: [...earlier, ...replaced.unsentEdits] });
}

/** Returns the connection of a document, and the object that emits `changed` after its edits. */
export function linkAndContents(document: Container | LocalFirst): readonly [Link, ValueSource] {
    return [
        "session" in document ? document.session : document,
        "text" in document
            ? document.text
            : "tables" in document
              ? document.tables
              : "list" in document
                ? document.list
                : document,
    ];
}

/**
 * Returns the store of the status of a document.
 *
 * @param document a container, or the result of `openText`, `openTables` or `openList`
 */
export function statusStore(document: Container | LocalFirst): Store<Status> {
    const [link, contents] = linkAndContents(document);
    const typed = typedValuesOf(link);
    const work = workOf(document);
    const lacksInput = () => typed.unsaved || work.uploading;
    let edits = 0;
    let storedEdits = -1;
    let deferred: DeferredEdit | undefined;
    let refusal: string | undefined;
    return storeOf<Status>(
        (changed) => {
            const waits = new AbortController();
            let syncing = false;
            let storing = -1;
            const update = () => {
                const state = link.connectionState;
                refusal = state === "connected" || state === "closed" ? undefined : refusal;
                // A session has no event for acknowledgements.
                if (link.dirty && !syncing && state === "connected" && contents !== link) {
                    syncing = true;
                    link.synced(waits).then(
                        () => {
                            syncing = false;
                            update();
                        },
                        () => (syncing = false),
                    );
                }
                // With a connection, waiting for the store would cause a write for each keystroke. A closed document has had its last attempt.
                if (
                    link.dirty &&
                    storing !== edits &&
                    state !== "connected" &&
                    (state !== "closed" || work.storeWorks)
                ) {
                    const covered = (storing = edits);
                    link.stored(waits).then(
                        () => {
                            storedEdits = Math.max(storedEdits, covered);
                            changed();
                        },
                        () => storing === covered && (storing = -1),
                    );
                }
                changed();
            };
            const edited = () => {
                edits++;
                // A session learns of an edit after the listeners of its contents.
                queueMicrotask(() => waits.signal.aborted || update());
            };
            const emitter = ("collaborative" in contents ? contents.collaborative() : contents) as Pick<
                Container,
                "on"
            >;
            edited();
            const stopRejections =
                "onRejectedEdit" in link
                    ? onFailedEdit(link, (rejected) => {
                          // Plain objects are compared by their contents, but the same edit can be rejected twice.
                          rejections.set(link, Object.assign(Object.create(null) as object, rejected));
                          changed();
                      })
                    : undefined;
            deferred = undefined;
            const stopDeferrals =
                "onDeferredEdit" in link
                    ? link.onDeferredEdit((edit) => {
                          deferred = edit;
                          changed();
                      })
                    : undefined;
            const stopRefusals =
                "onDeferredEdit" in link
                    ? link.on("reconnectScheduled", ({ key }) => {
                          refusal = key;
                          changed();
                      })
                    : undefined;
            const stopUploads = "onUploadingChanged" in link ? link.onUploadingChanged(changed) : undefined;
            // A store that has space again takes the edits for which the wait has failed.
            const stopPage = watchPage(() => (work.storeWorks ? update() : changed()));
            return all(
                recordClosing(link),
                stopRejections,
                stopDeferrals,
                stopRefusals,
                stopUploads,
                stopPage,
                waitingUploadsOf(link).subscribe(changed),
                typed.subscribe(changed),
                emitter.on("changed", edited),
                watch(link, update),
                () => waits.abort(),
            );
        },
        () => ({
            connectionState: link.connectionState,
            dirty: link.dirty,
            unsaved: link.dirty || lacksInput(),
            stored: !lacksInput() && (!link.dirty || (storedEdits === edits && !storeHealthOf(link)?.failing)),
            readOnly: link.readOnly,
            locked: "locked" in link && link.locked,
            rejected: rejections.get(link),
            deferred,
            full: fullQuotaOf(link, deferred?.key, refusal),
            returnedValues: typed.returned,
            closed: closingOf(link),
            replaced: replacements.get(link),
        }),
    );
}
