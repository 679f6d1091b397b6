// The element thalweg-threads: which items it lists, which one is selected, and where the focus goes.

import type { Comment, Comments } from "../../comments/index.js";
import { internalsOf } from "../../comments/shared.js";
import { activeElement } from "../../internal/focus.js";
import { randomId } from "../../internal/hash.js";
import { suggesters } from "../../internal/suggested.js";
import { all, same, type Unsubscribe } from "../../stores/store.js";
import { BaseElement } from "../base.js";
import { h, icon, setAttributes, setChildren } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Person } from "../types.js";
import { Card, type Context } from "./card.js";
import { Drafts, hasWords, type Draft } from "./drafts.js";
import { BUBBLE } from "./icons.js";
import { hasId, idOf, inPageOrder, itemsOf, type Item } from "./items.js";
import { PageLink } from "./link.js";
import { Parts } from "./parts.js";
import { Places } from "./places.js";
import { containerOf, holdTarget, holdWords, type Subject } from "./subjects.js";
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
    static override readonly properties = ["comments", "suggestions", "editor", "form", "target", "users", "moderator", "layout", "selected"];
    static override readonly observedAttributes = ["moderator", "layout", "selected"];

    declare comments: ThreadsProperties["comments"];
    declare suggestions: ThreadsProperties["suggestions"];
    declare editor: ThreadsProperties["editor"];
    declare form: ThreadsProperties["form"];
    declare target: ThreadsProperties["target"];
    declare users: ThreadsProperties["users"];
    declare moderator: ThreadsProperties["moderator"];
    declare layout: ThreadsProperties["layout"];
    declare selected: ThreadsProperties["selected"];

    readonly #places: Places = new Places(this);
    readonly #drafts: Drafts = new Drafts(this);
    readonly #parts = new Parts();
    readonly #link: PageLink = new PageLink(this, this.#places, {
        open: () => this.#items.filter(({ resolved }) => !resolved),
        select: (item) => this.#select(item),
        start: () => this.#act(() => this.#start()),
    });
    readonly #toolbar = new Toolbar({
        filter: (resolved) => this.#act(() => (this.#showsResolved = resolved)),
        start: () => this.#act(() => this.#start()),
        change: (change) => this.#act(() => change(this.suggestions!)),
    });
    #items: readonly Item[] = [];
    #cards: readonly Card[] = [];
    #isInvalid = false;
    #showsResolved = false;
    #notice = "";
    /* The key of the selected item, which can also be a draft, and the value of `selected` that it stands for. */
    #current: string | undefined;
    #applied: string | undefined;
    /* What the next update does once the cards are in the page. */
    #afterRender: (() => void) | undefined;
    /* Where the user was when they started a thread. */
    #origin: Pick<HTMLElement, "focus"> | undefined;

    protected override subscribe(): Unsubscribe | undefined {
        const { suggestions, update } = this;
        const sources = [this.comments].flat().filter((each) => each != null);
        this.#isInvalid = !sources.every((each) => internalsOf.has(each)) || suggestions !== undefined && !suggesters.has(suggestions);
        if (this.#isInvalid) {
            console.error("thalweg-threads: comments and suggestions must be instances of Comments and Suggestions, were", this.comments, suggestions);
        }
        this.#places.sources = this.#isInvalid ? [] : sources;
        this.#places.forget();
        if (this.#isInvalid) {
            return undefined;
        }
        const warn = (event: Event) => this.#drafts.all.some(hasWords) && event.preventDefault();
        addEventListener("beforeunload", warn);
        this.addEventListener("input", this.#drafts.report);
        return all(...sources.map((each) => each.on("changed", () => (this.#places.forget(), update()))), suggestions?.on("changed", update),
            this.#link.watch(), () => removeEventListener("beforeunload", warn));
    }

    override disconnectedCallback(): void {
        super.disconnectedCallback();
        this.#drafts.follow([]);
    }

    protected override render(): void {
        const { texts, target } = this;
        const { sources, ofTargets, editor, form } = this.#places;
        const suggestions = this.#isInvalid || target ? undefined : this.suggestions;
        const { list, bubble } = this.#link;
        const active = activeElement(this.ownerDocument) ?? null;
        const [hadFocus, focused] = [this.contains(active), this.#cards.findIndex(({ element }) => element.contains(active))];
        const previous = this.#cards[focused];

        const items = itemsOf(sources, suggestions, target);
        this.#items = [...items.values()];
        this.#applySelected();
        this.#drafts.follow(sources);
        this.#offerTarget();
        this.#parts.begin();
        const cards = this.#cards = this.#cardsOf(items, texts);

        const resolved = this.#items.filter((item) => item.resolved).length;
        const canStart = !target && (editor ?? form ?? ofTargets) !== undefined && sources.some(({ canComment }) => canComment);
        const hasFilter = target ? resolved > 0 || this.#showsResolved : sources.length > 0;
        const toolbar = this.#toolbar.show({
            counts: hasFilter ? [this.#items.length - resolved, resolved] : undefined,
            showsResolved: this.#showsResolved, canStart, hasEditor: editor !== undefined, hasForm: form !== undefined, suggestions, notice: this.#notice,
        }, texts);
        setAttributes(list, { "role": "group", "tabindex": "-1", "aria-label": suggestions && sources.length === 0 ? texts.suggestions : texts.comments });
        setChildren(list, cards.length > 0 ? cards.map(({ element }) => element) : [this.#placeholder(texts, canStart)]);
        setChildren(this, [toolbar, list, bubble]);
        this.#link.show(cards, cards.find(({ item }) => item.key === this.#current), texts);

        const afterRender = this.#afterRender;
        this.#afterRender = undefined;
        afterRender?.();
        // The control with the focus is gone. A dialog takes the focus in that case.
        if (hadFocus && (activeElement(this.ownerDocument)?.contains(this) ?? true)) {
            ((cards.find((card) => card === previous) ?? cards[Math.min(focused, cards.length - 1)])?.element ?? list).focus({ preventScroll: true });
        }
    }

    #cardsOf(items: Map<string, Item>, texts: Messages): Card[] {
        const drafts = this.#drafts.all;
        // A draft keeps its item in the list, even if that was resolved or deleted, or is on another target.
        for (const { key, subject } of drafts.filter((draft) => !items.has(draft.key))) {
            const { comments } = subject;
            const elsewhere = this.target && itemsOf([comments], undefined, undefined).get(key);
            items.set(key, elsewhere ?? { key, comments, subject, range: () => subject.range?.() });
        }
        const draftsOf = (item: Item) => drafts.filter(({ key }) => key === item.key);
        const context: Context = {
            texts, language: this.language, suggestions: this.suggestions, avatarOf: this.avatarOf,
            // A template writes the attribute with an empty value, or with that of a boolean.
            moderator: String(this.moderator ?? false) !== "false",
            users: (query, signal) => (this.users ? this.users(query, signal) : knownUsers(this.#places.sources, query)),
            act: (change) => this.#act(change),
            write: (item, comment) => this.#write(item, comment),
            send: (item, draft) => this.#act(() => this.#send(item, draft)),
            cancel: (draft) => this.#act(() => this.#end(draft)),
        };
        const shown = [...items.values()].filter((item) => (item.resolved === true) === this.#showsResolved || draftsOf(item).length > 0);
        return inPageOrder(shown, (item) => this.#places.elementOf(item)).map((item) => {
            const card = this.#parts.keep(item.key, [], () => this.#createCard());
            card.show(item, draftsOf(item), context);
            setAttributes(card.element, { "aria-current": item.key === this.#current && "true" });
            return card;
        });
    }

    #placeholder(texts: Messages, canStart: boolean): HTMLElement {
        const title = this.#isInvalid ? texts.threadsUnavailable : this.#places.sources.length === 0 ? this.suggestions ? texts.noSuggestions : texts.loading
            : this.#showsResolved ? texts.noResolvedThreads : texts.noThreads;
        const hint = canStart && !this.#showsResolved && (this.#places.ofTargets ? texts.threadsHint : texts.selectWords);
        return this.#parts.keep(this, [title, hint],
            () => h("div", "empty", {}, icon(BUBBLE), h("div", this.#isInvalid ? "error" : "name", {}, title), hint));
    }

    #createCard(): Card {
        const card = new Card();
        const { element } = card;
        const choose = () => {
            if (element.isConnected && this.#current !== card.item.key) {
                this.#select(card.item);
                this.#afterRender ??= () => this.#link.reveal();
            }
        };
        element.addEventListener("click", choose);
        // Selecting moves cards, which must not happen between pressing and releasing a button of the mouse.
        element.addEventListener("focusin", ({ target }) => (target as Element).matches(":focus-visible:not(select)") && choose());
        element.addEventListener("keydown", (event) => {
            if (event.target === element && (event.key === "ArrowDown" || event.key === "ArrowUp")) {
                event.preventDefault();
                this.#cards[this.#cards.indexOf(card) + (event.key === "ArrowDown" ? 1 : -1)]?.element.focus({ preventScroll: true });
            }
        });
        return card;
    }

    /* The thread that a link names may arrive later than the property. */
    #applySelected(): void {
        if (this.selected !== this.#applied) {
            const item = this.#items.find((each) => hasId(each, this.selected));
            [this.#current, this.#applied] = [item?.key, item && this.selected];
            if (item) {
                this.#showsResolved = item.resolved === true;
                this.#afterRender ??= () => this.#link.reveal();
            }
        }
    }

    #select(item: Item | undefined, key = item?.key, id = idOf(item)): void {
        if (key !== this.#current) {
            const isOther = id !== this.selected;
            this.#current = key;
            this.selected = this.#applied = id;
            this.#showsResolved &&= key === undefined || item?.resolved === true;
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

    #newThread(choices: readonly Subject[]): Draft {
        return this.#drafts.add({ key: randomId(), subject: choices[0]!, choices, body: "", mentions: [] });
    }

    /* A target always has a draft. One with words stays with its target when the property changes. */
    #offerTarget(): void {
        const [{ target }, comments] = [this, this.#places.ofTargets];
        const subject = target && comments?.canComment ? holdTarget(comments, target, target.quote ?? target.field ?? "") : undefined;
        const isOffered = ({ choices, subject: its }: Draft) => choices && same(its.target, subject?.target);
        const isOutdated = (draft: Draft) => !hasWords(draft) && !this.#items.some(({ key }) => key === draft.key)
            && !(isOffered(draft) && draft.subject.quote === subject?.quote);
        if (target) {
            this.#drafts.all.filter(isOutdated).forEach((draft) => this.#drafts.end(draft));
        }
        if (subject && !this.#drafts.all.some(isOffered)) {
            this.#newThread([subject]);
        }
    }

    #start(): void {
        const { editor, adapters, sources } = this.#places;
        const choices = this.target ? [] : this.#link.choices(this.texts).filter(({ comments }) => comments.canComment);
        if (choices.length === 0) {
            this.#notice = this.target ? "" : sources.some(({ canComment }) => canComment) ? this.texts.selectWords : this.texts.commentNotAllowed;
            return;
        }
        const active = activeElement(this.ownerDocument);
        this.#origin = active === editor ? adapters[0] : active;
        this.#dropEmptyDrafts();
        const lost = this.#drafts.all.find(({ key, subject }) => !subject.target && !subject.range?.() && !this.#items.some((item) => item.key === key));
        const draft = lost ? Object.assign(lost, { subject: choices[0], choices, error: undefined }) : this.#newThread(choices);
        this.#select(undefined, draft.key);
        this.#focus(draft);
    }

    #write(item: Item, comment: Comment | undefined): void {
        const [comments, quote, target] = [item.comments!, item.thread?.quote ?? "", item.thread?.target];
        const subject = target ? { comments, quote, target, element: this.#places.elementOf(item) } : holdWords(comments, item.range()) ?? { comments, quote };
        this.#dropEmptyDrafts();
        this.#select(item);
        this.#focus(this.#drafts.add({ key: item.key, subject, commentId: comment?.id, body: comment?.body ?? "", mentions: comment?.mentions ?? [] }));
    }

    #focus(draft: Draft): void {
        this.#afterRender = () => {
            const composer = this.#cards.find(({ item }) => item.key === draft.key)?.composerOf(draft);
            composer?.input.focus({ preventScroll: true });
            composer?.element.scrollIntoView?.({ block: "nearest" });
        };
    }

    #send(item: Item, draft: Draft): void {
        const id = this.#drafts.send(draft, item, this.suggestions);
        if (id !== undefined && item.subject) {
            this.#select(undefined, id, id);
            this.#afterRender = () => this.#cards.find((card) => card.item.key === id)?.element.focus({ preventScroll: true });
        }
    }

    #end(draft: Draft): void {
        const origin = this.#origin;
        this.#drafts.end(draft);
        if (draft.choices) {
            this.#afterRender = () => origin?.focus();
        }
    }
}
