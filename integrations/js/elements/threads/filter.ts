// Limits the list to comments or suggestions, to an audience, to an author, and to the threads that mention the user.

import { internalsOf } from "../../comments/shared.js";
import { isAgent } from "../avatar.js";
import { button, h, icon, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { FUNNEL } from "./icons.js";
import { isOfSuggestion, type Item } from "./items.js";
import { Parts } from "./parts.js";

/* Users and their agents are separate choices. */
function authorOf({ suggestion, thread }: Item) {
    const author = (suggestion ?? thread?.comments[0])?.author;
    return author && isAgent(author) ? { ...author, id: `${author.id}\n` } : author;
}

export class Filter {
    readonly #count = h("span");
    /** Opens and closes the panel. */
    readonly button = button(icon(FUNNEL), () => this.changed(() => (this.isOpen = !this.isOpen)), "quiet square");
    readonly #kind = h(
        "select",
        "input",
        {},
        ...["", "comments", "suggestions"].map((value) => h("option", "", { value })),
    );
    readonly #audience = h(
        "select",
        "input wide",
        {},
        ...["", "shared", "internal"].map((value) => h("option", "", { value })),
    );
    readonly #author = h("select", "input");
    readonly #mentions = h("input", "", { type: "checkbox" });
    readonly #label = h("label", "suggesting", {}, this.#mentions, h("span"));
    readonly #reset = button("", () => this.changed(() => (this.reset(), this.button.focus())), "quiet");
    readonly panel = h("div", "criteria");
    readonly #options = new Parts();
    isOpen = false;

    constructor(private readonly changed: (change: () => unknown) => void) {
        this.button.append(this.#count);
        this.panel.addEventListener("change", () => changed(() => {}));
    }

    /** The number of criteria that are set. */
    get size(): number {
        return [this.#audience.value, this.#kind.value, this.#author.value, this.#mentions.checked].filter(Boolean)
            .length;
    }

    /** Whether the user wants to see only what all users see. */
    get hidesInternal(): boolean {
        return this.#audience.value === "shared";
    }

    reset(): void {
        this.#audience.value = "";
        this.#kind.value = "";
        this.#author.value = "";
        this.#mentions.checked = false;
    }

    apply(items: readonly Item[]): Item[] {
        const audience = this.#audience.value;
        const kind = this.#kind.value;
        const author = this.#author.value;
        const mentioned = this.#mentions.checked;
        const mentionsUser = ({ thread, comments }: Item) =>
            thread?.comments.some(({ mentions }) =>
                mentions?.some(({ id }) => id === internalsOf.get(comments!)!.user()?.id),
            );
        return items.filter(
            (item) =>
                (!kind || isOfSuggestion(item.key) === (kind === "suggestions")) &&
                (!audience || audience === (item.comments?.internal ? "internal" : "shared")) &&
                (!author || authorOf(item)?.id === author) &&
                (!mentioned || mentionsUser(item)),
        );
    }

    /** @param hasKinds whether the list can have both comments and suggestions */
    show(items: readonly Item[], hasKinds: boolean, hasInternal: boolean, texts: Messages): void {
        const { size, isOpen } = this;
        setText(this.#count, size > 0 ? String(size) : "");
        setAttributes(this.button, {
            "aria-label": `${texts.filterThreads} ${size || ""}`.trim(),
            "title": texts.filterThreads,
            "aria-expanded": String(isOpen),
        });
        if (isOpen) {
            [texts.allKinds, texts.comments, texts.suggestions].forEach((label, i) =>
                setText(this.#kind.options[i]!, label),
            );
            [texts.allAudiences, texts.onlyShared, texts.onlyInternal].forEach((label, i) =>
                setText(this.#audience.options[i]!, label),
            );
            setAttributes(this.#audience, { "aria-label": texts.filterByAudience });
            setAttributes(this.#kind, { "aria-label": texts.filterByKind });
            setAttributes(this.#author, { "aria-label": texts.filterByAuthor });
            setText(this.#label.lastElementChild!, texts.mentionsMe);
            setText(this.#reset, texts.resetFilter);
            this.#showAuthors(items, texts);
            setChildren(this.panel, [
                hasInternal && this.#audience,
                hasKinds && this.#kind,
                this.#author,
                this.#label,
                size > 0 && this.#reset,
            ]);
        }
    }

    /* The chosen author stays when their last item is gone. Otherwise "Accept all" would then apply to everyone. */
    #showAuthors(items: readonly Item[], texts: Messages): void {
        const {
            value,
            selectedOptions: [chosen],
        } = this.#author;
        const names = new Map(value ? [[value, chosen!.text]] : []);
        items.map(authorOf).forEach((author) => author?.id && names.set(author.id, author.name || texts.unknownUser));
        this.#options.begin();
        setChildren(
            this.#author,
            [["", texts.allAuthors] as const, ...[...names].sort((one, other) => one[1].localeCompare(other[1]))].map(
                ([id, name]) => this.#options.keep(id, [name], () => h("option", "", { value: id }, name)),
            ),
        );
        this.#author.value = value;
    }
}
