import type { Problem } from "../forms/options.js";
import { messageOf, textOf } from "../internal/wording.js";
import { languageOf, messagesFor } from "./messages/index.js";
import { plainReason } from "./reasons.js";

/** Returns the text for a problem of a form in the language of an element, or else of the page. */
export function formText(
    problem: Problem,
    element: Element | undefined = globalThis.document?.documentElement,
): string {
    const texts = messagesFor(element ? languageOf(element) : "en");
    const message = messageOf(problem);
    return message ? textOf(message, texts) : plainReason(problem, texts);
}
