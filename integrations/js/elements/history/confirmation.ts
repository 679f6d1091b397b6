// The card that shows what a restore will do, and asks whether to do it.

import type { RestorePreview, RevertedEdit, RevertPreview, StoredEdit, ThalwegError } from "../../thalweg.js";
import { nameOf } from "../authors.js";
import { button, h, setAttributes, setChildren, setText } from "../dom.js";
import { bodyOf } from "../values.js";
import { isText } from "./changes.js";
import { Differences } from "./differences.js";
import { itemOf } from "./items.js";
import type { Names } from "./names.js";
import { overwrittenBy } from "./overwritten.js";
import { passagesOf } from "./passages.js";
import { forecastOf } from "./results.js";
import { laterWorkOf } from "./revert.js";
import type { Host } from "./row.js";

/* How many of the latest operations are searched for the authors of what a restore takes back. */
const SEARCHED_OPERATIONS = 3000;

/** A version, or with `edits` the changes of one line, whose `point` is the one after them. */
export interface Target {
    readonly point: number;
    readonly edits?: readonly RevertedEdit[] | undefined;
}

/** Returns one item for each field, row and text that will change. */
function itemsOf(
    { changes }: RestorePreview,
    names: Names,
    describe: Host["element"]["describe"],
): (Element | false)[] {
    const differences = new Differences();
    // A comparison leaves out comments and the empty rows of a matrix.
    const others = changes.filter(
        (each) => (each.position !== undefined && !isText(each)) || bodyOf(each.after ?? each.before) !== undefined,
    );
    differences.add({
        changes: changes.concat(others.map(({ part }) => ({ part, path: [], kind: "other" }))),
    } as unknown as StoredEdit);
    names.addRows(changes);
    return differences
        .list()
        .filter(({ change }) => describe?.(change.stored) !== "")
        .map((difference) =>
            itemOf(difference, names, ({ change }) =>
                passagesOf(
                    changes.filter((each) => each.structure === change.structure && isText(each)),
                    names,
                ),
            ),
        );
}

async function authorsOf(
    { changes }: RestorePreview,
    { point }: Target,
    { timeline, element: { container, texts } }: Host,
): Promise<string> {
    const present = Math.max(timeline.current, container?.sequenceNumber ?? 0);
    const edits =
        changes.length === 0
            ? []
            : await timeline.client
                  .changes(timeline.id, Math.max(point, present - SEARCHED_OPERATIONS), present)
                  // The preview is useful without them.
                  .catch((error: unknown) => console.warn("Thalweg:", error));
    const authors = overwrittenBy(changes, edits ?? [])
        .map((user) => nameOf(user, texts))
        .join(", ");
    return authors && texts.historyAuthors(authors);
}

/** Returns the card, and begins to load its preview. */
export function confirmation(question: string, target: Target, host: Host, close: () => void): HTMLElement {
    const { texts, describe } = host.element;
    const list = h("div", "comparison", { "role": "group", "tabindex": "0", "aria-label": texts.historyDifferences });
    const note = h("div", "muted", { role: "status", dir: "auto" });
    const failure = h("div", "error", { role: "alert", dir: "auto" });
    const cancel = button(texts.cancel, close);
    const confirm = button(texts.historyConfirm, () => void run(shown ? restore : preview), "primary");
    const card = h(
        "div",
        "card",
        { "role": "group", "aria-label": question },
        h("div", "", { dir: "auto" }, question),
        note,
        failure,
        h("div", "actions", {}, cancel, confirm),
    );
    /* What the user has seen. */
    let shown: RestorePreview | undefined;

    async function preview(): Promise<void> {
        shown = undefined;
        list.remove();
        setText(note, texts.loading);
        const result = await host.preview(target).finally(() => setText(note, ""));
        const names = host.names();
        const remarks = target.edits
            ? laterWorkOf(result as RevertPreview, names)
            : [await authorsOf(result, target, host)];
        shown = result;
        setChildren(list, [
            ...itemsOf(result, names, describe),
            ...remarks.map((each) => !!each && h("div", "muted", { dir: "auto" }, each)),
        ]);
        setText(note, forecastOf(result, names));
        note.before(list.hasChildNodes() ? list : "");
    }

    async function restore(): Promise<void> {
        await host.restore(target, shown!.digest).catch(async (error: Partial<ThalwegError>) => {
            if (error.status !== 409) {
                throw error;
            }
            await preview();
            setText(failure, texts.historyPreviewOutdated);
        });
    }

    async function run(action: () => Promise<void>): Promise<void> {
        // A disabled button would lose the focus.
        if (!confirm.hasAttribute("aria-disabled")) {
            setAttributes(confirm, { "aria-disabled": "true" });
            setText(failure, "");
            await action().catch((error: ThalwegError) =>
                setText(
                    failure,
                    `${error.field ? `${host.names().named(error.field, shown?.changes)}: ` : ""}${host.explain(error)}`,
                ),
            );
            setAttributes(confirm, { "aria-disabled": false });
        }
    }

    void run(preview);
    queueMicrotask(() => cancel.focus());
    return card;
}
