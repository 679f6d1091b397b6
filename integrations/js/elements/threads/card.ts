// One item of the list. Its parts are kept while they are unchanged, so that the focus and selections in them stay.

import type { Comment } from "../../comments/index.js";
import { internalsOf, MAX_QUOTE } from "../../comments/shared.js";
import type { Suggestions } from "../../suggestions/index.js";
import { avatar } from "../avatar.js";
import { button, h, icon, iconButton, setAttributes, setChildren, type Child } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { relativeTime } from "../time.js";
import type { CommonProperties, Person } from "../types.js";
import { Composer } from "./composer.js";
import type { Draft } from "./drafts.js";
import { BIN, CHECK, PENCIL } from "./icons.js";
import { isOfSuggestion, type Item } from "./items.js";
import { Parts } from "./parts.js";
import type { Subject } from "./subjects.js";
import type { FindUsers } from "./types.js";
import { bodyOf, changeOf, shortened } from "./wording.js";

/* A longer thread shows its first comment and its last two. */
const MAX_UNFOLDED = 4;
const MAX_OPTION = 60;

/** What all cards of an element share during one update. */
export interface Context extends CommonProperties {
    readonly texts: Messages;
    readonly language: string;
    readonly moderator: boolean;
    readonly suggestions: Suggestions | undefined;
    readonly users: FindUsers;
    /** Runs a change, shows if it has failed, and updates the element. */
    act(change: () => unknown): void;
    /** Opens a draft of a reply, or of a new body for a comment. */
    write(item: Item, comment?: Comment): void;
    send(item: Item, draft: Draft): void;
    cancel(draft: Draft): void;
}

export class Card {
    readonly element = h("article", "card thread", { tabindex: "0" });
    item!: Item;
    #context!: Context;
    readonly #parts = new Parts();
    readonly #whole = new Parts();
    /* The comments that are folded. Those that the user has seen stay when replies arrive. */
    #folded: readonly string[] | undefined;
    /* The comment whose deletion the user has yet to confirm. */
    #deleting: string | undefined;

    show(item: Item, drafts: readonly Draft[], context: Context): void {
        [this.item, this.#context] = [item, context];
        const { thread, suggestion, comments } = item;
        const { suggestions, avatarOf } = context;
        this.#folded ??= thread && thread.comments.length > MAX_UNFOLDED ? thread.comments.slice(1, -2).map(({ id }) => id) : [];
        this.#whole.begin();
        this.#whole.keep(this, [
            thread, suggestion, comments?.canComment, context.language, context.moderator, this.#folded, this.#deleting,
            ...suggestion ? [suggestions!.canEdit, suggestions!.canDecline(suggestion.id), avatarOf?.(suggestion.author)] : [],
            ...thread?.comments.map(({ author }) => avatarOf?.(author)) ?? [],
            ...drafts.flatMap((draft) => [draft, draft.error, draft.subject]),
        ], () => this.#render(drafts));
    }

    composerOf(draft: Draft): Composer {
        const { users, avatarOf, send, cancel } = this.#context;
        return this.#parts.keep(draft, [], () => new Composer(draft, { users, avatarOf, send: () => send(this.item, draft), cancel: () => cancel(draft) }));
    }

    #keep(key: string, dependencies: readonly unknown[], create: () => HTMLElement): HTMLElement {
        return this.#parts.keep(key, [this.#context.language, ...dependencies], create);
    }

    #group(key: string, classes: string, children: readonly (HTMLElement | false | undefined)[]): HTMLElement {
        const group = this.#parts.keep(key, [], () => h("div", classes));
        setChildren(group, children);
        return group;
    }

    #button(label: string, change: (item: Item) => unknown, classes = "quiet", strokes?: string): HTMLElement {
        return this.#keep(`button ${label}`, [], () => {
            const element = button(strokes && icon(strokes), () => this.#context.act(() => change(this.item)), classes);
            element.append(label);
            return element;
        });
    }

    #render(drafts: readonly Draft[]): void {
        const { thread, suggestion, subject, resolved, key } = this.item;
        const { texts, avatarOf } = this.#context;
        const comments = thread?.comments ?? [];
        const edits = new Map(comments.map((comment) => [comment, drafts.find(({ commentId }) => commentId === comment.id)]));
        const replies = drafts.filter((draft) => ![...edits.values()].includes(draft));
        const fresh = drafts.find(({ choices }) => choices);
        const folded = comments.filter((comment) => this.#folded!.includes(comment.id) && !edits.get(comment));
        const note = suggestion || fresh ? "" : thread?.resolved ? texts.resolvedBy(thread.resolved.author.name)
            : isOfSuggestion(key) && (resolved || !thread) ? texts.suggestionDecided : !thread ? texts.threadDeleted : thread.orphaned ? texts.threadOrphaned : "";
        const action = subject && !fresh ? texts.startNewThread : resolved && thread?.resolved ? texts.replyAndReopen : texts.sendComment;
        this.#parts.begin();
        setAttributes(this.element, {
            "aria-label": suggestion ? texts.suggestionBy(suggestion.author.name) : thread ? texts.threadBy(comments[0]!.author.name) : texts.newComment,
        });
        setChildren(this.element, [
            suggestion ? this.#keep("change", [suggestion, avatarOf?.(suggestion.author)],
                () => h("div", "message", {}, this.#byline(suggestion.author, suggestion.time), changeOf(suggestion, texts)))
                : fresh && fresh.choices!.length > 1 ? this.#keep("choices", [fresh.choices], () => this.#choices(fresh)) : this.#quote(thread ?? subject!),
            note !== "" && this.#keep("note", [note], () => h("div", "muted", {}, note)),
            ...comments.map((comment) => (folded.length < 2 || !folded.includes(comment) ? this.#comment(comment, edits.get(comment))
                : comment === folded[0] && this.#button(texts.moreReplies(folded.length), () => (this.#folded = [])))),
            ...replies.map((draft) => this.composerOf(draft).show(texts, fresh ? texts.newComment : texts.reply, action)),
            replies.length === 0 && this.#actions(),
        ]);
    }

    #labelOf({ quote, target }: Pick<Subject, "quote" | "target">): string {
        const { texts } = this.#context;
        return quote || target?.field || (target?.node ? texts.thisRow : target ? texts.wholeDocument : "¶");
    }

    #quote(about: Pick<Subject, "quote" | "target">): HTMLElement {
        const label = shortened(this.#labelOf(about), MAX_QUOTE);
        return this.#keep("quote", [label], () => h("div", "quote", {}, h("bdi", "", {}, label)));
    }

    #choices(draft: Draft): HTMLElement {
        const select = h("select", "input", { "aria-label": this.#context.texts.commentOn }, ...draft.choices!.map((subject) => {
            const label = shortened(this.#labelOf(subject), MAX_OPTION);
            return h("option", "", { selected: subject === draft.subject }, subject.target ? label : `“${label}”`);
        }));
        select.addEventListener("change", () => this.#context.act(() => Object.assign(draft, { subject: draft.choices![select.selectedIndex], error: undefined })));
        return select;
    }

    #byline(author: Person, time: number, edited = false, ...tools: Child[]): HTMLElement {
        const { texts, language, avatarOf } = this.#context;
        return h("div", "byline", {}, avatar(author, avatarOf), h("div", "", {}, h("bdi", "name", {}, author.name || texts.unknownUser), " ",
            relativeTime(time, language), edited && h("span", "muted", {}, ` ${texts.commentEdited}`)), ...tools);
    }

    #comment(comment: Comment, draft: Draft | undefined): HTMLElement {
        const { texts, moderator, avatarOf, act, write } = this.#context;
        const { id, author, body, created, edited } = comment;
        const comments = this.item.comments!;
        const isIdle = comments.canComment && !draft;
        const mayEdit = isIdle && internalsOf.get(comments)!.user()?.id === author.id;
        const mayDelete = mayEdit || isIdle && moderator;
        return this.#group(`comment ${id}`, "message", [
            this.#keep(`byline ${id}`, [body, edited, author.name, mayEdit, mayDelete, avatarOf?.(author)], () => this.#byline(author, created, edited !== undefined,
                mayEdit && iconButton(PENCIL, texts.editComment, () => act(() => write(this.item, comment))),
                mayDelete && iconButton(BIN, texts.deleteComment, () => act(() => (this.#deleting = id))))),
            draft ? this.composerOf(draft).show(texts, texts.editComment, texts.save) : this.#keep(`body ${id}`, [body, edited], () => bodyOf(comment)),
            mayDelete && this.#deleting === id && this.#keep("confirmation", [id], () => this.#confirmation(id)),
        ]);
    }

    #confirmation(id: string): HTMLElement {
        const { texts, act } = this.#context;
        const cancel = button(texts.cancel, () => act(() => (this.#deleting = undefined)), "quiet");
        queueMicrotask(() => cancel.focus());
        return h("div", "actions", { "role": "group", "aria-label": texts.deleteCommentQuestion }, h("span", "", {}, texts.deleteCommentQuestion), cancel,
            button(texts.confirmDeleteComment, () => act(() => {
                this.#deleting = undefined;
                this.item.comments!.delete(this.item.thread!.id, id);
            }), "danger"));
    }

    #actions(): HTMLElement {
        const { thread, suggestion, comments, resolved } = this.item;
        const { texts, suggestions, write } = this.#context;
        const may = comments?.canComment;
        return this.#group("actions", "actions", [
            may && !resolved && this.#button(texts.reply, (item) => write(item), "quiet reply"),
            ...suggestion ? [
                suggestions!.canDecline(suggestion.id) && this.#button(texts.declineSuggestion, () => this.#context.suggestions!.decline(suggestion.id)),
                suggestions!.canEdit && this.#button(texts.acceptSuggestion, () => this.#context.suggestions!.accept(suggestion.id), "", CHECK),
            ] : [
                may && !resolved && this.#button(texts.resolveThread, (item) => item.comments!.resolve(item.thread!.id), "quiet", CHECK),
                may && thread?.resolved && this.#button(texts.reopenThread, (item) => item.comments!.reopen(item.thread!.id)),
            ],
        ]);
    }
}
