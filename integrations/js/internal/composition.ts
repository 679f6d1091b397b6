// Follows an input method. A remote edit to the text that it is composing would end the composition and leave its draft behind.

import type { CollaborativeText } from "../thalweg-local.js";

/* Keyboards on Android compose every word, and a service document receives nothing during a hold. */
const MAX_HOLD_MILLIS = 5000;
/** Editors read the composed text from the page shortly after the event. */
export const COMPOSITION_END_MILLIS = 50;

/** Holds back the remote edits of a text while the user of one editor composes a word. */
export class Composition {
    #release: (() => void) | undefined;
    #timer: ReturnType<typeof setTimeout> | undefined;
    #active = false;
    /* Whether the present composition has made an edit. */
    #edited = false;

    /**
     * @param listen adds a listener to the editor
     * @param showDelayed shows the changes that the editor has delayed for a draft
     */
    constructor(
        private readonly text: CollaborativeText,
        listen: (event: string, listener: () => void) => void,
        private readonly showDelayed: () => void,
    ) {
        listen("compositionstart", () => {
            this.#edited = false;
            this.#setActive(true);
        });
        listen("compositionupdate", () => this.#setActive(true));
        listen("compositionend", () => this.#setActive(false));
        listen("focusout", () => this.#setActive(false));
    }

    get active(): boolean {
        return this.#active;
    }

    /** Whether the page has an unfinished word. Keyboards on Android also compose a word that the caret only rests in. */
    get hasDraft(): boolean {
        return this.#active && this.#edited;
    }

    /** Whether the user's next edit changes a draft. The last one follows the end of the composition. */
    get changesDraft(): boolean {
        return this.#edited && (this.#active || this.#release !== undefined);
    }

    /** Notes an edit of the user. */
    edited(): void {
        this.#edited = this.#active;
    }

    /** Notes an undo or a redo, after which no draft is left. */
    reverted(): void {
        this.#edited = false;
    }

    #setActive(active: boolean): void {
        if (active ? !this.#active || !this.#release : this.#active) {
            this.#release ??= this.text.holdRemote();
            clearTimeout(this.#timer);
            this.#timer = setTimeout(() => this.endHold(), active ? MAX_HOLD_MILLIS : COMPOSITION_END_MILLIS);
        }
        this.#active = active;
    }

    endHold(): void {
        const release = this.#release;
        this.#release = undefined;
        clearTimeout(this.#timer);
        try {
            if (!this.hasDraft) {
                this.showDelayed();
            }
        } finally {
            release?.();
        }
    }
}
