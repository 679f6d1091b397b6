// Shows the cards as a list, in the margin, or as a list with a sheet, and keeps them in place while the page changes.

import { activeElement } from "../../internal/focus.js";
import type { Unsubscribe } from "../../stores/store.js";
import { h } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Card } from "./card.js";
import { dock, isDocked, uncover } from "./dock.js";
import { positionOf } from "./items.js";
import { Margin } from "./margin.js";
import { adaptersOf, type Places } from "./places.js";
import { Sheet } from "./sheet.js";
import type { Toolbar } from "./toolbar.js";
import type { ThreadsProperties } from "./types.js";
import { elementAt, extentOf, isBeside } from "./viewport.js";

/* Cards scroll with the page, so they need to be placed only now and then. */
const SCROLL_MILLIS = 100;
/* Typing rarely moves words to another line without also resizing the editor. */
const EDIT_MILLIS = 1000;

interface Actions {
    go(card: Card): void;
    step(by: number): void;
    deselect(): void;
}

/** Scrolls the nearest element around a card that has a scroll bar, unless that would also move what the user is working in. */
function scrollAlone(card: Element, working: readonly Element[]): void {
    for (let box = card.parentElement; box && !working.some((each) => box!.contains(each)); box = box.parentElement) {
        const inner = card.getBoundingClientRect();
        const outer = box.getBoundingClientRect();
        box.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
    }
}

export class Layout {
    readonly list = h("div", "thread-list");
    inMargin = false;
    readonly #margin: Margin;
    readonly #sheet: Sheet;
    #cards: readonly Card[] = [];
    #current: Card | undefined;
    #texts!: Messages;
    /* Whether the selected card belongs into the sheet. */
    #isNarrow = false;
    /* The sheet stays closed while the user types in the page, also into the words of a thread or as a suggestion. */
    #isTyping = false;
    #sizes: ResizeObserver | undefined;
    readonly #timers = new Map<number, ReturnType<typeof setTimeout>>();

    constructor(
        private readonly host: HTMLElement & ThreadsProperties,
        private readonly toolbar: Toolbar,
        private readonly places: Places,
        private readonly actions: Actions,
    ) {
        this.#margin = new Margin(this.list, toolbar.element, places, actions.go);
        this.#sheet = new Sheet(this.list, toolbar, actions.step, actions.deselect);
    }

    get overflow(): HTMLElement {
        return this.#margin.overflow;
    }

    /** Whether the sheet is closed although a card is selected. */
    get isDismissed(): boolean {
        return this.#isNarrow && this.#isTyping;
    }

    watch(): Unsubscribe {
        const { host, places } = this;
        const stopped = new AbortController();
        const on = (target: EventTarget | null | undefined, type: string, listener: (event: Event) => unknown) =>
            target?.addEventListener(type, listener, { signal: stopped.signal, capture: true });
        const root = host.getRootNode();
        const inPage = ({ target }: Event) =>
            !host.contains(target as Node) && places.roots.some((each) => each.contains(target as Node));
        const soon = () => this.#placeAfter(SCROLL_MILLIS);
        // Scrolling does not leave a shadow tree.
        [root, window].forEach((each) =>
            on(each, "scroll", () => (this.inMargin || (this.#isNarrow && !this.#sheet.isOpen)) && soon()),
        );
        on(window, "resize", soon);
        on(globalThis.visualViewport, "resize", () => this.#place(true));
        on(globalThis.visualViewport, "scroll", () => this.#sheet.isOpen && this.#place());
        on(root, "beforeinput", (event) => inPage(event) && this.dismiss());
        on(root, "keydown", (event) => (event as KeyboardEvent).key === "Escape" && inPage(event) && this.dismiss());
        on(
            root,
            "keyup",
            (event) =>
                isDocked(this.toolbar.element) &&
                inPage(event) &&
                uncover(this.toolbar.element, event.target as HTMLElement),
        );
        let pressed: EventTarget | null;
        on(root, "pointerdown", ({ target }) => (pressed = target));
        on(root, "click", (event) => {
            if (inPage(event)) {
                this.#isTyping = false;
                soon();
            } else if (
                (this.inMargin || this.#sheet.isOpen) &&
                event.target === pressed &&
                (pressed as Node).contains(this.list)
            ) {
                // This is the background of the page or of the margin.
                this.actions.deselect();
            }
        });
        // The DOMs of unit tests have no layout.
        const sizes = (this.#sizes = globalThis.ResizeObserver && new ResizeObserver(() => this.#placeAfter(0, true)));
        [this.list, this.#current?.element, ...places.roots].forEach((element) => element && sizes?.observe(element));
        return () => {
            stopped.abort();
            sizes?.disconnect();
            this.#timers.forEach((timer) => clearTimeout(timer));
            this.#timers.clear();
            if (!host.isConnected) {
                this.#sheet.show(undefined, [-1, 0], this.#texts);
            }
        };
    }

    /** Closes the sheet until the user chooses a thread again. Returns whether it was open. */
    dismiss(): boolean {
        const wasOpen = this.#sheet.isOpen;
        this.#isTyping = true;
        if (wasOpen) {
            this.#place();
        }
        return wasOpen;
    }

    /** Call it when an edit may have moved words. */
    placeLater(): void {
        if (this.inMargin) {
            this.#placeAfter(EDIT_MILLIS);
        }
    }

    /** Call it when a card has other contents without an update of the list. The size of the selected one is observed. */
    cardChanged(card: Card): void {
        if (this.inMargin && card !== this.#current) {
            this.#placeAfter(SCROLL_MILLIS);
        }
    }

    #placeAfter(millis: number, isResized = false): void {
        if (this.host.layout === "margin" && !this.#timers.has(millis)) {
            this.#timers.set(
                millis,
                setTimeout(() => {
                    this.#timers.delete(millis);
                    this.#place(isResized && this.#current?.element.matches(":focus-within") === true);
                }, millis),
            );
        }
    }

    /** Call it when the list has these cards. */
    show(cards: readonly Card[], current: Card | undefined, texts: Messages): void {
        const previous = this.#current;
        const hasMoved =
            current !== previous ||
            cards.length !== this.#cards.length ||
            cards.some((card, i) => card !== this.#cards[i]);
        this.#cards = cards;
        this.#current = current;
        this.#texts = texts;
        if (previous && previous !== current) {
            this.#sizes?.unobserve(previous.element);
        }
        if (current && current !== previous) {
            this.#sizes?.observe(current.element);
        }
        if (hasMoved || !this.inMargin || this.host.layout !== "margin" || this.host.matches(":focus-within")) {
            this.#place();
        } else {
            this.#placeAfter(SCROLL_MILLIS);
        }
        const { roots } = this.places;
        if (current && current !== previous && roots.length > 0 && !this.inMargin && !this.#isNarrow) {
            scrollAlone(current.element, roots);
        }
    }

    /** @param reveals whether the words of the sheet must become visible even if it was open */
    #place(reveals = false): void {
        const { host, places, list } = this;
        const cards = this.#cards;
        const current = this.#current;
        const roots = host.layout === "margin" ? places.roots.filter((root) => root.getClientRects().length > 0) : [];
        const wasInMargin = this.inMargin;
        this.inMargin = roots.length > 0 && isBeside(host, roots[0]);
        this.#isNarrow = roots.length > 0 && !this.inMargin && !host.target && host.getClientRects().length > 0;
        list.classList.toggle("thalweg-margin", this.inMargin);
        const isOther = this.#sheet.show(
            this.#isNarrow && !this.#isTyping ? current : undefined,
            [cards.indexOf(current!), cards.length],
            this.#texts,
        );
        this.toolbar.element.classList.toggle("thalweg-narrow", this.#isNarrow);
        dock(this.toolbar.element, host, this.#isNarrow && !this.#sheet.isOpen ? roots : []);
        if (this.#sheet.isOpen && (isOther || reveals)) {
            this.#sheet.reveal(places.spotOf(current!.item));
        }
        if (this.inMargin && places.isBehind) {
            // The words have no places at present, so the cards keep theirs.
            this.#placeAfter(SCROLL_MILLIS);
        } else if (this.inMargin) {
            this.#margin.layOut(cards, current, this.#texts);
        } else if (wasInMargin) {
            this.#margin.clear();
        }
    }

    /** Returns the index of the first card after the caret, or else of the first one in the window. */
    startIndex(): number {
        const { places } = this;
        const editor = places.editorAround(activeElement(this.host.ownerDocument));
        const caret = adaptersOf(editor)[0]?.selection();
        if (!caret) {
            return Math.max(
                0,
                this.#isNarrow
                    ? this.#cards.findIndex(({ item }) => (extentOf(places.spotOf(item))?.bottom ?? 0) > 0)
                    : this.#cards.indexOf(this.#margin.first!),
            );
        }
        return Math.max(
            0,
            this.#cards.findIndex(({ item }) => {
                const element = places.elementOf(item);
                return element === editor
                    ? positionOf(item)! >= caret.from
                    : element && editor!.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING;
            }),
        );
    }

    /**
     * Scrolls to the selected card and to its words or control.
     *
     * @param part what must be visible of a card that is too tall
     */
    reveal(part?: Element): void {
        const current = this.#current;
        if (!current) {
            return;
        }
        this.#isTyping = false;
        if (this.inMargin) {
            this.#margin.reveal(current);
        }
        this.#place(true);
        if (!this.inMargin && !this.#isNarrow && !part) {
            const place = this.places.placeOf(current.item);
            if (place && isBeside(this.host, this.places.elementOf(current.item))) {
                elementAt(place).scrollIntoView({ block: "nearest" });
            }
            part = current.element;
        }
        part?.scrollIntoView?.({ block: "nearest" });
    }
}
