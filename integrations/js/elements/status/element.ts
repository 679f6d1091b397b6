import { INTERNAL } from "../../comments/shared.js";
import { isTabFull } from "../../internal/hooks.js";
import { isOversized } from "../../internal/oversized.js";
import { afterPress, isPressed, watchPresses } from "../../internal/press.js";
import { isUnattended } from "../../internal/unattended.js";
import { isTemporary } from "../../stores/cache.js";
import { outdatedForms } from "../../stores/outdated.js";
import { displaysOf } from "../../stores/shown.js";
import type { Status } from "../../stores/status.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { page, workOf } from "../../stores/work.js";
import type { Container } from "../../thalweg.js";
import { BaseElement } from "../base.js";
import { h, icon, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { inWords } from "../values.js";
import { Documents, type Covered } from "./documents.js";
import { noticesOf, openingNotice, waitingNotice } from "./left.js";
import { Notices, WARNING, type Notice } from "./notices.js";
import { tabNotice } from "./tab.js";
import type { StatusProperties } from "./types.js";

/* A client reconnects within this time after a new token or its first edit, which is not worth a message. */
const OFFLINE_MILLIS = 1500;
/* The text would otherwise change twice for each keystroke. */
const SAVING_MILLIS = 500;
const MAX_NAMES = 3;

const CIRCLE = "M8 1.75a6.25 6.25 0 1 0 .01 0";
const ARC = "M8 1.75A6.25 6.25 0 1 1 1.75 8";
const ICONS = {
    "idle": CIRCLE,
    "connecting": ARC,
    "saving": ARC,
    "saved": `${CIRCLE}M5.5 8.2l1.8 1.8 3.2-3.7`,
    "unsaved": `${CIRCLE}M8 4.8V8l2 1.5`,
    "failed": WARNING,
    "offline": "M2 2l12 12M12 12.5H4.5a3 3 0 0 1-.3-6M7 3.6a4 4 0 0 1 5 3.4 2.8 2.8 0 0 1 2.3 4",
    "read-only": "M1.5 8Q4 3.5 8 3.5T14.5 8Q12 12.5 8 12.5T1.5 8M8 6.2a1.8 1.8 0 1 0 .01 0",
    "locked": "M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2",
    "closed": `${CIRCLE}M3.7 3.7l8.6 8.6`,
};

type State = keyof typeof ICONS;

/** A condition that counts only after it has lasted for some time. */
class Lasting {
    #timer: ReturnType<typeof setTimeout> | undefined;

    constructor(
        private readonly millis: number,
        private readonly changed: () => void,
        private reached: boolean,
    ) {}

    check(condition: boolean): boolean {
        if (!condition) {
            clearTimeout(this.#timer);
            this.#timer = undefined;
            this.reached = false;
        } else if (!this.reached) {
            this.#timer ??= setTimeout(() => {
                this.reached = true;
                this.changed();
            }, this.millis);
        }
        return this.reached;
    }
}

const listOf = (names: readonly string[]) =>
    [...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? ["…"] : [])].join(", ");

/* Returns what limits a user who may still edit something. */
function limitOf(container: Container, texts: Messages): string {
    const parts = Object.keys(container.initialObjects);
    const editable = parts.filter((part) => container.canEdit(part));
    if (container.readOnly || container.disposed || editable.length === parts.length) {
        return "";
    }
    if (container.locked) {
        return texts.statusLocked;
    }
    const oversized = parts.filter((part) => !editable.includes(part) && isOversized(container, part));
    if (oversized.length > 0) {
        return texts.statusTextsTooLarge(listOf(oversized.map(inWords)));
    }
    if (parts.some((part) => !editable.includes(part) && container.canSuggest(part))) {
        return texts.statusSuggestionsOnly;
    }
    if (editable.join() === "comments") {
        return texts.statusCommentsOnly;
    }
    // Unlike the controls of a form, an editor looks the same when it accepts no input.
    const readOnly = parts.filter(
        (part) => !editable.includes(part) && "getText" in Object(container.initialObjects[part]),
    );
    return readOnly.length > 0 ? texts.statusTextsReadOnly(listOf(readOnly.map(inWords))) : "";
}

/* Whether a document has work that can still be saved. */
const waits = ({ work }: Covered) => work.pieces.some(({ sendable }) => sendable);

/* The status also knows whether the write of the last edit has ended. */
const isStored = ({ work, status }: Covered) =>
    (status.stored || work.closed) && work.pieces.every(({ sendable, stored }) => stored || !sendable);

/** The element `thalweg-status`. */
export class StatusElement extends BaseElement implements StatusProperties {
    static override readonly properties = ["container", "describe", "titleOf"];

    declare container: StatusProperties["container"];
    declare describe: StatusProperties["describe"];
    declare titleOf: StatusProperties["titleOf"];
    readonly #documents = new Documents(this.update);
    readonly #line = h("span", "state");
    readonly #text = h("span");
    readonly #limit = h("span", "tag");
    readonly #names = h("span", "tag", { dir: "auto" });
    readonly #announcement = h("span", "visually-hidden", { role: "status" });
    readonly #notices = new Notices(this, this.update);
    readonly #offline = new Lasting(OFFLINE_MILLIS, this.update, false);
    readonly #idle = new Lasting(SAVING_MILLIS, this.update, true);
    readonly #unstored = new Lasting(OFFLINE_MILLIS, this.update, true);
    readonly #stored = new Lasting(SAVING_MILLIS, this.update, true);
    readonly #elsewhere = new Lasting(SAVING_MILLIS, this.update, false);
    #state: State | undefined;

    protected subscribe(): Unsubscribe {
        // A page that htmx restores has copies of the earlier children.
        setChildren(this, [this.#line, this.#announcement]);
        return all(this.#documents.subscribe(this.container && workOf(this.container)), watchPresses(), () =>
            this.#notices.hide(),
        );
    }

    protected override prepare(): void {
        this.#documents.update();
    }

    protected render(): void {
        // The press ends the user's typing. Another text would then move the target of their click.
        if (isPressed()) {
            return afterPress(this.update);
        }
        const { texts } = this;
        const { main, others, opening, waiting, inTab } = this.#documents;
        const checked = others.filter((each) => !this.#documents.isUnchecked(each));
        const notices: Notice[] = [
            ...(opening ? openingNotice(opening, texts) : []),
            ...[...(main ? [main] : []), ...checked].flatMap((each) =>
                noticesOf(each, each === main, texts, this.describe).map((notice) => ({
                    ...notice,
                    key: `${each.key} ${notice.key}`,
                    document: each === main ? undefined : this.#nameOf(each.work),
                })),
            ),
        ];
        const [state, text] = this.#stateOf(
            texts,
            notices.some(({ dismiss, saved }) => dismiss && !saved),
        );
        // Without a connection, the state explains why they wait.
        notices.push(
            ...[...waiting, ...inTab]
                .filter(({ due }) => !due && state !== "offline")
                .map((each) => ({
                    ...("tab" in each ? tabNotice(each, texts) : waitingNotice(each, texts)),
                    document: this.#nameOf(each),
                })),
        );
        // Edits that are on their way need no place in the tab.
        if (state !== "saving" && isTabFull()) {
            notices.push({ key: "full", title: texts.noticeWaiting, text: texts.reasonTabFull, words: [] });
        }
        const limit = main?.work.container ? limitOf(main.work.container, texts) : "";
        const names = [
            ...new Set(
                [...checked.map(({ work }) => work).filter(({ unsaved }) => unsaved), ...waiting, ...inTab].flatMap(
                    (each) => this.#nameOf(each) ?? [],
                ),
            ),
        ];
        const elsewhere = this.#elsewhere.check(names.length > 0);
        setText(this.#text, text);
        setText(this.#limit, limit);
        setText(this.#names, texts.statusElsewhere(listOf(names)));
        setChildren(this.#line, [
            state === this.#state ? this.#line.firstElementChild! : icon(ICONS[state]),
            this.#text,
            limit !== "" && this.#limit,
            elsewhere && this.#names,
        ]);
        this.#state = state;
        setAttributes(this, { "data-thalweg-state": state });
        setText(this.#announcement, state === "offline" ? texts.statusOffline : "");
        this.#notices.show(notices, texts);
    }

    #nameOf({ id }: { readonly id: string | undefined }): string | undefined {
        const titleOf = (each: string) => this.titleOf?.(each) || each;
        return id?.startsWith(INTERNAL)
            ? `${this.texts.internalThread} · ${titleOf(id.slice(INTERNAL.length))}`
            : id && titleOf(id);
    }

    /* The connection and the rights are those of the main document, but the work is that of all. */
    #stateOf(texts: Messages, failed: boolean): [State, string] {
        const { main, others, opening, inTab } = this.#documents;
        const waiting = [...(main ? [main] : []), ...others].filter(waits);
        const failure = opening && "error" in opening.state ? opening.state : undefined;
        const { connectionState, readOnly, locked, deferred, full }: Partial<Status> = main?.status ?? {
            connectionState: failure
                ? "disconnected"
                : (waiting.find(({ work }) => !work.closed)?.status.connectionState ?? "connected"),
        };
        const unsaved = waiting.length + this.#documents.waiting.length + inTab.length > 0;
        const stored = waiting.every(isStored) && inTab.length === 0;
        const sending = waiting.filter(
            (each) =>
                each === main ||
                (each.status.connectionState === "connected" && !each.status.readOnly && !each.status.full),
        );
        const dirty = sending.some(({ status }) => status.dirty);
        const uploading = sending.some(({ work }) => work.uploading);
        const deferring = deferred !== undefined || (full?.waiting === true && full.quota === "storage");
        // Each attempt to send a deferred edit ends the connection.
        const offline = this.#offline.check(
            !deferring && (connectionState === "disconnected" || connectionState === "connecting"),
        );
        const idle = this.#idle.check(!dirty);
        const unstored = this.#unstored.check(!stored);
        const kept = this.#stored.check(stored);
        if (failure && !isTemporary(failure.error)) {
            return ["closed", texts.statusNotOpened];
        }
        if (!main && !offline && (opening || (!unsaved && !failed))) {
            return opening || !page.opensOnDemand ? ["connecting", texts.statusConnecting] : ["idle", ""];
        }
        if (connectionState === "closed") {
            return ["closed", texts.statusClosed];
        }
        if (main?.work.isDraft) {
            return unsaved ? ["unsaved", texts.statusUnsaved] : ["saved", texts.statusSaved];
        }
        if (offline) {
            // A store needs a moment for each edit.
            return [
                "offline",
                isUnattended()
                    ? texts.statusPaused
                    : unstored
                      ? texts.statusOfflineUnsaved
                      : unsaved && kept
                        ? texts.statusOfflineStored
                        : texts.statusOffline,
            ];
        }
        if (readOnly) {
            return locked ? ["locked", texts.statusLocked] : ["read-only", texts.statusReadOnly];
        }
        if (deferring || (unsaved && !dirty && !uploading)) {
            return ["unsaved", texts.statusUnsaved];
        }
        if (unsaved || !idle) {
            return ["saving", uploading ? texts.statusUploading : texts.statusSaving];
        }
        const displays = main && displaysOf(main.work.link);
        if ((main && outdatedForms.has(main.work.link)) || displays?.otherFormats.size) {
            return ["closed", texts.statusReload];
        }
        if (failed) {
            return ["failed", texts.statusIncomplete];
        }
        const checking =
            this.#documents.checking ||
            displays?.forms?.unsaved.isRestoring ||
            others.some((each) => this.#documents.isUnchecked(each));
        return connectionState === "connected" && !checking
            ? ["saved", texts.statusSaved]
            : ["connecting", texts.statusConnecting];
    }
}
