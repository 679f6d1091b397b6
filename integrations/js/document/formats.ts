// A release can change the type of a field without changing the schema of the tree, which has only strings for dates and enums.

import type { Format } from "../forms/options.js";
import { displaysOf } from "../stores/shown.js";
import { pageChanged } from "../stores/work.js";
import type { Container } from "../thalweg.js";

/* What tells the stored values of formats apart, whatever their range. */
const SHAPES = new Map<Format, RegExp>([
    ["date", /^[+-]?\d+-\d+-\d+$/],
    ["month", /^[+-]?\d+-\d+$/],
    ["time", /^\d+:[\d:.]+$/],
    ["datetime", /T[\d:.]+$/],
    ["instant", /T[\d:.]+[Z+-]/],
    ["integer", /^-?\d+$/],
    ["decimal", /^-?[\d.]+(E[+-]?\d+)?$/i],
]);

/* Returns whether a stored value has another form than the page's schema declares, such as a time in a date. */
function hasOtherFormat(stored: unknown, format: Format | undefined): boolean {
    const pattern = typeof format === "string" ? SHAPES.get(format) : undefined;
    const fits = (text: string) => (Array.isArray(format) ? format.includes(text) : (pattern?.test(text) ?? true));
    return [stored].flat().some((value) => typeof value === "string" && !fits(value));
}

/** Tells the status about the fields whose controls are empty, because they cannot show such a value. */
export function watchFormats(container: Container): void {
    const displays = displaysOf(container);
    displays.onShown = (field, text, { get, format }) => {
        if (
            text === "" && hasOtherFormat(get(), format)
                ? displays.otherFormats.add(field)
                : displays.otherFormats.delete(field)
        ) {
            pageChanged();
        }
    };
}
