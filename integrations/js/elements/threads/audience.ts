// Who will read a draft. Only the user's choice makes an internal one public.

import type { Comments } from "../../comments/index.js";
import { isWithdrawn } from "../../comments/shared.js";
import { randomId } from "../../internal/hash.js";
import { h, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { hasWords, type Draft } from "./drafts.js";
import { forAudience } from "./subjects.js";

export const audienceName = (internal: boolean, texts: Messages): string =>
    internal ? texts.internalThread : texts.sharedThread;

/** Gives a draft an audience, if the user can write for that. */
export function setAudience(draft: Draft, internal: boolean, sources: readonly Comments[]): void {
    const all = draft.choices ?? [draft.subject];
    const choices = all.map((each) => forAudience([each], internal, sources)[0]);
    const subject = choices[all.indexOf(draft.subject)];
    Object.assign(
        draft,
        subject && {
            subject,
            choices: draft.choices && choices.filter(Boolean),
            hasAudience: true,
            needsAudience: false,
            error: undefined,
        },
    );
}

/** Lets a new thread that cannot begin as an internal one wait for that, or for the user's choice. */
export function followAvailability(draft: Draft, lacksInternal: boolean, sources: readonly Comments[]): void {
    if (draft.needsAudience) {
        setAudience(draft, true, sources);
    }
    if (draft.choices && !draft.hasAudience && !hasWords(draft)) {
        draft.needsAudience = lacksInternal && !draft.subject.comments.internal;
    }
}

/** Names the audience above a box, or lets the user choose it. */
export class AudienceControl {
    readonly #element = h("div", "audience");
    readonly #fixed = h("span");
    readonly #name = randomId();
    readonly #options = [true, false].map((internal) => {
        // The buttons belong to no form around the element, which would submit and reset them.
        const input = h("input", "", { type: "radio", name: this.#name, form: "" });
        input.addEventListener("change", () => this.choose(internal));
        return { internal, input, label: h("label", "", {}, input, h("span")) };
    });

    constructor(private readonly choose: (internal: boolean) => void) {}

    /** @param isInShared whether the box is in a card that everyone sees */
    show(
        { subject, choices, commentId, needsAudience }: Draft,
        sources: readonly Comments[],
        isInShared: boolean,
        texts: Messages,
    ): HTMLElement {
        const { comments } = subject;
        for (const { internal, input, label } of this.#options) {
            Object.assign(input, {
                checked: !needsAudience && internal === comments.internal,
                disabled: forAudience([subject], internal, sources).length === 0,
            });
            setText(label.lastElementChild!, audienceName(internal, texts));
        }
        // The buttons stay after a choice, because one of them has the focus.
        const isChoice =
            (choices !== undefined || (isInShared && !commentId)) &&
            !isWithdrawn(comments) &&
            this.#options.some(({ input }) => input.isConnected || (!input.checked && !input.disabled));
        setText(this.#fixed, needsAudience ? "" : audienceName(comments.internal, texts));
        setAttributes(this.#element, {
            "role": isChoice && "radiogroup",
            "aria-label": isChoice && texts.threadAudience,
        });
        setChildren(this.#element, isChoice ? this.#options.map(({ label }) => label) : [this.#fixed]);
        return this.#element;
    }
}
