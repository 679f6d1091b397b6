import { computed, shallowRef, toValue, watchPostEffect, type MaybeRefOrGetter } from "vue";
import type { BoundField, FieldOptions } from "../forms/index.js";
import { fieldFor, type SingleField } from "../forms/field/single.js";
import { useStore } from "./store.js";

/** A reactive field. Setting `value` or `text`, as `v-model` does, calls `setValue`. */
export interface FieldModel<T = unknown> extends BoundField<T | undefined> {
    value: T | undefined;
    text: string;
}

/**
 * Binds one field of a tree node or a map, for a component such as those of Vuetify. Give the component no `name`.
 * While there are no options, the field is empty and disabled. A `SharedString` needs `useInput` instead.
 *
 * On a number input, `v-model` erases a typo when the user leaves it, so use `:value` and `@input` with `setValue` there.
 *
 * @typeParam T is not checked at run time
 */
export function useField<T = unknown>(options: MaybeRefOrGetter<FieldOptions | null | undefined>): FieldModel<T> {
    const field = computed<SingleField | undefined>((previous) => fieldFor(toValue(options), previous));
    const state = useStore(field, (each) => each.store);
    // The option `editable` may read reactive state.
    watchPostEffect(() => toValue(options) && field.value?.refresh());
    const control = shallowRef<unknown>();
    watchPostEffect(() => field.value?.controlRef(control.value));
    const setValue = (value: unknown) => field.value?.setValue(value);
    return {
        get value() {
            return state.value?.value as T | undefined;
        },
        set value(value) {
            setValue(value);
        },
        get text() {
            return state.value?.text ?? "";
        },
        set text(text) {
            setValue(text);
        },
        get error() {
            return state.value?.error;
        },
        get answers() {
            return state.value?.answers ?? [];
        },
        get editors() {
            return state.value?.editors ?? [];
        },
        get disabled() {
            return state.value?.disabled ?? true;
        },
        setValue,
        onFocus: () => field.value?.onFocus(),
        controlRef: (given) => void (control.value = given),
    };
}
