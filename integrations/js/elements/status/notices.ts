// The cards in which thalweg-status reports problems.

import { same } from "../../stores/store.js";
import { button, h, icon, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Words } from "./words.js";

export const WARNING = "M8 2 1.5 13.5h13zM8 6.5v3M8 11.5v.01";

export interface Notice {
    /** Identifies it while its content changes. */
    readonly key: string;
    readonly title: string;
    /** The name of its document, unless that is the element's. */
    readonly document?: string | undefined;
    readonly text: string;
    readonly words: readonly Words[];
    readonly dismiss?: () => unknown;
    /** Gives up edits that could still be saved, so it needs a confirmation. */
    readonly discard?: (() => unknown) | undefined;
    /** A button before that one, such as Undo. */
    readonly offer?: { readonly label: string; readonly run: () => unknown } | undefined;
    /** Replaces the word Dismiss. */
    readonly dismissLabel?: string | undefined;
    /** Whether it is about an edit that has not failed. */
    readonly saved?: boolean;
    readonly reload?: boolean;
    readonly retry?: () => unknown;
}

function download(file: Blob, name: string): void {
    // Without a type, the browser never runs the file in the page's origin.
    const href = URL.createObjectURL(new Blob([file], { type: "application/octet-stream" }));
    h("a", "", { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
}

class Card {
    readonly element = h("div", "card notice");
    readonly #icon = icon(WARNING);
    readonly #title = h("div", "name");
    readonly #document = h("div", "muted", { dir: "auto" });
    readonly #text = h("div", "", { dir: "auto" });
    readonly #message = h("div", "", { role: "alert" });
    readonly #words = h("div", "work", { role: "group", tabindex: "0" });
    readonly #actions = h("div", "actions");
    readonly #question = h("span", "", { role: "alert" });
    readonly #copy = button("", () => void this.#copyWords());
    readonly #cancel = button("", () => this.#ask(false));
    readonly #main = button("", () => void this.#act(), "", false);
    readonly #offer = button("", () => (this.notice.offer?.run(), this.changed()), "primary", false);
    /* A notice that cannot be dismissed must not cover the page for as long as its cause lasts. */
    readonly #fold = button(
        icon("M4 6l4 4 4-4"),
        () => {
            this.#text.hidden = !this.#text.hidden;
            this.changed();
        },
        "quiet square",
    );
    #state: "idle" | "asking" | "copied" | "failed" = "idle";
    #shownWords: readonly Words[] = [];

    constructor(
        public notice: Notice,
        private readonly changed: () => void,
    ) {}

    render(texts: Messages): void {
        const {
            title,
            document: name,
            text,
            words,
            dismiss,
            discard,
            reload,
            retry,
            offer,
            dismissLabel = texts.noticeDismiss,
        } = this.notice;
        if (!same(words, this.#shownWords)) {
            this.#shownWords = words;
            this.#state = "idle";
            setChildren(
                this.#words,
                words.map(
                    ({ file, label = file && ((file as Partial<File>).name || texts.noticeFile), text: entered }) =>
                        h(
                            "div",
                            "",
                            {},
                            !!label && h("div", "muted", { dir: "auto" }, label),
                            file
                                ? button(texts.noticeDownload, () => download(file, label!))
                                : h("div", "", { dir: "auto" }, entered),
                        ),
                ),
            );
        }
        const asking = this.#state === "asking";
        setText(this.#title, title);
        setText(this.#document, name === undefined ? "" : texts.noticeDocument(name));
        setText(this.#text, text);
        setChildren(this.#message, [this.#title, name !== undefined && this.#document, this.#text]);
        setText(this.#question, asking ? texts.noticeDiscardQuestion : texts.reasonFailed);
        setText(this.#copy, this.#state === "copied" ? texts.noticeCopied : texts.noticeCopy);
        setText(this.#offer, offer?.label ?? "");
        setText(this.#cancel, texts.cancel);
        setText(
            this.#main,
            dismiss ? dismissLabel : discard ? texts.noticeDiscard : retry ? texts.noticeRetry : texts.noticeReload,
        );
        this.#main.classList.toggle("thalweg-danger", asking);
        setAttributes(this.#words, { "aria-label": texts.noticeWork });
        // Cancel takes the place of Discard, so that a double click discards nothing.
        setChildren(this.#actions, [
            (asking || this.#state === "failed") && this.#question,
            !asking && words.some((each) => each.text) && this.#copy,
            offer && this.#offer,
            (dismiss ?? discard ?? retry ?? reload) && this.#main,
            asking && this.#cancel,
        ]);
        const open = !this.#text.hidden;
        setAttributes(this.#fold, { "aria-label": texts.noticeDetails, "aria-expanded": String(open) });
        setChildren(this.element, [
            this.#icon,
            this.#message,
            !dismiss && this.#fold,
            open && words.length > 0 && this.#words,
            open && this.#actions.hasChildNodes() && this.#actions,
        ]);
    }

    #ask(asking: boolean): void {
        this.#state = asking ? "asking" : "idle";
        this.#main.focus();
        this.changed();
    }

    async #act(): Promise<void> {
        const { dismiss, discard, retry } = this.notice;
        if (discard && this.#state !== "asking") {
            return this.#ask(true);
        }
        this.#state = "idle";
        try {
            await (dismiss ?? discard ?? retry ?? (() => location.reload()))();
        } catch (error) {
            console.warn("Thalweg:", error);
            this.#state = "failed";
        }
        this.changed();
    }

    async #copyWords(): Promise<void> {
        try {
            await navigator.clipboard.writeText(
                this.notice.words
                    .filter(({ file }) => !file)
                    .map(({ text }) => text)
                    .join("\n"),
            );
            this.#state = "copied";
            this.changed();
        } catch {
            // An insecure origin has no clipboard, so the user copies the selection.
            getSelection()?.selectAllChildren(this.#words);
        }
    }
}

/** The list of notices. It floats above the page, unless the page's styles give it another position than `fixed`. */
export class Notices {
    readonly #element = h("div", "notices", { role: "region" });
    readonly #dialogs = new MutationObserver(() => this.#place());
    #cards = new Map<string, Card>();
    #previousFocus: HTMLElement | undefined;

    constructor(
        private readonly owner: HTMLElement,
        private readonly changed: () => void,
    ) {
        this.#element.addEventListener("focusin", ({ relatedTarget: from }) => {
            if (from instanceof HTMLElement && !this.#element.contains(from)) {
                this.#previousFocus = from;
            }
        });
    }

    show(notices: readonly Notice[], texts: Messages): void {
        const element = this.#element;
        const hadFocus = element.matches(":focus-within");
        this.#cards = new Map(
            notices.map((notice) => [
                notice.key,
                Object.assign(this.#cards.get(notice.key) ?? new Card(notice, this.changed), { notice }),
            ]),
        );
        this.#cards.forEach((card) => card.render(texts));
        setAttributes(element, { "aria-label": texts.notices });
        setChildren(
            element,
            [...this.#cards.values()].map((card) => card.element),
        );
        if (notices.length > 0) {
            this.#place();
            this.#dialogs.observe(this.owner.ownerDocument, {
                subtree: true,
                childList: true,
                attributeFilter: ["open"],
            });
        } else {
            this.hide();
        }
        if (hadFocus && !element.matches(":focus-within")) {
            (element.querySelector("button") ?? this.#previousFocus)?.focus();
        }
    }

    hide(): void {
        this.#dialogs.disconnect();
        this.#element.remove();
    }

    /* A modal dialog makes the rest of the page inert, and a header with a filter or a transform would confine a fixed element. */
    #place(): void {
        const element = this.#element;
        const dialog = [...this.owner.ownerDocument.getElementsByTagName("dialog")].findLast(
            (each) => each.open && each.matches(":modal"),
        );
        const parent = dialog && !dialog.contains(this.owner) ? dialog : this.owner;
        if (element.parentNode !== parent) {
            element.popover = null;
            parent.append(element);
            if (getComputedStyle(element).position === "fixed") {
                element.popover = "manual";
                element.showPopover?.();
            }
        }
    }
}
