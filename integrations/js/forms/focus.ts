// Tells whether the user has left a control, or the page has only moved it or lost the focus itself.

import { isActive, refocus } from "../internal/focus.js";

const EXPANDED = '[aria-expanded="true"], [role="combobox"][aria-expanded="true"] *';

function moves({ addedNodes, removedNodes }: MutationRecord, element: Element): boolean {
    return [...addedNodes, ...removedNodes].some((node) => node.contains(element));
}

/** The stay of the user in one control. */
export class Visit {
    readonly #observer = new MutationObserver((records) => this.#check(records));
    readonly #ended = new AbortController();
    /** Whether the control showed a popup, such as a list of suggestions, when the latest key was pressed. */
    expanded = false;

    /** @param left is called once, when the user has left the control */
    constructor(readonly element: HTMLElement, private readonly left: () => void) {
        // Some browsers take the focus from a moved element without an event.
        this.#observer.observe(element.getRootNode(), { subtree: true, childList: true });
        // The control's own listener may close the popup.
        element.addEventListener("keydown", () => (this.expanded = element.matches(EXPANDED)), { ...this.signalled, capture: true });
        element.addEventListener("focusout", ({ relatedTarget, isTrusted }) => {
            if (relatedTarget || !isTrusted) {
                this.#leave();
            } else {
                // If a script is moving the element, it has finished by then.
                queueMicrotask(() => this.#check(this.#observer.takeRecords(), true));
            }
        }, this.signalled);
    }

    /** The options for listeners that end with the visit. */
    get signalled(): AddEventListenerOptions {
        return { signal: this.#ended.signal };
    }

    #check(records: readonly MutationRecord[], blurred = false): void {
        const { element } = this;
        // The element stays active while the user is in another window.
        if (this.#ended.signal.aborted || isActive(element)) {
            return;
        }
        if (!element.isConnected) {
            // A framework may be about to end the binding, and to bind the field elsewhere.
            setTimeout(() => refocus(element) || this.#leave());
        } else if (records.some((record) => moves(record, element)) ? !refocus(element) : blurred) {
            this.#leave();
        }
    }

    #leave(): void {
        if (!this.#ended.signal.aborted) {
            this.end();
            this.left();
        }
    }

    end(): void {
        this.#observer.disconnect();
        this.#ended.abort();
    }
}
