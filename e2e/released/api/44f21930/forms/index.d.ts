import type { FormOptions, InputOptions } from "./options.js";
export type { Answer, BoundField, FieldOptions, Format, FormOptions, FormValue, InputOptions, Problem } from "./options.js";
/** Call it to end the binding. A typed value is then written if it is valid and the form is not `careful`, or else returned in the status. */
export interface FormBinding {
    (): void;
    /** Asks the option `editable` again. That happens by itself after each change of the document. */
    refresh(): void;
}
/**
 * Binds the controls inside an element to the fields of a tree node or to the keys of a map, by their `name`. Controls that are
 * added later are bound, too.
 *
 * A value is written when the user has finished it and it is valid. A field with the handle of a `SharedString` is written with
 * each keystroke, so that several users can type in it.
 *
 * @param element a `form`, or another element such as a row of a table. Bindings can be nested
 */
export declare function bindForm(element: HTMLElement, options: FormOptions): FormBinding;
/** Binds a `textarea`, or an `input` of the type `text`, `search` or `tel`, to a `SharedString`. */
export declare function bindInput(control: HTMLInputElement | HTMLTextAreaElement, options: InputOptions): FormBinding;
