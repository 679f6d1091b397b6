// One item of the list. Its parts are kept while they are unchanged, so that the focus and selections in them stay.

import type { Comment, Comments } from "../../comments/index.js";
import { anchorsOf, internalsOf, isWithdrawn, MAX_QUOTE } from "../../comments/shared.js";
import { MARKER } from "../../internal/blocks.js";
import { labelers } from "../../internal/labels.js";
import { suggesters } from "../../internal/suggested.js";
import type { Suggestion } from "../../suggestions/index.js";
import { outcomeOf, type Outcome } from "../../suggestions/outcomes.js";
import { avatar } from "../avatar.js";
import { button, h, icon, iconButton, setAttributes, setChildren, type Child } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { relativeTime } from "../time.js";
import type { CommonProperties, Person } from "../types.js";
import { audienceName, setAudience } from "./audience.js";
import { Composer } from "./composer.js";
import { apply, applyAll, decide, decisionButton, resolve, summaryOf, type Decision } from "./decisions.js";
import { hasWords, type Draft } from "./drafts.js";
import { tally } from "./groups.js";
import { BIN, CHECK, PENCIL } from "./icons.js";
import { isOfSuggestion, type Item } from "./items.js";
import { resultsOf } from "./numbers.js";
import { Parts } from "./parts.js";
import type { ShownProposal } from "./proposal.js";
import type { Subject } from "./subjects.js";
import type { FindUsers } from "./types.js";
import { bodyOf, changeOf, replacementOf, shortened, withArrows } from "./wording.js";

/* A longer thread shows its first comment and its last two. */
const MAX_UNFOLDED = 4;
const MAX_OPTION = 60;

/** What all cards of an element share during one update. */
export interface Context extends CommonProperties {
    readonly texts: Messages;
    readonly language: string;
    readonly moderator: boolean;
    /** Differs from before if the user has other rights. Asking the document for each card would slow down typing. */
    readonly rights: string;
    readonly sources: readonly Comments[];
    /** Whether the user has internal threads, or may get them. */
    readonly hasAudiences: boolean;
    /** Returns who can be mentioned in a thread of these comments. */
    usersOf(comments: Comments): FindUsers;
    proposalOf(item: Item): ShownProposal | undefined;
    update(): void;
    /** Runs a change, shows if it has failed, and updates the element. */
    act(change: () => unknown): void;
    /** Runs a change after which the item and some others need no more attention, and goes on to the next one. */
    finish(card: Card, change: () => Decision | undefined, others?: readonly Item[]): void;
    /** Opens a draft of a reply, or of a new body for a comment. */
    write(item: Item, comment?: Comment): void;
    send(item: Item, draft: Draft): void;
    cancel(draft: Draft): void;
}

/** Returns the other suggestions that accepting an item also accepts. */
function offersOf({ suggestions, suggestion }: Item): Suggestion[] {
    const ids = suggestions?.acceptedWith(suggestion!.id) ?? [];
    return ids.length > 0 && suggestions!.canEdit ? suggestions!.list().filter(({ id }) => ids.includes(id)) : [];
}

export class Card {
    readonly element = h("article", "card thread", { tabindex: "0" });
    item!: Item;
    /** Another object whenever the card has other contents. */
    contents = {};
    /** Whether the user is writing in it. */
    isInUse = false;
    /** The other suggestions that accepting its own also accepts. */
    offers: readonly Suggestion[] = [];
    #context!: Context;
    #drafts: readonly Draft[] = [];
    #proposal: ShownProposal | undefined;
    /* The labels of the references and notes that the suggestion deletes, and of those that it inserts. */
    #labels: (string | undefined)[][] = [];
    /* The members of its group on which the user can decide, and the other suggestions that accepting them also accepts. */
    #members: readonly Item[] = [];
    #groupOffers: readonly Suggestion[] = [];
    #results: readonly string[] = [];
    #header: HTMLElement | undefined;
    readonly #parts = new Parts();
    readonly #whole = new Parts();
    /* The comments that are folded. Those that the user has seen stay when replies arrive. */
    #folded: readonly string[] | undefined;
    /* The comment whose deletion the user has yet to confirm. */
    #deleting: string | undefined;

    /** @param group the items of its group, if this card offers to decide on them */
    show(item: Item, drafts: readonly Draft[], context: Context, group: readonly Item[] = []): void {
        this.item = item;
        this.#drafts = drafts;
        this.#context = context;
        const { thread, suggestion, suggestions, comments, decided } = item;
        const { avatarOf } = context;
        const outcome = thread && !suggestion && isOfSuggestion(item.key) ? outcomeOf(comments!, thread.id) : undefined;
        const proposal = (this.#proposal = context.proposalOf(item));
        const labeler = labelers.get(suggesters.get(suggestions!)?.string ?? this);
        this.#labels = [suggestion?.deletedNodes, suggestion?.insertedNodes].map((nodes = [], side) =>
            nodes.map((node) => labeler?.node(node, side === 0)),
        );
        this.offers = offersOf(item);
        this.#results = resultsOf(item, context.texts);
        this.#members = group.filter((each) => {
            const value = context.proposalOf(each);
            return each.suggestion
                ? each.suggestions!.canDecline(each.suggestion.id)
                : each.comments!.canComment && value?.apply && !value.obstacle;
        });
        this.#groupOffers = [...new Set(this.#members.flatMap(offersOf))];
        this.#folded ??=
            thread && thread.comments.length > MAX_UNFOLDED ? thread.comments.slice(1, -2).map(({ id }) => id) : [];
        this.#whole.begin();
        this.#whole.keep(
            this,
            [
                thread,
                suggestion,
                comments,
                context.rights,
                context.language,
                context.moderator,
                this.#folded,
                this.#deleting,
                decided,
                outcome?.decision,
                suggestion && avatarOf?.(suggestion.author),
                JSON.stringify(proposal),
                String(this.#labels),
                thread && this.#labelOf(thread),
                ...(thread?.comments.map(({ author }) => avatarOf?.(author)) ?? []),
                ...drafts.flatMap((draft) => [
                    draft,
                    draft.error,
                    draft.subject,
                    draft.needsAudience,
                    draft.isFollowUp,
                ]),
                context.hasAudiences,
                ...this.offers,
                ...this.#members.map((each) => each.suggestion ?? JSON.stringify(context.proposalOf(each))),
                ...this.#groupOffers,
                String(this.#results),
            ],
            () => this.#render(drafts, outcome),
        );
    }

    /** Shows a later state of its suggestion. */
    showSuggestion(suggestion: Suggestion): void {
        this.show({ ...this.item, suggestion }, this.#drafts, this.#context);
    }

    /** Whether a decision on its suggestion now gives other numbers than it shows. */
    get hasOtherResults(): boolean {
        return String(resultsOf(this.item, this.#context.texts)) !== String(this.#results);
    }

    /** Sets what the card shows before its contents. */
    setHeader(header: HTMLElement | undefined): void {
        this.#header?.remove();
        this.#header = header;
        this.element.prepend(...(header ? [header] : []));
    }

    /** Shows all replies from the next update on. */
    unfold(): void {
        // A new array would render the card again.
        this.#folded = this.#folded?.length === 0 ? this.#folded : [];
    }

    /** Presses the button that has a shortcut. Returns whether there is one. A card with unsent words has no shortcuts. */
    press(shortcut: string): boolean {
        const found = this.#drafts.some(hasWords)
            ? null
            : this.element.querySelector<HTMLElement>(`[aria-keyshortcuts="${shortcut}"]`);
        found?.click();
        return found !== null;
    }

    /** Moves the focus to its box, or else begins a reply. */
    type(): void {
        const draft = this.#drafts.at(-1);
        if (draft) {
            this.composerOf(draft).input.focus();
        } else {
            this.press("Enter");
        }
    }

    composerOf(draft: Draft): Composer {
        const { usersOf, avatarOf, act, send, cancel } = this.#context;
        const users: FindUsers = (query, signal) => usersOf(draft.subject.comments)(query, signal);
        const choose = (internal: boolean) => act(() => setAudience(draft, internal, this.#context.sources));
        return this.#parts.keep(
            draft,
            [],
            () =>
                new Composer(draft, {
                    users,
                    avatarOf,
                    choose,
                    send: () => send(this.item, draft),
                    cancel: () => cancel(draft),
                }),
        );
    }

    #box(draft: Draft, label: string, action: string): HTMLElement {
        const { texts, sources, hasAudiences } = this.#context;
        return this.composerOf(draft).show(
            texts,
            label,
            action,
            hasAudiences || draft.needsAudience || draft.hasAudience ? sources : undefined,
            !this.item.comments?.internal,
        );
    }

    #keep(key: string, dependencies: readonly unknown[], create: () => HTMLElement): HTMLElement {
        return this.#parts.keep(key, [this.#context.language, ...dependencies], create);
    }

    #group(key: string, classes: string, children: readonly (HTMLElement | false | undefined)[]): HTMLElement {
        const group = this.#parts.keep(key, [], () => h("div", classes));
        setChildren(group, children);
        return group;
    }

    #button(label: string, change: (item: Item) => unknown, classes = "quiet", shortcut?: string): HTMLElement {
        return this.#keep(`button ${label}`, [], () => {
            const element = button(label, () => this.#context.act(() => change(this.item)), classes);
            setAttributes(element, { "aria-keyshortcuts": shortcut });
            return element;
        });
    }

    /* A button that ends the work on the item. */
    #decision(
        label: string,
        key: string | undefined,
        change: (item: Item) => Decision | undefined,
        classes = "quiet",
        strokes?: string,
        disabled = false,
    ): HTMLElement {
        return this.#keep(`button ${label}`, [key, disabled], () => {
            const element = decisionButton(() => this.#context.finish(this, () => change(this.item)), classes);
            setAttributes(element, {
                disabled,
                "aria-keyshortcuts": key && `Control+${key}`,
                "title": key && `${label} (${this.#context.texts.controlKey}+${key})`,
            });
            element.append(strokes ? icon(strokes) : "", label);
            return element;
        });
    }

    #render(drafts: readonly Draft[], outcome: Outcome | undefined): void {
        const { thread, suggestion, subject, resolved, decided, key } = this.item;
        const { texts, avatarOf } = this.#context;
        const comments = thread?.comments ?? [];
        const proposal = this.#proposal;
        const edits = new Map(
            comments.map((comment) => [comment, drafts.find(({ commentId }) => commentId === comment.id)]),
        );
        const replies = drafts.filter((draft) => ![...edits.values()].includes(draft));
        const fresh = drafts.find(({ choices }) => choices);
        const folded = comments.filter((comment) => this.#folded!.includes(comment.id) && !edits.get(comment));
        const decision =
            !suggestion &&
            (decided || (!thread && isOfSuggestion(key))) &&
            {
                accepted: texts.suggestionAccepted,
                declined: texts.suggestionDeclined,
                unknown: texts.suggestionDecided,
            }[outcome?.decision ?? "unknown"];
        const note =
            suggestion || fresh || isWithdrawn(this.item.comments!)
                ? ""
                : thread?.resolved
                  ? texts.resolvedBy(thread.resolved.author.name)
                  : decision
                    ? ""
                    : !thread
                      ? texts.threadDeleted
                      : thread.orphaned
                        ? texts.threadOrphaned
                        : proposal?.obstacle === "stale"
                          ? texts.proposalStale
                          : proposal?.obstacle === "invalid"
                            ? texts.proposalInvalid
                            : "";
        const action =
            subject && !fresh
                ? texts.startNewThread
                : resolved && thread?.resolved
                  ? texts.replyAndReopen
                  : texts.sendComment;
        this.contents = {};
        this.isInUse = drafts.length > 0 || this.#deleting !== undefined;
        const isInternal = (fresh?.subject ?? this.item).comments?.internal === true;
        this.#parts.begin();
        setAttributes(this.element, {
            "data-internal": isInternal,
            "aria-label": suggestion
                ? texts.suggestionBy(suggestion.author.name)
                : thread
                  ? texts.threadBy(comments[0]!.author.name)
                  : texts.newComment,
        });
        setChildren(this.element, [
            this.#header,
            thread &&
                isInternal &&
                this.#keep("audience", [], () => h("div", "audience", {}, audienceName(true, texts))),
            suggestion
                ? this.#keep("change", [suggestion, avatarOf?.(suggestion.author), String(this.#labels)], () =>
                      h(
                          "div",
                          "message",
                          {},
                          this.#byline(suggestion.author, suggestion.time),
                          changeOf(suggestion, texts, this.#labels),
                      ),
                  )
                : fresh && fresh.choices!.length > 1
                  ? this.#keep("choices", [fresh.choices], () => this.#choices(fresh))
                  : this.#subject(outcome),
            ...this.#results.map((result) => this.#keep(`result ${result}`, [], () => h("div", "result", {}, result))),
            proposal &&
                this.#keep("proposal", [proposal.from, proposal.to], () =>
                    h("div", "outcome", {}, replacementOf(proposal.from, proposal.to, texts)),
                ),
            decision !== false && this.#keep("decision", [decision], () => h("div", "muted", {}, decision)),
            note !== "" && this.#keep("note", [note], () => h("div", "muted", {}, note)),
            ...comments.map((comment) =>
                folded.length < 2 || !folded.includes(comment)
                    ? this.#comment(comment, edits.get(comment))
                    : comment === folded[0] && this.#button(texts.moreReplies(folded.length), () => this.unfold()),
            ),
            // Below the next box, "Accept" would be where "Send" has just been.
            ...(replies.every(({ isFollowUp }) => isFollowUp) && !subject
                ? [
                      ...this.offers.map((offer) => this.#keep(`offer ${offer.id}`, [offer], () => this.#offer(offer))),
                      this.#actions(),
                      this.#members.length > 1 && this.#together(),
                  ]
                : []),
            ...replies.map((draft) => this.#box(draft, fresh ? texts.newComment : texts.reply, action)),
        ]);
    }

    #offer(offer: Suggestion): HTMLElement {
        const { texts } = this.#context;
        return h(
            "div",
            "summary muted",
            {},
            `${texts.alsoAccepts(offer.author.name || texts.unknownUser)} `,
            summaryOf(offer, texts),
        );
    }

    #together(): HTMLElement {
        const { texts, proposalOf, finish, update } = this.#context;
        const members = this.#members;
        const changes = members.map((each) => {
            const value = proposalOf(each)!;
            return each.suggestion
                ? summaryOf(each.suggestion, texts)
                : h("span", "", {}, `${value.label}: `, replacementOf(value.from, value.to, texts));
        });
        const action = (label: string, change: () => Decision | undefined, classes?: string) =>
            this.#keep(`button ${label}`, [], () =>
                Object.assign(
                    decisionButton(() => finish(this, change, this.#members), classes),
                    { textContent: label },
                ),
            );
        return this.#group("together", "outcome together", [
            h("div", "name", {}, texts.suggestedTogether),
            ...tally(changes, texts.moreInGroup),
            ...this.#groupOffers.map((offer) => this.#offer(offer)),
            this.#group(
                "group actions",
                "actions",
                this.item.suggestion
                    ? [
                          action(texts.declineGroup(members.length), () =>
                              decide(this.#members, "decline", texts, update),
                          ),
                          members.every(({ suggestions }) => suggestions!.canEdit) &&
                              action(
                                  texts.acceptGroup(members.length),
                                  () => decide(this.#members, "accept", texts, update),
                                  "",
                              ),
                      ]
                    : [action(texts.applyGroup(members.length), () => applyAll(this.#members, proposalOf, texts), "")],
            ),
        ]);
    }

    #labelOf({ quote: stored, target }: Pick<Subject, "quote" | "target">): string {
        const { texts } = this.#context;
        const { comments, range } = this.item;
        const quote = labelers.get(anchorsOf.get(comments!)?.text ?? this)?.quote(stored, range) ?? stored;
        return (
            quote.replaceAll(MARKER, quote.trim() === MARKER ? texts.picture : " ") ||
            target?.field ||
            (target?.node ? texts.thisRow : target ? texts.wholeDocument : "¶")
        );
    }

    #subject(outcome: Outcome | undefined): HTMLElement {
        const { thread, subject, comments, decided, range } = this.item;
        const { deleted = "", inserted = "" } = outcome ?? {};
        if ((deleted + inserted).trim() !== "") {
            return this.#keep("outcome", [deleted, inserted], () =>
                h("div", "outcome", {}, replacementOf(deleted, inserted, this.#context.texts)),
            );
        }
        // The quotation of a suggestion has both its old and its new words.
        const words = decided ? range() : undefined;
        const quoted = words
            ? { quote: anchorsOf.get(comments!)!.characters.slice(words.from, words.to) }
            : (thread ?? subject!);
        const label = shortened(
            this.#proposal?.label ?? this.#labelOf({ ...quoted, quote: withArrows(quoted.quote, this.item) }),
            MAX_QUOTE,
        );
        return this.#keep("quote", [label], () => h("div", "quote", {}, h("bdi", "", {}, label)));
    }

    #choices(draft: Draft): HTMLElement {
        const select = h(
            "select",
            "input",
            { "aria-label": this.#context.texts.commentOn },
            ...draft.choices!.map((subject) => {
                const label = shortened(this.#labelOf(subject), MAX_OPTION);
                return h(
                    "option",
                    "",
                    { selected: subject === draft.subject },
                    subject.target || subject.quote === MARKER ? label : `“${label}”`,
                );
            }),
        );
        select.addEventListener("change", () =>
            this.#context.act(() =>
                Object.assign(draft, { subject: draft.choices![select.selectedIndex], error: undefined }),
            ),
        );
        return select;
    }

    #byline(author: Person, time: number, edited = false, ...tools: Child[]): HTMLElement {
        const { texts, language, avatarOf } = this.#context;
        return h(
            "div",
            "byline",
            {},
            avatar(author, avatarOf),
            h(
                "div",
                "",
                {},
                h("bdi", "name", {}, author.name || texts.unknownUser),
                " ",
                relativeTime(time, language),
                edited && h("span", "muted", {}, ` ${texts.commentEdited}`),
            ),
            ...tools,
        );
    }

    #comment(comment: Comment, draft: Draft | undefined): HTMLElement {
        const { texts, moderator, avatarOf, act, write } = this.#context;
        const { id, author, body, created, edited } = comment;
        const comments = this.item.comments!;
        const isIdle = comments.canComment && !draft;
        const mayEdit = isIdle && internalsOf.get(comments)!.user()?.id === author.id;
        const mayDelete = mayEdit || (isIdle && moderator);
        return this.#group(`comment ${id}`, "message", [
            this.#keep(`byline ${id}`, [body, edited, author.name, mayEdit, mayDelete, avatarOf?.(author)], () =>
                this.#byline(
                    author,
                    created,
                    edited !== undefined,
                    mayEdit && iconButton(PENCIL, texts.editComment, () => act(() => write(this.item, comment))),
                    mayDelete && iconButton(BIN, texts.deleteComment, () => act(() => (this.#deleting = id))),
                ),
            ),
            draft
                ? this.#box(draft, texts.editComment, texts.save)
                : this.#keep(`body ${id}`, [body, edited], () => bodyOf(comment)),
            mayDelete && this.#deleting === id && this.#keep("confirmation", [id], () => this.#confirmation(id)),
        ]);
    }

    #confirmation(id: string): HTMLElement {
        const { texts, act } = this.#context;
        const cancel = button(texts.cancel, () => act(() => (this.#deleting = undefined)), "quiet");
        queueMicrotask(() => cancel.focus());
        return h(
            "div",
            "actions",
            { "role": "group", "aria-label": texts.deleteCommentQuestion },
            h("span", "", {}, texts.deleteCommentQuestion),
            cancel,
            button(
                texts.confirmDeleteComment,
                () =>
                    act(() => {
                        this.#deleting = undefined;
                        this.item.comments!.delete(this.item.thread!.id, id);
                    }),
                "danger",
            ),
        );
    }

    #actions(): HTMLElement {
        const { thread, suggestion, suggestions, comments, resolved } = this.item;
        const { texts, write, proposalOf, update } = this.#context;
        const may = comments?.canComment;
        const isProposal = !resolved && this.#proposal?.apply !== undefined;
        return this.#group("actions", "actions", [
            may && !resolved && this.#button(texts.reply, (item) => write(item), "quiet reply", "Enter"),
            ...(suggestion
                ? [
                      suggestions!.canDecline(suggestion.id) &&
                          this.#decision(texts.declineSuggestion, "Backspace", (item) =>
                              decide([item], "decline", texts, update),
                          ),
                      this.offers.length > 0 &&
                          this.#decision(texts.acceptAlone, undefined, (item) =>
                              decide([item], "accept", texts, update, true),
                          ),
                      suggestions!.canEdit &&
                          this.#decision(
                              texts.acceptSuggestion,
                              "Enter",
                              (item) => decide([item], "accept", texts, update),
                              "",
                              CHECK,
                          ),
                  ]
                : [
                      may &&
                          !resolved &&
                          this.#decision(
                              texts.resolveThread,
                              isProposal ? "Backspace" : "Enter",
                              (item) => resolve(item, this.#labelOf(item.thread!), texts),
                              "quiet",
                              isProposal ? undefined : CHECK,
                          ),
                      isProposal &&
                          this.#decision(
                              texts.applyProposal,
                              "Enter",
                              (item) => apply(item, proposalOf, texts),
                              "",
                              CHECK,
                              !may || this.#proposal!.obstacle !== undefined,
                          ),
                      may &&
                          thread?.resolved &&
                          this.#button(texts.reopenThread, (item) => item.comments!.reopen(item.thread!.id)),
                  ]),
        ]);
    }
}
