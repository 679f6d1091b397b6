// The filter and the actions above the list.

import type { Suggestions } from "../../suggestions/index.js";
import { chooseSuggesting, restoreSuggesting } from "../../suggestions/remembered.js";
import { button, h, icon, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { decisionButton } from "./decisions.js";
import { isDocked } from "./dock.js";
import { Filter } from "./filter.js";
import { ADD } from "./icons.js";
import type { Item } from "./items.js";
import { Stepper, type Position } from "./stepper.js";

/* A shorter list needs neither a filter nor buttons to go through it, unless it has internal threads or is below the text. */
const MIN_REVIEW = 4;

interface Actions {
    /** Runs a change, shows if it has failed, and updates the element. */
    act(change: () => unknown): void;
    /** Runs a change of what is listed. */
    relist(change: () => unknown): void;
    decide(items: readonly Item[], kind: "accept" | "decline"): void;
    start(): void;
    step(by: number): void;
}

interface State {
    readonly items: readonly Item[];
    /** The items that pass the filter. */
    readonly matching: readonly Item[];
    readonly position: Position;
    readonly hasComments: boolean;
    readonly hasInternal: boolean;
    readonly hasTarget: boolean;
    readonly canStart: boolean;
    readonly hasEditor: boolean;
    readonly hasForm: boolean;
    readonly suggestions: readonly Suggestions[];
    readonly notice: string;
    /** Why internal threads are missing. */
    readonly warning: string | undefined;
    readonly decided: HTMLElement | undefined;
}

export class Toolbar {
    readonly element = h("div", "thread-tools");
    /** The result of the user's latest action. It moves from its slot to the sheet while that is open. */
    readonly feedback = h("div", "feedback");
    readonly slot = h("div", "feedback", {}, this.feedback);
    readonly filter = new Filter((change) => this.actions.relist(change));
    showsResolved = false;
    readonly #tabs = [false, true].map((resolved) =>
        button(
            "",
            () =>
                isDocked(this.element) && resolved === this.showsResolved
                    ? this.actions.step(1)
                    : this.actions.act(() => (this.showsResolved = resolved)),
            "quiet",
        ),
    );
    readonly #tabBar = h("div", "filter", {}, ...this.#tabs);
    readonly #start = button(icon(ADD), () => this.actions.start(), "primary");
    readonly #stepper = new Stepper((by) => this.actions.step(by));
    readonly #review = h("div", "review", {}, this.filter.button, this.#stepper.element);
    readonly #suggesting = h("input", "", { type: "checkbox" });
    readonly #mode = h("label", "suggesting", {}, this.#suggesting, h("span"));
    readonly #decline = decisionButton(() => this.actions.decide(this.#decidable, "decline"));
    readonly #accept = decisionButton(() => this.actions.decide(this.#decidable, "accept"));
    readonly #decisions = h("div", "decisions", {}, this.#decline, this.#accept);
    readonly #notice = h("div", "error", { role: "alert" });
    readonly #warning = h("div", "warning", { role: "alert" });
    /* Those in which the user can suggest, and the listed suggestions that they can decide on. */
    #suggestable: readonly Suggestions[] = [];
    #decidable: readonly Item[] = [];

    constructor(private readonly actions: Actions) {
        this.#start.append(h("span"));
        this.#start.setAttribute("aria-keyshortcuts", "Control+Alt+M Meta+Alt+M");
        // A read-only editor would lose its selection with the focus.
        this.#start.addEventListener("mousedown", (event) => event.preventDefault());
        this.#suggesting.addEventListener("change", () =>
            actions.act(() => this.#suggestable.forEach((each) => chooseSuggesting(each, this.#suggesting.checked))),
        );
    }

    show(
        {
            items,
            matching,
            position,
            hasComments,
            hasInternal,
            hasTarget,
            canStart,
            hasEditor,
            hasForm,
            suggestions,
            notice,
            warning,
            decided,
        }: State,
        texts: Messages,
    ): HTMLElement {
        const { filter, showsResolved } = this;
        const resolved = matching.filter((item) => item.resolved).length;
        [
            [texts.openThreads, matching.length - resolved],
            [texts.resolvedThreads, resolved],
        ].forEach(([label, count], i) => {
            setText(this.#tabs[i]!, `${label} ${count || ""}`.trim());
            setAttributes(this.#tabs[i]!, { "aria-pressed": String(showsResolved === (i === 1)) });
        });
        this.#suggestable = suggestions.filter(({ canSuggest }) => canSuggest);
        if (hasEditor) {
            this.#suggestable.forEach(restoreSuggesting);
        }
        const editable = suggestions.filter(({ canEdit }) => canEdit);
        const { length } = (this.#decidable = matching.filter((item) => editable.includes(item.suggestions!)));
        const isReview = filter.size > 0 || (!hasTarget && items.length > 0);
        this.#review.classList.toggle(
            "thalweg-short",
            filter.size === 0 && !filter.isOpen && !hasInternal && items.length < MIN_REVIEW,
        );
        filter.show(items, hasComments && suggestions.length > 0, hasInternal, texts);
        this.#stepper.show(position, texts);
        setText(this.#start.lastElementChild!, texts.addComment);
        setText(this.#mode.lastElementChild!, hasForm ? texts.suggestTextChanges : texts.suggestChanges);
        setText(this.#decline, `${texts.declineAllSuggestions} (${length})`);
        setText(this.#accept, `${texts.acceptAllSuggestions} (${length})`);
        setText(this.#notice, notice);
        setText(this.#warning, warning ?? "");
        setChildren(this.feedback, [decided, notice !== "" && this.#notice]);
        Object.assign(this.#suggesting, {
            checked: this.#suggestable.every((each) => each.suggesting),
            disabled: editable.length === 0,
        });
        setChildren(this.element, [
            (hasTarget ? resolved > 0 || showsResolved : hasComments) && this.#tabBar,
            canStart && this.#start,
            isReview && this.#review,
            hasEditor && this.#suggestable.length > 0 && this.#mode,
            isReview && filter.isOpen && filter.panel,
            !showsResolved && length > (filter.size > 0 ? 0 : 1) && this.#decisions,
            warning !== undefined && this.#warning,
            this.feedback.hasChildNodes() && this.slot,
        ]);
        return this.element;
    }
}
