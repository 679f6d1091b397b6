// The element thalweg-inbox: the bell, its list, and when they ask the backend.

import { BaseElement } from "../elements/base.js";
import { button, h, icon, setAttributes, setChildren, setText } from "../elements/dom.js";
import { Parts } from "../elements/threads/parts.js";
import { linkListeners, threadIn } from "../elements/threads/shown.js";
import { activeElement } from "../internal/focus.js";
import { starterPath } from "../internal/starter.js";
import { all, type Unsubscribe } from "../stores/store.js";
import { isPresent, watchActivity } from "./activity.js";
import { BELL, entryLink, type Texts } from "./entries.js";
import { Marks } from "./marks.js";
import { MAX_COUNT, Routes, type Entry, type Failure, type Read, type State } from "./routes.js";
import type { InboxProperties } from "./types.js";

const CHANNEL = "thalweg-inbox";
const POLL_MILLIS = 60_000;
/* Up to three times as long, so that the bells of all users do not return together. */
const RETRY_MILLIS = 5000;
/* In pixels, between the list and the bell or the edges of the window. */
const GAP = 8;
const NOTHING: State = { unread: 0, upTo: 0, marks: [] };

/* A list that is not full has all that the user could see. What the backend has left out of it stays unread. */
function allOf({ unread, upTo, entries = [] }: State): Read {
    const ids = entries.flatMap((entry) => entry.ids).join();
    return unread < MAX_COUNT && ids ? { ids } : { upTo: String(upTo) };
}

export class InboxElement extends BaseElement implements InboxProperties {
    static override readonly properties = ["path", "tenant"];
    static override readonly observedAttributes = ["path", "tenant"];

    declare path: InboxProperties["path"];
    declare tenant: InboxProperties["tenant"];

    readonly #badge = h("span", "badge", { "aria-hidden": "true" });
    readonly #bell = h("button", "bell", { "type": "button", "aria-haspopup": "dialog" }, icon(BELL), this.#badge);
    readonly #title = h("span", "name");
    readonly #markAll = button(
        "",
        () => this.#state.unread > 0 && void this.#markRead(allOf(this.#state), true),
        "quiet",
    );
    readonly #notice = h("div", "inbox-notice", { role: "status" });
    readonly #list = h("div", "entries");
    readonly #panel = h(
        "div",
        "inbox-panel",
        { popover: "auto", role: "dialog", tabindex: "-1" },
        h("div", "inbox-bar", {}, this.#title, this.#markAll),
        this.#notice,
        this.#list,
    );
    readonly #parts = new Parts();
    readonly #marks = new Marks({
        label: () => this.#texts.inboxUnread,
        refresh: () => this.#poll(),
        markRead: (ids) => void this.#markRead({ ids: ids.join() }, false),
    });
    #routes!: Routes;
    /* The path and the tenant of the routes. */
    #address: string | undefined;
    #state = NOTHING;
    #problem: Failure | "notMarked" | undefined;
    #isOpen = false;
    /* It is fetched with the list, because a click on an entry leaves no time for that. */
    #csrf: Record<string, string> = {};
    /* Only the response to the latest request counts. */
    #requests = 0;
    #retry: ReturnType<typeof setTimeout> | undefined;

    constructor() {
        super();
        this.#bell.popoverTargetElement = this.#panel;
        this.#panel.addEventListener("beforetoggle", (event) =>
            this.#toggled((event as ToggleEvent).newState === "open"),
        );
        this.#panel.addEventListener("toggle", () => this.#isOpen && this.#panel.focus({ preventScroll: true }));
        this.#panel.addEventListener("keydown", (event) => this.#pressed(event));
        // The list would cover the control that Tab has reached.
        this.addEventListener(
            "focusout",
            ({ relatedTarget }) => relatedTarget && !this.contains(relatedTarget as Node) && this.#close(),
        );
    }

    get #texts(): Texts {
        return this.texts as Texts;
    }

    protected override subscribe(): Unsubscribe {
        const timer = setInterval(() => this.#poll(), POLL_MILLIS);
        const tabs = new BroadcastChannel(CHANNEL);
        tabs.addEventListener("message", () => this.#poll());
        const end = new AbortController();
        ["resize", "scroll"].forEach((type) =>
            addEventListener(type, () => this.#isOpen && this.#place(), { signal: end.signal, passive: true }),
        );
        this.#address = undefined;
        return all(
            this.#marks.watch(),
            watchActivity(() => this.#poll()),
            () => {
                clearInterval(timer);
                clearTimeout(this.#retry);
                tabs.close();
                end.abort();
                // Removing a popover closes it without an event.
                this.#isOpen = false;
                this.#requests++;
            },
        );
    }

    protected override prepare(): void {
        const path = this.path ?? starterPath();
        const address = JSON.stringify([path, this.tenant]);
        if (address !== this.#address) {
            [this.#address, this.#routes] = [address, new Routes(path, this.tenant)];
            this.#requests++;
            this.#set(NOTHING, undefined);
            this.#poll();
        }
    }

    protected override render(): void {
        const texts = this.#texts;
        const { unread, entries } = this.#state;
        const problem = this.#problem;
        const count = unread === 0 ? "" : unread >= MAX_COUNT ? `${MAX_COUNT}+` : String(unread);
        const hadFocus = this.#list.contains(activeElement(this.ownerDocument) ?? null);
        setText(this.#badge, count);
        setAttributes(this.#bell, {
            "aria-label": count ? texts.inboxBell(count) : texts.inbox,
            "title": texts.inbox,
            "aria-expanded": String(this.#isOpen),
        });
        setAttributes(this.#panel, { "aria-label": texts.inbox, "aria-busy": !entries && !problem && "true" });
        setText(this.#title, texts.inbox);
        setText(this.#markAll, texts.inboxMarkAll);
        // A disabled button would lose the focus.
        setAttributes(this.#markAll, { "aria-disabled": unread === 0 && "true", "hidden": !entries?.length });
        setText(
            this.#notice,
            problem
                ? { failed: texts.inboxFailed, signedOut: texts.inboxSignedOut, notMarked: texts.inboxNotMarked }[
                      problem
                  ]
                : entries
                  ? ""
                  : texts.loading,
        );
        this.#parts.begin();
        setChildren(
            this.#list,
            !entries
                ? [
                      problem === "failed" &&
                          this.#parts.keep("retry", [texts.inboxRetry], () =>
                              button(texts.inboxRetry, () => void this.#refresh()),
                          ),
                  ]
                : entries.length > 0
                  ? entries.map((entry, index) => this.#link(entry, index))
                  : [h("div", "empty", {}, icon(BELL), h("div", "name", {}, texts.inboxEmpty), texts.inboxHint)],
        );
        setChildren(this, [this.#bell, this.#panel]);
        if (hadFocus && this.#isOpen && !this.matches(":focus-within")) {
            this.#panel.focus({ preventScroll: true });
        }
    }

    /* A link stays while it is unchanged, so that a poll does not take the focus from it. */
    #link(entry: Entry, index: number): HTMLElement {
        const key = JSON.stringify(entry);
        const isRepeated = this.#state.entries!.slice(0, index).some((other) => JSON.stringify(other) === key);
        return this.#parts.keep(isRepeated ? entry : key, [this.language], () => {
            const link = entryLink(entry, this.#texts, this.language);
            const open = ({ type, button: pressed, ctrlKey, metaKey }: MouseEvent) => {
                if (entry.ids.length > 0 && pressed < 2) {
                    void this.#send({ ids: entry.ids.join() }, this.#csrf, true);
                }
                if (type === "click" && !ctrlKey && !metaKey) {
                    // Later, because routers ignore a link that is no longer in the page.
                    setTimeout(() => {
                        const thread = threadIn(link.href);
                        this.#close();
                        linkListeners.forEach((listener) => listener(thread));
                    });
                }
            };
            link.addEventListener("click", open);
            link.addEventListener("auxclick", open);
            return link;
        });
    }

    #toggled(isOpen: boolean): void {
        this.#isOpen = isOpen;
        // The words may be deleted or forbidden when the list is opened again.
        this.#set({ ...this.#state, entries: undefined }, undefined);
        if (isOpen) {
            this.#place();
            void this.#refresh();
        }
    }

    #close(): void {
        if (this.#isOpen) {
            this.#panel.hidePopover();
        }
    }

    /* The stylesheet keeps the list inside the window. */
    #place(): void {
        const { left, right, top, bottom } = this.#bell.getBoundingClientRect();
        const { clientWidth: width } = document.documentElement;
        const isAbove = top > innerHeight / 2;
        const isLeft = left < width / 2;
        setAttributes(this.#panel, { "data-above": isAbove, "data-left": isLeft });
        this.#panel.style.setProperty("--_x", `${isLeft ? left : width - right}px`);
        this.#panel.style.setProperty("--_y", `${Math.max(0, isAbove ? innerHeight - top : bottom) + GAP}px`);
    }

    #pressed(event: KeyboardEvent): void {
        const links = [...this.#list.querySelectorAll("a")];
        const index = links.indexOf(event.target as HTMLAnchorElement);
        const next = { ArrowDown: index + 1, ArrowUp: Math.max(index, 0) - 1, Home: 0, End: -1 }[event.key];
        if (next !== undefined && links.length > 0) {
            event.preventDefault();
            links.at(next % links.length)!.focus();
        }
    }

    #set(state: State, problem: Failure | "notMarked" | undefined): void {
        this.#state = state;
        this.#problem = problem;
        this.update();
    }

    #poll(): void {
        if (isPresent() && this.isConnected && this.#address !== undefined) {
            void this.#refresh();
        }
    }

    async #refresh(): Promise<void> {
        const request = ++this.#requests;
        const withEntries = this.#isOpen;
        const [result, csrf] = await Promise.all([
            this.#routes.state(this.#marks.documents, withEntries),
            withEntries ? this.#routes.csrf() : {},
        ]);
        if (request === this.#requests) {
            const state = result === "failed" ? this.#state : result === "signedOut" ? NOTHING : result;
            this.#csrf = csrf;
            clearTimeout(this.#retry);
            // Only once, because the backend may be overloaded. An open list has a button for it.
            if (result === "failed" && this.#problem !== "failed") {
                this.#retry = setTimeout(() => this.#isOpen || this.#poll(), RETRY_MILLIS * (1 + 2 * Math.random()));
            }
            this.#set(
                { ...state, entries: this.#isOpen && result !== "failed" ? state.entries : undefined },
                typeof result === "string" ? result : undefined,
            );
            if (result !== "failed") {
                this.#marks.set(state.marks);
            }
        }
    }

    async #markRead(read: Read, isAsked: boolean): Promise<void> {
        await this.#send(read, await this.#routes.csrf(), isAsked);
    }

    async #send(read: Read, csrf: Record<string, string>, isAsked: boolean): Promise<void> {
        if (await this.#routes.markRead(read, csrf)) {
            // A new channel also reaches this element, and the one that a router has put in its place.
            const tabs = new BroadcastChannel(CHANNEL);
            // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no such parameter
            tabs.postMessage("");
            tabs.close();
        } else if (isAsked) {
            this.#set(this.#state, "notMarked");
        }
    }
}
