import type { Slot } from "../model/sources.js";
import { isSelect, kindOf, type Control } from "../model/values.js";

/** Whether a select stores numbers but offers only other values, such as the names that a `Formatter` prints for references. */
export function offersNoNumber(control: Control, slot: Slot): boolean {
    if (!isSelect(control)) {
        return false;
    }
    const { type, format } = kindOf(control, slot);
    const values = Array.from(control.options, ({ value }) => value.replaceAll(",", "").trim()).filter(Boolean);
    const storesNumbers =
        type === "number" || slot.elementType === "number" || format === "integer" || format === "decimal";
    return storesNumbers && values.length > 0 && values.every((value) => Number.isNaN(Number(value)));
}
