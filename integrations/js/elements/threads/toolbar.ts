// The filter and the actions above the list.

import type { Suggestions } from "../../suggestions/index.js";
import { button, h, icon, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { ADD } from "./icons.js";

interface Actions {
    filter(resolved: boolean): void;
    start(): void;
    change(change: (suggestions: Suggestions) => unknown): void;
}

interface State {
    /** The numbers of the open and of the resolved items, if there is a filter. */
    readonly counts: readonly [number, number] | undefined;
    readonly showsResolved: boolean;
    readonly canStart: boolean;
    readonly hasEditor: boolean;
    readonly hasForm: boolean;
    readonly suggestions: Suggestions | undefined;
    readonly notice: string;
}

export class Toolbar {
    readonly element = h("div", "thread-tools");
    readonly #filters = [false, true].map((resolved) => button("", () => this.actions.filter(resolved), "quiet"));
    readonly #filter = h("div", "filter", {}, ...this.#filters);
    readonly #start = button(icon(ADD), () => this.actions.start(), "primary");
    readonly #suggesting = h("input", "", { type: "checkbox" });
    readonly #mode = h("label", "suggesting", {}, this.#suggesting, h("span"));
    readonly #decline = button("", () => this.actions.change((suggestions) => suggestions.declineAll()), "quiet");
    readonly #accept = button("", () => this.actions.change((suggestions) => suggestions.acceptAll()), "quiet");
    readonly #decisions = h("div", "decisions", {}, this.#decline, this.#accept);
    readonly #notice = h("div", "error", { role: "alert" });

    constructor(private readonly actions: Actions) {
        this.#start.append(h("span"));
        this.#start.setAttribute("aria-keyshortcuts", "Control+Alt+M Meta+Alt+M");
        // A read-only editor would lose its selection with the focus.
        this.#start.addEventListener("mousedown", (event) => event.preventDefault());
        this.#suggesting.addEventListener("change", () => actions.change((suggestions) => (suggestions.suggesting = this.#suggesting.checked)));
    }

    show({ counts, showsResolved, canStart, hasEditor, hasForm, suggestions, notice }: State, texts: Messages): HTMLElement {
        [texts.openThreads, texts.resolvedThreads].forEach((label, i) => {
            setText(this.#filters[i]!, counts?.[i] ? `${label} ${counts[i]}` : label);
            setAttributes(this.#filters[i]!, { "aria-pressed": String(showsResolved === (i === 1)) });
        });
        setText(this.#start.lastElementChild!, texts.addComment);
        setText(this.#mode.lastElementChild!, hasForm ? texts.suggestTextChanges : texts.suggestChanges);
        setText(this.#decline, texts.declineAllSuggestions);
        setText(this.#accept, texts.acceptAllSuggestions);
        setText(this.#notice, notice);
        Object.assign(this.#suggesting, { checked: suggestions?.suggesting, disabled: !suggestions?.canEdit });
        setChildren(this.element, [counts && this.#filter, canStart && this.#start, hasEditor && suggestions?.canSuggest && this.#mode,
            !showsResolved && suggestions?.canEdit && suggestions.list().length > 1 && this.#decisions, notice !== "" && this.#notice]);
        return this.element;
    }
}
