// What thalweg-status says about the work that earlier pages have left in the tab, for documents that are not open.

import { placesOf, type LeftRecord, type TabBacklog } from "../../internal/hooks.js";
import { parse } from "../../stores/kept.js";
import { lastOf } from "../../stores/places.js";
import type { EditPlace } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { plainReason } from "../reasons.js";
import { inWords, isHandle, isUuid } from "../values.js";
import { inText } from "./forms.js";
import { errorText, typedWords } from "./left.js";
import type { Notice } from "./notices.js";
import { without, wordsOf, type Words, type Work } from "./words.js";

export interface LeftDocument {
    readonly id: string;
    /** Whether it is being sent, or waits for its turn. */
    readonly due: boolean;
    readonly tab: TabBacklog;
}

/* A record can have a day's typing. */
const found = new WeakMap<LeftRecord, Words[]>();

/* Whether a place writes the fields of a tree, or a simple value of a map. */
const isField = ({ action, path, identifiers, value }: EditPlace) =>
    identifiers
        ? action === "insert" || typeof path.at(-1) === "string"
        : action === "set" && typeof path.at(-1) === "string" && typeof value !== "object";

/* No page has the controls, so the keys stand for their labels. */
function fieldsIn(key: string, value: unknown, texts: Messages): Words[] {
    if (typeof value !== "object" || value === null) {
        return isUuid(String(value)) ? [] : [{ label: inWords(key), text: inText(value, texts) }];
    }
    return Object.entries(isHandle(value) ? {} : value).flatMap(([name, member]) =>
        member === "" ? [] : fieldsIn(Array.isArray(value) ? key : name, member, texts),
    );
}

function wordsIn(record: LeftRecord, texts: Messages): Words[] {
    const { document, edits } = record as Work;
    const placesIn = (structure: string) =>
        edits.filter(({ path }) => path === structure).flatMap((edit) => placesOf(document, edit));
    const words = found.get(record) ?? [
        ...[...new Set(edits.map(({ path }) => path))]
            .flatMap((structure) => lastOf(placesIn(structure)).filter(isField))
            .flatMap(({ action, path, value }) =>
                fieldsIn(
                    path.findLast((key) => typeof key === "string") ?? "",
                    action === "remove" ? "" : value,
                    texts,
                ),
            ),
        ...wordsOf([without({ document, edits }, isField)]),
        ...typedWords(parse(sessionStorage.getItem(record.key!))),
    ];
    found.set(record, words);
    return words;
}

/** Returns each document once, although several clients can have its records. During a check, these may be the previous user's. */
export function leftDocuments(tabs: readonly TabBacklog[]): LeftDocument[] {
    return [
        ...new Map(
            tabs.flatMap((tab) =>
                (tab.checking ? [] : tab.records()).map(
                    ({ id, key }) => [id, { id, tab, due: !key || !tab.attempts.has(id) }] as const,
                ),
            ),
        ).values(),
    ];
}

export function tabNotice({ id, tab }: LeftDocument, texts: Messages): Notice {
    const records = tab.records().filter((record) => record.id === id);
    const error = tab.attempts.get(id);
    const reasons = new Set(records.flatMap(({ edits }) => edits!.map((edit) => plainReason(edit, texts))));
    return {
        key: `stored ${id}`,
        title: texts.noticeWaiting,
        text: errorText(error, texts) ?? [...reasons, texts.noticeOpenToSend].join("\n"),
        words: records.flatMap((record) => wordsIn(record, texts)),
        ...(error?.retryable
            ? { retry: tab.check }
            : { discard: () => records.forEach(({ key }) => sessionStorage.removeItem(key!)) }),
    };
}
