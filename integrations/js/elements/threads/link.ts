// Links the list to the editors and the form: selections in both directions, shortcuts, and the button at selected words.

import { sharedOf } from "../../comments/shared.js";
import { adapterListeners, editedBy, selectionHiders } from "../../internal/adapters.js";
import { activeElement } from "../../internal/focus.js";
import { suggesters } from "../../internal/suggested.js";
import { addListener, all, same, type Unsubscribe } from "../../stores/store.js";
import { h, iconButton, setAttributes, showBelow } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { ADD } from "./icons.js";
import { hasId, type Item } from "./items.js";
import { adaptersOf, boundAt, type Places } from "./places.js";
import { containerOf, type Subject } from "./subjects.js";
import type { ThreadsProperties } from "./types.js";
import type { Place } from "./viewport.js";

const HIGHLIGHT = "thalweg-selected";
const SELECTED = "data-thalweg-selected";

interface Actions {
    /** Returns the items that are not resolved. */
    open(): readonly Item[];
    select(item: Item | undefined): void;
    start(): void;
    step(by: number): void;
    /** Reports that an editor has changed. */
    edited(): void;
    /** Reports that the user has changed a control of the form. */
    entered(): void;
    /** Reports that an editor has been mounted, or has other plugins. */
    reconfigured(): void;
}

export class PageLink {
    /** The button at selected words. Keyboards and screen readers have the one in the toolbar. */
    readonly bubble = h(
        "div",
        "bubble",
        { "popover": "manual", "aria-hidden": "true" },
        iconButton(ADD, "", () => this.actions.start()),
    );
    #current: Item | undefined;
    #marked: Place | undefined;
    /* The editor, and the control or row, in which the user was last. */
    #editor: HTMLElement | undefined;
    #visited: Element | undefined;
    #isChosen = false;
    #idsAtSelection = "";
    #dragging = false;
    #frame = 0;

    constructor(
        private readonly host: HTMLElement & ThreadsProperties & { update(): void },
        private readonly places: Places,
        private readonly actions: Actions,
    ) {
        this.bubble.addEventListener("mousedown", (event) => event.preventDefault());
    }

    watch(): Unsubscribe {
        const { host, places, actions } = this;
        const stopped = new AbortController();
        const options = { signal: stopped.signal, capture: true };
        const root = host.getRootNode();
        ["pointerdown", "pointerup", "pointercancel", "focusin", "focusout", "input", "keyup"].forEach((type) =>
            root.addEventListener(type, (event) => this.#follow(event), options),
        );
        root.addEventListener("keydown", (event) => this.#shortcut(event as KeyboardEvent), options);
        root.addEventListener("scroll", () => this.#refreshSoon(), options);
        addEventListener("resize", () => this.#refreshSoon(), options);
        // A selection would show what an internal thread is about. Hiding it only for those would show that there is one.
        host.addEventListener(
            "focusin",
            () => {
                const shown = [
                    ...places.sources.map(containerOf).map((each) => sharedOf.get(each) ?? each),
                    ...places.suggestions.map((each) => suggesters.get(each)!.string),
                ];
                selectionHiders.forEach((hide) => hide(shown));
            },
            options,
        );
        places.form?.addEventListener(
            "input",
            ({ target }) => host.contains(target as Node) || actions.entered(),
            options,
        );
        const controlsChanged = () => (places.forget(), host.update());
        const rows = new MutationObserver(
            (records) =>
                records.some(({ addedNodes }) => [...addedNodes].some((node) => editedBy.has(node as Element))) &&
                controlsChanged(),
        );
        if (places.form) {
            rows.observe(places.form, { childList: true, subtree: true });
        }
        const sourcesOf = (editor: Element) => adaptersOf(editor).map(({ source }) => source);
        const known = new Map<Element, object[]>(places.editors.map((editor) => [editor, sourcesOf(editor)]));
        const changed = (element: Element) => {
            if (places.isEditor(element)) {
                actions[same(known.get(element), sourcesOf(element)) ? "edited" : "reconfigured"]();
                this.#refreshSoon();
            } else if (places.form?.contains(element)) {
                controlsChanged();
            }
        };
        return all(
            () => stopped.abort(),
            () => rows.disconnect(),
            addListener(adapterListeners, changed),
            () => {
                cancelAnimationFrame(this.#frame);
                this.#frame = 0;
                this.#mark(undefined);
                places.hideInternal(false);
            },
        );
    }

    choices(texts: Messages): Subject[] {
        const { editors } = this.places;
        return this.places.choices(
            editors.find((each) => each === this.#editor) ?? editors[0],
            this.#visited,
            this.#isChosen || this.#visited?.matches(":focus-within") === true,
            texts,
        );
    }

    #follow({ type, target }: Event): void {
        const { places, actions } = this;
        const element = target as Element;
        this.#dragging = type.startsWith("pointer")
            ? type === "pointerdown" && !this.bubble.contains(element)
            : this.#dragging;
        this.#refreshSoon();
        if (this.host.contains(element) || type === "focusout" || type === "pointercancel") {
            return;
        }
        const editor = places.editorAround(element);
        const bound = !editor && places.form?.contains(element) ? boundAt(element) : undefined;
        this.#editor = editor ?? this.#editor;
        if (bound) {
            this.#isChosen = type === "pointerdown" || type === "input" || (this.#isChosen && bound === this.#visited);
            this.#visited = bound;
            actions.select(places.itemAt(bound, actions.open()));
        } else if (editor || type === "pointerup" || type === "input") {
            // An editor can be in a row, which a new thread can then be about.
            this.#visited = editor && places.form?.contains(editor) ? boundAt(editor) : undefined;
            this.#isChosen = false;
            if (editor && type === "pointerup") {
                // A click selects the thread again, even if the caret was in its words already.
                this.#idsAtSelection = "?";
            }
        }
    }

    #shortcut(event: KeyboardEvent): void {
        const target = event.target as Node;
        // With Ctrl and Alt, some keyboards type a character with these keys.
        const key =
            !event.altKey || event.defaultPrevented
                ? ""
                : event.metaKey
                  ? event.code.replace("Key", "").toLowerCase()
                  : event.ctrlKey
                    ? event.key
                    : "";
        const inPage = key !== "" && this.places.roots.some((each) => each.contains(target));
        if (key === "m" && inPage) {
            event.preventDefault();
            this.actions.start();
        } else if ((key === "j" || key === "k") && (inPage || this.host.contains(target))) {
            event.preventDefault();
            this.actions.step(key === "j" ? 1 : -1);
        }
    }

    #refreshSoon(): void {
        this.#frame ||= requestAnimationFrame(() => {
            this.#frame = 0;
            this.#followEditor();
            this.#mark(this.#current && this.places.placeOf(this.#current));
        });
    }

    #followEditor(): void {
        const { places } = this;
        // Without the focus, only the edits of other users change what is at the selection.
        const editor = places.editorAround(activeElement(this.host.ownerDocument));
        const adapters = adaptersOf(editor ?? this.#editor);
        const ids = adapters.flatMap((adapter) => adapter.ids());
        if (editor && ids.join() !== this.#idsAtSelection) {
            this.actions.select(this.actions.open().find((item) => hasId(item, ids[0])));
        }
        this.#idsAtSelection = ids.join();
        const selected = this.#dragging || this.host.target ? undefined : places.selectionIn(editor);
        const range = selected?.comments.canComment ? adapters[0]!.domRange(selected.words) : undefined;
        const line = range && [...range.getClientRects()].at(-1);
        if (line) {
            const end = getComputedStyle(editor!).direction === "rtl" ? line.left : line.right;
            showBelow(this.bubble, new DOMRect(end, line.top, 0, line.height));
        } else if (this.bubble.isConnected) {
            this.bubble.togglePopover?.(false);
        }
    }

    /** Moves the focus to the words or the control of an item, and leaves the selected one as it is. Returns whether it has. */
    returnTo(item: Item): boolean {
        const hasMoved = this.places.focus(item);
        this.#idsAtSelection = adaptersOf(this.places.elementOf(item))
            .flatMap((adapter) => adapter.ids())
            .join();
        return hasMoved;
    }

    /* A highlight of CSS changes no element of the editor, so it cannot disturb a composition. */
    #mark(place: Place | undefined): void {
        const previous = this.#marked;
        const highlights = globalThis.CSS?.highlights;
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

    /** Call it after each update of the element, with the selected item. */
    show(current: Item | undefined, texts: Messages): void {
        setAttributes(this.bubble.firstElementChild!, {
            "title": texts.addComment,
            "aria-label": false,
            "tabindex": "-1",
        });
        this.#current = current;
        this.#refreshSoon();
    }
}
