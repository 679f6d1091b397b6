import { useEffect, useMemo, useRef, useState } from "react";
import {
    bindForm,
    bindInput,
    type BoundField,
    type FieldOptions,
    type FormBinding,
    type FormOptions,
    type InputOptions,
} from "../forms/index.js";
import { SingleField } from "../forms/field/single.js";
import { useStore } from "./values.js";

/** Binds an element once for the same dependencies. The binding always sees the functions of the latest render. */
function useBinding<E, O extends object>(
    bind: (element: E, options: O) => FormBinding,
    options: O,
    dependencies: unknown[],
): (element: E | null) => void {
    const [element, setElement] = useState<E | null>(null);
    const latest = useRef(options);
    const binding = useRef<FormBinding>(undefined);
    useEffect(() => {
        latest.current = options;
    });
    useEffect(() => {
        const current = new Proxy({} as O, { get: (_, name) => Reflect.get(latest.current, name) });
        return (binding.current = element ? bind(element, current) : undefined);
    }, [element, ...dependencies]);
    useEffect(() => binding.current?.refresh());
    return setElement;
}

/**
 * Returns a `ref` that binds the controls inside an element to a tree node or a map, as `bindForm` does. Give the controls a
 * `name`, and no `value` or `checked`. Edits do not render the component.
 */
export function useForm(options: FormOptions): (element: HTMLElement | null) => void {
    return useBinding(bindForm, options, [
        options.value,
        options.container,
        options.part,
        options.comments,
        !options.editable,
    ]);
}

/** Returns a `ref` that binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. */
export function useInput(options: InputOptions): (element: HTMLInputElement | HTMLTextAreaElement | null) => void {
    return useBinding(bindInput, options, [options.text, options.container, options.part, !options.editable]);
}

/**
 * Binds one field of a tree node or a map, for a controlled component such as those of MUI. Give the component no `name`.
 *
 * In these examples, `due`, `country`, `budget` and `title` are results of this hook:
 *
 * ```tsx
 * // MUI's date picker, for a field with the format "date"
 * const date = useMemo(() => (due.value ? dayjs(due.value) : null), [due.value]);
 * <DatePicker value={date} onChange={(next) => due.setValue(next?.toDate() ?? null)} disabled={due.disabled}
 *   slotProps={{ textField: { onFocus: due.onFocus, helperText: due.error } }} />;
 *
 * // MUI's Autocomplete
 * <Autocomplete options={["France", "Italy"]} value={country.value ?? null} onChange={(_, next) => country.setValue(next)}
 *   onFocus={country.onFocus} disabled={country.disabled}
 *   renderInput={(input) => <TextField {...input} helperText={country.error} />} />;
 *
 * // react-number-format
 * <NumericFormat thousandSeparator valueIsNumericString value={budget.value ?? ""}
 *   onValueChange={({ value }) => budget.setValue(value)} onFocus={budget.onFocus} disabled={budget.disabled} />;
 *
 * // react-hook-form, whose useForm returns register and setValue
 * useEffect(() => setValue("title", title.text), [setValue, title.text]);
 * <input {...register("title", { onChange: (event) => title.setValue(event.target.value) })}
 *   onFocus={title.onFocus} disabled={title.disabled} />;
 * ```
 *
 * The validation of react-hook-form does not prevent a write. Use attributes such as `required` for that, or a rule.
 *
 * @typeParam T is not checked at run time
 */
export function useField<T = unknown>(options: FieldOptions): BoundField<T> {
    const previous = useRef<SingleField>(undefined);
    const { field, latest } = useMemo(() => {
        const given = { ...options };
        return { field: new SingleField(given, previous.current), latest: given };
    }, [options.value, options.container, options.name, options.part, !options.editable]);
    const state = useStore(field.store);
    useEffect(() => {
        Object.assign(latest, options);
        previous.current = field;
        field.refresh();
    });
    return {
        ...state,
        value: state.value as T,
        setValue: field.setValue,
        onFocus: field.onFocus,
        controlRef: field.controlRef,
    };
}
