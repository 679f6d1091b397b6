import { displaysOf } from "../../stores/shown.js";
import { linkAndContents, statusStore, type Status } from "../../stores/status.js";
import { all, type Store, type Unsubscribe } from "../../stores/store.js";
import { waitingImagesOf } from "../../stores/uploads.js";
import type { Container } from "../../thalweg.js";
import { BaseElement } from "../base.js";
import { h, icon, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { Notices, WARNING } from "./notices.js";
import { closedNotice, problemsOf, quotaNotice } from "./problems.js";
import type { StatusProperties } from "./types.js";

/* A client reconnects within this time after a new token or its first edit, which is not worth a message. */
const OFFLINE_MILLIS = 1500;
/* The text would otherwise change twice for each keystroke. */
const SAVING_MILLIS = 500;

const CIRCLE = "M8 1.75a6.25 6.25 0 1 0 .01 0";
const ARC = "M8 1.75A6.25 6.25 0 1 1 1.75 8";
const ICONS = {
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

    constructor(private readonly millis: number, private readonly changed: () => void, private reached: boolean) {}

    check(condition: boolean): boolean {
        if (!condition) {
            clearTimeout(this.#timer);
            [this.#timer, this.reached] = [undefined, false];
        } else if (!this.reached) {
            this.#timer ??= setTimeout(() => {
                this.reached = true;
                this.changed();
            }, this.millis);
        }
        return this.reached;
    }
}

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
    if (parts.some((part) => !editable.includes(part) && container.canSuggest(part))) {
        return texts.statusSuggestionsOnly;
    }
    return editable.join() === "comments" ? texts.statusCommentsOnly : "";
}

/** The element `thalweg-status`. */
export class StatusElement extends BaseElement implements StatusProperties {
    static override readonly properties = ["container", "describe"];

    declare container: StatusProperties["container"];
    declare describe: StatusProperties["describe"];
    readonly #line = h("span", "state");
    readonly #text = h("span");
    readonly #limit = h("span", "tag");
    readonly #announcement = h("span", "visually-hidden", { role: "status" });
    readonly #notices = new Notices(this, this.update);
    readonly #offline = new Lasting(OFFLINE_MILLIS, this.update, false);
    readonly #idle = new Lasting(SAVING_MILLIS, this.update, true);
    readonly #unstored = new Lasting(OFFLINE_MILLIS, this.update, true);
    readonly #stored = new Lasting(SAVING_MILLIS, this.update, true);
    #store: Store<Status> | undefined;
    #state: State | undefined;

    /* A local-first document has no container. */
    get #container(): Container | undefined {
        return this.container && "initialObjects" in this.container ? this.container : undefined;
    }

    protected subscribe(): Unsubscribe {
        // A page that htmx restores has copies of the earlier children.
        setChildren(this, [this.#line, this.#announcement]);
        this.#store = this.container && statusStore(this.container);
        // Only the first listener receives the earlier rejections.
        return all(this.#container && problemsOf(this.#container).subscribe(this.update), this.#store?.subscribe(this.update), () => this.#notices.hide());
    }

    protected override prepare(): void {
        if (this.#container && this.#store) {
            problemsOf(this.#container).update(this.#store.get());
        }
    }

    protected render(): void {
        const { texts } = this;
        const container = this.#container;
        const status = this.#store?.get();
        const notices = status ? [
            closedNotice(status, texts, container) || quotaNotice(status, texts),
            ...container ? problemsOf(container).notices(status, texts, this.describe) : [],
        ].filter((notice) => notice !== false) : [];
        const unsent = container && displaysOf(container).hasUnsentComment ? { unsaved: true, stored: false } : {};
        const [state, text] = status ? this.#stateOf({ ...status, ...unsent }, texts, notices.some(({ dismiss }) => dismiss))
            : ["connecting", texts.statusConnecting] as const;
        const limit = container ? limitOf(container, texts) : "";
        setText(this.#text, text);
        setText(this.#limit, limit);
        setChildren(this.#line, [state === this.#state ? this.#line.firstElementChild! : icon(ICONS[state]), this.#text, limit !== "" && this.#limit]);
        this.#state = state;
        setAttributes(this, { "data-thalweg-state": state });
        setText(this.#announcement, state === "offline" ? texts.statusOffline : "");
        this.#notices.show(notices, texts);
    }

    #stateOf({ connectionState, dirty, unsaved, stored, readOnly, locked, deferred, full }: Status, texts: Messages, failed: boolean): [State, string] {
        const [link] = linkAndContents(this.container!);
        const uploading = this.#container?.uploading || waitingImagesOf(link).any;
        const waits = deferred !== undefined || full?.waiting === true && full.quota === "storage";
        // Each attempt to send a deferred edit ends the connection.
        const offline = this.#offline.check(!waits && (connectionState === "disconnected" || connectionState === "connecting"));
        const idle = this.#idle.check(!dirty);
        const unstored = this.#unstored.check(!stored);
        const kept = this.#stored.check(stored);
        if (connectionState === "closed") {
            return ["closed", texts.statusClosed];
        }
        if ("merge" in link) {
            return unsaved ? ["unsaved", texts.statusUnsaved] : ["saved", texts.statusSaved];
        }
        if (offline) {
            // A store needs a moment for each edit.
            return ["offline", unstored ? texts.statusOfflineUnsaved : unsaved && kept ? texts.statusOfflineStored : texts.statusOffline];
        }
        if (readOnly) {
            return locked ? ["locked", texts.statusLocked] : ["read-only", texts.statusReadOnly];
        }
        if (waits || unsaved && !dirty && !uploading) {
            return ["unsaved", texts.statusUnsaved];
        }
        if (unsaved || !idle) {
            return ["saving", uploading ? texts.statusUploading : texts.statusSaving];
        }
        if (failed) {
            return ["failed", texts.statusIncomplete];
        }
        return connectionState === "connected" ? ["saved", texts.statusSaved] : ["connecting", texts.statusConnecting];
    }
}
