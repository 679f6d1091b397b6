// Converts between what controls show and what is stored.

import type { Format, Problem } from "./options.js";
import type { Slot } from "./sources.js";

export type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement | HTMLOutputElement;
export type Parsed = { readonly value: unknown } | { readonly problem: Problem };

const TIME = String.raw`([01]\d|2[0-3]):[0-5]\d(:[0-5]\d(\.\d{1,9})?)?`;
const DATE = String.raw`\d{4}-\d\d-\d\d`;
/* A pattern and an example for each format of dates. */
const DATES = new Map<unknown, readonly [string, string]>([
    ["date", [DATE, "2030-12-31"]],
    ["month", [String.raw`\d{4}-(0[1-9]|1[0-2])`, "2030-12"]],
    ["time", [TIME, "23:59"]],
    ["datetime", [`${DATE}T${TIME}`, "2030-12-31T23:59"]],
    ["instant", [String.raw`${DATE}T${TIME}(Z|[+-]\d\d:\d\d)?`, "2030-12-31T23:59"]],
]);
const DATE_CONTROLS = new Map<string, Format>([["date", "date"], ["month", "month"], ["time", "time"], ["datetime-local", "datetime"]]);

const problem = (code: string, reason: string) => ({ problem: { code, reason } });
const isSelect = (control: Control): control is HTMLSelectElement => control.localName === "select";
const isNumeric = (control: Control) => control.type === "number" || control.type === "range";

/** Whether the user chooses a value at once, instead of typing it. */
export const isChoice = (control: Control): boolean => isSelect(control) || control.type === "checkbox" || control.type === "radio";
/** Whether a control has segments, each of which causes a `change` event. */
export const isDate = (control: Control): boolean => DATE_CONTROLS.has(control.type) || control.type === "week";

/** Returns the decimal separator in the language of the page. Number inputs and choices always have a point in their value. */
function separatorOf(control: Control): string {
    try {
        const language = control.closest("[lang]")?.getAttribute("lang") || undefined;
        return !isNumeric(control) && !isChoice(control) && (0.5).toLocaleString(language).includes(",") ? "," : ".";
    } catch {
        // The page has an invalid language.
        return ".";
    }
}

/** Returns the type and format of a value. What the schema does not tell follows from the stored value or the control. */
function kindOf(control: Control, slot: Slot): { type: string; format: Format | undefined } {
    const stored = slot.format === "decimal" ? "string" : typeof slot.get();
    const type = slot.type ?? (["string", "number", "boolean"].includes(stored) ? stored
        : isNumeric(control) || slot.format === "integer" ? "number" : "string");
    const decimal = isNumeric(control) || control.inputMode === "decimal";
    return { type, format: slot.format ?? DATE_CONTROLS.get(control.type) ?? (decimal ? "decimal" : undefined) };
}

function isList(controls: readonly Control[], slot: Slot): boolean {
    const control = controls[0]!;
    return control.type === "select-multiple"
        || control.type === "checkbox" && (slot.type === "array" || Array.isArray(slot.get()) || new Set(controls.map(({ value }) => value)).size > 1);
}

/** Returns the options of a select, or else the controls, each with the name of the member that tells whether it is chosen. */
function choicesOf(controls: readonly Control[]): (readonly [{ value: string }, "selected" | "checked"])[] {
    return controls.flatMap<readonly [{ value: string }, "selected" | "checked"]>((control) =>
        (isSelect(control) ? Array.from(control.options, (option) => [option, "selected"] as const) : [[control, "checked"] as const]));
}

/** Returns a text that differs when a field has other choices. */
export const choiceValues = (controls: readonly Control[]): string => JSON.stringify(choicesOf(controls).map(([choice]) => choice.value));

function parseNumber(text: string, control: Control, type: string, format: Format | undefined): Parsed {
    const separator = separatorOf(control);
    // Digit groups are refused: 1,250 has another value in each language.
    const exponent = isNumeric(control) ? "(e[+-]?[0-9]{1,3})?" : "";
    const pattern = new RegExp(`^[+-]?([0-9]+|[0-9]*[${separator}][0-9]+)${exponent}$`, "i");
    const plain = text.trim().replace(separator, ".").replace(/^\+/, "");
    if (!pattern.test(text.trim()) || !Number.isFinite(Number(plain))) {
        return format === "integer" ? problem("integer", "Enter a whole number.") : problem("number", `Enter a number such as 1234${separator}5.`);
    }
    if (format === "integer" && !(type === "number" ? Number.isSafeInteger(Number(plain)) : /^-?\d+$/.test(plain))) {
        return problem("integer", "Enter a whole number.");
    }
    return { value: type === "number" ? Number(plain) : plain };
}

function parseDate(text: string, format: Format, [pattern, example]: readonly [string, string]): Parsed {
    const day = text.match(`^${DATE}`)?.[0];
    // Engines accept 30 February, and return a day of March.
    if (!new RegExp(`^${pattern}$`).test(text) || day && new Date(day).toJSON()?.slice(0, day.length) !== day) {
        return problem("date", `Enter a value such as ${example}.`);
    }
    return { value: format === "instant" ? new Date(text).toJSON() : text };
}

/** Returns the value that the controls of a field have, or why it cannot be stored. */
export function parse(controls: readonly Control[], control: Control, slot: Slot): Parsed {
    if (isList(controls, slot)) {
        const choices = choicesOf(controls);
        const stored = Array.isArray(slot.get()) ? Array.from(slot.get() as unknown[]) : [];
        const chosen = choices.filter(([choice, flag]) => Reflect.get(choice, flag)).map(([choice]) => choice.value);
        // A value for which the page has no choice stays.
        const kept = stored.filter((each) => chosen.includes(String(each)) || !choices.some(([choice]) => choice.value === String(each)));
        return { value: [...kept, ...chosen.filter((each) => !kept.map(String).includes(each))] };
    }
    if (control.type === "checkbox") {
        return { value: (control as HTMLInputElement).checked };
    }
    if (!isChoice(control) && !control.validity.valid) {
        return problem("invalid", control.validationMessage);
    }
    const { type, format } = kindOf(control, slot);
    const text = control.value;
    const free = type === "string" && format === undefined;
    if ((free ? text : text.trim()) === "") {
        return slot.empty ?? (free ? { value: "" } : problem("required", "Enter a value."));
    }
    if (type === "boolean") {
        return { value: text === "true" };
    }
    const date = DATES.get(format);
    return type === "number" || format === "decimal" || format === "integer" ? parseNumber(text, control, type, format)
        : date ? parseDate(text.trim(), format!, date) : { value: text };
}

/** Stores a value. An array node gets only its differences, so that the choices of several users add up. */
export function write(slot: Slot, value: unknown): void {
    const node = slot.get() as (readonly unknown[] & { removeAt?(index: number): void; push(...values: unknown[]): void }) | undefined;
    if (!Array.isArray(value) || !node?.removeAt) {
        slot.set(value);
        return;
    }
    for (let i = node.length - 1; i >= 0; i--) {
        if (!value.includes(node[i])) {
            node.removeAt(i);
        }
    }
    value.filter((each) => !node.includes(each)).forEach((each) => node.push(each));
}

function textOf(control: Control, slot: Slot): string {
    const value = slot.get();
    const { type, format } = kindOf(control, slot);
    const text = typeof value === "object" || value === undefined ? "" : String(value);
    // Java adds the name of a zone in brackets.
    const time = format === "instant" ? new Date(text.replace(/\[.*\]$/, "")) : undefined;
    if (time?.toJSON()) {
        return new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toJSON().slice(0, 19).replace(/:00$/, "");
    }
    // Date inputs refuse more than milliseconds.
    return isDate(control) ? text.replace(/(\.\d{3})\d+$/, "$1") : type === "number" || format === "decimal" ? text.replace(".", separatorOf(control)) : text;
}

/** Makes the controls of a field show the stored value. A select without options gets the values of an enum. */
export function show(controls: readonly Control[], slot: Slot): void {
    const value = slot.get();
    for (const control of controls) {
        if (isSelect(control) && Array.isArray(slot.format) && Array.from(control.options).every((option) => option.value === "")) {
            const blank = slot.empty && control.options.length === 0 && !control.multiple ? [""] : [];
            for (const each of [...blank, ...slot.format as readonly string[]]) {
                control.add(Object.assign(control.ownerDocument.createElement("option"), { value: each, text: each }));
            }
        }
    }
    if (isList(controls, slot)) {
        const stored = Array.isArray(value) ? value.map(String) : [];
        choicesOf(controls).forEach(([choice, flag]) => Reflect.set(choice, flag, stored.includes(choice.value)));
        return;
    }
    for (const control of controls) {
        const text = textOf(control, slot);
        if (control.type === "checkbox" || control.type === "radio") {
            (control as HTMLInputElement).checked = control.type === "radio" ? control.value === text : value === true;
        } else if (control.value !== text || control.validity.badInput || isSelect(control) && control.selectedIndex < 0) {
            control.value = text;
        }
    }
}
