import { type MaybeRefOrGetter } from "vue";
import type { BoundField, FieldOptions } from "../forms/index.js";
/** A reactive field. Setting `value` or `text`, as `v-model` does, calls `setValue`. */
export interface FieldModel<T = unknown> extends BoundField<T | undefined> {
    value: T | undefined;
    text: string;
}
/**
 * Binds one field of a tree node or a map, for a component such as those of Vuetify. Give the component no `name`. While there
 * are no options, the field is empty and disabled.
 *
 * @typeParam T is not checked at run time
 */
export declare function useField<T = unknown>(options: MaybeRefOrGetter<FieldOptions | null | undefined>): FieldModel<T>;
