// The control in which the user writes one draft. It is no form, because it can be inside one.

import type { Comments } from "../../comments/index.js";
import { atSigns } from "../../comments/mentions.js";
import { button, h, isComposing, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { CommonProperties, Person } from "../types.js";
import { AudienceControl, audienceName } from "./audience.js";
import { hasWords, type Draft } from "./drafts.js";
import { Picker } from "./picker.js";
import type { FindUsers } from "./types.js";

/* Up to two words. */
const QUERY = /^(?:\S{1,40}(?: \S{0,40})?)?$/;
const MAX_LOOKUPS = 10;

/* The keyboard of a touch screen has no Shift+Enter. */
const isTouch = () => globalThis.matchMedia?.("(pointer: coarse)").matches;

export interface ComposerOptions extends CommonProperties {
    readonly users: FindUsers;
    choose(internal: boolean): void;
    send(): void;
    cancel(): void;
}

export class Composer {
    readonly element = h("div", "composer");
    readonly input = h("textarea", "input", {
        "rows": "2",
        "dir": "auto",
        "aria-autocomplete": "list",
        "enterkeyhint": isTouch() ? "enter" : "send",
    });
    readonly #audience = new AudienceControl((internal) => this.options.choose(internal));
    readonly #field = h("div", "", {}, this.input);
    readonly #error = h("div", "error", { role: "alert" });
    readonly #cancel = button("", () => this.options.cancel(), "quiet");
    readonly #submit = button("", () => this.#send(), "primary");
    /* In this order, Tab and Enter send the comment. */
    readonly #actions = h("div", "actions", {}, this.#submit, this.#cancel);
    readonly #picker: Picker;
    /* All results of searches. A name that the user has typed in full mentions its user, too. */
    readonly #seen = new Map<string, Person>();

    constructor(
        private readonly draft: Draft,
        private readonly options: ComposerOptions,
    ) {
        const { input } = this;
        this.#picker = new Picker(input, {
            users: this.#find,
            avatarOf: options.avatarOf,
            rect: () => undefined,
            pick: (user) => this.#mention(user),
        });
        // With a default value, the reset of a form around the element keeps the words.
        input.value = input.defaultValue = draft.body;
        input.setSelectionRange(input.value.length, input.value.length);
        input.addEventListener("blur", () => (input.defaultValue = input.value));
        input.addEventListener("input", (event) => this.#typed(event as InputEvent));
        input.addEventListener("keydown", (event) => this.#pressed(event));
        input.addEventListener("click", () => this.#picker.close());
        // The click must not select this card if the comment has started another thread.
        this.#submit.addEventListener("click", (event) => event.preventDefault());
        // After a click on an audience, the user goes on typing. The arrow keys also cause clicks, but without a count.
        this.element.addEventListener(
            "click",
            ({ target, detail }) => detail > 0 && (target as Element).matches("[type=radio]") && input.focus(),
        );
    }

    /** @param sources are missing for a user without internal threads, who needs no audience */
    show(
        texts: Messages,
        label: string,
        action: string,
        sources: readonly Comments[] | undefined,
        isInShared: boolean,
    ): HTMLElement {
        const {
            needsAudience,
            isFollowUp,
            subject: { comments },
        } = this.draft;
        const audience = sources && !needsAudience && audienceName(comments.internal, texts);
        setAttributes(this.element, { "data-internal": comments.internal, "data-follow-up": isFollowUp });
        setAttributes(this.input, {
            "aria-label": label,
            "aria-description": audience,
            "placeholder": texts.commentPlaceholder,
        });
        setText(this.#cancel, texts.cancel);
        setText(this.#submit, audience ? `${action} · ${audience}` : action);
        setText(this.#error, this.draft.error ?? "");
        this.#submit.disabled = !hasWords(this.draft);
        setChildren(this.element, [
            sources && this.#audience.show(this.draft, sources, isInShared, texts),
            this.#field,
            this.draft.error !== undefined && this.#error,
            this.#actions,
        ]);
        return this.element;
    }

    readonly #find = async (query: string, signal: AbortSignal): Promise<Person[]> => {
        // The ids of a database are often numbers.
        const found = (await this.options.users(query, signal)).map((user) => ({ ...user, id: String(user.id) }));
        found.forEach((user) => this.#seen.set(user.id, user));
        return found;
    };

    /* Returns the unfinished name before the caret. */
    #query(): string | undefined {
        const before = this.input.value.slice(0, this.input.selectionEnd);
        const sign = atSigns(before, this.draft.mentions).at(-1);
        const query = sign?.name === "" ? before.slice(sign.index + 1) : undefined;
        return query !== undefined && QUERY.test(query) ? query : undefined;
    }

    #typed(event?: InputEvent): void {
        const body = (this.draft.body = this.input.value);
        this.#submit.disabled = !hasWords(this.draft);
        const query = this.#query();
        if (query === undefined) {
            this.#picker.close();
        } else {
            void this.#picker.search(query);
        }
        if (event?.inputType === "insertFromPaste" || (/@./.test(event?.data ?? "") && !event?.isComposing)) {
            for (const { index } of atSigns(body, this.draft.mentions)
                .filter(({ name }) => name === "")
                .slice(0, MAX_LOOKUPS)) {
                // If the search fails, the pasted name stays plain text.
                this.#find(/^[\p{L}\p{N}]*/u.exec(body.slice(index + 1))![0], new AbortController().signal).catch(
                    () => {},
                );
            }
        }
    }

    #mention(user: Person): void {
        const { input, draft } = this;
        const query = this.#query();
        if (query !== undefined) {
            const words = `@${user.name} `;
            input.setSelectionRange(input.selectionEnd - query.length - 1, input.selectionEnd);
            // A namesake who was chosen by mistake and deleted must not be notified.
            draft.mentions = [...draft.mentions.filter(({ name }) => input.value.includes(`@${name}`)), user];
            // Only this command keeps the browser's undo history.
            if (!document.execCommand("insertText", false, words)) {
                input.setRangeText(words, input.selectionStart, input.selectionEnd, "end");
                this.#typed();
            }
        }
    }

    #pressed(event: KeyboardEvent): void {
        if (this.#picker.handle(event) || isComposing(event)) {
            return;
        }
        if (event.key === "Enter" && (event.ctrlKey || event.metaKey || (!event.shiftKey && !isTouch()))) {
            event.preventDefault();
            this.#send();
        } else if (event.key === "Escape") {
            event.preventDefault();
            event.stopPropagation();
            // One key must not discard words.
            this.#cancel[hasWords(this.draft) ? "focus" : "click"]();
        } else if (/^(?:Arrow|Home|End)/.test(event.key)) {
            this.#picker.close();
        }
    }

    #send(): void {
        const { draft } = this;
        if (hasWords(draft)) {
            const seen = [...this.#seen.values()];
            const typed = seen.filter(
                ({ name }) =>
                    draft.body.includes(`@${name}`) &&
                    [...seen, ...draft.mentions].filter((each) => each.name === name).length === 1,
            );
            draft.mentions = [...draft.mentions, ...typed];
            this.#picker.close();
            this.options.send();
        }
    }
}
