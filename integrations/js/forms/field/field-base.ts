import { DIALOG } from "../../internal/dialogs.js";
import { isSecret } from "../../internal/secrets.js";
import type { Kept } from "../../stores/kept.js";
import type { Cause } from "../../stores/typed.js";
import { actionCount } from "../browser/dismissal.js";
import { snapshot, type Slot } from "../model/sources.js";
import type { Control, Parsed } from "../model/values.js";
import type { Answer } from "../options.js";
import type { Group } from "../saving/group.js";
import type { Scope } from "../scope.js";
import { keptOf, wordsOf } from "./origin.js";

/** Where a field is in the document and in the page, and what it needs from its controls. `Field` adds its state. */
export abstract class FieldBase {
    /** The control in which the user was last. */
    element: HTMLElement | undefined;
    /** The count of the user's actions when the binding began. */
    readonly boundAt = actionCount();
    /** The text of the controls when they last showed the stored value. */
    protected shown: string | undefined;
    #group: Group | undefined;
    #dialog: Element | undefined;

    constructor(
        readonly scope: Scope,
        readonly name: string,
    ) {}

    /** Whether the user has entered a value that the document lacks. Nothing overwrites it. */
    abstract get typed(): boolean;

    /** The typed value, or the chosen ones in a line each. */
    protected abstract get text(): string;
    protected abstract set text(text: string);

    /** Whether the entered value is a choice. */
    protected abstract get chosen(): boolean;

    /** The control into which the text was typed, unless a component has converted it. */
    protected abstract get typedInto(): Control | undefined;

    /** The controls, as far as they are known. */
    abstract readonly controls: readonly Element[];

    /** Returns the typed value in the type of the field; undefined if it is what the control showed before. */
    protected abstract parse(slot: Slot): Parsed | undefined;

    /** Prepares the controls for a stored value, and returns whether they can edit it. */
    protected abstract accepts(slot: Slot | undefined): boolean;

    /** @param changed whether the value differs from that of the last call */
    protected abstract showStored(slot: Slot, changed: boolean): void;

    protected abstract showState(enabled: boolean, error: string, answers: readonly Answer[]): void;

    /** Shows the other users who are in this field. */
    abstract setEditors(names: readonly string[]): void;

    /** The id of the string, if the user types directly into one. */
    get string(): string | undefined {
        return undefined;
    }

    /** Returns whether its value is a secret. That stays so once a control has told it. */
    checkSecret(controls = this.controls): boolean {
        const { page, source } = this.scope;
        return page.secrets.has(
            this.string ?? source.structure,
            () => (this.string ? [] : source.storedPath(this.name)),
            controls.some(isSecret),
        );
    }

    /** Returns whether the controls can show a text as an entered value. */
    protected canShow(_text: string): boolean {
        return true;
    }

    /** Whether it is below another field, whose object may be optional. */
    protected get isNested(): boolean {
        return this.name.includes(".");
    }

    /** The element that tells where the user edits the field. */
    abstract get place(): Element | undefined;

    protected findGroup(): Group | undefined {
        return this.scope.page.groups.of(this.place);
    }

    /** The group whose button writes the value. A typed value stays in it without its control. */
    get group(): Group | undefined {
        return this.string === undefined ? (this.findGroup() ?? (this.typed ? this.#group : undefined)) : undefined;
    }

    /** Call it before each change of the state, which can make the value a typed one. Returns the group. */
    protected rememberGroup(): Group | undefined {
        return (this.#group = this.group);
    }

    /**
     * Returns the dialog whose dismissal discards the value. It is remembered, because a page can take the form out of its dialog before
     * the binding ends.
     */
    findDialog(): Element | undefined {
        const { source, container } = this.scope;
        this.#dialog = this.group?.element.closest(DIALOG) ?? this.#dialog;
        // The page may be closing the dialog because its row or its document is gone.
        return source.removed() || container.connectionState === "closed" ? undefined : this.#dialog;
    }

    /** Returns the control that gets the focus which another binding of the field had. */
    protected successorOf(element: HTMLElement): HTMLElement {
        return element;
    }

    /** Identifies the field in all clients of the document. */
    key(): string {
        const { source } = this.scope;
        return this.string ?? [source.structure, ...source.path(true), this.name].join("/");
    }

    hasKey(key: string): boolean {
        return key.endsWith(this.string ?? this.name) && key === this.key();
    }

    /** Returns the names by which a rejection can refer to the field. */
    paths(): string[] {
        const { source, part } = this.scope;
        const path = [...source.path(false), this.name].join(".");
        return part === undefined
            ? [path]
            : this.string === source.structure
              ? [path, part]
              : [path, `${part}.${path}`];
    }

    /** The control in which the user was last, if it shows a text that its value lacks: a typo in a number, or part of a date. */
    protected get unreadable(): HTMLInputElement | undefined {
        const control = this.element as Partial<HTMLInputElement> | undefined;
        return control?.validity?.badInput ? (control as HTMLInputElement) : undefined;
    }

    /** Frameworks see no difference between that text and an empty value, so it would stay for the next record or user. */
    protected clearUnreadable(): void {
        const control = this.unreadable;
        if (control) {
            control.value = "";
        }
    }

    /** Returns the stored value as the controls show it. */
    words(): string | boolean {
        const slot = this.slot()!;
        return wordsOf(snapshot(slot.get()), this.controls as Control[], slot);
    }

    protected slot(): Slot | undefined {
        return this.scope.source.slot(this.name);
    }

    /** Returns a text of this field as a value that does not go back into its control. */
    detached(text: string): Kept {
        return { ...keptOf(this.name, text, this.controls), secret: this.checkSecret() };
    }

    protected giveBack(text: string, cause?: Cause): void {
        this.scope.page.unsaved.giveBack({ ...this.detached(text), cause });
    }

    /** Returns a text that differs if the value has changed, or if the key now belongs to another row. */
    context(): string {
        return JSON.stringify([snapshot(this.slot()?.get()), this.scope.source.fingerprint()]);
    }
}
