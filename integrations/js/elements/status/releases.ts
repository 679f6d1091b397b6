// What thalweg-status says about a form that a deployment has changed.

import { placesOf } from "../../internal/hooks.js";
import { dismissMisfits, misfitsOf, outdatedForms } from "../../stores/outdated.js";
import type { Container, UnsentEdit } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { inWords } from "../values.js";
import type { Notice } from "./notices.js";
import { wordsOf, type Words } from "./words.js";

/* The tree no longer has the value, so only the edit tells what it was, and for which field. */
function wordsOfMisfit(document: Container, edit: UnsentEdit, texts: Messages): Words {
    const { path = [], value } = placesOf(document, edit).at(-1) ?? {};
    const text = wordsOf([{ document, edits: [edit] }]).map((each) => each.text).join("\n").trim();
    return { label: inWords(path.findLast((key) => typeof key === "string") ?? ""), text: text || (typeof value !== "boolean" ? "–" : value ? texts.valueYes : texts.valueNo) };
}

export function releaseNotices(container: Container, isMain: boolean, texts: Messages): (Notice | false)[] {
    const misfits = misfitsOf(container);
    const { locked } = container;
    return [
        isMain && outdatedForms.has(container) && {
            key: "outdated",
            title: texts.noticeFormChanged,
            text: locked ? texts.reasonLockedForm : texts.reasonFormChanged,
            words: [],
            reload: !locked,
        },
        misfits.length > 0 && {
            key: "misfits",
            title: texts.noticeNotSaved,
            text: texts.reasonMisfit,
            words: misfits.map((edit) => wordsOfMisfit(container, edit, texts)),
            dismiss: () => dismissMisfits(container),
        },
    ];
}
