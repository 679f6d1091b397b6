import type { Problem } from "../forms/options.js";
import { en } from "./messages/forms.js";
import { languageOf, messagesFor } from "./messages/index.js";
import { plainReason } from "./reasons.js";

const fill = (text: string | ((...values: string[]) => string), values: readonly string[]) => (typeof text === "string" ? text : text(...values));

/* Several errors share a code, and only their texts have their values. */
const PATTERNS = Object.entries(en).map(([key, text]) => [key as keyof typeof en, new RegExp(`^${fill(text, ["(.+)", "(.+)", "(.+)"])}$`)] as const);

/** Returns the text for a problem of a form in the language of an element, or else of the page. */
export function formText(problem: Problem, element: Element | undefined = globalThis.document?.documentElement): string {
    const texts = messagesFor(element ? languageOf(element) : "en");
    const found = PATTERNS.find(([, pattern]) => pattern.test(problem.reason));
    return found ? fill(texts[found[0]], found[1].exec(problem.reason)!.slice(1)) : plainReason(problem, texts);
}
