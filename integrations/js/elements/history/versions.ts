// The panel of thalweg-history that compares two versions.

import { same } from "../../stores/store.js";
import type { Handle } from "../../thalweg.js";
import { nameOf } from "../authors.js";
import { button, h, iconButton, setAttributes, setChildren, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { isText } from "./changes.js";
import { changedBlocks } from "./comparison.js";
import { Differences, type Difference } from "./differences.js";
import { itemOf } from "./items.js";
import type { Names } from "./names.js";
import { withoutRebuild } from "./rebuilds.js";
import type { Host } from "./row.js";
import type { Entry } from "./timeline.js";

/** What has been loaded for the changes after one point. It continues when the present version changes. */
interface Loaded {
    readonly from: number;
    to: number;
    readonly oldest: number;
    readonly differences: Differences;
    /** The HTML of each changed text, by its handle. */
    readonly html: Map<string, string>;
}

const CLOSE = "M4 4l8 8M12 4l-8 8";
const PRESENT = "present";

function labelOf({ names, users, time }: Entry, texts: Messages, language: string): string {
    const title = names.join(", ") || users.map((user) => nameOf(user, texts)).join(", ") || texts.historyEarliest;
    return time ? `${title} · ${time.toLocaleString(language, { dateStyle: "medium", timeStyle: "short" })}` : title;
}

export class VersionComparison {
    readonly element = h("div", "card versions", { role: "group" });
    readonly #selects = [h("select", "input"), h("select", "input")] as const;
    readonly #labels = this.#selects.map((select) => h("label", "", {}, h("span", "muted"), select));
    readonly #note = h("div", "muted", { role: "status" });
    readonly #retry = button("", () => {
        this.#requested = undefined;
        this.#failure = undefined;
        this.focus();
        this.host.element.update();
    });
    readonly #result = h("div", "comparison", { role: "group", tabindex: "0" });
    readonly #heading = h("div", "actions");
    /* The chosen versions. Undefined stands for the present one. */
    readonly #chosen: (Entry | undefined)[];
    #entries = new Map<string, Entry>();
    #shownOptions: unknown;
    #shownResult: readonly unknown[] = [];
    #requested: unknown;
    /* Requests run one after the other, because each continues what the previous one has loaded. */
    #requests = Promise.resolve();
    #loaded: Loaded | undefined;
    #differences: readonly Difference[] | undefined;
    #failure: string | undefined;

    constructor(
        from: Entry,
        private readonly host: Host,
        private readonly close: () => void,
    ) {
        this.#chosen = [from, undefined];
        this.#selects.forEach((select, i) =>
            select.addEventListener("change", () => {
                this.#chosen[i] = this.#entries.get(select.value);
                this.#requested = undefined;
                this.#differences = undefined;
                host.element.update();
            }),
        );
        this.element.addEventListener("keydown", (event) => {
            if (event.key === "Escape") {
                // A dialog around the element stays open.
                event.preventDefault();
                close();
            }
        });
    }

    focus(): void {
        this.#selects[0].focus();
    }

    /** Requests what is missing for the chosen versions. */
    load(): void {
        const { timeline, element } = this.host;
        const [from, to] = this.#chosen
            .map((entry) => entry?.sequenceNumber ?? timeline.current)
            .sort((one, other) => one - other) as [number, number];
        const request = [from, to, timeline.oldest];
        if (!same(request, this.#requested)) {
            this.#requested = request;
            this.#failure = undefined;
            const isWanted = () => this.#requested === request && this.element.isConnected;
            this.#requests = this.#requests
                .then(() => this.#fetch(from, to, isWanted))
                .catch((error: unknown) => {
                    const failure = this.host.explain(error);
                    if (isWanted()) {
                        this.#failure = failure;
                        this.#differences = undefined;
                    }
                })
                .then(() => {
                    // It begins again if the element returns to the page.
                    this.#requested = this.element.isConnected ? this.#requested : undefined;
                    element.update();
                });
        }
    }

    render(names: Names): void {
        const { texts } = names;
        const { language, describe } = this.host.element;
        this.#renderOptions(texts, language);
        const inputs = [this.#differences, describe, language, names.version];
        if (inputs.some((input, i) => input !== this.#shownResult[i])) {
            this.#shownResult = inputs;
            setChildren(
                this.#result,
                this.#differences
                    ?.filter(({ change }) => describe?.(change.stored) !== "")
                    .map((each) => itemOf(each, names, ({ after }) => changedBlocks(String(after), texts))) ?? [],
            );
        }
        const any = this.#result.hasChildNodes();
        setText(
            this.#note,
            this.#failure
                ? `${texts.historyChangesFailed} ${this.#failure}`
                : !this.#differences
                  ? texts.loading
                  : any
                    ? ""
                    : texts.historyEqual,
        );
        setText(this.#retry, texts.historyRetry);
        setAttributes(this.element, { "aria-label": texts.historyCompare });
        setAttributes(this.#result, { "aria-label": texts.historyDifferences });
        setChildren(this.element, [
            this.#heading,
            ...this.#labels,
            this.#note,
            this.#failure !== undefined && this.#retry,
            any && this.#result,
        ]);
    }

    #renderOptions(texts: Messages, language: string): void {
        const { timeline } = this.host;
        // A chosen point stays when its period grows.
        const entries = [...this.#chosen, ...timeline.entries(true), ...timeline.entries(false)].filter(
            (entry) => entry !== undefined,
        );
        this.#entries = new Map(
            entries
                .sort((one, other) => other.sequenceNumber - one.sequenceNumber)
                .map((entry) => [String(entry.sequenceNumber), entry]),
        );
        const options = [
            [PRESENT, texts.historyPresent],
            ...[...this.#entries].map(([value, entry]) => [value, labelOf(entry, texts, language)]),
        ];
        if (!same(options, this.#shownOptions)) {
            this.#shownOptions = options;
            this.#selects.forEach((select, i) => {
                setText(this.#labels[i]!.firstElementChild!, i === 0 ? texts.historyFrom : texts.historyTo);
                setChildren(
                    select,
                    options.map(([value, label]) => h("option", "", { value }, label)),
                );
                select.value = String(this.#chosen[i]?.sequenceNumber ?? PRESENT);
            });
        }
        if (this.#heading.firstChild?.textContent !== texts.historyCompare) {
            setChildren(this.#heading, [
                h("span", "name", {}, texts.historyCompare),
                iconButton(CLOSE, texts.historyClose, this.close),
            ]);
        }
    }

    async #fetch(from: number, to: number, isWanted: () => boolean): Promise<void> {
        if (!isWanted()) {
            return;
        }
        const { client, id, oldest } = this.host.timeline;
        const known = this.#loaded;
        // Erased changes must not stay on the screen.
        const loaded =
            known?.from === from && known.to <= to && known.oldest === oldest
                ? known
                : { from, to: from, oldest, differences: new Differences(), html: new Map<string, string>() };
        for (const edit of loaded.to < to ? await client.changes(id, loaded.to, to) : []) {
            loaded.differences.add(withoutRebuild(edit));
            edit.changes.filter(isText).forEach(({ structure }) => loaded.html.delete(structure!));
        }
        this.#loaded = Object.assign(loaded, { to });
        const differences = loaded.differences.list();
        for (const {
            kind,
            change: { structure: url = "" },
        } of differences) {
            if (kind === "text" && !loaded.html.has(url) && isWanted()) {
                // The status 400 means that the text no longer exists.
                loaded.html.set(
                    url,
                    await client
                        .changesHtml(id, from, to, { type: "__fluid_handle__", url } as Handle)
                        .catch((error: Error & { status?: number }) =>
                            error.status === 400 ? "" : Promise.reject(error),
                        ),
                );
            }
        }
        if (isWanted()) {
            this.#differences = differences.map((each) =>
                each.kind === "text" ? { ...each, after: loaded.html.get(each.change.structure!) } : each,
            );
        }
    }
}
