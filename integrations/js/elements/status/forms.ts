// What thalweg-status says about the rows and fields of forms.

import { placesOf } from "../../internal/hooks.js";
import { choiceIn, originOf } from "../../internal/origin.js";
import { lastOf, valuesAlong } from "../../stores/places.js";
import { displaysOf } from "../../stores/shown.js";
import type { SharedTree } from "../../thalweg-tree.js";
import type { Container, EditPlace, UnsentEdit } from "../../thalweg.js";
import { controlsOf } from "../fields.js";
import type { Messages } from "../messages/index.js";
import { inWords, titleOf } from "../values.js";
import type { Notice } from "./notices.js";
import { without, wordsOf, type Words, type Work } from "./words.js";

/** Returns a name in quotes, shortened to fit a line. */
export const quoted = (name: string, texts: Messages): string => texts.valueQuoted(name.replace(/^(.{60}).+/su, "$1…"));

/** Returns the notices for the row that was restored last, and for the one that was removed last. */
export function removalNotices(container: Container, texts: Messages): Notice[] {
    return [false, true].flatMap((removed) => {
        const rows = [...displaysOf(container).removedRows].filter(({ undo }) => removed === (undo !== undefined));
        return rows.slice(-1).map(({ values, undo }) => {
            const title = titleOf(values);
            const name = title === undefined ? texts.noticeRow : quoted(title, texts);
            return {
                key: `removed ${removed}`,
                title: removed ? texts.noticeRemoved(name) : texts.noticeRestored(name),
                text: removed ? texts.noticeUndoRestores : "",
                words: [],
                saved: true,
                offer: undo && { label: texts.noticeUndo, run: undo },
                dismiss: () => rows.forEach((row) => row.dismiss()),
            };
        });
    });
}

/** Returns a simple value as a user reads it. */
export const inText = (value: unknown, texts: Messages) =>
    value === true ? texts.valueYes : value === false ? texts.valueNo : String(value ?? "") || "–";

/* Returns the values at a place that controls of this page stand for, with their labels. */
function fieldsAt(
    container: Container,
    part: string,
    path: EditPlace["path"],
    value: unknown,
    texts: Messages,
): Words[] {
    const [controls] = controlsOf(container, part, path.filter((key) => typeof key === "string").join("."));
    const members = Object.entries(typeof value === "object" ? (value ?? {}) : {});
    if (!controls || path.length === 0) {
        return members.flatMap(([key, member]) =>
            fieldsAt(container, part, [...path, Array.isArray(value) ? 0 : key], member, texts),
        );
    }
    const { label = inWords(path.findLast((key) => typeof key === "string") ?? ""), secret } = originOf(controls);
    const shown = (each: unknown) =>
        (typeof each !== "boolean" && choiceIn(controls, String(each))) || inText(each, texts);
    return [
        {
            label,
            text: secret
                ? "•••"
                : members.length > 0
                  ? members.map(([, each]) => shown(each)).join(", ")
                  : shown(value),
        },
    ];
}

/** Returns the values in returned work that forms have, with their labels, and the rest of that work. */
export function splitFields(container: Container, work: Work, texts: Messages): readonly [Words[], Work] {
    const { document, edits } = work;
    const found = new Map<EditPlace, Words[]>();
    for (const place of displaysOf(container).forms ? edits.flatMap((edit) => placesOf(document, edit)) : []) {
        const { action, part, path, value } = place;
        const isWrite =
            action === "set" ||
            (typeof path.at(-1) === "string" ? action === "remove" : action === "insert" && place.identifiers);
        const fields = part !== undefined && isWrite ? fieldsAt(container, part, path, value, texts) : [];
        if (fields.length > 0) {
            found.set(place, fields);
        }
    }
    const words = lastOf([...found.keys()]).flatMap((place) => {
        const part = document.initialObjects[place.part!] as unknown as
            | ({ structure?: Partial<SharedTree> } & Partial<SharedTree>)
            | undefined;
        const row = place.path.findLastIndex((key) => typeof key === "number") + 1;
        const title =
            row > 0 && !place.inexact
                ? titleOf(valuesAlong((part?.structure ?? part)?.view?.().root, place)[row])
                : undefined;
        return found
            .get(place)!
            .map(({ label, text }) => ({ label: [title !== text && title, label].filter(Boolean).join(": "), text }));
    });
    return [words, found.size > 0 ? without(work, (place) => found.has(place)) : work];
}

/** Returns the value of an edit that does not fit a changed form. Only the edit tells what it was, and for which field. */
export function wordsOfMisfit(document: Container, edit: UnsentEdit, texts: Messages): Words {
    const { path = [], value } = placesOf(document, edit).at(-1) ?? {};
    const text = wordsOf([{ document, edits: [edit] }])
        .map((each) => each.text)
        .join("\n")
        .trim();
    return {
        label: inWords(path.findLast((key) => typeof key === "string") ?? ""),
        text: text || inText(typeof value === "boolean" ? value : "", texts),
    };
}

/** A field of a form whose value the service lacks. */
interface UnsavedField {
    readonly name: string;
    readonly label?: string | undefined;
    /** Its node, if that is in a list. */
    readonly row?: unknown;
    /** The value as the control shows it. */
    readonly words: string | boolean;
    /** The value of its pending edit. */
    readonly sent?: unknown;
}

/* Returns those of bound fields and the values that wait outside these, without secrets. */
function unsavedFields(container: Container): UnsavedField[] {
    const { fields = [], pending, unsaved } = displaysOf(container).forms ?? {};
    const edits = container.unsentEdits;
    const waiting = [...(unsaved?.waiting ?? [])].filter(({ secret, text }) => !secret && text.trim() !== "");
    return [...fields]
        .filter((field) => field.string === undefined)
        .flatMap<UnsavedField>((field) => {
            const {
                name,
                controls,
                typed,
                scope: { source },
            } = field;
            const slot = source.slot(name);
            const value = slot?.get();
            const row = pending!.of("row", source.value);
            const isSent =
                (value !== undefined && edits.some(({ id }) => row?.ids.includes(id))) ||
                Boolean(pending!.of("field", field)?.among(edits).length);
            return !slot || (!typed && !isSent) || field.checkSecret()
                ? []
                : {
                      name,
                      label: originOf(controls).label,
                      row: /^\d+$/.test(String(source.path(false).at(-1))) ? source.value : undefined,
                      words: typed ? field.kept().text : field.words(),
                      sent: isSent ? (Array.isArray(value) ? Array.from(value) : value) : undefined,
                  };
        })
        .concat(waiting.map(({ name, label, text, words = text }) => ({ name, label, words })));
}

/** Returns the unsaved values of a document: those of forms with their labels, and all others. */
export function unsavedWords(container: Container, texts: Messages): readonly [labelled: Words[], others: Words[]] {
    const fields = unsavedFields(container);
    const labelled = fields.map(({ name, label = inWords(name), row, words }) => ({
        label: [titleOf(row), label].filter(Boolean).join(": "),
        text: inText(words, texts),
    }));
    const values = fields.flatMap(({ sent }) => sent ?? []);
    const others = wordsOf([{ document: container, edits: container.unsentEdits }]).flatMap((each) => {
        const text = values
            .reduce<string>((rest, value) => rest.replace(`\n${String(value)}\n`, "\n"), `\n${each.text}\n`)
            .trim();
        return text === "" && each.text !== "" ? [] : { ...each, text };
    });
    return [labelled, others];
}
