// Marks the unread cards of thalweg-threads, and notices when the user has seen them.

import { INTERNAL, internalsOf } from "../comments/shared.js";
import { setAttributes } from "../elements/dom.js";
import type { Card } from "../elements/threads/card.js";
import type { Item } from "../elements/threads/items.js";
import { cardListeners, shownCards } from "../elements/threads/shown.js";
import type { Unsubscribe } from "../stores/store.js";
import { isPresent } from "./activity.js";
import type { Mark } from "./routes.js";

const LOOK_MILLIS = 250;
const READ_MILLIS = 1000;
/* The backend stores a notification about a second after the last edit, but at most ten seconds after the first. */
const REFRESH_MILLIS = [3000, 12_000];

interface Owner {
    label(): string;
    refresh(): void;
    markRead(ids: readonly string[]): void;
}

const allCards = () => [...shownCards.values()].flat();

/** Returns what a card can have notifications about, in the form of `keyOf`. A reply that has yet to arrive stays unread. */
const keysOf = ({ thread, suggestion }: Item): string[] => [
    ...(thread?.comments.map(({ id }) => `${thread.id}/${id}`) ?? []),
    ...(thread?.resolved ? [`${thread.id}/`] : []),
    ...(suggestion ? [`/${suggestion.id}`] : []),
];
const keyOf = ({ thread, comment }: Mark) => `${thread}/${comment}`;

/* The hit test also notices what scrolls inside another element, and what a dialog covers. */
function isEndVisible({ element }: Card): boolean {
    const last = [...element.children].findLast((child) => child.matches(".thalweg-message"));
    const { left, width, bottom, height } = last?.getBoundingClientRect() ?? new DOMRect();
    return (
        height > 0 &&
        !element.matches(".thalweg-margin > .thalweg-folded") &&
        element.contains((element.getRootNode() as Document).elementFromPoint(left + width / 2, bottom - 2))
    );
}

export class Marks {
    readonly #owner: Owner;
    /* The ids of the unread notifications, by `keyOf`. */
    #ids = new Map<string, string[]>();
    #unread = new Map<Card, string[]>();
    /* Since when each notification has been in view. It is reported once for each response that has it. */
    #inView = new Map<string, number>();
    /* What the cards had at the last update. */
    #known = new Set<string>();
    #documents: readonly string[] = [];
    readonly #unfolded = new WeakSet<Card>();
    #timers: ReturnType<typeof setTimeout>[] = [];

    constructor(owner: Owner) {
        this.#owner = owner;
    }

    /** The ids of the shared documents that have cards. */
    get documents(): readonly string[] {
        return this.#documents;
    }

    watch(): Unsubscribe {
        const timer = setInterval(() => this.#look(), LOOK_MILLIS);
        cardListeners.add(this.#changed);
        this.#note();
        return () => {
            clearInterval(timer);
            this.#timers.forEach(clearTimeout);
            cardListeners.delete(this.#changed);
            this.set([]);
        };
    }

    set(marks: readonly Mark[]): void {
        this.#ids = new Map();
        marks.forEach((mark) => this.#ids.set(keyOf(mark), [...(this.#ids.get(keyOf(mark)) ?? []), mark.id]));
        this.#show();
    }

    readonly #changed = (): void => {
        const documents = this.#documents;
        const known = this.#known;
        this.#note();
        if (this.#documents.some((id) => !documents.includes(id))) {
            this.#owner.refresh();
        }
        if ([...this.#known].some((key) => !known.has(key))) {
            this.#timers.forEach(clearTimeout);
            this.#timers = REFRESH_MILLIS.map((millis) => setTimeout(() => this.#owner.refresh(), millis));
        }
        this.#show();
    };

    #note(): void {
        const items = allCards().map(({ item }) => item);
        const ids = [...new Set(items.map(({ comments }) => comments))].map(
            (each) => each && (internalsOf.get(each)?.anchors.container as { id?: string } | undefined)?.id,
        );
        this.#documents = [
            ...new Set(ids.flatMap((id) => (id?.startsWith(INTERNAL) ? id.slice(INTERNAL.length) : (id ?? [])))),
        ];
        this.#known = new Set(items.flatMap(keysOf));
    }

    #show(): void {
        const before = this.#unread;
        this.#unread = new Map();
        for (const [list, cards] of this.#ids.size > 0 ? shownCards : []) {
            for (const card of cards) {
                const ids = keysOf(card.item).flatMap((key) => this.#ids.get(key) ?? []);
                if (ids.length > 0) {
                    this.#unread.set(card, ids);
                    if (!this.#unfolded.has(card)) {
                        this.#unfolded.add(card);
                        card.unfold();
                        list.update();
                    }
                }
            }
        }
        for (const card of new Set([...before.keys(), ...this.#unread.keys()])) {
            const isUnread = this.#unread.has(card);
            setAttributes(card.element, {
                "data-thalweg-unread": isUnread,
                "aria-description": isUnread && this.#owner.label(),
            });
        }
    }

    #look(): void {
        const now = Date.now();
        const ids = isPresent()
            ? [...this.#unread].filter(([card]) => isEndVisible(card)).flatMap(([, each]) => each)
            : [];
        this.#inView = new Map(ids.map((id) => [id, this.#inView.get(id) ?? now]));
        const read = ids.filter((id) => now - this.#inView.get(id)! >= READ_MILLIS);
        if (read.length > 0) {
            // If the request fails, the next poll brings the marks back.
            this.#ids = new Map([...this.#ids].map(([key, each]) => [key, each.filter((id) => !read.includes(id))]));
            this.#show();
            this.#owner.markRead(read);
        }
    }
}
