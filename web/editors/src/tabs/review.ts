// The suggestions beside an editor.
import type { Suggestion, Suggestions } from "thalweg/suggestions";
import { arrange, button, element, enable, messageOf, quoted, setText } from "./dom.js";

/** The pending suggestions of one client. While there are none, a button asks the Java service for new ones. */
export class Review {
    readonly element: HTMLElement;
    readonly #suggestions: Suggestions;
    readonly #proofread: () => Promise<boolean>;
    readonly #list = element("ul");
    readonly #ask = button("Ask Java to proofread", "proofread", () => void this.ask());
    readonly #hint = element("p", { class: "note", role: "status" });
    readonly #items = new Map<string, { element: HTMLElement; words: HTMLElement }>();

    /** @param proofread makes the service suggest, and returns whether it has found anything */
    constructor(suggestions: Suggestions, name: string, proofread: () => Promise<boolean>) {
        this.#suggestions = suggestions;
        this.#proofread = proofread;
        this.element = element("div", { class: "review", role: "group", "aria-label": `Suggestions of client ${name}` },
            this.#list, this.#ask, this.#hint);
        suggestions.on("changed", () => {
            if (suggestions.list().length > 0) {
                this.say("");
            }
            this.update();
        });
    }

    /** Shows a message below the suggestions. */
    say(message: string): void {
        setText(this.#hint, message);
    }

    update(): void {
        const pending = this.#suggestions.list();
        const focused = this.element.contains(document.activeElement);
        arrange(this.#list, pending.map((suggestion) => {
            const item = this.#items.get(suggestion.id) ?? this.#create(suggestion.id);
            setText(item.words, describe(suggestion));
            return item.element;
        }));
        this.#ask.hidden = pending.length > 0;
        // The button with the focus disappears after a decision.
        if (focused && (!this.element.contains(document.activeElement) || this.#ask.hidden && document.activeElement === this.#ask)) {
            this.element.querySelector<HTMLElement>("button:not([hidden])")?.focus({ preventScroll: true });
        }
    }

    async ask(): Promise<void> {
        enable(this.#ask, false);
        try {
            this.say(await this.#proofread() ? "" : "Nothing found. Type “asap” or “prior to”, and ask again.");
        } catch (error) {
            this.say(`The service has not proofread the text: ${messageOf(error)}`);
        }
        enable(this.#ask, true);
    }

    #create(id: string) {
        const words = element("p");
        const item = {
            words,
            element: element("li", { "data-review": id }, words,
                button("Accept", "accept", () => this.#suggestions.accept(id)),
                button("Decline", "decline", () => this.#suggestions.decline(id))),
        };
        this.#items.set(id, item);
        return item;
    }
}

function describe({ author, inserted, deleted }: Suggestion): string {
    const change = inserted ? quoted(inserted) : deleted ? `deleting ${quoted(deleted)}` : "a format";
    return `${author.name} suggests ${change}`;
}
