// Links the list to the editor and the form: selections in both directions, the button at selected words, and the margin.

import { adapterListeners, editedBy } from "../../internal/adapters.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { h, iconButton, setAttributes } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Card } from "./card.js";
import { ADD } from "./icons.js";
import { hasId, type Item } from "./items.js";
import { isBeside, placeCards } from "./margin.js";
import { showBelow } from "./picker.js";
import { boundAt, type Places } from "./places.js";
import type { Subject } from "./subjects.js";
import type { ThreadsProperties } from "./types.js";

const HIGHLIGHT = "thalweg-selected";
const SELECTED = "data-thalweg-selected";
/* Typing rarely moves words to another line, so it does not measure all of them for each key. */
const PLACE_DELAY_MILLIS = 200;

interface Actions {
    /** Returns the items that are not resolved. */
    open(): readonly Item[];
    select(item: Item | undefined): void;
    start(): void;
}

/** Scrolls the nearest element around a card that has a scroll bar, unless that would also move what the user is working in. */
function scrollAlone(card: Element, working: readonly (Element | undefined)[]): void {
    for (let box = card.parentElement; box && !working.some((each) => each && box!.contains(each)); box = box.parentElement) {
        const [inner, outer] = [card.getBoundingClientRect(), box.getBoundingClientRect()];
        box.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
    }
}

export class PageLink {
    readonly list = h("div", "thread-list");
    /** The button at selected words. Keyboards and screen readers have the one in the toolbar. */
    readonly bubble = h("div", "bubble", { "popover": "manual", "aria-hidden": "true" }, iconButton(ADD, "", () => this.actions.start()));
    #cards: readonly Card[] = [];
    #current: Card | undefined;
    #marked: Range | Element | undefined;
    #visited: Element | undefined;
    #isChosen = false;
    #idsAtSelection = "";
    #inMargin = false;
    #dragging = false;
    #frame = 0;
    #timer: ReturnType<typeof setTimeout> | undefined;

    constructor(private readonly host: HTMLElement & ThreadsProperties & { update(): void }, private readonly places: Places, private readonly actions: Actions) {
        this.bubble.addEventListener("mousedown", (event) => event.preventDefault());
    }

    watch(): Unsubscribe {
        const { host, places } = this;
        const stopped = new AbortController();
        const options = { signal: stopped.signal, capture: true };
        const root = host.getRootNode();
        ["pointerdown", "pointerup", "pointercancel", "focusin", "focusout", "input", "keyup"].forEach((type) => root.addEventListener(type, (event) => this.#follow(event), options));
        root.addEventListener("keydown", (event) => this.#shortcut(event as KeyboardEvent), options);
        root.addEventListener("scroll", ({ target }) => this.#refreshSoon(!(target as Node).contains(host)), options);
        addEventListener("resize", () => this.#refreshSoon(true), options);
        // The DOMs of unit tests have no layout.
        const sizes = globalThis.ResizeObserver && new ResizeObserver(() => this.#refreshSoon(true));
        [this.list, places.editor, places.form].forEach((element) => element && sizes?.observe(element));
        const controlsChanged = () => (places.forget(), host.update());
        const rows = new MutationObserver((records) =>
            records.some(({ addedNodes }) => [...addedNodes].some((node) => editedBy.has(node as Element))) && controlsChanged());
        if (places.form) {
            rows.observe(places.form, { childList: true, subtree: true });
        }
        let [adapter] = places.adapters;
        const changed = (element: Element) => {
            if (element === places.editor) {
                if (adapter !== places.adapters[0]) {
                    [adapter] = places.adapters;
                    sizes?.observe(element);
                    host.update();
                }
                this.#refreshSoon(true);
            } else if (places.form?.contains(element)) {
                controlsChanged();
            }
        };
        adapterListeners.add(changed);
        return all(() => stopped.abort(), () => sizes?.disconnect(), () => rows.disconnect(), () => adapterListeners.delete(changed), () => {
            cancelAnimationFrame(this.#frame);
            clearTimeout(this.#timer);
            [this.#frame, this.#timer] = [0, undefined];
            this.#mark(undefined);
        });
    }

    choices(texts: Messages): Subject[] {
        return this.places.choices(this.#visited, this.#isChosen || this.#visited?.matches(":focus-within") === true, texts);
    }

    #follow({ type, target }: Event): void {
        const { places, actions } = this;
        const element = target as Element;
        this.#dragging = type.startsWith("pointer") ? type === "pointerdown" && !this.bubble.contains(element) : this.#dragging;
        this.#refreshSoon(false);
        if (this.host.contains(element) || type === "focusout" || type === "pointercancel") {
            return;
        }
        const inEditor = places.editor?.contains(element);
        const bound = !inEditor && places.form?.contains(element) ? boundAt(element) : undefined;
        if (bound) {
            this.#isChosen = type === "pointerdown" || type === "input" || this.#isChosen && bound === this.#visited;
            this.#visited = bound;
            actions.select(places.itemAt(bound, actions.open()));
        } else if (inEditor || type === "pointerup") {
            this.#visited = undefined;
            if (inEditor && type === "pointerup") {
                // A click selects the thread again, even if the caret was in its words already.
                this.#idsAtSelection = "?";
            }
        }
    }

    #shortcut(event: KeyboardEvent): void {
        const { editor, form } = this.places;
        // With Ctrl and Alt, some keyboards type a character with this key.
        const isPressed = event.altKey && (event.metaKey ? event.code === "KeyM" : event.ctrlKey && event.key === "m");
        if (isPressed && !event.defaultPrevented && [editor, form].some((each) => each?.contains(event.target as Node))) {
            event.preventDefault();
            this.actions.start();
        }
    }

    #refreshSoon(mayHaveMoved: boolean): void {
        this.#frame ||= requestAnimationFrame(() => {
            this.#frame = 0;
            this.#followEditor();
            this.#mark(this.#current && this.places.placeOf(this.#current.item));
        });
        if (mayHaveMoved && this.host.layout === "margin") {
            this.#timer ??= setTimeout(() => {
                this.#timer = undefined;
                this.#place();
            }, PLACE_DELAY_MILLIS);
        }
    }

    #followEditor(): void {
        const { adapters, editor, ofEditor } = this.places;
        const isFocused = editor?.matches(":focus-within");
        const ids = adapters.flatMap((adapter) => adapter.ids());
        // Without the focus, only the edits of other users change what is at the selection.
        if (isFocused && ids.join() !== this.#idsAtSelection) {
            this.actions.select(this.actions.open().find((item) => hasId(item, ids[0])));
        }
        this.#idsAtSelection = ids.join();
        const words = isFocused && !this.#dragging && !this.host.target && ofEditor?.canComment ? adapters[0]!.selection() : undefined;
        const range = words && adapters[0]!.domRange(words);
        const line = range && [...range.getClientRects()].at(-1);
        if (line) {
            const end = getComputedStyle(editor!).direction === "rtl" ? line.left : line.right;
            showBelow(this.bubble, new DOMRect(end, line.top, 0, line.height));
        } else if (this.bubble.isConnected) {
            this.bubble.togglePopover?.(false);
        }
    }

    /* A highlight of CSS changes no element of the editor, so it cannot disturb a composition. */
    #mark(place: Range | Element | undefined): void {
        const [previous, highlights] = [this.#marked, globalThis.CSS?.highlights];
        if (place === previous) {
            return;
        }
        this.#marked = place;
        if (previous instanceof Range) {
            highlights?.get(HIGHLIGHT)?.delete(previous);
        } else {
            previous?.removeAttribute(SELECTED);
        }
        if (place instanceof Range) {
            highlights?.set(HIGHLIGHT, (highlights.get(HIGHLIGHT) ?? new Highlight()).add(place));
        } else {
            place?.setAttribute(SELECTED, "");
        }
    }

    /** Call it when the list has these cards. */
    show(cards: readonly Card[], current: Card | undefined, texts: Messages): void {
        const hasMoved = current !== this.#current || cards.length !== this.#cards.length || cards.some((card, i) => card !== this.#cards[i]);
        const { editor, form } = this.places;
        setAttributes(this.bubble.firstElementChild!, { "title": texts.addComment, "aria-label": false, "tabindex": "-1" });
        if (current && current !== this.#current && (editor ?? form) && !this.#inMargin) {
            scrollAlone(current.element, [editor, form]);
        }
        [this.#cards, this.#current] = [cards, current];
        if (hasMoved || this.host.layout !== "margin" || this.host.matches(":focus-within")) {
            this.#place();
        }
        this.#refreshSoon(true);
    }

    #place(): void {
        const { host, places, list } = this;
        const wasInMargin = this.#inMargin;
        this.#inMargin = host.layout === "margin" && isBeside(host, places.editor ?? places.form);
        list.classList.toggle("thalweg-margin", this.#inMargin);
        if (this.#inMargin || wasInMargin) {
            placeCards(list, this.#cards.map(({ element, item }) => ({ card: element, place: this.#inMargin ? places.placeOf(item) : undefined })),
                this.#cards.indexOf(this.#current!));
        }
    }

    /** Scrolls to the words or the control of the selected card, as far as the card stays visible. */
    reveal(): void {
        const current = this.#current;
        const place = current && this.places.placeOf(current.item);
        const node = place instanceof Range ? place.startContainer : place;
        if (node && isBeside(this.host, this.places.elementOf(current!.item))) {
            (node instanceof Element ? node : node.parentElement)?.scrollIntoView({ block: "nearest" });
        }
        current?.element.scrollIntoView?.({ block: "nearest" });
    }
}
