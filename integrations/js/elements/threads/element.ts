// The element thalweg-threads: which items it lists, what its keys do, and where the focus goes.

import type { Comments } from "../../comments/index.js";
import { INTERNAL_NOT_PRINTED, internalsOf } from "../../comments/shared.js";
import { activeElement, refocus } from "../../internal/focus.js";
import { labelListeners } from "../../internal/labels.js";
import { listen } from "../../internal/listen.js";
import { addStyle } from "../../internal/styles.js";
import { addListener, all, type Unsubscribe } from "../../stores/store.js";
import type { Suggestions } from "../../suggestions/index.js";
import { BaseElement } from "../base.js";
import { h, icon, setAttributes, setChildren } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Person } from "../types.js";
import { Card, type Context } from "./card.js";
import { decide, LatestDecision, type Decision } from "./decisions.js";
import { Drafts, hasWords, type Draft } from "./drafts.js";
import { groupInId, groupsOf } from "./groups.js";
import { BUBBLE } from "./icons.js";
import { inPageOrder, itemsOf, type Item } from "./items.js";
import { Layout } from "./layout.js";
import { PageLink } from "./link.js";
import { watchSurroundings } from "./numbers.js";
import { Parts } from "./parts.js";
import { adaptersOf, Places } from "./places.js";
import { proposalOf } from "./proposal.js";
import { ItemSelection } from "./selection.js";
import { linkListeners, reportCards } from "./shown.js";
import { containerOf } from "./subjects.js";
import { Toolbar } from "./toolbar.js";
import type { ThreadsProperties } from "./types.js";
import { allowedChoices, Writing } from "./writing.js";

/** Finds among the connected users and those whom the comments name. */
function knownUsers(sources: readonly Comments[], query: string): Person[] {
    const plain = (text: string) => ` ${text.normalize("NFD").replaceAll(/\p{M}/gu, "").toLowerCase()}`;
    const users = sources.flatMap((each) =>
        [
            ...each
                .threads()
                .flatMap(({ comments }) => comments.flatMap(({ author, mentions = [] }) => [...mentions, author])),
            ...containerOf(each).audience.members(),
        ].filter(({ id }) => id !== internalsOf.get(each)!.user()?.id),
    );
    return [...new Map(users.map(({ id, name }) => [id, { id, name }])).values()]
        .filter(({ name }) => name !== "" && plain(name).includes(plain(query)))
        .sort((one, other) => one.name.localeCompare(other.name));
}

export class ThreadsElement extends BaseElement implements ThreadsProperties {
    static override readonly properties = [
        "comments",
        "internalDocument",
        "suggestions",
        "editor",
        "editors",
        "form",
        "target",
        "users",
        "moderator",
        "layout",
        "selected",
    ];
    static override readonly observedAttributes = ["editor", "moderator", "layout", "selected"];

    declare comments: ThreadsProperties["comments"];
    declare internalDocument: ThreadsProperties["internalDocument"];
    declare suggestions: ThreadsProperties["suggestions"];
    declare editor: ThreadsProperties["editor"];
    declare editors: ThreadsProperties["editors"];
    declare form: ThreadsProperties["form"];
    declare target: ThreadsProperties["target"];
    declare users: ThreadsProperties["users"];
    declare moderator: ThreadsProperties["moderator"];
    declare layout: ThreadsProperties["layout"];
    declare selected: ThreadsProperties["selected"];

    readonly #places: Places = new Places(this, () => this.resubscribe());
    readonly #drafts: Drafts = new Drafts(this);
    readonly #parts = new Parts();
    readonly #decided = new LatestDecision(() => this.#undo(), this.update);
    readonly #link: PageLink = new PageLink(this, this.#places, {
        open: () =>
            this.#items.filter(
                ({ resolved, comments }) => !resolved && !(comments?.internal && this.#toolbar.filter.hidesInternal),
            ),
        select: (item) => this.#selection.select(item),
        start: () => this.#act(() => this.#start()),
        step: (by) => this.#step(by, true),
        edited: () => this.#layout.placeLater(),
        // With `undoAll`, the form shares its undo steps with the text.
        entered: () => this.#decided.take(),
        reconfigured: () => this.resubscribe(),
    });
    readonly #toolbar: Toolbar = new Toolbar({
        act: (change) => this.#act(change),
        relist: (change) =>
            this.#act(() => {
                change();
                if (
                    this.#toolbar.filter.apply(this.#items.filter(({ key }) => key === this.#selection.key)).length ===
                    0
                ) {
                    this.#selection.select(undefined);
                }
            }),
        decide: (items, kind) =>
            this.#act(() => {
                this.#decided.set(decide(items, kind, this.texts, this.update));
                this.#afterRender = () => this.#layout.list.focus({ preventScroll: true });
            }),
        start: () => this.#act(() => this.#start()),
        step: (by) => this.#step(by, false),
    });
    readonly #layout: Layout = new Layout(this, this.#toolbar, this.#places, {
        go: (card) => this.#go(card, true),
        step: (by) => this.#step(by, false),
        deselect: () => this.#deselect(),
    });
    readonly #selection: ItemSelection = new ItemSelection(this, this.#places, this.#toolbar, {
        changed: (id) => this.emit("thalweg-select", { id }),
        reveal: () => (this.#afterRender ??= () => this.#layout.reveal()),
        notify: (notice) => (this.#notice = notice),
        revealNotice: () => (this.#afterRender ??= () => this.#toolbar.feedback.scrollIntoView?.({ block: "nearest" })),
    });
    readonly #writing: Writing = new Writing(this, this.#places, this.#drafts, this.#selection, (draft) =>
        this.#focus(draft),
    );
    #items: readonly Item[] = [];
    #cards: readonly Card[] = [];
    #isInvalid = false;
    #editorId: string | undefined;
    #notice = "";
    /* What the next update does once the cards are in the page. */
    #afterRender: (() => void) | undefined;
    /* Where the user was when they started a thread. */
    #origin: { focus(): void } | undefined;

    protected override subscribe(): Unsubscribe | undefined {
        const places = this.#places;
        const { update } = this;
        const anchors = () => [...places.sources.map((each) => internalsOf.get(each)!.anchors), ...places.suggestions];
        const previous = anchors();
        this.#editorId = typeof this.editor === "string" ? this.editor : undefined;
        this.#isInvalid = !places.read();
        if (previous.some((each) => !anchors().includes(each))) {
            this.#decided.take();
            this.#origin = undefined;
        }
        if (this.#isInvalid) {
            console.error(
                "thalweg-threads: comments and suggestions must be instances of Comments and Suggestions, were",
                this.comments,
                this.suggestions,
            );
            return undefined;
        }
        const unfold = () => this.#act(() => this.#cards.forEach((card) => card.unfold()));
        addStyle({ dom: this, root: this.getRootNode() as Document }, INTERNAL_NOT_PRINTED);
        const follow = (id: string | undefined) => (this.#selection.expect(id), update());
        this.addEventListener("input", this.#drafts.report);
        this.addEventListener("keydown", this.#pressed);
        return all(
            ...places.sources.map((each) => each.on("changed", () => (places.forget(), update()))),
            ...places.suggestions.map((each) => this.#watchSuggestions(each)),
            this.#link.watch(),
            this.#layout.watch(),
            this.#drafts.watch(places.sources),
            listen(globalThis, ["beforeprint"], unfold),
            addListener(labelListeners, update),
            addListener(linkListeners, follow),
            ...places.sources
                .map(containerOf)
                .flatMap((each) => (each.disposed ? [] : [each.on("closed", update), each.on("connected", update)])),
        );
    }

    /* Typing a suggestion changes only its words, which must not update all other cards. */
    #watchSuggestions(suggestions: Suggestions): Unsubscribe {
        const stateOf = () => String([suggestions.suggesting, suggestions.canEdit, suggestions.canSuggest]);
        let list = suggestions.list();
        let state = stateOf();
        const stop = watchSurroundings(suggestions, (isNear) => {
            if (
                this.#cards.some(
                    (card) => card.item.suggestion && isNear(card.item.suggestion.id) && card.hasOtherResults,
                )
            ) {
                this.update();
            }
        });
        return all(
            stop,
            suggestions.on("changed", () => {
                const previous = list;
                const previousState = state;
                [list, state] = [suggestions.list(), stateOf()];
                const [changed, ...others] = list.filter((each, i) => each !== previous[i]);
                const card = changed && this.#cards.find(({ item }) => item.suggestion?.id === changed.id);
                if (
                    card &&
                    others.length === 0 &&
                    list.length === previous.length &&
                    state === previousState &&
                    !groupInId(changed.id) &&
                    !this.#cards.some(({ offers }) => offers.some(({ id }) => id === changed.id))
                ) {
                    card.showSuggestion(changed);
                    this.#layout.cardChanged(card);
                } else {
                    this.update();
                }
            }),
        );
    }

    override disconnectedCallback(): void {
        super.disconnectedCallback();
        reportCards(this, undefined);
        this.#drafts.follow([]);
        this.#decided.take();
    }

    protected override prepare(): void {
        // The base class subscribes again only for another object, and not for another id.
        if (typeof this.editor === "string" ? this.editor !== this.#editorId : this.#editorId !== undefined) {
            this.resubscribe();
        }
    }

    protected override render(): void {
        const { texts, target } = this;
        const { sources, ofTargets, editors, form, roots, internalProblem } = this.#places;
        const suggestions = target ? [] : this.#places.suggestions;
        const { list, overflow } = this.#layout;
        const active = activeElement(this.ownerDocument) ?? null;
        const hadFocus = this.contains(active);
        const focused = this.#cards.findIndex(({ element }) => element.contains(active));
        const previous = this.#cards[focused];

        const items = itemsOf(sources, suggestions, target);
        this.#items = [...items.values()];
        this.#selection.follow(this.#items, texts);
        this.#writing.follow(items);
        this.#places.hideInternal(this.#toolbar.filter.hidesInternal);
        this.#parts.begin();
        const matching = this.#toolbar.filter.apply(this.#items);
        const cards = (this.#cards = this.#cardsOf(items, new Set(matching), texts));
        const current = this.#card;

        const canStart =
            !target && (roots.length > 0 || ofTargets !== undefined) && sources.some(({ canComment }) => canComment);
        const toolbar = this.#toolbar.show(
            {
                items: this.#items,
                matching,
                position: [cards.indexOf(current!), cards.length],
                hasComments: sources.length > 0,
                hasTarget: target !== undefined,
                canStart,
                hasEditor: editors.length > 0,
                hasForm: form !== undefined,
                suggestions,
                notice: this.#notice,
                hasInternal: sources.some(({ internal }) => internal),
                warning: internalProblem && texts[internalProblem],
                decided: this.#decided.show(texts),
            },
            texts,
        );
        setAttributes(list, {
            "role": "group",
            "tabindex": "-1",
            "aria-label": suggestions.length > 0 && sources.length === 0 ? texts.suggestions : texts.comments,
        });
        setChildren(
            list,
            cards.length > 0
                ? [...cards.map(({ element }) => element), this.layout === "margin" && overflow]
                : [this.#placeholder(texts, canStart)],
        );
        setChildren(this, [toolbar, list, this.#link.bubble]);
        this.#link.show(current?.item, texts);
        this.#layout.show(cards, current, texts);
        reportCards(this, cards);

        const afterRender = this.#afterRender;
        this.#afterRender = undefined;
        afterRender?.();
        // The control with the focus is gone. A dialog takes the focus in that case.
        if (hadFocus && (activeElement(this.ownerDocument)?.contains(this) ?? true)) {
            const kept = cards.find((card) => card === previous);
            // Keys that were meant for a box must neither decide on a card, nor reach another audience.
            const next = active!.matches("textarea") ? undefined : (kept ?? cards[Math.min(focused, cards.length - 1)]);
            next?.element.focus({ preventScroll: true });
            // The margin may not display that card.
            refocus(list);
        }
    }

    get #card(): Card | undefined {
        return this.#cards.find(({ item }) => item.key === this.#selection.key);
    }

    #cardsOf(items: Map<string, Item>, matching: ReadonlySet<Item>, texts: Messages): Card[] {
        const drafts = this.#drafts.all;
        // A draft keeps its item in the list, even if that was resolved or deleted, or is on another target.
        for (const { key, subject } of drafts.filter((draft) => !items.has(draft.key))) {
            const { comments } = subject;
            const elsewhere = this.target && itemsOf([comments], [], undefined).get(key);
            items.set(key, elsewhere ?? { key, comments, subject, range: () => subject.range?.() });
        }
        const draftsOf = (item: Item) => drafts.filter(({ key }) => key === item.key);
        const context: Context = {
            texts,
            language: this.language,
            avatarOf: this.avatarOf,
            // A template writes the attribute with an empty value, or with that of a boolean.
            moderator: String(this.moderator ?? false) !== "false",
            sources: this.#places.sources,
            hasAudiences: this.#places.lacksInternal || this.#places.sources.some(({ internal }) => internal),
            update: this.update,
            rights: String([
                this.#places.sources.map((each) => [each.canComment, each.internal, containerOf(each).disposed]),
                this.#places.suggestions.map(({ canEdit, canSuggest }) => [canEdit, canSuggest]),
            ]),
            // The users of the shared document may be customers, who cannot read an internal thread.
            usersOf:
                ({ internal }) =>
                (query, signal) =>
                    this.users
                        ? this.users(query, signal, { internal })
                        : knownUsers(
                              this.#places.sources.filter((each) => each.internal || !internal),
                              query,
                          ),
            proposalOf: (item) => proposalOf(item, this.#places, texts, this.update),
            act: (change) => this.#act(change),
            finish: (card, change, others) => this.#act(() => this.#finish(card, change, others)),
            write: (item, comment) => this.#writing.write(item, comment),
            send: (item, draft) => this.#act(() => this.#writing.send(item, draft)),
            cancel: (draft) => this.#act(() => this.#end(draft)),
        };
        // The filter does not hide what the user has selected in the text, or has just written.
        const shown = [...items.values()].filter(
            (item) =>
                draftsOf(item).length > 0 ||
                ((item.resolved === true) === this.#toolbar.showsResolved &&
                    (matching.has(item) || item.key === this.#selection.key)),
        );
        const ordered = inPageOrder(shown, (item) => this.#places.elementOf(item));
        const groups = groupsOf(ordered);
        return ordered.map((item) => {
            const group = groups.get(item) ?? [];
            const card = this.#parts.keep(item.key, [], () => this.#createCard());
            if (item.key === this.#selection.requested) {
                card.unfold();
            }
            card.show(
                item,
                draftsOf(item),
                context,
                item === group[0] || item.key === this.#selection.key ? group : [],
            );
            setAttributes(card.element, { "aria-current": item.key === this.#selection.key && "true" });
            return card;
        });
    }

    #placeholder(texts: Messages, canStart: boolean): HTMLElement {
        const { sources, suggestions } = this.#places;
        const { showsResolved, filter } = this.#toolbar;
        const title = this.#isInvalid
            ? texts.threadsUnavailable
            : filter.size > 0
              ? texts.noMatchingThreads
              : sources.length === 0
                ? suggestions.length > 0
                    ? texts.noSuggestions
                    : texts.loading
                : showsResolved
                  ? texts.noResolvedThreads
                  : texts.noThreads;
        const hint =
            canStart &&
            !showsResolved &&
            filter.size === 0 &&
            (this.#places.ofTargets ? texts.threadsHint : texts.selectWords);
        return this.#parts.keep(this, [title, hint], () =>
            h("div", "empty", {}, icon(BUBBLE), h("div", this.#isInvalid ? "error" : "name", {}, title), hint),
        );
    }

    #createCard(): Card {
        const card = new Card();
        const { element } = card;
        const choose = () =>
            element.isConnected &&
            (this.#selection.key !== card.item.key || this.#layout.isDismissed) &&
            this.#go(card, false);
        element.addEventListener("click", (event) => event.defaultPrevented || choose());
        // Selecting moves cards, which must not happen between pressing and releasing a button of the mouse.
        element.addEventListener(
            "focusin",
            ({ target }) => (target as Element).matches(":focus-visible:not(select)") && choose(),
        );
        return card;
    }

    /* The keys of a card also work on the buttons that go through the list. */
    readonly #pressed = (event: KeyboardEvent): void => {
        const target = event.target as Element;
        const { key } = event;
        const card =
            this.#cards.find(({ element }) => element.contains(target)) ??
            (target.closest(".thalweg-stepper") ? this.#card : undefined);
        const isOnCard = target === card?.element;
        const isCommand = event.ctrlKey || event.metaKey;
        if (event.defaultPrevented || event.altKey || target.closest("textarea, select, .thalweg-audience")) {
            return;
        }
        if (isCommand && !event.shiftKey && key.toLowerCase() === "z") {
            // The browser would undo what was typed elsewhere.
            event.preventDefault();
            this.#undo();
            return;
        }
        if (card && !isCommand && /^\S$/u.test(key)) {
            // The character goes into a box, and so do the keys that are meant to send it.
            card.type();
        }
        if (!card || event.shiftKey) {
            return;
        }
        if (key === "ArrowDown" || key === "ArrowUp") {
            this.#go(this.#cards[this.#cards.indexOf(card) + (key === "ArrowDown" ? 1 : -1)], true);
        } else if (
            key === "Escape"
                ? !this.#return(card)
                : isCommand
                  ? // A key that is held down must not decide on items that the user has not seen.
                    event.repeat || !card.press(`Control+${key === "Delete" ? "Backspace" : key}`)
                  : !(isOnCard && key === "Enter" && card.press(key))
        ) {
            return;
        }
        event.preventDefault();
    };

    /** Selects a card, and scrolls to its words. */
    #go(card: Card | undefined, takesFocus: boolean): void {
        if (card) {
            const next = this.#afterRender;
            this.#selection.select(card.item);
            this.#afterRender = () => {
                this.#layout.reveal();
                if (takesFocus) {
                    card.element.focus({ preventScroll: true });
                }
                next?.();
            };
            this.update();
        }
    }

    /** Goes to the next or the previous card. After the last one comes the first. */
    #step(by: number, takesFocus: boolean): void {
        const cards = this.#cards;
        const index = cards.indexOf(this.#card!);
        this.#go(
            cards.at((index >= 0 ? index + by : this.#layout.startIndex() + Math.min(by, 0)) % cards.length),
            takesFocus,
        );
    }

    #finish(card: Card, change: () => Decision | undefined, others: readonly Item[] = []): void {
        const cards = this.#cards.filter((each) => each === card || !others.includes(each.item));
        const index = cards.indexOf(card);
        const next = cards[index + 1] ?? cards[index - 1];
        this.#decided.set(change());
        this.#drafts.all
            .filter((draft) => draft.isFollowUp && !hasWords(draft))
            .forEach((draft) => this.#drafts.end(draft));
        if (card.item.key === this.#selection.key || this.#layout.inMargin) {
            // Safari gives no focus to a button that is clicked.
            this.#go(next, !this.#toolbar.element.contains(activeElement(this.ownerDocument) ?? null));
        }
    }

    #undo(): void {
        this.#act(() => {
            const decision = this.#decided.take();
            if (decision?.undo()) {
                this.#toolbar.showsResolved = false;
                this.#afterRender = () =>
                    this.#go(
                        this.#cards.find(({ item }) => item.key === decision.key),
                        true,
                    );
            } else if (decision) {
                this.#notice = this.texts.undoFailed;
            }
        });
    }

    /** Moves the focus from a card back to its words, or else to where the user was before they wrote it. Returns whether it has. */
    #return(card: Card): boolean {
        const wasOpen = this.#layout.dismiss();
        if (!this.#link.returnTo(card.item) && this.#origin) {
            this.#origin.focus();
        }
        return wasOpen || !this.matches(":focus-within");
    }

    #deselect(): void {
        const card = this.#card;
        const active = activeElement(this.ownerDocument);
        if (card && active && this.contains(active)) {
            // After a tap, the focus in the text would open the keyboard.
            if (active.matches(":focus-visible:not(textarea)")) {
                this.#return(card);
            } else {
                active.blur();
            }
        }
        this.#writing.dropEmpty();
        this.#selection.select(undefined);
    }

    #act(change: () => unknown): void {
        this.#notice = "";
        try {
            change();
        } catch (error) {
            console.warn("thalweg-threads:", error);
            this.#notice = this.texts.threadActionFailed;
        }
        this.update();
    }

    #start(): void {
        const { sources } = this.#places;
        const choices = this.target ? [] : allowedChoices(this.#link.choices(this.texts), sources);
        if (choices.length === 0) {
            this.#notice = this.target
                ? ""
                : sources.some(({ canComment }) => canComment)
                  ? this.texts.selectWords
                  : this.texts.commentNotAllowed;
            return;
        }
        const active = activeElement(this.ownerDocument);
        this.#origin = adaptersOf(active)[0] ?? active;
        this.#writing.start(choices);
    }

    #focus(draft: Draft): void {
        this.#afterRender = () => {
            const composer = this.#cards.find(({ item }) => item.key === draft.key)?.composerOf(draft);
            this.#layout.reveal(composer?.element);
            composer?.input.focus({ preventScroll: true });
        };
    }

    #end(draft: Draft): void {
        const origin = this.#origin;
        const card = this.#cards.find(({ item }) => item.key === draft.key);
        this.#drafts.end(draft);
        this.#afterRender = () => (draft.choices ? origin?.focus() : card?.element.focus({ preventScroll: true }));
    }
}
