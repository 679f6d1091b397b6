import { type BoundField, type FieldOptions, type FormOptions, type InputOptions } from "../forms/index.js";
/**
 * Returns a `ref` that binds the controls inside an element to a tree node or a map, as `bindForm` does. Give the controls a
 * `name`, and no `value` or `checked`. Edits do not render the component.
 */
export declare function useForm(options: FormOptions): (element: HTMLElement | null) => void;
/** Returns a `ref` that binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. */
export declare function useInput(options: InputOptions): (element: HTMLInputElement | HTMLTextAreaElement | null) => void;
/**
 * Binds one field of a tree node or a map, for a controlled component such as those of MUI. Give the component no `name`.
 *
 * @typeParam T is not checked at run time
 */
export declare function useField<T = unknown>(options: FieldOptions): BoundField<T>;
