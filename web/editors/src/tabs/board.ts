// A board whose cards are moved with a pointer or with the arrow keys.
import { SchemaFactory, Tree, TreeViewConfiguration, type SharedTree } from "thalweg/full";
import { arrange, element } from "./dom.js";

const factory = new SchemaFactory("demo");
class Card extends factory.object("Card", { title: factory.string }) {}
class Cards extends factory.array("Cards", Card) {}
class Columns extends factory.object("Columns", { planned: Cards, started: Cards, done: Cards }) {}
const CONFIGURATION = new TreeViewConfiguration({ schema: Columns });

/** The titles of the columns, by their fields. */
export const COLUMNS = { planned: "Planned", started: "Started", done: "Done" } as const;
type Column = keyof typeof COLUMNS;
const KEYS = Object.keys(COLUMNS) as Column[];

/** The distance in pixels from which a pressed pointer drags. */
const DRAG_DISTANCE = 4;

export function initializeBoard(tree: SharedTree): void {
    const cards = (...titles: string[]) => titles.map((title) => ({ title }));
    tree.viewWith(CONFIGURATION).initialize({
        planned: cards("Fill bags", "Warn ferry"),
        started: cards("Read gauge"),
        done: cards("Walk levee"),
    });
}

/** The board of one client. */
export class Board {
    readonly element: HTMLElement;
    readonly #tree: SharedTree;
    readonly #view;
    readonly #lists = new Map<Column, HTMLElement>();
    readonly #items = new WeakMap<Card, HTMLElement>();
    /** The cards that this client has moved since the service last had all its edits. */
    readonly #pending = new Set<Card>();

    constructor(tree: SharedTree) {
        this.#tree = tree;
        this.#view = tree.viewWith(CONFIGURATION);
        this.element = element("div", {
            class: "board",
            role: "group",
            "aria-label": "Board: drag the cards, or use the arrow keys",
        });
        for (const key of KEYS) {
            const list = element("ul", { "aria-label": COLUMNS[key] });
            this.#lists.set(key, list);
            this.element.append(element("div", { "data-column": key }, element("h4", {}, COLUMNS[key]), list));
        }
    }

    update(): void {
        if (this.#tree.pendingCount === 0) {
            this.#pending.clear();
        }
        const focused = document.activeElement;
        for (const [key, list] of this.#lists) {
            arrange(
                list,
                this.#view.root[key].map((card) => {
                    const item = this.#items.get(card) ?? this.#create(card);
                    item.dataset.pending = String(this.#pending.has(card));
                    return item;
                }),
            );
        }
        // A card loses the focus when it leaves its column.
        if (focused instanceof HTMLElement && focused !== document.activeElement && this.element.contains(focused)) {
            focused.focus({ preventScroll: true });
        }
    }

    /** Moves the card with an index, which counts from the end if it is negative, to the next column or from the last to the first. */
    advance(index: number): void {
        const found = KEYS.flatMap((key, from) => this.#view.root[key].map((card) => ({ card, from }))).at(index);
        if (found) {
            this.#move(found.card, KEYS[(found.from + 1) % KEYS.length], Infinity);
        }
    }

    /** @param gap the place in the column, counted before the card leaves its own */
    #move(card: Card, to: Column | undefined, gap: number): void {
        if (!to || Tree.status(card) !== "inDocument") {
            return;
        }
        const source = Tree.parent(card) as Cards;
        const target = this.#view.root[to];
        const index = Tree.key(card) as number;
        const place = Math.max(0, Math.min(gap, target.length));
        if (source !== target || (place !== index && place !== index + 1)) {
            target.moveToIndex(place, index, source);
            this.#pending.add(card);
            this.update();
        }
    }

    #create(card: Card): HTMLElement {
        const handle = element(
            "button",
            { type: "button", "aria-roledescription": "card, moved with the arrow keys" },
            card.title,
        );
        const item = element("li", { "data-card": card.title }, handle);
        this.#items.set(card, item);
        handle.onpointerdown = (event) => event.isPrimary && event.button === 0 && this.#drag(card, item, event);
        handle.onkeydown = (event) => {
            const column = KEYS.indexOf(Tree.key(Tree.parent(card)!) as Column);
            const index = Tree.key(card) as number;
            const places: Record<string, [column: number, gap: number] | undefined> = {
                ArrowLeft: [column - 1, index],
                ArrowRight: [column + 1, index],
                ArrowUp: [column, index - 1],
                ArrowDown: [column, index + 2],
            };
            const place = places[event.key];
            if (place) {
                event.preventDefault();
                this.#move(card, KEYS[place[0]], place[1]);
            }
        };
        return item;
    }

    /* With pointer events, because the browser's own dragging needs a long press on phones. */
    #drag(card: Card, item: HTMLElement, start: PointerEvent): void {
        const over = new AbortController();
        const options = { signal: over.signal };
        const columns = [...this.element.children] as HTMLElement[];
        const columnAt = ({ clientX, clientY }: PointerEvent) =>
            columns.find((column) => document.elementsFromPoint(clientX, clientY).includes(column));
        const mark = (target?: HTMLElement) =>
            columns.forEach((column) => column.classList.toggle("target", column === target));
        const end = () => {
            over.abort();
            item.classList.remove("dragged");
            item.style.translate = "";
            mark();
        };
        // The listeners are on the window, because an edit of the other client can move the card meanwhile.
        addEventListener(
            "pointermove",
            (event) => {
                const x = event.pageX - start.pageX;
                const y = event.pageY - start.pageY;
                if (item.classList.contains("dragged") || Math.hypot(x, y) >= DRAG_DISTANCE) {
                    item.classList.add("dragged");
                    item.style.translate = `${x}px ${y}px`;
                    mark(columnAt(event));
                }
            },
            options,
        );
        addEventListener(
            "pointerup",
            (event) => {
                const column = item.classList.contains("dragged") ? columnAt(event) : undefined;
                end();
                if (column) {
                    const above = [...column.querySelectorAll("li")]
                        .map((each) => each.getBoundingClientRect())
                        .filter(({ top, height }) => top + height / 2 < event.clientY);
                    this.#move(card, column.dataset.column as Column, above.length);
                }
            },
            options,
        );
        addEventListener("pointercancel", end, options);
    }
}
