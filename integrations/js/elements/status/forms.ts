// What thalweg-status says about the rows and fields of forms.

import { displaysOf } from "../../stores/shown.js";
import type { Container } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { inWords, titleOf } from "../values.js";
import type { Notice } from "./notices.js";
import { wordsOf, type Words } from "./words.js";

/** Returns the notices for the row that was restored last, and for the one that was removed last. */
export function removalNotices(container: Container, texts: Messages): Notice[] {
    return [false, true].flatMap((removed) => {
        const rows = [...displaysOf(container).removedRows].filter(({ undo }) => removed === (undo !== undefined));
        return rows.slice(-1).map(({ values, undo }) => {
            const title = titleOf(values);
            const name = title === undefined ? texts.noticeRow : texts.valueQuoted(title.replace(/^(.{60}).+/su, "$1…"));
            return {
                key: `removed ${removed}`,
                title: removed ? texts.noticeRemoved(name) : texts.noticeRestored(name),
                text: removed ? texts.noticeUndoRestores : "",
                words: [],
                saved: true,
                undo,
                dismiss: () => rows.forEach((row) => row.dismiss()),
            };
        });
    });
}

/** Returns the unsaved values of a document: those of forms with their labels, and all others. */
export function unsavedWords(container: Container, texts: Messages): readonly [labelled: Words[], others: Words[]] {
    const fields = displaysOf(container).forms?.unsavedFields() ?? [];
    const labelled = fields.map(({ name, label = inWords(name), row, words }) => ({
        label: [titleOf(row), label].filter(Boolean).join(": "),
        text: words === true ? texts.valueYes : words === false ? texts.valueNo : words || "–",
    }));
    const values = fields.flatMap(({ sent }) => sent ?? []);
    const others = wordsOf([{ document: container, edits: container.unsentEdits }]).flatMap((each) => {
        const text = values.reduce<string>((rest, value) => rest.replace(`\n${String(value)}\n`, "\n"), `\n${each.text}\n`).trim();
        return text === "" && each.text !== "" ? [] : { ...each, text };
    });
    return [labelled, others];
}
