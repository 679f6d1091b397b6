// One entry in the list of thalweg-history.

import { same } from "../../stores/store.js";
import type { RestorePreview, StoredChange, StoredEdit } from "../../thalweg.js";
import { nameOf } from "../authors.js";
import { avatar } from "../avatar.js";
import { button, h, icon, iconButton, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { relativeTime } from "../time.js";
import { bodyOf } from "../values.js";
import { changedBlocks } from "./comparison.js";
import { confirmation, type Target } from "./confirmation.js";
import type { Names } from "./names.js";
import { withoutRebuild } from "./rebuilds.js";
import { stepsOf, type Step } from "./steps.js";
import { hasEdits, type Entry, type Timeline } from "./timeline.js";
import type { HistoryProperties } from "./types.js";

const FOLDED_STEPS = 4;
const PAGE_STEPS = 50;
const MAX_AVATARS = 3;
const HOUR = 3_600_000;
const CHEVRON = "M4 6l4 4 4-4";
const REVERT = "M5.5 3L2.5 6l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7";
export const RESTORE = "M2.5 2.5v3h3M2.6 5.5A6 6 0 1 1 2 8.5M8 5v3l2 1.5";

/** What a row needs of its element. */
export interface Host {
    readonly element: HistoryProperties & {
        readonly language: string;
        readonly texts: Messages;
        readonly update: () => void;
    };
    readonly timeline: Timeline;
    /** Opens a row and reports a point of it, or closes the open one. */
    select(row?: Row, point?: number): void;
    names(): Names;
    /** Whether the user may restore something in a part, or else in any. */
    mayRestore(part?: string): boolean;
    preview(target: Target): Promise<RestorePreview>;
    /** Restores, and shows the result. */
    restore(target: Target, digest?: string): Promise<void>;
    /** Compares the version of an entry with the present one. */
    compare(entry: Entry, origin: HTMLElement): void;
    /** Returns what a user reads about a failed request. */
    explain(error: unknown): string;
}

export class Row {
    readonly element = h("li", "period");
    readonly #head = button(
        "",
        () => this.host.select(this.#open ? undefined : this, this.entry.sequenceNumber),
        "quiet",
    );
    readonly #list = h("ul", "steps");
    readonly #more = button("", () => this.#showMore(), "quiet muted");
    readonly #comparison = h("div", "comparison", { role: "group", tabindex: "0", dir: "auto" });
    readonly #note = h("div", "muted", { role: "status" });
    readonly #restore = button("", () => this.#ask({ point: this.entry.sequenceNumber }, this.#restore));
    readonly #compare = button("", () => this.host.compare(this.entry, this.#compare));
    #items = new Map<string, HTMLElement>();
    #confirmation: HTMLElement | undefined;
    #stepConfirmation: HTMLElement | undefined;
    #open = false;
    #limit = FOLDED_STEPS;
    #steps: readonly Step[] = [];
    #described: readonly unknown[] = [];
    /* The changes whose steps quote a comment, which later edits can change. */
    #comments: readonly StoredChange[] = [];
    #shownHead: unknown;
    /* What the latest request for details was about. */
    #requested: unknown;
    #details: "loading" | "loaded" | "failed" = "loaded";

    constructor(
        public entry: Entry,
        private readonly host: Host,
    ) {}

    render(names: Names, open: boolean): void {
        const {
            entry,
            host: { timeline },
        } = this;
        const { texts } = names;
        const mayRestore = open && this.host.mayRestore();
        if (open !== this.#open) {
            this.#open = open;
            this.#limit = open ? PAGE_STEPS : FOLDED_STEPS;
            this.#confirmation = undefined;
            this.#requested = this.#details === "failed" ? undefined : this.#requested;
        }
        if (open) {
            void this.#load();
        }
        this.#renderHead(texts);
        this.#describe(timeline.editsOf(entry), names);
        // A button for one more step would take as much room as that step.
        const hidden = this.#steps.length > this.#limit + 1 ? this.#steps.length - this.#limit : 0;
        this.#renderSteps(this.#steps.length - hidden, texts, mayRestore);
        setText(this.#more, texts.historyMore(hidden));
        setText(this.#note, this.#details === "failed" ? texts.historyChangesFailed : texts.loading);
        setText(this.#restore, texts.historyRestore);
        setText(this.#compare, texts.historyCompareWithPresent);
        setAttributes(this.#comparison, { "aria-label": texts.historyText });
        const earlier = open && !timeline.node && entry.sequenceNumber < timeline.current;
        const restore = mayRestore && (this.#confirmation ?? (earlier && this.#restore));
        setChildren(this.element, [
            this.#head,
            restore,
            earlier && !this.#confirmation && this.#compare,
            this.#steps.length > 0 && this.#list,
            hidden > 0 && this.#more,
            ...(open
                ? [this.#details !== "loaded" && this.#note, this.#comparison.hasChildNodes() && this.#comparison]
                : []),
        ]);
    }

    focus(): void {
        this.#head.focus();
    }

    #renderHead(texts: Messages): void {
        const { language, avatarOf } = this.host.element;
        const { users, names, time, sequenceNumber } = this.entry;
        const current = !this.host.timeline.node && sequenceNumber >= this.host.timeline.current;
        const shown = [users, names, time?.getTime(), current, language, users.map((user) => avatarOf?.(user))];
        setAttributes(this.#head, { "aria-expanded": String(this.#open) });
        if (!same(shown, this.#shownHead)) {
            this.#shownHead = shown;
            const authors = users.map((user) => nameOf(user, texts)).join(", ");
            // The heading above the row has the day.
            const when =
                time &&
                (Date.now() - time.getTime() < HOUR
                    ? relativeTime(time.getTime(), language)
                    : h(
                          "time",
                          "muted",
                          { datetime: time.toISOString() },
                          time.toLocaleTimeString(language, { timeStyle: "short" }),
                      ));
            setChildren(this.#head, [
                h("span", "faces", {}, ...users.slice(0, MAX_AVATARS).map((user) => avatar(user, avatarOf))),
                h(
                    "span",
                    "",
                    {},
                    h("bdi", "name", {}, authors || texts.historyEarliest),
                    " ",
                    when,
                    " ",
                    ...names.map((name) => h("bdi", "tag name", {}, name)),
                    " ",
                    current && h("span", "tag", {}, texts.historyCurrent),
                ),
                icon(CHEVRON),
            ]);
        }
    }

    #describe(edits: readonly StoredEdit[] | undefined, names: Names): void {
        const { describe, language } = this.host.element;
        const {
            users: [user],
            sequenceNumber: point,
            restore,
        } = this.entry;
        if (edits !== this.#described[0]) {
            this.#comments = edits?.flatMap(({ changes }) => changes.filter(({ after }) => bodyOf(after))) ?? [];
        }
        const inputs = [
            edits,
            describe,
            language,
            names.version,
            ...this.#comments.map((change) => names.comment(change)),
        ];
        if (inputs.some((input, i) => input !== this.#described[i])) {
            this.#described = inputs;
            this.#steps =
                user && (restore || point === 0)
                    ? [
                          {
                              kind: "other",
                              user,
                              point,
                              text: restore ? names.texts.changeRestored : names.texts.changeCreated,
                          },
                      ]
                    : stepsOf(edits?.map(withoutRebuild) ?? [], names, describe);
        }
    }

    #renderSteps(count: number, texts: Messages, mayRestore: boolean): void {
        this.#items = new Map(
            this.#steps.slice(0, count).map(({ user, point, text, revert }, i, steps) => {
                // The button of the row restores its last step.
                const restorable = mayRestore && !this.host.timeline.node && i > 0 && point !== steps[i - 1]!.point;
                const revertible =
                    mayRestore && revert !== undefined && this.host.mayRestore(revert[0]!.changes[0]!.part);
                const key = JSON.stringify([point, text, restorable, revertible, revert?.[0]!.changes[0]!.path]);
                const action = (shape: string, label: string, target: Target) => {
                    const origin: HTMLElement = iconButton(shape, label, () => this.#ask(target, origin));
                    return origin;
                };
                const create = () =>
                    h(
                        "li",
                        "",
                        {},
                        h(
                            "span",
                            "",
                            { dir: "auto" },
                            h("bdi", "", {}, nameOf(user, texts)),
                            " ",
                            h("span", "", {}, text),
                        ),
                        restorable && action(RESTORE, texts.historyRestoreStep, { point }),
                        revertible && action(REVERT, texts.historyRevert, { point, edits: revert }),
                    );
                return [key, this.#items.get(key) ?? create()];
            }),
        );
        setChildren(this.#list, [...this.#items.values()]);
    }

    #showMore(): void {
        if (this.#open) {
            this.#limit += PAGE_STEPS;
        }
        this.#head.focus({ preventScroll: true });
        this.host.select(this, this.entry.sequenceNumber);
    }

    async #load(): Promise<void> {
        const {
            entry,
            host: { timeline, element },
        } = this;
        const { from, sequenceNumber } = entry;
        const { text } = element;
        const request = [sequenceNumber, text];
        if (from === sequenceNumber || same(request, this.#requested)) {
            return;
        }
        if (!this.#requested && (text || (hasEdits(entry) && !timeline.editsOf(entry)))) {
            this.#details = "loading";
        }
        this.#requested = request;
        try {
            const [html] = await Promise.all([
                // The status 400 means that the text did not exist yet.
                text &&
                    timeline.client
                        .changesHtml(timeline.id, from, sequenceNumber, text)
                        .catch((error: Error & { status?: number }) =>
                            error.status === 400 ? console.warn("Thalweg:", error) : Promise.reject(error),
                        ),
                timeline.loadEdits([entry]).then(element.update),
            ]);
            if (this.#requested === request) {
                setChildren(this.#comparison, html ? changedBlocks(html, element.texts) : []);
                this.#details = "loaded";
            }
        } catch (error) {
            console.warn("Thalweg:", error);
            this.#details = "failed";
        }
        element.update();
    }

    #ask(target: Target, origin: HTMLElement): void {
        const { texts } = this.host.element;
        const isOfRow = origin === this.#restore;
        const close = () => {
            this.#confirmation = undefined;
            this.#stepConfirmation?.remove();
        };
        close();
        // Its update must come before the card takes the focus.
        this.host.select(this, target.edits ? this.entry.sequenceNumber : target.point);
        const question = isOfRow
            ? texts.historyQuestion
            : target.edits
              ? texts.historyRevertQuestion
              : texts.historyStepQuestion;
        const card = confirmation(question, target, this.host, () => {
            close();
            this.host.select(this, this.entry.sequenceNumber);
            queueMicrotask(() => origin.focus());
        });
        if (isOfRow) {
            this.#confirmation = card;
        } else {
            origin.parentElement!.append((this.#stepConfirmation = card));
        }
    }
}
