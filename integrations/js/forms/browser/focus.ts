// Tells whether the user has left a control, or the page has only moved it or lost the focus itself.

import { activeElement, isActive, refocus } from "../../internal/focus.js";

const EXPANDED = '[aria-expanded="true"], [role="combobox"][aria-expanded="true"] *';
const SEGMENT = '[role="spinbutton"]:not(input)';

/** Returns the event whose listeners are running. */
export const currentEvent = (): Event | undefined => globalThis.document?.defaultView?.event;

/** Whether the running code handles a key, a click or a submission of this user. */
export function isUserEvent(): boolean {
    const event = currentEvent();
    return event !== undefined && ("view" in event || event.type === "submit");
}

/** Returns the group of segments, such as day, month and year, if an element is one of them or selects them all. */
export function segmentsOf(element: HTMLElement | null | undefined): HTMLElement | undefined {
    const isSegment = element?.matches?.(SEGMENT) || (element?.isContentEditable && element.querySelector(SEGMENT));
    return isSegment ? (element!.closest<HTMLElement>('[role="group"]') ?? element!) : undefined;
}

function moves({ addedNodes, removedNodes }: MutationRecord, element: Element): boolean {
    return [...addedNodes, ...removedNodes].some((node) => node.contains(element));
}

/** The stay of the user in one control, or in one group of segments. */
export class Visit {
    readonly #observer = new MutationObserver((records) => this.#check(records));
    readonly #ended = new AbortController();
    readonly #isInside: (other: HTMLElement | null | undefined) => boolean;
    /** Whether the control showed a popup, such as a list of suggestions, when the latest key was pressed. */
    expanded = false;
    /** The control, or its group. */
    readonly area: HTMLElement;

    /**
     * @param left is called once, when the user has left the control, with the element that gets the focus
     * @param groupOf is {@link segmentsOf} for the control of a component
     */
    constructor(
        readonly element: HTMLElement,
        private readonly left: (next?: HTMLElement) => void,
        groupOf?: typeof segmentsOf,
    ) {
        this.area = groupOf?.(element) ?? element;
        this.#isInside = (other) => groupOf?.(other) === this.area;
        // Some browsers take the focus from a moved element without an event.
        this.#observer.observe(element.getRootNode(), { subtree: true, childList: true });
        // The control's own listener may close the popup.
        element.addEventListener("keydown", () => (this.expanded = element.matches(EXPANDED)), {
            ...this.signalled,
            capture: true,
        });
        this.area.addEventListener(
            "focusout",
            ({ relatedTarget, isTrusted }) => {
                if (this.#isInside(relatedTarget as HTMLElement | null)) {
                    return;
                }
                if (relatedTarget || !isTrusted) {
                    this.#leave((relatedTarget as HTMLElement | null) ?? undefined);
                } else {
                    // If a script is moving the element, it has finished by then.
                    queueMicrotask(() => this.#check(this.#observer.takeRecords(), true));
                }
            },
            this.signalled,
        );
    }

    /** The options for listeners that end with the visit. */
    get signalled(): AddEventListenerOptions {
        return { signal: this.#ended.signal };
    }

    #check(records: readonly MutationRecord[], blurred = false): void {
        const { element } = this;
        // The element stays active while the user is in another window.
        if (this.#ended.signal.aborted || isActive(element) || this.#isInside(activeElement(element.ownerDocument))) {
            return;
        }
        if (!element.isConnected) {
            // A framework may be about to end the binding, and to bind the field elsewhere.
            setTimeout(() => refocus(element) || this.#leave());
        } else if (records.some((record) => moves(record, element)) ? !refocus(element) : blurred) {
            this.#leave();
        }
    }

    #leave(next?: HTMLElement): void {
        if (!this.#ended.signal.aborted) {
            this.end();
            this.left(next);
        }
    }

    end(): void {
        this.#observer.disconnect();
        this.#ended.abort();
    }
}
