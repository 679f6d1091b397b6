import { useEffect, useRef, useState } from "react";
import { bindForm, bindInput, type FormBinding, type FormOptions, type InputOptions } from "../forms/index.js";

/** Binds an element once for the same dependencies. The binding always sees the functions of the latest render. */
function useBinding<E, O extends object>(bind: (element: E, options: O) => FormBinding, options: O, dependencies: unknown[]): (element: E | null) => void {
    const [element, setElement] = useState<E | null>(null);
    const latest = useRef(options);
    const binding = useRef<FormBinding>(undefined);
    useEffect(() => {
        latest.current = options;
    });
    useEffect(() => {
        const current = new Proxy({} as O, { get: (_, name) => Reflect.get(latest.current, name) });
        return binding.current = element ? bind(element, current) : undefined;
    }, [element, ...dependencies]);
    useEffect(() => binding.current?.refresh());
    return setElement;
}

/**
 * Returns a `ref` that binds the controls inside an element to a tree node or a map, as `bindForm` does. Give the controls a
 * `name`, and no `value` or `checked`. Edits do not render the component.
 */
export function useForm(options: FormOptions): (element: HTMLElement | null) => void {
    return useBinding(bindForm, options, [options.value, options.container, options.part, !options.editable]);
}

/** Returns a `ref` that binds an `input` or a `textarea` to a `SharedString`, as `bindInput` does. */
export function useInput(options: InputOptions): (element: HTMLInputElement | HTMLTextAreaElement | null) => void {
    return useBinding(bindInput, options, [options.text, options.container, options.part, !options.editable]);
}
