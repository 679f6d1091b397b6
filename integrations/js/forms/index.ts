// Binds the controls of a page to a document, without a framework.

import { formRoots } from "../internal/adapters.js";
import { collaborativeText } from "../internal/binding.js";
import { Form } from "./form.js";
import type { FormOptions, InputOptions } from "./options.js";
import { checkOptions, invalidArgument as invalid } from "./scope.js";
import { textSource, valueSource } from "./sources.js";
import { isTextControl } from "./text.js";

export type { Answer, BoundField, FieldOptions, Format, FormOptions, FormValue, InputOptions, Problem } from "./options.js";

/** Call it to end the binding. A typed value is then written if it is valid and the form is not `careful`, or else returned in the status. */
export interface FormBinding {
    (): void;
    /** Asks the option `editable` again. That happens by itself after each change of the document. */
    refresh(): void;
}

function check(element: Element, options: FormOptions | InputOptions): void {
    if (element?.nodeType !== 1) {
        throw invalid(`the first argument must be an element, was ${String(element)}`);
    }
    checkOptions(options);
}

function bindingOf(form: Form): FormBinding {
    const binding = Object.assign(() => form.close(), { refresh: () => form.refreshAll() });
    formRoots.set(binding, form.root);
    return binding;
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
export function bindForm(element: HTMLElement, options: FormOptions): FormBinding {
    check(element, options);
    return bindingOf(new Form(element, valueSource(options.value, options.formats), options));
}

/** Binds a `textarea`, or an `input` of the type `text`, `search` or `tel`, to a `SharedString`. */
export function bindInput(control: HTMLInputElement | HTMLTextAreaElement, options: InputOptions): FormBinding {
    check(control, options);
    collaborativeText(options.text);
    if (!isTextControl(control)) {
        throw invalid(`the control must be a textarea, or an input of the type text, search or tel, was ${control.localName} ${control.type}`);
    }
    return bindingOf(new Form(control, textSource(options.text), options));
}
