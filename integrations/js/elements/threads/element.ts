// The element thalweg-threads: which items it lists, which one is selected, and where the focus goes.

import type { Comment, Comments } from "../../comments/index.js";
import { anchorsOf, INTERNAL_NOT_PRINTED, internalsOf } from "../../comments/shared.js";
import { activeElement, refocus } from "../../internal/focus.js";
import { randomId } from "../../internal/hash.js";
import { labelListeners } from "../../internal/labels.js";
import { addStyle } from "../../internal/styles.js";
import { all, same, type Unsubscribe } from "../../stores/store.js";
import type { Suggestions } from "../../suggestions/index.js";
import { wordsOfThread } from "../../suggestions/threads.js";
import { BaseElement } from "../base.js";
import { h, icon, setAttributes, setChildren } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Person } from "../types.js";
import { followAvailability } from "./audience.js";
import { Card, type Context } from "./card.js";
import { decide, LatestDecision, type Decision } from "./decisions.js";
import { Drafts, hasWords, type Draft } from "./drafts.js";
import { groupInId, groupsOf } from "./groups.js";
import { BUBBLE } from "./icons.js";
import { hasId, idOf, inPageOrder, itemsOf, type Item } from "./items.js";
import { Layout } from "./layout.js";
import { PageLink } from "./link.js";
import { watchSurroundings } from "./numbers.js";
import { Parts } from "./parts.js";
import { adaptersOf, Places } from "./places.js";
import { proposalOf } from "./proposal.js";
import { isGone, itemWithId, whyGone } from "./requested.js";
import { linkListeners, reportCards, threadIn } from "./shown.js";
import { containerOf, forAudience, holdTarget, holdWords, type Subject } from "./subjects.js";
import { Toolbar } from "./toolbar.js";
import type { ThreadsProperties } from "./types.js";

/** Finds among the connected users and those whom the comments name. */
function knownUsers(sources: readonly Comments[], query: string): Person[] {
    const plain = (text: string) => ` ${text.normalize("NFD").replaceAll(/\p{M}/gu, "").toLowerCase()}`;
    const users = sources.flatMap((each) => [
        ...each.threads().flatMap(({ comments }) => comments.flatMap(({ author, mentions = [] }) => [...mentions, author])),
        ...containerOf(each).audience.members(),
    ].filter(({ id }) => id !== internalsOf.get(each)!.user()?.id));
    return [...new Map(users.map(({ id, name }) => [id, { id, name }])).values()]
        .filter(({ name }) => name !== "" && plain(name).includes(plain(query))).sort((one, other) => one.name.localeCompare(other.name));
}

export class ThreadsElement extends BaseElement implements ThreadsProperties {
    static override readonly properties = ["comments", "internalDocument", "suggestions", "editor", "editors", "form", "target", "users", "moderator", "layout", "selected"];
    static override readonly observedAttributes = ["moderator", "layout", "selected"];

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
        open: () => this.#items.filter(({ resolved, comments }) => !resolved && !(comments?.internal && this.#toolbar.filter.hidesInternal)),
        select: (item) => this.#select(item),
        start: () => this.#act(() => this.#start()),
        step: (by) => this.#step(by, true),
        edited: () => this.#layout.placeLater(),
        // With `undoAll`, the form shares its undo steps with the text.
        entered: () => this.#decided.take(),
        reconfigured: () => this.resubscribe(),
    });
    readonly #toolbar: Toolbar = new Toolbar({
        act: (change) => this.#act(change),
        relist: (change) => this.#act(() => {
            change();
            if (this.#toolbar.filter.apply(this.#items.filter(({ key }) => key === this.#current)).length === 0) {
                this.#select(undefined);
            }
        }),
        decide: (items, kind) => this.#act(() => {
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
    #items: readonly Item[] = [];
    #cards: readonly Card[] = [];
    #isInvalid = false;
    #notice = "";
    /* The key of the selected item, which can also be a draft, and the value of `selected` that it stands for. */
    #current: string | undefined;
    #applied: string | undefined;
    #hasReadAddress = false;
    /* The thread of the notification that the user has clicked, until it is listed. It may belong to another document. */
    #linked: string | undefined;
    /* The key of the item that `selected` has named, and whether its words or its control were in the page when it was revealed. */
    #requested: { readonly key: string; isPlaced: boolean } | undefined;
    /* The value of `selected` that the notice has reported as deleted. */
    #missing: string | undefined;
    /* What the next update does once the cards are in the page. */
    #afterRender: (() => void) | undefined;
    /* Where the user was when they started a thread. */
    #origin: { focus(): void } | undefined;

    protected override subscribe(): Unsubscribe | undefined {
        const [places, { update }] = [this.#places, this];
        const anchors = () => [...places.sources.map((each) => internalsOf.get(each)!.anchors), ...places.suggestions];
        const previous = anchors();
        this.#isInvalid = !places.read();
        if (previous.some((each) => !anchors().includes(each))) {
            this.#decided.take();
        }
        if (this.#isInvalid) {
            console.error("thalweg-threads: comments and suggestions must be instances of Comments and Suggestions, were", this.comments, this.suggestions);
            return undefined;
        }
        const unfold = () => this.#act(() => this.#cards.forEach((card) => card.unfold()));
        addEventListener("beforeprint", unfold);
        addStyle({ dom: this, root: this.getRootNode() as Document }, INTERNAL_NOT_PRINTED);
        const follow = (id: string | undefined) => ((this.#linked = id), update());
        labelListeners.add(update);
        linkListeners.add(follow);
        this.addEventListener("input", this.#drafts.report);
        this.addEventListener("keydown", this.#pressed);
        return all(...places.sources.map((each) => each.on("changed", () => (places.forget(), update()))), ...places.suggestions.map((each) => this.#watchSuggestions(each)),
            this.#link.watch(), this.#layout.watch(), this.#drafts.watch(places.sources), () => removeEventListener("beforeprint", unfold),
            () => labelListeners.delete(update), () => linkListeners.delete(follow),
            ...places.sources.map(containerOf).flatMap((each) => (each.disposed ? [] : [each.on("closed", update), each.on("connected", update)])));
    }

    /* Typing a suggestion changes only its words, which must not update all other cards. */
    #watchSuggestions(suggestions: Suggestions): Unsubscribe {
        const stateOf = () => String([suggestions.suggesting, suggestions.canEdit, suggestions.canSuggest]);
        let [list, state] = [suggestions.list(), stateOf()];
        const stop = watchSurroundings(suggestions, (isNear) => {
            if (this.#cards.some((card) => card.item.suggestion && isNear(card.item.suggestion.id) && card.hasOtherResults)) {
                this.update();
            }
        });
        return all(stop, suggestions.on("changed", () => {
            const [previous, previousState] = [list, state];
            [list, state] = [suggestions.list(), stateOf()];
            const [changed, ...others] = list.filter((each, i) => each !== previous[i]);
            const card = changed && this.#cards.find(({ item }) => item.suggestion?.id === changed.id);
            if (card && others.length === 0 && list.length === previous.length && state === previousState && !groupInId(changed.id)
                && !this.#cards.some(({ offers }) => offers.some(({ id }) => id === changed.id))) {
                card.showSuggestion(changed);
                this.#layout.cardChanged(card);
            } else {
                this.update();
            }
        }));
    }

    override disconnectedCallback(): void {
        super.disconnectedCallback();
        reportCards(this, undefined);
        this.#drafts.follow([]);
        this.#decided.take();
    }

    protected override render(): void {
        const { texts, target } = this;
        const { sources, ofTargets, editors, form, roots, lacksInternal, internalProblem } = this.#places;
        const suggestions = target ? [] : this.#places.suggestions;
        const { list, overflow } = this.#layout;
        const active = activeElement(this.ownerDocument) ?? null;
        const [hadFocus, focused] = [this.contains(active), this.#cards.findIndex(({ element }) => element.contains(active))];
        const previous = this.#cards[focused];

        const items = itemsOf(sources, suggestions, target);
        this.#items = [...items.values()];
        this.#selectFromAddress();
        this.#applySelected();
        this.#reportMissing(texts);
        this.#drafts.follow(sources);
        this.#offerTarget();
        this.#drafts.all.forEach((draft) => followAvailability(draft, lacksInternal, sources));
        this.#drafts.report();
        this.#closeFollowUps(items);
        this.#showRestored(items);
        this.#places.hideInternal(this.#toolbar.filter.hidesInternal);
        this.#parts.begin();
        const matching = this.#toolbar.filter.apply(this.#items);
        const cards = this.#cards = this.#cardsOf(items, new Set(matching), texts);
        const current = this.#card;

        const canStart = !target && (roots.length > 0 || ofTargets !== undefined) && sources.some(({ canComment }) => canComment);
        const toolbar = this.#toolbar.show({
            items: this.#items, matching, position: [cards.indexOf(current!), cards.length], hasComments: sources.length > 0, hasTarget: target !== undefined,
            canStart, hasEditor: editors.length > 0, hasForm: form !== undefined, suggestions, notice: this.#notice,
            hasInternal: sources.some(({ internal }) => internal), warning: internalProblem && texts[internalProblem], decided: this.#decided.show(texts),
        }, texts);
        setAttributes(list, { "role": "group", "tabindex": "-1", "aria-label": suggestions.length > 0 && sources.length === 0 ? texts.suggestions : texts.comments });
        setChildren(list, cards.length > 0 ? [...cards.map(({ element }) => element), this.layout === "margin" && overflow] : [this.#placeholder(texts, canStart)]);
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
            const next = active!.matches("textarea") ? undefined : kept ?? cards[Math.min(focused, cards.length - 1)];
            next?.element.focus({ preventScroll: true });
            // The margin may not display that card.
            refocus(list);
        }
    }

    get #card(): Card | undefined {
        return this.#cards.find(({ item }) => item.key === this.#current);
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
            texts, language: this.language, avatarOf: this.avatarOf,
            // A template writes the attribute with an empty value, or with that of a boolean.
            moderator: String(this.moderator ?? false) !== "false",
            sources: this.#places.sources,
            hasAudiences: this.#places.lacksInternal || this.#places.sources.some(({ internal }) => internal),
            update: this.update,
            rights: String([this.#places.sources.map((each) => [each.canComment, each.internal, containerOf(each).disposed]),
                this.#places.suggestions.map(({ canEdit, canSuggest }) => [canEdit, canSuggest])]),
            // The users of the shared document may be customers, who cannot read an internal thread.
            usersOf: ({ internal }) => (query, signal) =>
                (this.users ? this.users(query, signal, { internal }) : knownUsers(this.#places.sources.filter((each) => each.internal || !internal), query)),
            proposalOf: (item) => proposalOf(item, this.#places, texts, this.update),
            act: (change) => this.#act(change),
            finish: (card, change, others) => this.#act(() => this.#finish(card, change, others)),
            write: (item, comment) => this.#write(item, comment),
            send: (item, draft) => this.#act(() => this.#send(item, draft)),
            cancel: (draft) => this.#act(() => this.#end(draft)),
        };
        // The filter does not hide what the user has selected in the text, or has just written.
        const shown = [...items.values()].filter((item) => draftsOf(item).length > 0
            || (item.resolved === true) === this.#toolbar.showsResolved && (matching.has(item) || item.key === this.#current));
        const ordered = inPageOrder(shown, (item) => this.#places.elementOf(item));
        const groups = groupsOf(ordered);
        return ordered.map((item) => {
            const group = groups.get(item) ?? [];
            const card = this.#parts.keep(item.key, [], () => this.#createCard());
            if (item.key === this.#requested?.key) {
                card.unfold();
            }
            card.show(item, draftsOf(item), context, item === group[0] || item.key === this.#current ? group : []);
            setAttributes(card.element, { "aria-current": item.key === this.#current && "true" });
            return card;
        });
    }

    #placeholder(texts: Messages, canStart: boolean): HTMLElement {
        const [{ sources, suggestions }, { showsResolved, filter }] = [this.#places, this.#toolbar];
        const title = this.#isInvalid ? texts.threadsUnavailable : filter.size > 0 ? texts.noMatchingThreads
            : sources.length === 0 ? suggestions.length > 0 ? texts.noSuggestions : texts.loading : showsResolved ? texts.noResolvedThreads : texts.noThreads;
        const hint = canStart && !showsResolved && filter.size === 0 && (this.#places.ofTargets ? texts.threadsHint : texts.selectWords);
        return this.#parts.keep(this, [title, hint],
            () => h("div", "empty", {}, icon(BUBBLE), h("div", this.#isInvalid ? "error" : "name", {}, title), hint));
    }

    #createCard(): Card {
        const card = new Card();
        const { element } = card;
        const choose = () => element.isConnected && (this.#current !== card.item.key || this.#layout.isDismissed) && this.#go(card, false);
        element.addEventListener("click", (event) => event.defaultPrevented || choose());
        // Selecting moves cards, which must not happen between pressing and releasing a button of the mouse.
        element.addEventListener("focusin", ({ target }) => (target as Element).matches(":focus-visible:not(select)") && choose());
        return card;
    }

    /* The keys of a card also work on the buttons that go through the list. */
    readonly #pressed = (event: KeyboardEvent): void => {
        const [target, { key }] = [event.target as Element, event];
        const card = this.#cards.find(({ element }) => element.contains(target)) ?? (target.closest(".thalweg-stepper") ? this.#card : undefined);
        const [isOnCard, isCommand] = [target === card?.element, event.ctrlKey || event.metaKey];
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
        } else if (key === "Escape" ? !this.#return(card) : isCommand
            // A key that is held down must not decide on items that the user has not seen.
            ? event.repeat || !card.press(`Control+${key === "Delete" ? "Backspace" : key}`) : !(isOnCard && key === "Enter" && card.press(key))) {
            return;
        }
        event.preventDefault();
    };

    /** Selects a card, and scrolls to its words. */
    #go(card: Card | undefined, takesFocus: boolean): void {
        if (card) {
            const next = this.#afterRender;
            this.#select(card.item);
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
        this.#go(cards.at((index >= 0 ? index + by : this.#layout.startIndex() + Math.min(by, 0)) % cards.length), takesFocus);
    }

    #finish(card: Card, change: () => Decision | undefined, others: readonly Item[] = []): void {
        const cards = this.#cards.filter((each) => each === card || !others.includes(each.item));
        const index = cards.indexOf(card);
        const next = cards[index + 1] ?? cards[index - 1];
        this.#decided.set(change());
        this.#drafts.all.filter((draft) => draft.isFollowUp && !hasWords(draft)).forEach((draft) => this.#drafts.end(draft));
        if (card.item.key === this.#current || this.#layout.inMargin) {
            // Safari gives no focus to a button that is clicked.
            this.#go(next, !this.#toolbar.element.contains(activeElement(this.ownerDocument) ?? null));
        }
    }

    #undo(): void {
        this.#act(() => {
            const decision = this.#decided.take();
            if (decision?.undo()) {
                this.#toolbar.showsResolved = false;
                this.#afterRender = () => this.#go(this.#cards.find(({ item }) => item.key === decision.key), true);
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
        const [card, active] = [this.#card, activeElement(this.ownerDocument)];
        if (card && active && this.contains(active)) {
            // After a tap, the focus in the text would open the keyboard.
            if (active.matches(":focus-visible:not(textarea)")) {
                this.#return(card);
            } else {
                active.blur();
            }
        }
        this.#dropEmptyDrafts();
        this.#select(undefined);
    }

    /* A page can have an element for each of many targets, of which only one has the thread. */
    #selectFromAddress(): void {
        if (!this.#hasReadAddress && this.#places.sources.length + this.#places.suggestions.length > 0) {
            const id = threadIn(location.href);
            this.#hasReadAddress = true;
            this.selected ??= !this.target || this.#items.some((each) => hasId(each, id)) ? id : undefined;
        }
        if (itemWithId(this.#items, this.#linked)) {
            // It may be selected already, but out of view.
            [this.selected, this.#applied, this.#linked] = [this.#linked, undefined, undefined];
        }
    }

    /* The thread that a link names may arrive later than the property, and its editor later than the thread. */
    #applySelected(): void {
        if (this.selected !== this.#applied) {
            const item = itemWithId(this.#items, this.selected);
            [this.#current, this.#applied] = [item?.key, item && this.selected];
            this.#requested = item && { key: item.key, isPlaced: false };
            if (item) {
                this.#toolbar.showsResolved = item.resolved === true;
                this.#afterRender ??= () => this.#layout.reveal();
            }
        }
        const requested = this.#requested;
        if (requested?.isPlaced === false && this.#items.some((item) => item.key === requested.key && this.#places.elementOf(item))) {
            requested.isPlaced = true;
            this.#afterRender ??= () => this.#layout.reveal();
        }
    }

    #reportMissing(texts: Messages): void {
        const { selected, target } = this;
        const isWanted = selected !== this.#applied && selected && !target;
        if (isWanted && selected !== this.#missing && isGone(selected, this.#places)) {
            this.#missing = selected;
            this.#notice = whyGone(selected, this.#places, texts);
            this.#afterRender ??= () => this.#toolbar.feedback.scrollIntoView?.({ block: "nearest" });
        } else if (this.#missing !== undefined && (!isWanted || selected !== this.#missing)) {
            [this.#missing, this.#notice] = [undefined, ""];
        }
    }

    /* In a long document, the user would not find the comment that they were writing before a reload. */
    #showRestored(items: ReadonlyMap<string, Item>): void {
        for (const draft of this.#drafts.all.filter(({ isRestored }) => isRestored)) {
            draft.isRestored = false;
            if (this.#current === undefined && this.selected === undefined) {
                this.#select(items.get(draft.key), draft.key);
                this.#afterRender ??= () => this.#layout.reveal();
            }
        }
    }

    #select(item: Item | undefined, key = item?.key, id = idOf(item)): void {
        if (key !== this.#current) {
            const isOther = id !== this.selected;
            this.#current = key;
            this.#requested = undefined;
            this.selected = this.#applied = id;
            this.#toolbar.showsResolved &&= key === undefined || item?.resolved === true;
            this.update();
            if (isOther) {
                this.emit("thalweg-select", { id });
            }
        }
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

    #dropEmptyDrafts(): void {
        this.#drafts.all.filter((draft) => !hasWords(draft)).forEach((draft) => this.#drafts.end(draft));
    }

    /* A box that the user has not asked for keeps no item in the list, and gives way to a comment that the service has returned. */
    #closeFollowUps(items: ReadonlyMap<string, Item>): void {
        const drafts = this.#drafts.all;
        for (const draft of drafts.filter((each) => each.isFollowUp && !hasWords(each))) {
            const { key, subject } = draft;
            if (key !== this.#current || !items.has(key) || items.get(key)!.resolved || !subject.comments.canComment || drafts.some((each) => each !== draft && each.key === key)) {
                this.#drafts.end(draft);
            }
        }
    }

    #newThread(choices: readonly Subject[]): Draft {
        return this.#drafts.add({ key: randomId(), subject: choices[0]!, choices, body: "", mentions: [] });
    }

    /* A target always has a draft. One with words stays with its target when the property changes. */
    #offerTarget(): void {
        const [{ target }, comments] = [this, this.#places.ofTargets];
        const subject = target && comments?.canComment ? holdTarget(comments, target, target.quote ?? target.field ?? "") : undefined;
        const isOffered = ({ choices, subject: its }: Draft) => choices && same(its.target, subject?.target);
        const isOutdated = (draft: Draft) => !hasWords(draft) && !this.#items.some(({ key }) => key === draft.key)
            && !(isOffered(draft) && draft.subject.quote === subject?.quote && (draft.hasAudience || draft.subject.comments === comments)
                && !this.#drafts.all.some((other) => isOffered(other) && hasWords(other)));
        if (target) {
            this.#drafts.all.filter(isOutdated).forEach((draft) => this.#drafts.end(draft));
        }
        if (subject && !this.#drafts.all.some(isOffered)) {
            this.#newThread([subject]);
        }
    }

    #start(): void {
        const { sources } = this.#places;
        const possible = this.target ? [] : this.#link.choices(this.texts).filter(({ comments }) => comments.canComment);
        // Choosing another subject must not change who sees the thread.
        const choices = sources.some(({ internal }) => internal) && possible[0] ? forAudience(possible, possible[0].comments.internal, sources) : possible;
        if (choices.length === 0) {
            this.#notice = this.target ? "" : sources.some(({ canComment }) => canComment) ? this.texts.selectWords : this.texts.commentNotAllowed;
            return;
        }
        const active = activeElement(this.ownerDocument);
        this.#origin = adaptersOf(active)[0] ?? active;
        this.#dropEmptyDrafts();
        const lost = this.#drafts.all.find(({ key, subject }) => !subject.target && !subject.range?.() && (choices[0]!.comments.internal || !subject.comments.internal)
            && !this.#items.some((item) => item.key === key));
        const draft = lost ? Object.assign(lost, { subject: choices[0], choices, error: undefined }) : this.#newThread(choices);
        this.#select(undefined, draft.key);
        this.#focus(draft);
    }

    #write(item: Item, comment: Comment | undefined, isFollowUp = false): void {
        // A reply that the user has begun keeps its words and its audience.
        const begun = !comment && this.#drafts.all.find(({ key, commentId }) => key === item.key && commentId === undefined);
        this.#select(item);
        if (begun) {
            this.#focus(Object.assign(begun, { isFollowUp: false }));
            return;
        }
        const [comments, quote, target] = [item.comments!, item.thread?.quote ?? "", item.thread?.target];
        const range = item.suggestion ? wordsOfThread(anchorsOf.get(comments)!.characters, item.range()!) : item.range();
        const subject = target ? { comments, quote, target, element: this.#places.elementOf(item) } : holdWords(comments, range) ?? { comments, quote };
        this.#dropEmptyDrafts();
        this.#focus(this.#drafts.add({ key: item.key, subject, isFollowUp, commentId: comment?.id, body: comment?.body ?? "", mentions: comment?.mentions ?? [] }));
    }

    #focus(draft: Draft): void {
        this.#afterRender = () => {
            const composer = this.#cards.find(({ item }) => item.key === draft.key)?.composerOf(draft);
            this.#layout.reveal(composer?.element);
            composer?.input.focus({ preventScroll: true });
        };
    }

    #send(item: Item, draft: Draft): void {
        const id = this.#drafts.send(draft, item);
        if (id === undefined) {
            return;
        }
        // A user who expects Enter to begin a line goes on typing, so the focus stays in a box.
        const { sources, suggestions } = this.#places;
        const sent = [...itemsOf(sources, this.target ? [] : suggestions, undefined).values()].find((each) => hasId(each, id))!;
        if (this.target && draft.choices) {
            this.#select(sent);
            this.#offerTarget();
            this.#focus(this.#drafts.all.findLast(({ choices }) => choices) ?? draft);
        } else {
            this.#write(sent, undefined, true);
        }
    }

    #end(draft: Draft): void {
        const [origin, card] = [this.#origin, this.#cards.find(({ item }) => item.key === draft.key)];
        this.#drafts.end(draft);
        this.#afterRender = () => (draft.choices ? origin?.focus() : card?.element.focus({ preventScroll: true }));
    }
}
