import { adapterListeners } from "../../internal/adapters.js";
import { addListener, all, type Unsubscribe } from "../../stores/store.js";
import type { Container, ThalwegError } from "../../thalweg.js";
import { BaseElement } from "../base.js";
import { button, h, icon, setAttributes, setChildren, setText } from "../dom.js";
import { inWords } from "../values.js";
import { Activity } from "./activity.js";
import type { Target } from "./confirmation.js";
import { Names } from "./names.js";
import { failureOf, resultOf } from "./results.js";
import { RESTORE, Row, type Host } from "./row.js";
import { Timeline, type Entry } from "./timeline.js";
import type { HistoryProperties } from "./types.js";
import { VersionComparison } from "./versions.js";

/* The history has no events, so it is loaded again after a pause in the edits, or this long after the first of them. */
const PAUSE_MILLIS = 1000;
const MAX_DELAY_MILLIS = 15_000;
const SYNC_MILLIS = 10_000;
/* The distance from the window at which the changes of a long history are loaded. */
const APPROACH_MARGIN = "50%";
const DAY = 86_400_000;

function dayOf(time: Date, language: string): string {
    const days = Math.round((new Date(time).setHours(0, 0, 0, 0) - new Date().setHours(0, 0, 0, 0)) / DAY);
    return days === 0 || days === -1
        ? inWords(new Intl.RelativeTimeFormat(language, { numeric: "auto" }).format(days, "day"))
        : time.toLocaleDateString(language, { dateStyle: "full" });
}

/** The element `thalweg-history`. */
export class HistoryElement extends BaseElement implements HistoryProperties {
    static override readonly properties = ["client", "container", "describe", "node", "parts", "text"];
    static override readonly observedAttributes = ["node", "text"];

    declare client: HistoryProperties["client"];
    declare container: HistoryProperties["container"];
    declare describe: HistoryProperties["describe"];
    declare node: HistoryProperties["node"];
    declare parts: HistoryProperties["parts"];
    declare text: HistoryProperties["text"];
    readonly #name = h("input", "input", { maxlength: "200", autocomplete: "off", dir: "auto" });
    readonly #save = button("", () => void this.#saveVersion());
    readonly #readers = h("div", "muted");
    /* It is no form, because the element may be inside one. */
    readonly #naming = h("div", "actions", {}, this.#name, this.#save, this.#readers);
    readonly #onlyNamed = h("input", "", { type: "checkbox" });
    readonly #filter = h("label", "muted", {}, this.#onlyNamed, h("span"));
    readonly #result = h("div", "result", { role: "status", tabindex: "-1", dir: "auto" });
    readonly #list = h("ol", "periods");
    readonly #emptyIcon = icon(RESTORE);
    readonly #emptyText = h("div", "", { role: "status" });
    readonly #empty = h("div", "empty");
    readonly #retry = button("", () => this.#refresh());
    readonly #earlier = button("", () => void this.#showEarlier());
    readonly #compare = button("", () => this.#compareLatest());
    readonly #tools = h("div", "actions tools");
    #comparison: VersionComparison | undefined;
    #host: (Host & { readonly container: Container }) | undefined;
    #rows = new Map<string, Row>();
    #open: Row | undefined;
    #point: number | undefined;
    #failure: string | undefined;
    #visible = false;
    #approached = false;
    /* When the first edit was made that the list lacks. */
    #outdatedSince: number | undefined;
    #timer: ReturnType<typeof setTimeout> | undefined;
    /* Requests for periods run one after the other, because each continues the list of the previous one. */
    #requests = Promise.resolve();
    #refreshWaits = false;
    /* Counts the changes of the page that can have brought labels. */
    #bindings = 0;

    constructor() {
        super();
        this.#onlyNamed.addEventListener("change", this.update);
        this.#name.addEventListener("keydown", (event) => {
            if (event.key === "Enter" && !event.isComposing) {
                event.preventDefault();
                void this.#saveVersion();
            }
        });
    }

    protected subscribe(): Unsubscribe | undefined {
        const { client, container, ownerDocument: page } = this;
        if (
            client !== this.#host?.timeline.client ||
            container !== this.#host?.container ||
            this.node !== this.#host?.timeline.node
        ) {
            this.#start();
        }
        if (!container) {
            return undefined;
        }
        const resume = () => this.#visible && !page.hidden && this.#outdatedSince !== undefined && this.#refresh();
        const edited = () => {
            this.#outdatedSince ??= Date.now();
            clearTimeout(this.#timer);
            // Browsers cut a delay to 32 bits, which can turn a negative one into weeks.
            this.#timer = setTimeout(
                resume,
                Math.max(0, Math.min(PAUSE_MILLIS, this.#outdatedSince + MAX_DELAY_MILLIS - Date.now())),
            );
        };
        // An element has no width in a closed dialog or a hidden tab. In closed details, it may keep its width.
        const look = () => {
            const visible = this.checkVisibility?.() ?? this.offsetWidth > 0;
            if (visible !== this.#visible) {
                // Saving a version is no edit, so other users may have done that unnoticed.
                this.#visible = visible;
                this.#outdatedSince = 0;
                // A request that fails at once would resize the element inside the callback of its observer.
                clearTimeout(this.#timer);
                this.#timer = setTimeout(resume);
            }
        };
        const bound = (element: Element) => {
            // An editor reports each keystroke.
            if (!element.matches(".ProseMirror")) {
                this.#bindings++;
                this.update();
            }
        };
        const observer = new ResizeObserver(look);
        const approach = new IntersectionObserver(
            (entries) => entries.some(({ isIntersecting }) => isIntersecting) && this.#approach(),
            { rootMargin: APPROACH_MARGIN },
        );
        const listening = new AbortController();
        this.#visible = false;
        observer.observe(this);
        approach.observe(this);
        this.addEventListener("focusin", () => this.#approach(), { signal: listening.signal });
        page.addEventListener("toggle", look, { capture: true, signal: listening.signal });
        page.addEventListener("visibilitychange", resume, { signal: listening.signal });
        return all(
            ...(["changed", "saved", "connected"] as const).map((event) => container.on(event, edited)),
            container.on("connected", () =>
                this.querySelectorAll<HTMLElement>(".thalweg-error").forEach(
                    (error) => error.textContent === this.texts.reasonOffline && setText(error, ""),
                ),
            ),
            container.on("attached", () => this.#start()),
            container.on("connectionStateChanged", this.update),
            container.onReadOnlyChanged(this.update),
            addListener(adapterListeners, bound),
            () => {
                observer.disconnect();
                approach.disconnect();
                listening.abort();
                clearTimeout(this.#timer);
            },
        );
    }

    protected override prepare(): void {
        if (this.#host && this.node !== this.#host.timeline.node) {
            this.resubscribe();
        }
        this.#comparison?.load();
    }

    protected render(): void {
        const { texts, language, container } = this;
        const host = this.#host;
        const timeline = host?.timeline;
        const entries = timeline?.entries(this.#onlyNamed.checked) ?? [];
        const names = container && this.#names(container);
        this.#rows = new Map(
            entries.map((entry) => [
                entry.key,
                Object.assign(this.#rows.get(entry.key) ?? new Row(entry, host!), { entry }),
            ]),
        );
        if (this.#open && this.#rows.get(this.#open.entry.key) !== this.#open) {
            this.#select();
        }
        setChildren(
            this.#list,
            [...this.#rows.values()].flatMap((row, i) => {
                const { time } = row.entry;
                row.render(names!, row === this.#open);
                return [
                    time &&
                        time.toDateString() !== entries[i - 1]?.time?.toDateString() &&
                        h("li", "muted name", {}, dayOf(time, language)),
                    row.element,
                ];
            }),
        );
        const loaded = timeline?.loaded === true;
        // Versions are those of the whole document.
        const hasVersions = loaded && !timeline.node;
        const failed = this.#failure !== undefined;
        setAttributes(this.#name, {
            "aria-label": texts.historyName,
            "aria-description": texts.historyNameReaders,
            "placeholder": texts.historyName,
        });
        setText(this.#readers, texts.historyNameReaders);
        setText(this.#save, texts.historySave);
        setText(this.#filter.lastElementChild!, texts.historyOnlyNamed);
        setText(this.#retry, texts.historyRetry);
        setText(this.#earlier, texts.historyEarlier);
        setText(
            this.#emptyText,
            this.#failure ??
                (!loaded ? texts.loading : this.#onlyNamed.checked ? texts.historyNoVersions : texts.historyEmpty),
        );
        setChildren(this.#empty, [entries.length === 0 && this.#emptyIcon, this.#emptyText, failed && this.#retry]);
        setText(this.#compare, texts.historyCompare);
        setChildren(
            this.#tools,
            hasVersions
                ? [
                      (this.#onlyNamed.checked || timeline.entries(true).length > 0) && this.#filter,
                      timeline.current > 0 && this.#compare,
                  ]
                : [],
        );
        this.#comparison?.render(names!);
        setChildren(this, [
            hasVersions && this.#mayEdit() && this.#naming,
            this.#tools.hasChildNodes() && this.#tools,
            this.#result,
            this.#comparison?.element,
            (failed || (entries.length === 0 && (hasVersions || !timeline?.hasEarlier))) && this.#empty,
            entries.length > 0 && this.#list,
            timeline?.hasEarlier && !this.#onlyNamed.checked && this.#earlier,
        ]);
    }

    /* Whether the user may edit one of some parts, by default of all. */
    #mayEdit(some: readonly string[] = Object.keys(this.container?.initialObjects ?? {})): boolean {
        const { container, parts } = this;
        return parts?.length !== 0 && !container?.disposed && some.some((part) => container?.canEdit(part));
    }

    #names(container: Container): Names {
        const page = this.closest("thalweg-document") ?? (this.getRootNode() as ParentNode);
        return new Names(container, this.texts, this.language, page, this.#bindings);
    }

    #start(): void {
        const { client, container, node } = this;
        this.#onlyNamed.checked &&= !node;
        this.#host =
            client && container?.id
                ? {
                      element: this,
                      container,
                      timeline: Object.assign(
                          new (node === undefined ? Timeline : Activity)(client, container.id, this.update, node),
                          { inSight: this.#approached },
                      ),
                      select: (row, point) => this.#select(row, point),
                      names: () => this.#names(container),
                      mayRestore: (part) =>
                          part
                              ? this.parts?.includes(part) !== false && this.#mayEdit([part])
                              : this.#mayEdit(this.parts),
                      preview: async ({ point, edits }) => {
                          const { id } = await this.#synced();
                          return edits
                              ? client.previewRevert(id, edits)
                              : client.previewRestore(id, point, { parts: this.parts });
                      },
                      restore: (target, digest) => this.#restore(target, digest),
                      compare: (entry, origin) => this.#showComparison(entry, origin),
                      explain: (error) => failureOf(error, this.texts),
                  }
                : undefined;
        this.#failure = undefined;
        this.#requests = Promise.resolve();
        this.#refreshWaits = false;
        this.#rows.clear();
        this.#comparison = undefined;
        this.#report("");
    }

    #approach(): void {
        const timeline = this.#host?.timeline;
        this.#approached = true;
        if (timeline && !timeline.inSight) {
            timeline.inSight = true;
            // Not by #request, which would clear the failure of the list.
            this.#requests = this.#requests.then(() => timeline.preloadLatest()).then(this.update);
        }
    }

    #select(row?: Row, point?: number): void {
        const sequenceNumber = row && point;
        this.#open = row;
        this.update();
        if (sequenceNumber !== this.#point) {
            this.#point = sequenceNumber;
            this.emit("thalweg-preview", { sequenceNumber });
        }
    }

    /* Begins with the latest named version, or else with the previous one. */
    #compareLatest(): void {
        const { timeline } = this.#host!;
        const entries = [...timeline.entries(true), ...timeline.entries(false)];
        const entry = entries.find(({ sequenceNumber }) => sequenceNumber < timeline.current) ?? entries[0];
        if (entry) {
            this.#showComparison(entry, this.#compare);
        }
    }

    #showComparison(entry: Entry, origin: HTMLElement): void {
        const comparison = (this.#comparison = new VersionComparison(entry, this.#host!, () => {
            (origin.isConnected ? origin : this.#compare).focus();
            this.#comparison = undefined;
            this.update();
        }));
        this.update();
        queueMicrotask(() => comparison.focus());
    }

    #report(text: string, failed = false): void {
        setText(this.#result, text);
        this.#result.classList.toggle("thalweg-error", failed);
    }

    #request(load: (timeline: Timeline) => Promise<void>): Promise<void> {
        const host = this.#host;
        return (this.#requests = this.#requests.then(async () => {
            const { texts } = this;
            const failure =
                host &&
                (await load(host.timeline).then(
                    () => undefined,
                    (error: Partial<ThalwegError>) => {
                        const reason = failureOf(error, texts);
                        return [0, 401, 403].includes(error.status!)
                            ? `${texts.historyFailed} ${reason}`
                            : texts.historyFailed;
                    },
                ));
            if (host === this.#host) {
                this.#failure = failure;
                this.update();
            }
        }));
    }

    #refresh(): void {
        // Offline edits are not in the history yet, and the next connection leads here again.
        if (
            !this.#refreshWaits &&
            this.#host &&
            (!this.#host.timeline.loaded || this.#failure || this.container?.connectionState === "connected")
        ) {
            this.#refreshWaits = true;
            void this.#request((timeline) => {
                this.#refreshWaits = false;
                this.#outdatedSince = undefined;
                return timeline.refresh();
            });
        }
    }

    async #showEarlier(): Promise<void> {
        const count = this.#rows.size;
        setAttributes(this.#earlier, { "aria-disabled": "true" });
        await this.#request((timeline) => timeline.loadEarlier());
        setAttributes(this.#earlier, { "aria-disabled": false });
        if ([this.#earlier, this.ownerDocument.body].includes(this.ownerDocument.activeElement as HTMLElement)) {
            (this.#failure ? this.#retry : [...this.#rows.values()][count])?.focus();
        }
    }

    /* Waits until the service has the edits of this page. */
    async #synced(): Promise<Timeline> {
        const { container, timeline } = this.#host!;
        if (container.connectionState === "disconnected") {
            throw Object.assign(new Error("the document is not connected"), { status: 0 });
        }
        await container.synced({ signal: AbortSignal.timeout(SYNC_MILLIS) });
        return timeline;
    }

    /* Runs a request, and shows the text with which it resolves. */
    async #write(request: (timeline: Timeline) => Promise<string>): Promise<void> {
        this.#report("");
        try {
            this.#report(await request(await this.#synced()));
        } finally {
            this.#refresh();
        }
    }

    async #saveVersion(): Promise<void> {
        const name = this.#name.value.trim();
        if (name === "") {
            return this.#name.focus();
        }
        await this.#write(async ({ client, id }) => {
            await client.saveVersion(id, name);
            this.#name.value = "";
            return this.texts.historySaved;
        }).catch((error: unknown) => this.#report(failureOf(error, this.texts), true));
    }

    async #restore({ point, edits }: Target, digest?: string): Promise<void> {
        const host = this.#host!;
        await this.#write(async ({ client, id }) =>
            resultOf(
                await (edits
                    ? client.revert(id, edits, { digest })
                    : client.restore(id, point, { parts: this.parts, digest })),
                host.names(),
                !!edits,
            ),
        );
        this.#result.focus();
        this.#select();
    }
}
