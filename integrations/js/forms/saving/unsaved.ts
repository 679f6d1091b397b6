// Looks after the values that a user has entered and that the document lacks, also when the page is hidden or ends.

import { markEdited } from "../../internal/hooks.js";
import { listen } from "../../internal/listen.js";
import { originOf } from "../../internal/origin.js";
import { hasStore, isForeign, KeptValues, type Kept } from "../../stores/kept.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { typedValuesOf, type ReturnedValue } from "../../stores/typed.js";
import { workOf } from "../../stores/work.js";
import type { Container } from "../../thalweg.js";
import { actionCount, isDismissed, isShown, onDismissal, watchActions } from "../browser/dismissal.js";
import type { Field } from "../field/field.js";
import { CHANGED, UNFINISHED } from "../model/problems.js";
import type { Problem } from "../options.js";

/** What a user was typing into a field whose binding has ended. */
export interface Interrupted extends Kept {
    readonly problem?: Problem | undefined;
    /** The control, if the user was in it. */
    readonly element?: HTMLElement | undefined;
    /** The stored values that the user knew of. */
    readonly seen?: readonly unknown[];
    /** The only control that has the text, and what is returned unless the next binding has that control. */
    readonly unreadable?: { readonly control: Element; readonly value: Kept } | undefined;
    /** The dialog in which it has waited for Save. */
    readonly dialog?: Element | undefined;
}

/* A page can end the bindings of a dialog before that has faded out. */
const FADE_MILLIS = 600;

export const isDraft = (container: Container): boolean => "merge" in container;

/* Those whose container has bindings. */
const active = new Set<Unsaved>();
/*
 * What users were typing in fields that have just been unbound. A framework binds a field again when its container is replaced,
 * its row gets another parent or an effect runs twice, and that must neither lose nor send an unfinished value.
 */
const interrupted = new Map<Interrupted, { readonly owner: Unsaved; readonly ended: (() => void) | undefined }>();

/* A value that has waited for Save in a dialog must not move to a control that the page has had all along, where nothing cancels it. */
const mayTake = (field: Field, { unboundAt = 0 }: Kept) => field.boundAt >= unboundAt;

const findDialogs = () => active.forEach(({ typed }) => typed.forEach((field) => field.findDialog()));

/** The unsaved values of one container. */
export class Unsaved {
    readonly #typed = new Set<Field>();
    /** The values of buttons that wait for the service, those of new rows, and texts that a component has yet to pass on. */
    readonly waiting = new Set<Kept>();
    readonly #returned = new Map<Kept, ReturnedValue>();
    /* Emptied controls and marked rows. The status has nothing to show for them, but without them a group would come back in part. */
    readonly #blanks = new Set<Kept>();
    #list: readonly ReturnedValue[] = [];
    /* While it runs, the list stays as it is, so that the status does not report values that are about to be discarded. */
    #fadeTimer: ReturnType<typeof setTimeout> | undefined;
    /* A draft exists only in memory. */
    readonly #device: KeptValues | undefined;
    #loaded = false;
    #hidden = false;
    /* Whether the store has the values that were last written to it. The storage of a tab ends with it. */
    #stored = false;

    /**
     * @param fields the bound ones
     * @param offerArrived is called when a group may have something to take back
     */
    constructor(
        private readonly container: Container,
        private readonly fields: ReadonlySet<Field>,
        private readonly offerArrived: () => void,
    ) {
        this.#device = isDraft(container) ? undefined : new KeptValues(container);
    }

    /** Writes all typed values, and returns the name of a field for which that is impossible. */
    writeAll(): string | undefined {
        const lost = this.#endInterruptions();
        this.typed.forEach((field) => field.finish());
        // These still have a field, for example in an earlier step of a dialog.
        const unbound = [...this.#returned.keys()].filter(({ key }) => key !== undefined);
        return [...lost, ...this.#typed, ...unbound][0]?.name;
    }

    /** Watches the page until the returned function is called. */
    watch(): Unsubscribe {
        const page = globalThis.document as Document | undefined;
        const pause = () => this.typed.forEach((field) => field.pause());
        const setHidden = (hidden: boolean) => {
            if (hidden) {
                pause();
                this.fields.forEach((field) => field.claimEqual());
            }
            this.#hidden = hidden;
            this.#keep();
        };
        active.add(this);
        watchActions(findDialogs);
        const work = workOf(this.container);
        work.set(this, { kind: "values", exist: () => this.#exist(), atRisk: () => this.#atRisk() });
        this.#hidden = page?.visibilityState === "hidden";
        const setShown = (shown: boolean) =>
            this.#device?.setShown(shown && this.container.connectionState !== "closed");
        setShown(true);
        this.#load();
        return all(
            work.show(),
            listen(page?.defaultView, ["pagehide"], (event) => {
                this.#endInterruptions();
                setHidden(true);
                // Otherwise the lock ends with the page, which may still write its record.
                if ((event as PageTransitionEvent).persisted) {
                    setShown(false);
                }
            }),
            listen(page?.defaultView, ["blur"], pause),
            listen(
                page?.defaultView,
                ["pageshow"],
                () => (setShown(true), setHidden(page?.visibilityState === "hidden")),
            ),
            this.container.on("closed", () => (this.#keep(), setShown(false))),
            listen(page, ["visibilitychange"], () => setHidden(page?.visibilityState === "hidden")),
            this.container.audience.on("*", () => this.#load()),
            this.container.on("connected", () => this.#load()),
            () => {
                active.delete(this);
                setShown(false);
                // A record may have been on its way.
                this.#loaded &&= this.#device?.locks === undefined;
                queueMicrotask(() => (this.#handOver(), work.changed()));
            },
        );
    }

    /* The values can be unsaved for longer than their form is bound, for example while the page shows a draft or another view. */
    #exist(): boolean {
        const { container } = this;
        if (!active.has(this) && (container.disposed || container.connectionState === "closed")) {
            // They move to the next container of the document.
            return this.#returned.size > 0 && this.#device?.exists() === true;
        }
        return (
            !(isDraft(container) && container.disposed) &&
            this.#typed.size + this.waiting.size + this.#returned.size > 0
        );
    }

    #atRisk(): boolean {
        return (
            this.#exist() && ((this.#returned.size > 0 && !this.#stored) || this.waiting.size + this.#typed.size > 0)
        );
    }

    #load(): void {
        // What a user is typing in this page moves when its binding ends.
        const inUse = () =>
            active.has(this)
                ? [...active].filter((each) => !each.#hidden && each.#typed.size > 0).map((each) => each.#device)
                : undefined;
        if (!this.#loaded) {
            // In a tab's storage, the lock needs the user's id.
            this.#device?.setShown(this.container.connectionState !== "closed");
            this.#loaded =
                this.#device?.take(inUse, (value) => this.giveBack({ ...value, cause: "reasonPageEnded" })) === true;
        }
    }

    /*
     * With these, `clearStore` finds them from any tab. Without locks, another window would take them while the user is typing.
     * A logout clears the storage after closing, and nothing may be written later.
     */
    get #keepsTyped(): boolean {
        return (
            this.#hidden ||
            (hasStore(this.container) && this.#device?.locks !== undefined) ||
            this.container.connectionState === "closed"
        );
    }

    #keep(): void {
        const typed = this.#keepsTyped
            ? [...Array.from(this.#typed, (field) => field.kept()), ...this.waiting].filter(({ secret }) => !secret)
            : [];
        this.#stored = this.#device?.write([...typed, ...this.#returned.keys()]) === true && hasStore(this.container);
    }

    #publish(): void {
        const unsaved =
            this.#typed.size + this.waiting.size > 0 ||
            this.#fadeTimer !== undefined ||
            [...interrupted.values()].some(({ owner }) => owner === this);
        if (unsaved && isDraft(this.container)) {
            markEdited(this.container);
        }
        typedValuesOf(this.container).set(unsaved, this.#list);
        workOf(this.container).changed();
    }

    /** Call it when the state of a field may have changed. */
    track(field: Field): void {
        if (field.typed ? this.#typed.add(field) : this.#typed.delete(field)) {
            if (this.#keepsTyped) {
                this.#keep();
            }
            this.#publish();
        }
    }

    /** The fields with a value that is not written yet. */
    get typed(): Field[] {
        return [...this.#typed];
    }

    /** Whether a record of the device is on its way. */
    get isRestoring(): boolean {
        return this.#device?.isTaking === true;
    }

    /** Whether values wait for their controls. */
    get hasOffers(): boolean {
        return this.#returned.size + this.#blanks.size > 0;
    }

    /** Returns whether there is a blank value with this key and context, and forgets it. */
    takeBlank({ key, context }: Kept): boolean {
        return [...this.#blanks].some(
            (each) => each.key === key && each.context === context && this.#blanks.delete(each),
        );
    }

    /** Returns the fields of a node with a value that is not written yet. */
    typedOf(node: unknown): Field[] {
        return [...this.#typed].filter((field) => field.scope.source.value === node);
    }

    /** Returns a field of a node if the user has entered a value for it that is not written yet. */
    typedFor(node: unknown, name: string): Field | undefined {
        return this.typedOf(node).find((field) => field.name === name);
    }

    /** Returns the fields with a typed value whose control is inside an element, or belongs to it as a form. */
    typedIn(root: Element): Field[] {
        return [...this.#typed].filter(
            ({ element }) => element && (root.contains(element) || (element as HTMLInputElement).form === root),
        );
    }

    /** Counts a value as unsaved until the returned function is called. */
    wait(value: Kept): Unsubscribe {
        const changed = () => (this.#keep(), this.#publish());
        this.waiting.add(value);
        this.dropDoubles();
        changed();
        return () => this.waiting.delete(value) && changed();
    }

    /* Whether both are for the same document and user, as a container and its replacement are. */
    #continues(other: Unsaved): boolean {
        return (
            other === this ||
            (other.container.disposed &&
                this.#device !== undefined &&
                other.#device !== undefined &&
                other.container.id === this.container.id &&
                !isForeign(this.#device, other.#device))
        );
    }

    /** Gives a new field the value that was typed for it. */
    offer(field: Field): void {
        const key = interrupted.size > 0 || this.hasOffers ? field.key() : null;
        for (const [value, { owner }] of interrupted) {
            if (value.key === key && this.#continues(owner) && field.resume(value)) {
                interrupted.delete(value);
                owner.#publish();
            }
        }
        for (const value of this.#returned.keys()) {
            if (value.key === key && this.#putBack(value, field)) {
                this.#dismiss(value);
            }
        }
        for (const value of this.#blanks) {
            if (value.key === key && (field.group || value.competes) && this.#putBack(value, field)) {
                this.#blanks.delete(value);
            }
        }
    }

    /* Nobody would see a value in a closed dialog, so the status shows it until that opens. */
    #putBack(value: Kept, field: Field): boolean {
        const fits = value.context === field.context();
        const isHidden = field.group?.isHidden === true;
        const shown = this.#returned.get(value);
        if (shown && field.group && (shown.awaitsDialog === true) !== (fits && isHidden)) {
            this.#returned.set(value, { ...shown, awaitsDialog: fits && isHidden });
            this.#returnedChanged();
        }
        return (
            fits &&
            !isHidden &&
            mayTake(field, value) &&
            field.resume({ ...value, element: undefined, problem: value.competes ? CHANGED : UNFINISHED })
        );
    }

    /**
     * Offers a value to the next binding of its field, and returns it if there is none in this turn.
     *
     * @param ended is called in that case
     */
    interrupt(value: Interrupted, ended?: () => void): void {
        interrupted.set({ ...value, unboundAt: value.dialog && actionCount() }, { owner: this, ended });
        queueMicrotask(() => this.#endInterruptions());
    }

    /* Returns the values that no binding has taken over. */
    #endInterruptions(): Kept[] {
        const lost: Interrupted[] = [];
        for (const [value, { owner, ended }] of interrupted) {
            // The next binding can also begin before the previous one ends.
            const taken = () =>
                [...active].some(
                    (each) =>
                        each.#continues(this) &&
                        [...each.fields].some(
                            (field) => field.key() === value.key && mayTake(field, value) && field.resume(value),
                        ),
                );
            if (owner === this && interrupted.delete(value) && !taken()) {
                ended?.();
                if (!value.dialog || !isDismissed(value.dialog)) {
                    lost.push(value.unreadable ? { ...value, ...value.unreadable.value, key: undefined } : value);
                }
            }
        }
        // Closing a draft discards its values.
        if (this.#device || !this.container.disposed) {
            lost.forEach((value) => (this.#followDialog(value), this.giveBack(value)));
        }
        this.#publish();
        return lost;
    }

    /* The user can still cancel a value whose dialog has stayed, for example one from an earlier step of it. */
    #followDialog({ dialog, key, text }: Interrupted): void {
        if (dialog && isShown(dialog)) {
            clearTimeout(this.#fadeTimer);
            this.#fadeTimer = setTimeout(() => ((this.#fadeTimer = undefined), this.#returnedChanged()), FADE_MILLIS);
            onDismissal(dialog, () =>
                [...this.#returned.keys(), ...this.#blanks]
                    .filter((each) => each.key === key && each.text === text)
                    .forEach((each) => this.#blanks.delete(each) || this.#dismiss(each)),
            );
        }
    }

    /** Returns a value to its author: in its control if there is one, and otherwise in the status. A secret is dropped. */
    giveBack({ name, text, words, label, secret, key, context, competes, cause, unboundAt }: Kept): void {
        // Another form may have a label for the same field.
        label ??=
            [...this.fields].map((field) => key && field.hasKey(key) && originOf(field.controls).label).find(Boolean) ||
            undefined;
        const value = { name, text, words, label, key, context, competes, cause, unboundAt };
        if (!secret && text.trim() === "" && key !== undefined) {
            this.#blanks.add(value);
            this.fields.forEach((field) => competes && field.hasKey(key) && this.offer(field));
            this.offerArrived();
        } else if (
            !secret &&
            text.trim() !== "" &&
            !(key !== undefined && [...this.fields].some((field) => field.hasKey(key) && this.#putBack(value, field)))
        ) {
            this.#returned.set(value, { name, text, words, label, cause, dismiss: () => this.#dismiss(value) });
            this.#returnedChanged();
            this.offerArrived();
            this.#handOver();
        }
    }

    /** Drops the values of an earlier page that are back in their controls, because returned work has had them, too. */
    dropDoubles(): void {
        const shown = [...this.typed.map((field) => field.kept()), ...this.waiting];
        [...this.#returned.keys()]
            .filter(
                ({ name, text, cause }) =>
                    cause === "reasonPageEnded" && shown.some((each) => each.name === name && each.text === text),
            )
            .forEach((value) => this.#dismiss(value));
    }

    #handOver(): void {
        const successor = active.has(this) ? undefined : [...active].find((each) => each.#continues(this));
        for (const value of successor ? [...this.#returned.keys()] : []) {
            this.#dismiss(value);
            successor!.giveBack(value);
        }
    }

    #dismiss(value: Kept): void {
        if (this.#returned.delete(value)) {
            this.#returnedChanged();
        }
    }

    #returnedChanged(): void {
        this.#list = this.#fadeTimer === undefined ? [...this.#returned.values()] : this.#list;
        this.#keep();
        this.#publish();
    }
}
