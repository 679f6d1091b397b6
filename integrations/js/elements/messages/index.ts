import * as common from "./common.js";
import type { EditorMessages } from "./editor.js";
import * as forms from "./forms.js";
import * as history from "./history.js";
import type { InboxMessages } from "./inbox.js";
import * as links from "./links.js";
import * as status from "./status.js";
import * as threads from "./threads.js";

const en = { ...common.en, ...forms.en, ...history.en, ...links.en, ...status.en, ...threads.en };
const de = { ...common.de, ...forms.de, ...history.de, ...links.de, ...status.de, ...threads.de };

/** All texts of the elements. */
export type Messages = typeof en;
/** Importing `thalweg/editor` or `thalweg/inbox` adds the texts of that element. */
export type AllMessages = Messages & EditorMessages & InboxMessages;
type Translation = Partial<AllMessages>;

/**
 * The texts by language. An element uses those of the nearest `lang` attribute: for `de-CH` first that entry, then `de`, then `en`.
 * Change or add texts before the elements get their properties. `en` has all keys, and those of the editor and the inbox once these are imported.
 *
 * Forms take their errors from here, too. Errors for attributes such as `required` come from the browser, in its own language.
 */
export const messages: { en: Translation; de: Translation; [language: string]: Translation } = {
    en: { ...en },
    de: { ...de },
};

function withFallbacks(texts: Translation = {}): Translation {
    const isOwn = (key: keyof Messages) => texts[key] !== undefined && texts[key] !== en[key] && texts[key] !== de[key];
    const missing = forms.FALLBACKS.filter(([key, older]) => isOwn(older) && !isOwn(key));
    return missing.length === 0
        ? texts
        : { ...texts, ...Object.fromEntries(missing.map(([key, older]) => [key, texts[older]])) };
}

export function messagesFor(language: string): Messages {
    return {
        ...en,
        ...withFallbacks(messages.en),
        ...withFallbacks(messages[language.split("-")[0]!]),
        ...withFallbacks(messages[language]),
    };
}

export function languageOf(element: Element): string {
    const tag = element.closest("[lang]")?.getAttribute("lang");
    const root = element.getRootNode();
    if (!tag) {
        return root instanceof ShadowRoot ? languageOf(root.host) : "en";
    }
    try {
        // Java writes a locale as de_CH.
        return Intl.getCanonicalLocales(tag.replaceAll("_", "-"))[0]!;
    } catch {
        return "en";
    }
}
