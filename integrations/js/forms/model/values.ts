// Converts between what controls show and what is stored.

import { booleanOf, normalDecimal, withoutExponent } from "../../internal/spellings.js";
import { formProblem } from "../../internal/wording.js";
import type { Format, Problem } from "../options.js";
import { FAILED, INVALID, REQUIRED } from "./problems.js";
import type { Entered, Slot } from "./sources.js";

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
    ["instant", [String.raw`(${DATE}|10000-01-01)T${TIME}(Z|[+-]\d\d:\d\d)?`, "2030-12-31T23:59"]],
]);
const DATE_CONTROLS = new Map<string, Format>([
    ["date", "date"],
    ["month", "month"],
    ["time", "time"],
    ["datetime-local", "datetime"],
]);

const errors = new WeakMap<Control, string>();
const problem = (...message: Parameters<typeof formProblem>) => ({ problem: formProblem(...message) });
export const isSelect = (control: Control): control is HTMLSelectElement => control.localName === "select";
const isNumeric = (control: Control | undefined) => control?.type === "number" || control?.type === "range";
const isNumber = (type: string | undefined, format: Format | undefined) =>
    type === "number" || format === "decimal" || format === "integer";

/** Whether the user chooses a value at once, instead of typing it. */
export const isChoice = (control: Control): boolean =>
    isSelect(control) || control.type === "checkbox" || control.type === "radio";
/** Whether a control has segments, each of which causes a `change` event. */
export const isDate = (control: Control): boolean => DATE_CONTROLS.has(control.type) || control.type === "week";
export const editsDate = ({ key }: KeyboardEvent): boolean => /^(\d|Backspace|Delete|ArrowUp|ArrowDown)$/.test(key);

/** Whether an element takes its value from the keyboard, so that it can be unfinished. */
export const isTyping = (element: Element): element is HTMLInputElement | HTMLTextAreaElement =>
    element.localName === "textarea" ||
    (element.localName === "input" &&
        (isDate(element as Control) ||
            ["text", "search", "tel", "url", "email", "password", "number"].includes((element as Control).type)));

/** Returns the decimal separator of a language. */
export function separatorIn(language: string | undefined): string {
    try {
        return (0.5).toLocaleString(language).includes(",") ? "," : ".";
    } catch {
        // The language is invalid.
        return ".";
    }
}

/** Returns that of the page. Number inputs and choices always have a point in their value. */
export const separatorOf = (control: Control | undefined): string =>
    isNumeric(control) || (control && isChoice(control))
        ? "."
        : separatorIn(
              (control ?? globalThis.document?.documentElement)?.closest("[lang]")?.getAttribute("lang") || undefined,
          );

/** Returns the type and format of a value. What the schema does not tell follows from the stored value or the control. */
export function kindOf(control: Control | undefined, slot: Slot): { type: string; format: Format | undefined } {
    const stored = slot.format === "decimal" ? "string" : typeof slot.get();
    const type =
        slot.type ??
        (["string", "number", "boolean"].includes(stored)
            ? stored
            : isNumeric(control) || slot.format === "integer"
              ? "number"
              : "string");
    const decimal = isNumeric(control) || control?.inputMode === "decimal";
    return { type, format: slot.format ?? DATE_CONTROLS.get(control?.type ?? "") ?? (decimal ? "decimal" : undefined) };
}

/** Whether a value is a date whose year has fewer than four digits, as it has while the user is typing it. */
export function hasPartialYear(value: unknown, control: Control | undefined, slot: Slot): boolean {
    return (
        typeof value === "string" &&
        /^0\d{3}-/.test(value) &&
        (DATES.has(kindOf(control, slot).format) || control?.type === "week")
    );
}

/** Whether the controls of a field choose the elements of a list. */
export function isList(controls: readonly Control[], slot: Slot): boolean {
    const control = controls[0]!;
    return (
        control.type === "select-multiple" ||
        (control.type === "checkbox" &&
            (slot.type === "array" ||
                Array.isArray(slot.get()) ||
                new Set(controls.map(({ value }) => value)).size > 1))
    );
}

/** Returns the options of a select, or else the controls, each with the name of the member that tells whether it is chosen. */
function choicesOf(controls: readonly Control[]): (readonly [{ value: string }, "selected" | "checked"])[] {
    return controls.flatMap<readonly [{ value: string }, "selected" | "checked"]>((control) =>
        isSelect(control)
            ? Array.from(control.options, (option) => [option, "selected"] as const)
            : [[control, "checked"] as const],
    );
}

const textsIn = (controls: readonly Control[]) => choicesOf(controls.filter(isChoice)).map(([choice]) => choice.value);

/* Without a schema, a checkbox is for a boolean. */
const storesItsValue = ({ type }: Slot) => type === "string" || type === "number";

export const chosenIn = (controls: readonly Control[]): string[] =>
    choicesOf(controls)
        .filter(([choice, flag]) => Reflect.get(choice, flag))
        .map(([choice]) => choice.value);

export function showChosen(controls: readonly Control[], values: readonly string[]): void {
    choicesOf(controls).forEach(([choice, flag]) => Reflect.set(choice, flag, values.includes(choice.value)));
}

/** Returns a list that differs when a field has other choices, also new elements with the same values. */
export const choiceStates = (controls: readonly Control[]): unknown[] =>
    choicesOf(controls).flatMap(([choice]) => [choice, choice.value]);

/** Replaces the full-width digits and signs that input methods for Chinese and Japanese produce. */
export const plainDigits = (text: string): string =>
    text
        .trim()
        .replace(/[\uFF0B-\uFF19]/g, (each) => each.normalize("NFKC"))
        .replace("\u2212", "-");

/* Removes the separators of digit groups, unless the only one could be a decimal separator. India has groups of two before the last one. */
function ungrouped(typed: string): string {
    const [, mark] =
        /^[+-]?[1-9]\d{0,2}([.,'’\s])(?:\d{3}\1)*\d{3}(?:(?!\1)[.,]\d+)?$/.exec(typed) ??
        /^[+-]?[1-9]\d?(,)(?:\d\d,)+\d{3}(?:\.\d+)?$/.exec(typed) ??
        [];
    return !mark || /^[+-]?\d+[.,]\d+$/.test(typed) ? typed : typed.replaceAll(mark, "");
}

function parseNumber(
    text: string,
    control: Control | undefined,
    type: string,
    format: Format | undefined,
    separator = separatorOf(control),
): Parsed {
    const typed = plainDigits(text);
    // The keypad of a phone may have only the other separator. Before three digits, that could also separate thousands.
    const [, whole, mark, digits] = /^([+-]?0*[1-9]\d*)([.,])(\d{3})$/.exec(typed) ?? [];
    if (mark && mark !== separator) {
        return format === "integer"
            ? problem("integer", "formUngrouped", `${whole}${digits}`)
            : problem("number", "formAmbiguous", typed, `${whole}${digits}`, `${whole}${separator}${digits}`);
    }
    const exponent = isNumeric(control) || (control && isChoice(control)) ? "(e[+-]?[0-9]{1,3})?" : "";
    const pattern = new RegExp(`^[+-]?([0-9]+|[0-9]*[.,][0-9]+)${exponent}$`, "i");
    const plain = withoutExponent(ungrouped(typed).replace(",", ".").replace(/^\+/, ""));
    if (!pattern.test(ungrouped(typed)) || !Number.isFinite(Number(plain))) {
        return format === "integer"
            ? problem("integer", "formInteger")
            : problem("number", "formNumber", `1234${separator}5`);
    }
    if (format === "integer" && !(type === "number" ? Number.isSafeInteger(Number(plain)) : /^-?\d+$/.test(plain))) {
        return problem("integer", "formInteger");
    }
    return { value: type === "number" ? Number(plain) : plain };
}

function parseDate(
    text: string,
    format: Format,
    [pattern, example]: readonly [string, string],
    stored: unknown,
): Parsed {
    const day = text.match(`^${DATE}`)?.[0];
    // Engines accept 30 February, and return a day of March.
    if (!new RegExp(`^${pattern}$`).test(text) || (day && new Date(day).toJSON()?.slice(0, day.length) !== day)) {
        return problem("date", "formDate", example);
    }
    const value = format === "instant" ? instantOf(text, stored).toJSON() : text;
    return value.startsWith("+") ? problem("date", "formDate", example) : { value };
}

/* Java adds the name of a zone in brackets. */
const timeOf = (stored: unknown) => new Date(String(stored).replace(/\[.*\]$/, ""));

/* When summer time ends, an hour of local times is repeated. Such a time keeps the offset of the stored one. */
function instantOf(text: string, stored: unknown): Date {
    // East of Greenwich, the year 9999 of UTC ends in the year 10000.
    const first = new Date(text.replace(/^10000/, "+010000"));
    const second = new Date(
        first.getTime() + (timeOf(stored).getTimezoneOffset() - first.getTimezoneOffset()) * 60_000,
    );
    return /T[\d:.]+$/.test(text) && second.toJSON() && localText(second) === localText(first) ? second : first;
}

/**
 * Returns the boolean for a text. One that is no spelling of a boolean is false beside a choice that means true, like `none` beside `true`.
 *
 * @param choices undefined for a component, which does not reveal them. Then only letters such as Y and N are refused
 */
export function parseBoolean(text: string, choices: readonly string[] | undefined): Parsed {
    const value = booleanOf(text);
    if (value !== undefined || (choices ? choices.some(booleanOf) : text.trim().length !== 1)) {
        return { value: value === true };
    }
    if (choices?.length === 0) {
        return { problem: INVALID };
    }
    console.warn(
        `Thalweg cannot store "${text}" as a boolean. The choices must be true and false, on and off, yes and no, or 1 and 0.`,
    );
    return { problem: FAILED };
}

/* Returns what the spellings of one value have in common. Only texts have no other spellings. */
function meaningOf(text: string, type: string | undefined, format: Format | undefined): unknown {
    if (type === "boolean") {
        return booleanOf(text);
    }
    if (isNumber(type, format)) {
        const parsed = parseNumber(withoutExponent(text.trim()), undefined, "string", "decimal", ".");
        return "value" in parsed ? normalDecimal(parsed.value as string) : undefined;
    }
    return format === "time" || format === "datetime" ? text.replace(/(:\d\d):00$/, "$1") : text;
}

/** Returns the choice that stands for a stored value. One with the same text wins. */
function choiceFor(
    value: unknown,
    choices: readonly string[],
    type: string | undefined,
    format: Format | undefined,
): string | undefined {
    const text = String(value);
    if (choices.includes(text)) {
        return text;
    }
    const meaning = meaningOf(text, type, format);
    const find = (wanted: unknown) =>
        choices.find((each) => each.trim() !== "" && meaningOf(each, type, format) === wanted);
    return meaning === undefined
        ? undefined
        : (find(meaning) ?? (value === false && choices.some(booleanOf) ? find(undefined) : undefined));
}

/** Returns the stored value as the text of a field, in which each chosen value has a line. */
export function textFor(controls: readonly Control[], slot: Slot): string {
    const first = controls.find(isChoice);
    if (!first) {
        const value = slot.get();
        return Array.isArray(value) ? value.join("\n") : textOf(controls[0], slot);
    }
    if (isList(controls, slot)) {
        return elementsOf(controls, slot)
            .flatMap(({ choice }) => choice ?? [])
            .join("\n");
    }
    if (first.type === "checkbox" && !storesItsValue(slot)) {
        return slot.get() === true ? first.value : "";
    }
    const { type, format } = kindOf(first, slot);
    return choiceFor(slot.get() ?? "", textsIn(controls), type, format) ?? textOf(first, slot);
}

/** Returns whether a select has no option for a stored value that is not empty. */
export function lacksOption(control: Control, slot: Slot): boolean {
    const text = textOf(control, slot);
    const { type, format } = kindOf(control, slot);
    return (
        control.type === "select-one" &&
        text !== "" &&
        choiceFor(format === "instant" ? text : slot.get(), textsIn([control]), type, format) === undefined
    );
}

const withoutMask = (text: string) => text.replace(/[\s()[\]]/g, "").replace(/(?!^)-(?!$)/g, "");

/** Returns whether the text of a control is the stored number, or the stored text except for spaces, brackets and inner hyphens. */
export function isFormatting(control: Control, slot: Slot): boolean {
    const { value } = control;
    const { type, format } = kindOf(control, slot);
    const number = isNumber(type, format) ? meaningOf(String(slot.get()), type, format) : undefined;
    // Scripts write a number with a point, or in the language of the page.
    const spellings = [value, value.replace(/[.,](?=\d{3}$)/, (mark) => (mark === separatorOf(control) ? "." : ""))];
    return (
        !isChoice(control) &&
        (withoutMask(value) === withoutMask(textOf(control, slot)) ||
            (number !== undefined && spellings.some((each) => meaningOf(each, type, format) === number)))
    );
}

/** Returns the type of a list's elements. What the schema does not tell follows from the stored ones. */
function elementTypeOf(slot: Slot): string | undefined {
    const stored = slot.get();
    return (
        slot.elementType ??
        (slot.format === "integer" ? "number" : Array.isArray(stored) ? typeof stored[0] : undefined)
    );
}

/** Returns the elements of a stored list, each with its choice if the page has one. */
function elementsOf(controls: readonly Control[], slot: Slot): { value: unknown; choice: string | undefined }[] {
    const stored = slot.get();
    const choices = textsIn(controls);
    const type = elementTypeOf(slot);
    return Array.isArray(stored)
        ? Array.from(stored, (value: unknown) => ({ value, choice: choiceFor(value, choices, type, slot.format) }))
        : [];
}

/** Converts the texts of choices to the type of a list's elements. */
function parseList(elements: readonly unknown[], slot: Slot, choices?: readonly string[]): Parsed {
    const type = elementTypeOf(slot);
    const value: unknown[] = [];
    for (const each of elements) {
        const parsed =
            type === "boolean" && (typeof each === "string" || typeof each === "number")
                ? parseBoolean(String(each), choices)
                : {
                      value:
                          type === "number" && typeof each === "string"
                              ? each.trim() === ""
                                  ? NaN
                                  : Number(each)
                              : each,
                  };
        if ("problem" in parsed) {
            return parsed;
        }
        value.push(parsed.value);
    }
    return value.some((each) => typeof each === "number" && !Number.isFinite(each)) ? { problem: INVALID } : { value };
}

/** Returns the constraint of a control that its value violates. The error that the form has set itself does not count. */
function violation(control: Control): Parsed | undefined {
    const own = errors.get(control);
    if (own) {
        control.setCustomValidity("");
    }
    const reason = control.validationMessage;
    const found = control.validity.valid ? undefined : { problem: reason ? { code: INVALID.code, reason } : INVALID };
    if (own) {
        control.setCustomValidity(own);
    }
    return found;
}

/** Makes an error of the form the custom validity of a control. */
export function setError(control: Control, message: string): void {
    errors.set(control, message);
    control.setCustomValidity(message);
}

/**
 * Returns the value that the controls of a field have, or why it cannot be stored.
 *
 * @param isStrict whether a `required` select must not be emptied
 */
export function parse(controls: readonly Control[], control: Control, slot: Slot, isStrict = false): Parsed {
    if (isList(controls, slot)) {
        const chosen = chosenIn(controls);
        // A value for which the page has no choice stays.
        const kept = elementsOf(controls, slot).filter(({ choice }) => choice === undefined || chosen.includes(choice));
        const added = chosen.filter((each) => !kept.some(({ choice }) => choice === each));
        return parseList([...kept.map(({ value }) => value), ...added], slot, textsIn(controls));
    }
    const { value, checked } = control as HTMLInputElement;
    if (control.type === "checkbox") {
        return storesItsValue(slot) ? parseText(checked ? value : "", control, slot) : { value: checked };
    }
    if (!isChoice(control)) {
        return violation(control) ?? parseText(value, control, slot);
    }
    if (isStrict && isSelect(control) && control.required && value === "" && textOf(control, slot) !== "") {
        return { problem: REQUIRED };
    }
    return parseChoice(value, controls, control, slot);
}

/** Returns what is stored for one of the choices of some controls, or with an empty text for none. */
export const parseChoice = (text: string, controls: readonly Control[], control: Control, slot: Slot): Parsed =>
    text.trim() !== "" && kindOf(control, slot).type === "boolean"
        ? parseBoolean(text, textsIn(controls))
        : parseText(text, control, slot);

/** Returns a time in the user's zone, as `datetime-local` has it. */
const localText = (time: Date) =>
    new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toJSON().replace(/^\+0|(:00)?\.\d+Z$/g, "");

/**
 * Returns what is stored for the value of a component, or why it cannot be stored.
 *
 * @param control the input into which the user has typed it
 */
export function parseValue(value: unknown, control: Control | undefined, slot: Slot): Parsed {
    // Components pass null for a text that they cannot read.
    const failure =
        control &&
        (violation(control) ?? (value == null && control.value.trim() !== "" ? { problem: INVALID } : undefined));
    if (failure || (value instanceof Date && !value.toJSON())) {
        return failure ?? { problem: INVALID };
    }
    if (Array.isArray(value) || (value == null && slot.type === "array")) {
        return parseList(value ?? [], slot);
    }
    if (value instanceof Date) {
        const [start, end] =
            new Map<unknown, number[]>([
                ["date", [0, 10]],
                ["month", [0, 7]],
                ["time", [11]],
                ["datetime", [0]],
            ]).get(slot.format) ?? [];
        return { value: start === undefined ? value.toJSON() : localText(value).slice(start, end) };
    }
    if (typeof value === "number") {
        const type = slot.type ?? (slot.format === "decimal" || typeof slot.get() === "string" ? "string" : "number");
        return type === "boolean"
            ? parseBoolean(String(value), [])
            : type === "number" && slot.format !== "integer" && Number.isFinite(value)
              ? { value }
              : parseNumber(withoutExponent(String(value)), undefined, type, slot.format, ".");
    }
    if (typeof value !== "string" && value != null) {
        return { value };
    }
    // A chosen value has a point in every language, and so has the number that a mask makes of "1.250,125".
    const text = value ?? "";
    const hasPoint =
        !text.includes(",") && (!control || control.value.replace(/[^\d,-]/g, "").replace(",", ".") === text);
    return parseText(text, control, slot, hasPoint ? "." : undefined);
}

/** Returns what is stored for a text, without checking the constraints of its control. */
export function parseText(text: string, control: Control | undefined, slot: Slot, separator?: string): Parsed {
    const { type, format } = kindOf(control, slot);
    const free = type === "string" && format === undefined;
    if ((free ? text : text.trim()) === "") {
        return slot.empty ?? (free ? { value: "" } : { problem: REQUIRED });
    }
    if (type === "boolean") {
        return parseBoolean(text, control && []);
    }
    const date = DATES.get(format);
    return isNumber(type, format)
        ? parseNumber(text, control, type, format, separator)
        : date
          ? parseDate(text.trim(), format!, date, slot.get())
          : { value: text };
}

/** Stores a value. An array node gets only its differences, so that the choices of several users add up. */
export function write(slot: Slot, value: unknown, entered?: Entered): void {
    const node = slot.get() as
        | (readonly unknown[] & { removeAt?(index: number): void; push(...values: unknown[]): void })
        | undefined;
    if (!Array.isArray(value) || !node?.removeAt) {
        slot.set(value, entered);
        return;
    }
    for (let i = node.length - 1; i >= 0; i--) {
        if (!value.includes(node[i])) {
            node.removeAt(i);
        }
    }
    value.filter((each) => !node.includes(each)).forEach((each) => node.push(each));
}

/** Returns the stored value as a control shows it. */
export function textOf(control: Control | undefined, slot: Slot): string {
    const value = slot.get();
    const { type, format } = kindOf(control, slot);
    const text = typeof value === "object" || value === undefined ? "" : String(value);
    const time = format === "instant" ? timeOf(text) : undefined;
    if (time?.toJSON()) {
        return localText(time);
    }
    // Date inputs refuse more than milliseconds.
    return (control && isDate(control)) || DATES.has(format)
        ? text.replace(/(\.\d{3})\d+$/, "$1")
        : type === "number" || format === "decimal"
          ? withoutExponent(text).replace(".", separatorOf(control))
          : text;
}

/** Makes the controls of a field show the stored value. A select without options gets the values of an enum. */
export function show(controls: readonly Control[], slot: Slot): void {
    const value = slot.get();
    for (const control of controls) {
        if (
            isSelect(control) &&
            Array.isArray(slot.format) &&
            Array.from(control.options).every((option) => option.value === "")
        ) {
            const blank = slot.empty && control.options.length === 0 && !control.multiple ? [""] : [];
            for (const each of [...blank, ...(slot.format as readonly string[])]) {
                control.add(Object.assign(control.ownerDocument.createElement("option"), { value: each, text: each }));
            }
        }
    }
    if (isList(controls, slot)) {
        showChosen(
            controls,
            elementsOf(controls, slot).flatMap(({ choice }) => choice ?? []),
        );
        return;
    }
    const first = controls.find(isChoice);
    const { type, format } = kindOf(first, slot);
    const isPlain = value !== undefined && typeof value !== "object" && format !== "instant";
    const choice = first && isPlain ? choiceFor(value, textsIn(controls), type, format) : undefined;
    for (const control of controls) {
        const text = (isChoice(control) ? choice : undefined) ?? textOf(control, slot);
        if (control.type === "checkbox" || control.type === "radio") {
            (control as HTMLInputElement).checked =
                control.type === "radio" || storesItsValue(slot) ? control.value === text : value === true;
        } else if (
            control.value !== text ||
            control.validity.badInput ||
            (isSelect(control) && control.selectedIndex < 0)
        ) {
            control.value = text;
        }
        // By default, times may have no seconds and numbers no fraction, so that the stored value would block the form.
        if (control.validity.stepMismatch && !control.hasAttribute("step")) {
            control.setAttribute("step", "any");
        }
    }
}
