// The list box that offers users after an at sign. The focus stays in the text.

import { elementId } from "../../internal/hash.js";
import { avatar } from "../avatar.js";
import { h, isComposing, setAttributes, showBelow } from "../dom.js";
import { languageOf, messagesFor } from "../messages/index.js";
import type { CommonProperties, Person } from "../types.js";
import type { FindUsers } from "./types.js";

const MAX_OPTIONS = 8;

export interface PickerOptions extends CommonProperties {
    readonly users: FindUsers;
    /** Returns what the box appears below. */
    rect(): DOMRect | null | undefined;
    pick(user: Person): void;
}

export class Picker {
    readonly #box = h("div", "picker", { popover: "manual" });
    readonly #id = elementId();
    #search: AbortController | undefined;
    #query: string | undefined;
    /* Undefined during a search, when the box may still show the previous results. */
    #found: readonly Person[] | undefined;
    #index = 0;
    /* Whether the user has pressed Enter during the search. That picks its result if there is only one. */
    #confirmed = false;

    constructor(
        private readonly input: HTMLElement,
        private readonly options: PickerOptions,
    ) {
        this.#box.addEventListener("mousedown", (event) => event.preventDefault());
    }

    async search(query: string): Promise<void> {
        if (query === this.#query) {
            return;
        }
        this.#search?.abort();
        const { signal } = (this.#search = new AbortController());
        const texts = messagesFor(languageOf(this.input));
        this.#query = query;
        this.#found = undefined;
        this.#confirmed = false;
        this.input.addEventListener("blur", () => this.close(), { signal });
        addEventListener("scroll", () => this.#place(), { signal, capture: true });
        // After a space, the user may be writing on, and only a match opens the box.
        const isName = !query.includes(" ");
        if (isName && !this.#box.isConnected) {
            this.#show([], texts.loading);
        }
        let found = [] as Person[];
        let note = texts.mentionNotFound;
        try {
            found = (await this.options.users(query, signal)).slice(0, MAX_OPTIONS);
        } catch (error) {
            note = texts.mentionFailed;
            if (!signal.aborted) {
                console.warn("Thalweg could not find users to mention:", error);
            }
        }
        if (!signal.aborted) {
            this.#found = found;
            if (this.#confirmed && found.length === 1) {
                this.#pick(found[0]!);
            } else if (found.length > 0 || isName) {
                this.#show(found, found.length > 0 ? texts.mentionList : note);
            } else {
                this.close();
            }
        }
    }

    #show(users: readonly Person[], label: string): void {
        const options = users.map((user, i) => {
            const option = h(
                "div",
                "",
                { role: "option", id: `${this.#id}-${i}` },
                avatar(user, this.options.avatarOf),
                h("bdi", "", {}, user.name),
            );
            option.addEventListener("click", () => this.#pick(user));
            return option;
        });
        this.#box.replaceChildren(
            users.length > 0
                ? h("div", "", { "role": "listbox", "id": this.#id, "aria-label": label }, ...options)
                : h("div", "muted", { role: "status", id: this.#id }, label),
        );
        if (!this.#box.isConnected) {
            this.input.after(this.#box);
        }
        this.#activate(0);
        this.#place();
    }

    #place(): void {
        if (this.#box.isConnected) {
            showBelow(this.#box, this.options.rect() ?? this.input.getBoundingClientRect());
        }
    }

    #activate(index: number): void {
        const options = this.#box.querySelectorAll("[role=option]");
        this.#index = index;
        options.forEach((option, i) => option.setAttribute("aria-selected", String(i === index)));
        setAttributes(this.input, { "aria-controls": this.#id, "aria-activedescendant": options[index]?.id });
    }

    #pick(user: Person): void {
        this.close();
        this.options.pick(user);
    }

    /** Returns whether the box has used a key. */
    handle(event: KeyboardEvent): boolean {
        const { key } = event;
        const found = this.#found;
        if (!this.#box.isConnected || isComposing(event) || event.shiftKey) {
            return false;
        }
        if (found?.length && (key === "ArrowDown" || key === "ArrowUp")) {
            this.#activate((this.#index + (key === "ArrowDown" ? 1 : found.length - 1)) % found.length);
        } else if (found?.length && (key === "Enter" || key === "Tab")) {
            this.#pick(found[this.#index]!);
        } else if (key === "Escape" || (key === "Enter" && found)) {
            this.close();
        } else if (key === "Enter") {
            this.#confirmed = true;
        } else {
            return false;
        }
        // Escape must not also close a dialog.
        event.preventDefault();
        event.stopPropagation();
        return true;
    }

    close(): void {
        this.#search?.abort();
        this.#query = undefined;
        this.#box.remove();
        setAttributes(this.input, { "aria-controls": false, "aria-activedescendant": false });
    }
}
