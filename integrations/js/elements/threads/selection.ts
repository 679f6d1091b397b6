// Which item is selected: by the user, by the property `selected`, by the page's address, or by a click on a notification.

import type { Messages } from "../messages/index.js";
import { hasId, idOf, type Item } from "./items.js";
import type { Places } from "./places.js";
import { isGone, itemWithId, whyGone } from "./requested.js";
import { threadIn } from "./shown.js";
import type { Toolbar } from "./toolbar.js";
import type { ThreadsProperties } from "./types.js";

type Host = Pick<ThreadsProperties, "selected" | "target"> & { readonly update: () => void };

interface Actions {
    /** Tells the page that the element has changed `selected`. */
    changed(id: string | undefined): void;
    /** Scrolls to the selected item after the next update, unless that has something else to do. */
    reveal(): void;
    notify(notice: string): void;
    /** Like `reveal`, for the notice. */
    revealNotice(): void;
}

export class ItemSelection {
    readonly #element: Host;
    readonly #places: Places;
    readonly #toolbar: Pick<Toolbar, "showsResolved">;
    readonly #actions: Actions;
    /* The key of the selected item, which can also be a draft, and the value of `selected` that it stands for. */
    #key: string | undefined;
    #applied: string | undefined;
    #hasReadAddress = false;
    /* The thread of the notification that the user has clicked, until it is listed. It may belong to another document. */
    #linked: string | undefined;
    /* The key of the item that `selected` has named, and whether its words or its control were in the page when it was revealed. */
    #requested: { readonly key: string; isPlaced: boolean } | undefined;
    /* The value of `selected` that the notice has reported as deleted. */
    #missing: string | undefined;

    constructor(element: Host, places: Places, toolbar: Pick<Toolbar, "showsResolved">, actions: Actions) {
        this.#element = element;
        this.#places = places;
        this.#toolbar = toolbar;
        this.#actions = actions;
    }

    get key(): string | undefined {
        return this.#key;
    }

    /** The key of the selected item, if the page has asked for it. */
    get requested(): string | undefined {
        return this.#requested?.key;
    }

    /** Selects the thread of a notification as soon as it is listed. */
    expect(id: string | undefined): void {
        this.#linked = id;
    }

    /** Applies what the page has asked for to the items of an update. */
    follow(items: readonly Item[], texts: Messages): void {
        this.#selectFromAddress(items);
        this.#applySelected(items);
        this.#reportMissing(texts);
    }

    /* A page can have an element for each of many targets, of which only one has the thread. */
    #selectFromAddress(items: readonly Item[]): void {
        if (!this.#hasReadAddress && this.#places.sources.length + this.#places.suggestions.length > 0) {
            const id = threadIn(location.href);
            this.#hasReadAddress = true;
            this.#element.selected ??= !this.#element.target || items.some((each) => hasId(each, id)) ? id : undefined;
        }
        if (itemWithId(items, this.#linked)) {
            // It may be selected already, but out of view.
            this.#element.selected = this.#linked;
            this.#applied = undefined;
            this.#linked = undefined;
        }
    }

    /* The thread that a link names may arrive later than the property, and its editor later than the thread. */
    #applySelected(items: readonly Item[]): void {
        if (this.#element.selected !== this.#applied) {
            const item = itemWithId(items, this.#element.selected);
            this.#key = item?.key;
            this.#applied = item && this.#element.selected;
            this.#requested = item && { key: item.key, isPlaced: false };
            if (item) {
                this.#toolbar.showsResolved = item.resolved === true;
                this.#actions.reveal();
            }
        }
        const requested = this.#requested;
        if (
            requested?.isPlaced === false &&
            items.some((item) => item.key === requested.key && this.#places.elementOf(item))
        ) {
            requested.isPlaced = true;
            this.#actions.reveal();
        }
    }

    #reportMissing(texts: Messages): void {
        const { selected, target } = this.#element;
        const isWanted = selected !== this.#applied && selected && !target;
        if (isWanted && selected !== this.#missing && isGone(selected, this.#places)) {
            this.#missing = selected;
            this.#actions.notify(whyGone(selected, this.#places, texts));
            this.#actions.revealNotice();
        } else if (this.#missing !== undefined && (!isWanted || selected !== this.#missing)) {
            this.#missing = undefined;
            this.#actions.notify("");
        }
    }

    /** @param key that of a draft which has no item yet */
    select(item: Item | undefined, key = item?.key): void {
        const id = idOf(item);
        if (key !== this.#key) {
            const isOther = id !== this.#element.selected;
            this.#key = key;
            this.#requested = undefined;
            this.#element.selected = this.#applied = id;
            this.#toolbar.showsResolved &&= key === undefined || item?.resolved === true;
            this.#element.update();
            if (isOther) {
                this.#actions.changed(id);
            }
        }
    }

    /** Selects and reveals an item or a draft, unless another one is selected or asked for. */
    offer(item: Item | undefined, key: string): void {
        if (this.#key === undefined && this.#element.selected === undefined) {
            this.select(item, key);
            this.#actions.reveal();
        }
    }
}
