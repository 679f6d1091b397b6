// One field for a control that a framework renders, such as those of component libraries.

import { announce } from "../../internal/adapters.js";
import { invalidArgument } from "../../internal/errors.js";
import { activeElement, isActive } from "../../internal/focus.js";
import { isObject, sameJson } from "../../internal/json.js";
import { afterPress } from "../../internal/press.js";
import { booleanOf } from "../../internal/spellings.js";
import { hasActedSince, presentMoment } from "../../internal/user-actions.js";
import type { Kept } from "../../stores/kept.js";
import { storeOf, type Store } from "../../stores/store.js";
import { isBrowsing } from "../browser/browsing.js";
import { ruleOutDismissal } from "../browser/dismissal.js";
import { currentEvent, segmentsOf, type Visit } from "../browser/focus.js";
import { guard } from "../browser/guards.js";
import { sameAnswers } from "../browser/marks.js";
import { stepOf } from "../model/entry.js";
import { INVALID } from "../model/problems.js";
import { isNode, snapshot, valueSource, type Slot } from "../model/sources.js";
import { editsDate, isDate, isTyping, parseValue, textOf, type Control, type Parsed } from "../model/values.js";
import type { Answer, BoundField, FieldOptions } from "../options.js";
import type { Group } from "../saving/group.js";
import type { Interrupted } from "../saving/unsaved.js";
import { checkOptions, Scope } from "../scope.js";
import { markThreads } from "../threads.js";
import { offerOf } from "./proposals.js";
import { RecoveringField } from "./recovery.js";

/* React ends a binding some time after it has removed the control. */
const UNMOUNT_MILLIS = 1000;

/** What a component shows of a field. */
export type FieldState = Omit<BoundField, "setValue" | "onFocus" | "controlRef">;

/* A control must not replace a handle or a node by its value. */
function fits(slot: Slot | undefined): boolean {
    const value = slot?.get();
    return (
        slot?.type !== "handle" &&
        (isNode(value) ? Array.isArray(value) : !isObject(value) || value.type !== "__fluid_handle__")
    );
}

/** Whether the present event is a choice, such as that of a suggested value. */
function isChoosing(): boolean {
    const event = currentEvent();
    return /click|mouse|pointer|touch/.test(event?.type ?? "") || (event as KeyboardEvent | undefined)?.key === "Enter";
}

class ValueField extends RecoveringField {
    /* What the component has passed while the user was typing. */
    input: unknown;
    /* The input that it came from. */
    control: Control | undefined;
    /* The element that the component has passed to `controlRef`. */
    anchor: Element | undefined;
    editors: readonly string[] = [];
    error = "";
    answers: readonly Answer[] = [];
    protected override shown = "";
    protected override chosen = false;
    /* The value that an earlier binding has handed over. It tells about the control until the user enters that. */
    #resumed: Kept | undefined;
    /* Whether the latest input was a typo in a number input. Vue empties that control before the user has left it. */
    #mistyped = false;
    /* What the control had after the latest input. When the binding ends, React has already put the next record's value into it. */
    #latest: { readonly value: string; readonly text: string; readonly parsed: Parsed | undefined } | undefined;
    #replaced = false;
    /* The group in which the user has made their latest choice, if no control is known. */
    #groupOfChoice: Group | undefined;
    /* A text that the component has not passed on, and what ends the wait for it. */
    #awaited: { readonly value: Kept; readonly end: () => void } | undefined;
    #waitTimer: ReturnType<typeof setTimeout> | undefined;
    /* The valid value that the component has, and when it last got one that it had not passed itself. */
    #present: { readonly value: unknown } | undefined;
    #givenAt = presentMoment();

    constructor(
        scope: Scope,
        name: string,
        private readonly changed: () => void,
    ) {
        super(scope, name);
    }

    override get controls(): readonly Element[] {
        return this.element ? [segmentsOf(this.element) ?? this.element] : [];
    }

    /** Whether the component has the user's own text, which may be stored already. */
    get showsInput(): boolean {
        const step = stepOf(this.state);
        return step.kind !== "stored" || step.verbatim === true;
    }

    override get place(): Element | undefined {
        return this.anchor ?? this.controls[0];
    }

    /* Without a control, a value from an earlier binding belongs to a group that the user can see, and whose form edits its node. */
    protected override findGroup(): Group | undefined {
        const { page, source } = this.scope;
        const ofNode = () =>
            page.groups.all.find((group) => group.form.source.value === source.value && !group.isHidden);
        return this.place
            ? super.findGroup()
            : (this.#groupOfChoice ?? (this.#resumed && this.typed ? ofNode() : undefined));
    }

    /* A component need not report its control, and the options of a combobox can be anywhere in the page. */
    #groupOfEvent(): Group | undefined {
        const { groups } = this.scope.page;
        const target = currentEvent()?.target as Element | undefined;
        return target?.nodeType !== 1
            ? undefined
            : (groups.of(target) ??
                  groups.of(target.ownerDocument.querySelector("[role=combobox][aria-expanded=true]") ?? undefined));
    }

    override detached(text: string): Kept {
        const value = super.detached(text);
        return { ...value, label: value.label ?? this.#resumed?.label, secret: value.secret || this.#resumed?.secret };
    }

    override resume(interrupted: Interrupted): boolean {
        this.#resumed = this.typed ? this.#resumed : interrupted;
        return super.resume(interrupted);
    }

    override get text(): string {
        const input =
            this.input instanceof Date && !this.control
                ? (this.#converted(this.input)?.value ?? this.input)
                : this.input;
        return this.#replaced
            ? this.#latest!.text
            : typeof input === "string"
              ? input
              : (this.control?.value ?? (Array.isArray(input) ? input.join("\n") : String(input ?? "")));
    }

    override set text(text: string) {
        this.#latest = undefined;
        // What a component has chosen need not be a string.
        if (this.control || text !== this.text) {
            const type = this.slot()?.type;
            this.input =
                type === "array"
                    ? text.split("\n").filter(Boolean)
                    : type === "boolean"
                      ? (booleanOf(text) ?? text)
                      : text;
        }
    }

    protected override get typedInto(): Control | undefined {
        const control = this.control ?? this.element;
        return control && isTyping(control) && control.value === this.input ? control : undefined;
    }

    focus(): void {
        const active = activeElement();
        if (active) {
            this.enter(active);
        }
    }

    protected override enter(element: HTMLElement): Visit | undefined {
        const visit = super.enter(element, segmentsOf);
        if (visit) {
            guard(element);
            visit.area.addEventListener("keydown", (event) => this.keyPressed(event), visit.signalled);
            if (isTyping(element)) {
                element.addEventListener("input", () => this.#awaitText(element), {
                    ...visit.signalled,
                    capture: true,
                });
                visit.signalled.signal?.addEventListener("abort", () => this.#endWait(element));
                if (element.type === "number") {
                    element.addEventListener("input", () => this.#followEmpty(element), visit.signalled);
                } else if (isDate(element)) {
                    element.addEventListener(
                        "keyup",
                        (event) => editsDate(event as KeyboardEvent) && this.#followEmpty(element),
                        visit.signalled,
                    );
                }
            }
        }
        return visit;
    }

    /*
     * Date pickers and inputs for chips pass a text on only when it is finished. Others call `set` during the event. Until then the
     * status must not change, because a framework that renders would put the previous text back.
     */
    #awaitText(control: Control): void {
        clearTimeout(this.#waitTimer);
        this.#waitTimer = setTimeout(() => this.#waitFor(control.value));
    }

    #waitFor(text: string): void {
        clearTimeout(this.#waitTimer);
        const previous = this.#awaited;
        const value = text.trim() === "" ? undefined : this.detached(text);
        this.#awaited = value && { value, end: this.scope.page.unsaved.wait(value) };
        previous?.end();
        if (value) {
            this.findDialog();
        }
    }

    /* A removed input can be the search box of a menu, or the binding is about to end and to return the text. */
    #endWait(left: Control): void {
        if (left.isConnected) {
            this.#waitFor("");
        } else {
            clearTimeout(this.#waitTimer);
            this.#waitTimer = setTimeout(() => this.#waitFor(""), UNMOUNT_MILLIS);
        }
    }

    /* Frameworks report nothing while the value stays empty: when a typo or an incomplete date begins, changes or ends. */
    #followEmpty(control: Control): void {
        const { badInput } = control.validity;
        if (control.value === "" && (badInput || this.typed)) {
            // A component that has passed null would be emptied by another value.
            this.input = this.typed && this.input === null ? null : "";
            this.control = control;
            this.#mistyped = badInput && control.type === "number";
            this.type();
        }
    }

    #noteUnreadable(): void {
        if (this.unreadable && !this.typed) {
            this.#followEmpty(this.unreadable);
        }
    }

    protected override leave(): void {
        this.#noteUnreadable();
        super.leave();
        const latest = this.#latest;
        if (this.typed && this.input == null && latest?.value === "" && this.control?.value) {
            // The user has emptied the control, and then searched in vain. The component may be about to drop that text.
            setTimeout(() => this.typed && this.#latest === latest && this.control?.value === "" && this.finish());
        }
    }

    override close(): void {
        this.#noteUnreadable();
        if (this.#awaited) {
            this.scope.page.unsaved.interrupt({
                ...this.#awaited.value,
                cause: "reasonFormEnded",
                dialog: this.findDialog(),
            });
        }
        this.#waitFor("");
        this.#replaced =
            this.typed &&
            this.#latest !== undefined &&
            this.control !== undefined &&
            this.control.value !== this.#latest.value;
        super.close();
    }

    protected override type(): void {
        const control = this.control;
        const slot = this.slot();
        this.#latest = control && slot && { value: control.value, text: this.text, parsed: this.parse(slot) };
        this.chosen = false;
        super.type();
    }

    override discard(): void {
        super.discard();
        this.#waitFor("");
    }

    /* Returns the input or segment into which the user has typed a value. The one with the focus can belong to another field. */
    #sourceOf(value: unknown): HTMLElement | undefined {
        const active = activeElement();
        if (
            !active ||
            Array.isArray(value) ||
            typeof value === "boolean" ||
            isChoosing() ||
            !(isTyping(active) ? !active.readOnly : segmentsOf(active))
        ) {
            return undefined;
        }
        const hasEvent = /input|change|key|paste|cut|composition/i.test(currentEvent()?.type ?? "");
        return this.focused || hasEvent || active === this.control || (active as Control).value === String(value)
            ? active
            : undefined;
    }

    #converted(value: unknown): { readonly value: unknown } | undefined {
        const slot = this.slot();
        const parsed = slot && parseValue(value, undefined, slot);
        return parsed && "value" in parsed ? parsed : undefined;
    }

    /** Some components also report the value that they were given. */
    isEcho(value: unknown, source?: HTMLElement): boolean {
        const type = currentEvent()?.type ?? "";
        const isInput =
            source && (/input/i.test(type) || ((source as Control).value === value && value !== this.shown));
        if (isInput || (this.typed && /key|change|blur|focus|submit/.test(type))) {
            return false;
        }
        const given = this.typed ? this.entered() : { value: snapshot(this.slot()?.get()) };
        // The decimal "12.50" comes back as 12.5.
        return (
            given !== undefined &&
            (sameJson(this.#converted(value), given) ||
                value === given.value ||
                (typeof given.value === "string" && given.value !== "" && Number(given.value) === value))
        );
    }

    /** Whether a value that the component passes now can be one that the user has entered. */
    get expectsValue(): boolean {
        return hasActedSince(this.#givenAt, this.typed || this.#awaited !== undefined);
    }

    set(value: unknown): void {
        const source = this.#sourceOf(value);
        const target = currentEvent()?.target as Control | undefined;
        // A password manager fills an input that has no focus.
        this.checkSecret(target?.localName === "input" && target.value === value ? [target] : []);
        // A component can pass its value again for the key that has raised a question, which is no answer.
        if (
            (this.question && JSON.stringify(value) === JSON.stringify(this.input)) ||
            (!isChoosing() && this.isEcho(value, source))
        ) {
            return this.#waitFor("");
        }
        if (this.expectsValue) {
            this.scope.page.selects.noteChange();
        }
        if (isChoosing()) {
            ruleOutDismissal();
        }
        const control = source && isTyping(source) ? source : undefined;
        this.input = value;
        this.control = control;
        this.#present = this.#converted(value);
        this.#mistyped = control?.type === "number" && control.validity.badInput && (value ?? "") === "";
        // A component need not report its focus.
        guard(activeElement());
        if (source) {
            this.enter(source);
            this.type();
        } else if (this.#isInvalidText(value)) {
            // A button that clears an input, or Enter in a combobox, passes a text that the user can go on to correct.
            this.type();
            this.commit();
        } else {
            this.chosen = true;
            if (isBrowsing(this.typed)) {
                this.focus();
            }
            this.#groupOfChoice = this.place ? undefined : this.#groupOfEvent();
            this.choose((slot) => parseValue(value, undefined, slot));
        }
        this.#waitFor("");
    }

    #isInvalidText(value: unknown): boolean {
        const slot = this.slot();
        return (
            slot !== undefined &&
            (value == null || typeof value === "string") &&
            "problem" in parseValue(value, undefined, slot)
        );
    }

    protected override parse(slot: Slot): Parsed | undefined {
        if (this.#replaced) {
            return this.#latest!.parsed;
        }
        const { input, element } = this;
        // A value from an earlier page or binding has had no input.
        const control = this.control ?? (element && isTyping(element) && element.value === input ? element : undefined);
        if (this.#mistyped && (input ?? "") === "" && !control?.validity.badInput) {
            return { problem: INVALID };
        }
        // Components pass null while only some segments have a value.
        if (input == null && segmentsOf(element)?.querySelector("[aria-valuenow]")) {
            return { problem: INVALID };
        }
        // An incomplete date or number has the same value as an empty control.
        const incomplete = control?.validity.badInput === true && (input ?? "") === "";
        return input === this.shown && !incomplete && !(control && isDate(control) && control.value !== input)
            ? undefined
            : parseValue(input, control, slot);
    }

    protected override accepts(slot: Slot | undefined): boolean {
        return fits(slot);
    }

    protected override showStored(slot: Slot): void {
        const present = { value: snapshot(slot.get()) };
        if (!this.writing && !sameJson(present, this.#present)) {
            this.#givenAt = presentMoment();
            if (this.#present) {
                this.scope.page.selects.follow();
            }
        }
        this.shown = textOf(this.control, slot);
        this.#mistyped = false;
        this.#present = present;
    }

    protected override showState(_: boolean, error: string, answers: readonly Answer[]): void {
        afterPress(() => {
            // New functions would render the component again.
            this.answers = sameAnswers(answers, this.answers) ? this.answers : answers;
            this.error = error;
            this.changed();
        });
        // The value does not wait, because the user may be dragging a slider.
        this.changed();
    }

    override setEditors(names: readonly string[]): void {
        this.editors = names;
        this.changed();
    }
}

/** The binding of one field. It is active while its store has a listener. */
export class SingleField extends Scope {
    readonly store: Store<FieldState>;
    readonly #name: string;
    readonly #listeners = new Set<() => void>();
    #field: ValueField | undefined;
    #unwatch: (() => void) | undefined;
    #hasWarned = false;
    /* The control that has had the focus while there was no field: by `autofocus`, or with the previous binding. */
    #element: HTMLElement | undefined;
    /* The element that `controlRef` has got, and how it is marked at present. */
    #control: Element | undefined;
    #marked: { readonly control: Element; readonly comments: unknown; readonly end: () => void } | undefined;

    /**
     * @param options its functions are read anew for each call
     * @param previous the binding that the component has had
     */
    constructor(options: FieldOptions, previous?: SingleField) {
        checkOptions(options);
        super(valueSource(options.value, options.formats), options);
        this.#name = options.name;
        this.#element = previous && (previous.#field?.element ?? previous.#element);
        if (typeof options.name !== "string" || !this.source.slot(options.name)) {
            throw invalidArgument(`name must be a field of the node, was ${String(options.name)}`);
        }
        this.store = storeOf(
            (listener) => this.#subscribe(() => listener()),
            () => this.#read(),
        );
    }

    /** Passes on a value of the control. */
    readonly setValue = (value: unknown): void => (this.ignores(value) ? undefined : this.#field?.set(value));

    /** Returns whether a value cannot come from the user, so that `setValue` does nothing. */
    ignores(value: unknown): boolean {
        const field = this.#field;
        if ((this.options as FieldOptions).userOnly === false || field?.expectsValue !== false) {
            return false;
        }
        if (!this.#hasWarned && !field.isEcho(value)) {
            this.#hasWarned = true;
            console.warn(
                `Thalweg ignores a value for "${this.#name}" that no user has entered. ` +
                    "To store one, assign it to the node, or pass userOnly: false.",
            );
        }
        return true;
    }

    readonly onFocus = (): void => {
        this.#element = activeElement();
        this.#field?.focus();
    };

    readonly controlRef = (control: unknown): void => {
        // Vue passes the instance of a component.
        const element = ((control as { $el?: unknown } | null)?.$el ?? control) as Element | null;
        this.#control = element?.nodeType === 1 ? element : undefined;
        this.#mark();
    };

    #mark(): void {
        const control = this.#field && this.#control;
        const { comments } = this.options;
        if (this.#field) {
            this.#field.anchor = control;
            this.#field.checkSecret(control && [control, ...control.querySelectorAll("input")]);
        }
        if (control !== this.#marked?.control || comments !== this.#marked?.comments) {
            this.#marked?.end();
            const edited = {
                node: this.source.value,
                field: this.#name,
                offer: offerOf.bind(undefined, this.#field!, [], (value, slot) => parseValue(value, undefined, slot)),
            };
            this.#marked = control && { control, comments, end: markThreads([control], edited, comments) };
            if (control) {
                announce(control);
            }
        }
    }

    override refresh(): void {
        this.#field?.refresh();
        this.#mark();
    }

    #read(): FieldState {
        const field = this.#field;
        const slot = this.source.slot(this.#name);
        return {
            value: field?.showsInput ? field.input : snapshot(slot?.get()),
            text: field?.showsInput ? field.text : slot ? textOf(field?.control, slot) : "",
            error: field?.error || undefined,
            answers: field?.answers ?? [],
            editors: field?.editors ?? [],
            disabled: !slot || slot.fixed === true || !fits(slot) || !this.allows(this.#name),
        };
    }

    #subscribe(listener: () => void): () => void {
        if (this.#listeners.add(listener).size === 1) {
            if (!fits(this.source.slot(this.#name))) {
                console.warn(
                    `Thalweg cannot bind "${this.#name}" as a single field, because it has a node or a handle. ` +
                        "Bind a SharedString with useInput.",
                );
            }
            const field = (this.#field = new ValueField(this, this.#name, () =>
                [...this.#listeners].forEach((each) => each()),
            ));
            this.#unwatch = this.source.watch(this.#name, () => field.refresh());
            field.refresh();
            this.page.add(field);
            this.page.open(this);
            this.#mark();
            if (isActive(this.#element)) {
                field.focus();
            }
        }
        return () => {
            if (this.#listeners.delete(listener) && this.#listeners.size === 0) {
                this.#unwatch?.();
                this.#field?.close();
                this.#field = undefined;
                this.#mark();
                this.page.close(this);
            }
        };
    }
}

/** Returns the previous binding with the functions of new options, or a new binding if they name another field. */
export function fieldFor(
    options: FieldOptions | null | undefined,
    previous: SingleField | undefined,
): SingleField | undefined {
    const before = previous?.options as FieldOptions | undefined;
    if (!options) {
        return undefined;
    }
    if (
        before &&
        !before.editable === !options.editable &&
        (["value", "container", "name", "part"] as const).every((name) => before[name] === options[name])
    ) {
        Object.assign(before, options);
        return previous;
    }
    return new SingleField({ ...options }, previous);
}
