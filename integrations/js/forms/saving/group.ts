// Keeps the changes in a part of a form in the page, until its Save button writes them as one edit.

import { acceptClick } from "../../internal/clicks.js";
import { activeElement } from "../../internal/focus.js";
import { recordIds } from "../../internal/hooks.js";
import { capture } from "../../internal/listen.js";
import { afterPress } from "../../internal/press.js";
import { INVALID_ROW } from "../../internal/rejections.js";
import { SEND_FAILED } from "../../internal/sending.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { onModalDismissal, ruleOutDismissal } from "../browser/dismissal.js";
import { INPUTS } from "../browser/inputs.js";
import { Note, setAttribute, setEnabled } from "../browser/marks.js";
import { fieldOf } from "../field/controls.js";
import type { Field } from "../field/field.js";
import type { Form } from "../form.js";
import { BLOCKED, SAVE_WAITING } from "../model/problems.js";
import type { Problem } from "../options.js";
import type { Rows } from "../rows/rows.js";
import { isConfirmed } from "./buttons.js";
import type { Save } from "./pending.js";
import { isDraft } from "./unsaved.js";

/** A Save button, or an element whose button is rendered later. */
export const SAVE = "[data-thalweg-save]";
/* The service accepts most Saves sooner. */
const WAITING_MILLIS = 1000;

export const isButton = (element: Element): element is HTMLButtonElement => element.matches("button, input");

/* Enter makes the browser click the first button of a form, which can be that of another group. */
let enterIn: Element | undefined;

function recordEnter(event: KeyboardEvent): void {
    if (event.key === "Enter") {
        enterIn = event.composedPath()[0] as Element;
        setTimeout(() => (enterIn = undefined));
    }
}

/* The buttons of all groups, also of other containers. */
const bound = new WeakSet<Element>();

/** Warns of Save buttons that nothing binds, until the returned function is called. Component libraries render dialogs at the end of the body. */
export const watchUnboundButtons = (): Unsubscribe => capture(["click"], warnIfUnbound);

function warnIfUnbound({ target }: Event): void {
    const button = (target as Partial<Element>).closest?.(SAVE);
    if (button && isButton(button) && !bound.has(button)) {
        console.warn(
            "Thalweg: this Save button is in no bound form, so it saves nothing, and no field waits for it. " +
                "If a library renders its dialog outside thalweg-document, " +
                "put another one with the same name around the dialog's form.",
            button,
        );
    }
}

/** Returns the element whose controls a button saves. After a mistake in its selector, too much waits for it rather than too little. */
export function areaOf(button: HTMLElement, root: HTMLElement): HTMLElement {
    try {
        const area = button.dataset.thalwegSave
            ? button.closest<HTMLElement>(button.dataset.thalwegSave)
            : button.parentElement!.closest<HTMLElement>(SAVE);
        return area && root.contains(area) ? area : root;
    } catch {
        return root;
    }
}

/** An element with a Save button. It stays a group without one, because pages replace a button by a spinner. */
export class Group {
    /** The fields of the edit that is running. */
    writing: readonly Field[] = [];
    readonly #closed = new AbortController();
    readonly #buttons = new Set<HTMLButtonElement>();
    readonly #reason: Note;
    readonly #warned = new Set<string>();
    /* The nodes that the next Save removes, with their lists. */
    readonly #rows = new Map<unknown, Rows>();
    #stopWaiting: Unsubscribe | undefined;
    /* Whether the latest Enter has answered a question. */
    #answered = false;
    /* A second edit could be accepted after the first is rejected, so its button waits. Further input ends that. */
    #next: HTMLButtonElement | undefined;
    /* Whether the Save is repeated when an invalid row has been corrected. Further input ends that, too. */
    #waitsForRow = false;
    #waitingTimer: ReturnType<typeof setTimeout> | undefined;

    constructor(
        readonly form: Form,
        readonly element: HTMLElement,
    ) {
        this.#reason = new Note(
            "error",
            [],
            () => (element === form.root ? form.noteFor("error", "") : undefined),
            (note) => (this.#button()?.parentElement ?? element).append(note),
        );
        form.page.groups.add(this);
        element.ownerDocument.addEventListener("keypress", recordEnter, true);
        const dialog = element.closest("dialog");
        if (dialog) {
            const observer = new MutationObserver(() => form.page.restoreGroupsSoon());
            observer.observe(dialog, { attributeFilter: ["open"] });
            this.#closed.signal.addEventListener("abort", () => observer.disconnect());
            dialog.addEventListener("close", () => this.cancel(), this.#closed);
        }
        onModalDismissal(element, () => this.cancel(), this.#closed);
        form.page.restoreGroupsSoon();
        // By then its controls are bound.
        setTimeout(() => this.#warnOfTexts());
        element.addEventListener(
            "input",
            () => {
                this.#next = undefined;
                if (this.#waitsForRow) {
                    this.#show(undefined);
                }
            },
            this.#closed,
        );
        // A widget that uses the key prevents this event.
        element.addEventListener(
            "keypress",
            (event) => {
                const input = event.target as HTMLInputElement;
                if (
                    event.key === "Enter" &&
                    !event.defaultPrevented &&
                    input.localName === "input" &&
                    !/submit|reset|button|image|file/.test(input.type) &&
                    this.#has(input)
                ) {
                    event.preventDefault();
                    if (!event.repeat) {
                        this.#button()?.click();
                    }
                }
            },
            this.#closed,
        );
        element.addEventListener(
            "click",
            (event) => {
                // The browser would reset the whole form.
                if (
                    element.localName !== "form" &&
                    !event.defaultPrevented &&
                    this.#has((event.target as Element).closest("[type=reset]") ?? undefined)
                ) {
                    event.preventDefault();
                    this.cancel();
                }
            },
            this.#closed,
        );
    }

    get #sent(): Save | undefined {
        return this.form.page.pending.of("save", this);
    }

    add(button: HTMLButtonElement): void {
        if (!this.#buttons.has(button)) {
            this.#buttons.add(button);
            bound.add(button);
            // Turbo may have copied the page during a Save.
            button.removeAttribute("aria-busy");
            button.addEventListener("click", (event) => this.#click(event, button), this.#closed);
        }
    }

    refresh(writable: boolean): void {
        this.#buttons.forEach((button) => setEnabled(button, writable));
    }

    #has(element: Element | undefined): boolean {
        return this.form.page.groups.of(element) === this;
    }

    #typed(): Field[] {
        return this.form.page.unsaved.typed.filter((field) => field.group === this);
    }

    /* Returns the fields in the order of the page. Those of components are known only while they have a value. */
    #fields(): Field[] {
        const controls = [
            ...this.element.querySelectorAll(INPUTS),
            ...(this.element === this.form.root ? this.form.own("[form]") : []),
        ];
        return [
            ...new Set([
                ...controls.flatMap((control) => fieldOf(control) ?? []).filter((field) => field.group === this),
                ...this.#typed(),
            ]),
        ];
    }

    #warnOfTexts(): void {
        for (const element of this.element.querySelectorAll("input, textarea, thalweg-editor")) {
            if (
                (element.localName === "thalweg-editor" || fieldOf(element)?.string !== undefined) &&
                this.#has(element)
            ) {
                const name = element.getAttribute("name") ?? element.getAttribute("text") ?? element.id;
                this.warn(`the text "${name}" is saved with each keystroke`);
            }
        }
    }

    /** Whether it is in a dialog that is closed. */
    get isHidden(): boolean {
        return this.element.closest("dialog:not([open])") !== null;
    }

    /** Call it when the user presses Enter in a field. A key that answers a question does not also save. */
    noteEnter(answers: boolean): void {
        this.#answered = answers;
    }

    #button(): HTMLButtonElement | undefined {
        return [...this.#buttons].find(({ isConnected }) => isConnected);
    }

    #show(problem: Problem | undefined): void {
        this.#waitsForRow = problem?.code === INVALID_ROW;
        afterPress(() => this.#reason.show(problem, this.form));
    }

    /** Tells the developer about something that cannot wait for the button. */
    warn(message: string): void {
        if (!this.#warned.has(message)) {
            this.#warned.add(message);
            console.warn(
                `Thalweg: ${message}, because it cannot wait for data-thalweg-save. Move it out of what that button saves.`,
            );
        }
    }

    /** Whether the user has made changes that only the button writes. */
    holds(): boolean {
        return this.#rows.size > 0 || this.#typed().some((field) => field.problem !== BLOCKED);
    }

    /** Returns whether an action must not overtake such changes, and says so. */
    objects(): boolean {
        return this.holds() && (this.#show(SEND_FAILED), true);
    }

    /** Whether the user has left a pending Save, so that they may not see a reason in these controls. */
    get isLeft(): boolean {
        return this.#sent?.left === true;
    }

    isRemoving(node: unknown): boolean {
        return this.#rows.has(node);
    }

    /** Sets whether the next Save removes a row. */
    setRemoving(node: unknown, list: Rows, removing: boolean): void {
        if (removing ? this.#rows.set(node, list) : this.#rows.delete(node)) {
            const stop = this.#stopWaiting;
            this.#stopWaiting = all(
                ...Array.from(
                    this.#rows,
                    ([each, rows]) => rows.rootOf(each) && this.form.page.unsaved.wait(rows.markOf(each)),
                ),
            );
            stop?.();
            this.#next = undefined;
            list.showRemoving(node);
        }
    }

    #click(event: MouseEvent, button: HTMLButtonElement): void {
        const isMeant =
            !event.defaultPrevented &&
            (event.detail > 0 || !enterIn || enterIn === button || (this.#has(enterIn) && !this.#answered));
        this.#answered = false;
        event.preventDefault();
        if (isMeant && acceptClick(event, button) && isConfirmed(button, this.form)) {
            this.#save(button);
        }
    }

    /** @param isAway whether the user has gone to another control while the button has waited for an earlier Save. They keep the focus */
    #save(button: HTMLButtonElement, isAway = false): void {
        if (this.#sent) {
            this.#next = button;
            return;
        }
        const { container, page } = this.form;
        const rows = new Map(this.#rows);
        const isRemoved = ({ place }: Field) =>
            [...rows].some(([node, list]) => list.rootOf(node)?.contains(place ?? null));
        page.scripts.check();
        const kept = this.#fields().filter((field) => !isRemoved(field));
        page.wrote(undefined);
        this.#show(undefined);
        kept.forEach((field) => field.prepare());
        const controls = kept.flatMap((field) => field.controls as Partial<HTMLInputElement>[]);
        const unready = kept.find((field) => field.typed && !field.staged);
        if (unready) {
            return isAway ? undefined : (unready.element ?? (unready.place as HTMLElement | undefined))?.focus();
        }
        const check = isAway ? "checkValidity" : "reportValidity";
        if (
            !button.formNoValidate &&
            !button.form?.hasAttribute("novalidate") &&
            !controls.every((control) => control[check]?.() ?? true)
        ) {
            return;
        }
        const fields = (this.writing = kept.filter((field) => field.typed));
        const first = fields[0] ?? [...rows.values()].map(({ form, name }) => ({ scope: form, name }))[0];
        const ids = recordIds(container);
        const problem = [...rows.values()].some(({ form, name }) => !form.allows(name))
            ? BLOCKED
            : first?.scope.attempt(first.name, () =>
                  container.edit(() => {
                      fields.forEach((field) => field.storeStaged());
                      rows.forEach((list, node) => list.removeNode(node));
                  }),
              );
        this.writing = [];
        fields.forEach((field) => field.endStaged(problem ? undefined : ids()));
        if (problem) {
            return this.#show(problem);
        }
        this.#setSent({ kind: "save", group: this, button, fields, rows, left: false });
        if (!container.dirty || isDraft(container)) {
            this.settle();
        }
    }

    #setSent(sent: Save | undefined): void {
        this.#buttons.forEach((button) => setAttribute(button, "aria-busy", button === sent?.button ? "true" : ""));
        this.form.page.pending.set(this, sent);
        this.#next = undefined;
        clearTimeout(this.#waitingTimer);
        this.#waitingTimer = sent && setTimeout(() => this.#show(SAVE_WAITING), WAITING_MILLIS);
        this.#show(undefined);
    }

    /** Call it when the service has decided on all edits. */
    settle(): void {
        const sent = this.#sent;
        const next = this.#next;
        const { element } = this;
        if (!sent) {
            return;
        }
        this.#setSent(undefined);
        if (next) {
            return this.#save(next, !this.#has(activeElement()));
        }
        // A listener may leave the page, so the event waits for the Save of later changes.
        const isDone =
            !this.holds() &&
            element.dispatchEvent(
                new element.ownerDocument.defaultView!.Event("thalweg-saved", { bubbles: true, cancelable: true }),
            );
        const dialog = element.closest("dialog");
        const isOnly = this.form.page.groups.all.every((each) => each === this || !dialog?.contains(each.element));
        if (isDone && !sent.left && isOnly && !dialog?.contains(element.closest("[data-rows]"))) {
            dialog?.close(sent.button.value);
        }
    }

    /** Returns whether a rejection has taken back the pending Save, given the fields that it has reverted. */
    isTakenBack(reverted: readonly Field[]): boolean {
        return this.#returnedRows().length > 0 || this.#sent?.fields.some((field) => reverted.includes(field)) === true;
    }

    #returnedRows(): [unknown, Rows][] {
        return [...(this.#sent?.rows ?? [])].filter(([node, list]) => list.rootOf(node));
    }

    /** Ends the rejected Save, and marks its rows again. */
    takeBack(): void {
        const rows = this.isLeft ? [] : this.#returnedRows();
        this.#setSent(undefined);
        rows.forEach(([node, list]) => this.setRemoving(node, list, true));
    }

    /** Shows why a Save was rejected, unless one of its fields does. */
    explain(problem: Problem): void {
        // Its dialog may be fading out.
        ruleOutDismissal();
        this.#show(problem.code !== INVALID_ROW && this.#fields().some((field) => field.problem) ? undefined : problem);
    }

    /** Saves the changes that have waited for the correction of an invalid row. */
    retry(): void {
        const button = this.#button();
        if (this.#waitsForRow && button) {
            this.#save(button, true);
        }
    }

    /** Drops what was entered before the binding, if the user has closed the dialog since. */
    cancelEarlyInput(): void {
        if (this.isHidden) {
            this.#typed().forEach((field) => field.discard());
        }
    }

    /** Drops the changes that are not written. Those of a Save that is waiting for an earlier one go to the status. */
    cancel(): void {
        if (this.#sent) {
            this.#sent.left = true;
        }
        if (this.#next) {
            this.#typed().forEach((field) =>
                this.form.page.unsaved.giveBack({ ...field.detached(field.kept().text), cause: "reasonOvertaken" }),
            );
        }
        this.#next = undefined;
        this.#rows.forEach((list, node) => this.setRemoving(node, list, false));
        this.#fields().forEach((field) => field.discard());
        this.#show(this.#sent && SAVE_WAITING);
    }

    close(): void {
        if (this.#next) {
            ruleOutDismissal();
        }
        this.#closed.abort();
        this.#stopWaiting?.();
        this.#setSent(undefined);
        this.refresh(true);
        this.form.page.groups.delete(this);
    }
}
