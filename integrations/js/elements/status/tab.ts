// What thalweg-status says about the work that earlier pages have left in the tab, for documents that are not open.

import type { LeftRecord, TabBacklog } from "../../internal/hooks.js";
import { parse } from "../../stores/kept.js";
import type { UnsentEdit } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { plainReason } from "../reasons.js";
import { errorText, typedWords } from "./left.js";
import type { Notice } from "./notices.js";
import { wordsOf, type Words, type Work } from "./words.js";

export interface LeftDocument {
    readonly id: string;
    /** Whether it is being sent, or waits for its turn. */
    readonly due: boolean;
    readonly tab: TabBacklog;
}

/* A record can have a day's typing. */
const found = new WeakMap<LeftRecord, Words[]>();

/* Without its tree, a pending edit has no places. The content that it has built still has the strings. */
function stringsIn({ operation, places }: UnsentEdit): Words[] {
    const values: unknown[] = [];
    JSON.stringify(operation, (name, value) => (name === "builds" ? void values.push(value?.trees?.data) : value));
    return values.flat(Infinity).flatMap((text) => (typeof text === "string" && places.length === 0 ? { text } : []));
}

function wordsIn(record: LeftRecord): Words[] {
    const words = found.get(record)
        ?? [...wordsOf([record as Work]), ...record.edits!.flatMap(stringsIn), ...typedWords(parse(sessionStorage.getItem(record.key!)))];
    found.set(record, words);
    return words;
}

/** Returns each document once, although several clients can have its records. During a check, these may be the previous user's. */
export function leftDocuments(tabs: readonly TabBacklog[]): LeftDocument[] {
    return [...new Map(tabs.flatMap((tab) => (tab.checking ? [] : tab.records()).map(({ id, key }) =>
        [id, { id, tab, due: !key || !tab.attempts.has(id) }] as const))).values()];
}

export function tabNotice({ id, tab }: LeftDocument, texts: Messages): Notice {
    const records = tab.records().filter((record) => record.id === id);
    const error = tab.attempts.get(id);
    const reasons = new Set(records.flatMap(({ edits }) => edits!.map((edit) => plainReason(edit, texts))));
    return {
        key: `stored ${id}`,
        title: texts.noticeWaiting,
        text: errorText(error, texts) ?? [...reasons, texts.noticeOpenToSend].join("\n"),
        words: records.flatMap(wordsIn),
        ...error?.retryable ? { retry: tab.check } : { discard: () => records.forEach(({ key }) => sessionStorage.removeItem(key!)) },
    };
}
