// Accepts, declines, applies and resolves, and offers to take the latest of these decisions back.

import { suggesters, type Adopted } from "../../internal/suggested.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { Suggestion, Suggestions } from "../../suggestions/index.js";
import { h, iconButton, setAttributes, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { CLOSE } from "./icons.js";
import type { Item } from "./items.js";
import type { ShownProposal } from "./proposal.js";
import { changeOf, replacementOf } from "./wording.js";

interface Reversible {
    /** Whether `undo` would still revert this and nothing else. */
    canUndo(): boolean;
    /** Returns whether it has succeeded. */
    undo(): boolean;
    readonly release?: Unsubscribe;
}

export interface Decision extends Reversible {
    /** The key of its first item. */
    readonly key: string;
    readonly title: string;
    readonly detail: Node | string | false;
}

/** Creates a button that ignores the second click of a double click, because that hits what has taken the place of the first button. */
export function decisionButton(action: () => void, classes = "quiet"): HTMLButtonElement {
    const element = h("button", `button ${classes}`.trim(), { type: "button" });
    element.addEventListener("click", (event) => {
        // The click must not select the card around the button again.
        event.preventDefault();
        if (event.detail < 2) {
            action();
        }
    });
    return element;
}

function without(some: readonly Suggestion[], others: readonly Suggestion[]): Suggestion[] {
    const ids = new Set(others.map(({ id }) => id));
    return some.filter(({ id }) => !ids.has(id));
}

const together = (parts: readonly Reversible[]): Reversible => ({
    canUndo: () => parts.every((part) => part.canUndo()),
    undo: () =>
        parts
            .toReversed()
            .map((part) => part.undo())
            .every(Boolean),
    release: all(...parts.map(({ release }) => release)),
});

/* A decision is an undo step of the editor. If anything else reverted it, the editor's undo would insert its words once more. */
function decideIn(
    suggestions: Suggestions,
    change: () => unknown,
    changed: () => void,
): Reversible & { readonly decided: Suggestion[] } {
    const suggester = suggesters.get(suggestions)!;
    const before = suggestions.list();
    const history = suggester.editors.size === 0 ? suggester.undoManager() : undefined;
    const record = (step?: Adopted) => {
        history!.record(step!.edits, step!.decideAgain);
        step!.write(undefined);
        suggester.revertLatest = (again) => history!.revert(again, undefined);
    };
    suggester.revertLatest = undefined;
    try {
        if (history) {
            suggester.editors.add(record);
        }
        change();
    } finally {
        suggester.editors.delete(record);
    }
    const revert = suggesters.get(suggestions)!.revertLatest;
    const canUndo = () => revert !== undefined && suggester.revertLatest === revert && suggester.writable();
    return {
        decided: without(before, suggestions.list()),
        canUndo,
        undo: () => revert!(false),
        release: suggester.text.on("changed", ({ edits, local }) => {
            history?.follow(edits);
            if (history && local) {
                suggester.revertLatest = undefined;
            }
            if (!canUndo()) {
                changed();
            }
        }),
    };
}

/**
 * Decides on the suggestions of some items.
 *
 * @param changed is called when the decision can no longer be undone
 * @param alone whether the suggestions that they build on stay pending
 */
export function decide(
    items: readonly Item[],
    kind: "accept" | "decline",
    texts: Messages,
    changed: () => void,
    alone = false,
): Decision {
    const parts = [...new Set(items.map(({ suggestions }) => suggestions!))].map((each) =>
        decideIn(
            each,
            () =>
                each[kind](
                    items.filter(({ suggestions }) => suggestions === each).map(({ suggestion }) => suggestion!.id),
                    { alone },
                ),
            changed,
        ),
    );
    const decided = parts.flatMap((part) => part.decided);
    return {
        key: items[0]!.key,
        title: kind === "accept" ? texts.decisionAccepted : texts.decisionDeclined,
        detail: decided.length === 1 ? summaryOf(decided[0]!, texts) : texts.suggestionCount(decided.length),
        ...together(parts),
    };
}

/** Describes a suggestion outside its own card. */
export const summaryOf = (suggestion: Suggestion, texts: Messages): HTMLElement =>
    h("span", "", {}, ...changeOf(suggestion, texts, [[], []]).children);

/** @param label what the thread is about */
export function resolve({ key, comments, thread }: Item, label: string, texts: Messages): Decision {
    const { id } = thread!;
    comments!.resolve(id);
    return {
        key,
        title: texts.resolvedThreads,
        detail: label,
        canUndo: () => comments!.canComment && comments!.thread(id)?.resolved !== undefined,
        undo: () => (comments!.reopen(id), true),
    };
}

/** Writes a proposed value and resolves its thread in one turn, so a rule that rejects the value also opens the thread again. */
export function apply(
    item: Item,
    proposalOf: (item: Item) => ShownProposal | undefined,
    texts: Messages,
): Decision | undefined {
    const shown = proposalOf(item);
    if (!shown?.apply?.()) {
        return undefined;
    }
    const resolution = resolve(item, "", texts);
    const { from, to } = item.thread!.proposal!;
    const opposite = { ...item, thread: { ...item.thread!, proposal: { from: to, to: from } } };
    return {
        ...resolution,
        title: texts.decisionApplied,
        detail: replacementOf(shown.from, shown.to, texts),
        undo: () => proposalOf(opposite)?.apply?.() === true && resolution.undo(),
    };
}

/** Applies several values in one turn, so a rule gets them as one edit. */
export function applyAll(
    items: readonly Item[],
    proposalOf: (item: Item) => ShownProposal | undefined,
    texts: Messages,
): Decision | undefined {
    const parts = items.flatMap((item) => apply(item, proposalOf, texts) ?? []);
    return parts.length > 1
        ? { ...parts[0]!, detail: texts.suggestionCount(parts.length), ...together(parts) }
        : parts[0];
}

/** Shows the user's latest decision for as long as it can be undone. */
export class LatestDecision {
    readonly #words = h("div", "summary", { role: "status" });
    readonly #undo: HTMLElement;
    readonly #close: HTMLElement;
    readonly #element: HTMLElement;
    #decision: Decision | undefined;

    constructor(
        undo: () => void,
        private readonly changed: () => void,
    ) {
        this.#undo = decisionButton(undo, "");
        this.#close = iconButton(CLOSE, "", () => this.take());
        this.#element = h("div", "decided", {}, this.#words, this.#undo, this.#close);
    }

    set(decision: Decision | undefined): void {
        this.take();
        this.#decision = decision;
        this.#words.replaceChildren(h("b", "", {}, `${decision?.title}: `), decision?.detail || "");
    }

    /** Removes the decision, and returns it if it can be undone. */
    take(): Decision | undefined {
        const decision = this.#decision;
        if (decision) {
            this.#decision = undefined;
            decision.release?.();
            this.changed();
        }
        return decision?.canUndo() ? decision : undefined;
    }

    show(texts: Messages): HTMLElement | undefined {
        if (!this.#decision?.canUndo()) {
            this.take();
        }
        setText(this.#undo, texts.undo);
        setAttributes(this.#undo, {
            "aria-label": texts.undoDecision,
            "aria-keyshortcuts": "Control+Z",
            "title": `${texts.undoDecision} (${texts.controlKey}+Z)`,
        });
        setAttributes(this.#close, { "aria-label": texts.hideDecision, "title": texts.hideDecision });
        return this.#decision && this.#element;
    }
}
