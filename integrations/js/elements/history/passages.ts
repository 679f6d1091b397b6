// Says what the changes of a preview do to a text, in the words that the threads have for suggestions.

import { differing } from "../../internal/json.js";
import type { SuggestedFormat, SuggestedNode } from "../../suggestions/index.js";
import { wholeKey, withoutTags } from "../../suggestions/tags.js";
import type { Attributes } from "../../thalweg-local.js";
import type { StoredChange } from "../../thalweg.js";
import { formatsInWords, nodesInWords } from "../threads/wording.js";
import { memberOf } from "../values.js";
import { charactersOf } from "./changes.js";
import { marked } from "./items.js";
import type { Names } from "./names.js";

/** Adjacent changes of one kind. */
interface Run {
    readonly kind: StoredChange["kind"];
    end: number;
    readonly changes: StoredChange[];
}

const propertiesOf = (content: unknown) => withoutTags(memberOf(content, "properties") as Attributes | undefined);

function nodeOf({ before, after = before }: StoredChange): SuggestedNode {
    const all = propertiesOf(after);
    const text = (memberOf(after, "text") as string | undefined) ?? "";
    const type = all.$block ?? all.$embed;
    const members = (pattern: RegExp) =>
        Object.fromEntries(
            Object.entries(all).flatMap(
                ([key, value]) =>
                    pattern
                        .exec(key)
                        ?.slice(1)
                        .map((name) => [name, value]) ?? [],
            ),
        ) as Attributes;
    return {
        type: text ? "text" : typeof type === "string" ? type : "marker",
        text,
        attributes: members(/^\$\.(.+)/),
        marks: members(/^([^$.]+)$/),
        containers: [all.$in]
            .flat()
            .map((each) => memberOf(each, "type"))
            .filter((each) => typeof each === "string"),
    };
}

function formatsOf(change: StoredChange, names: Names): (Element | string)[] {
    const before = propertiesOf(change.before);
    const after = propertiesOf(change.after);
    const text = nodesInWords([{ ...nodeOf(change), marks: {} }], names.texts).trim();
    const formats = differing(before, after)
        .filter((key) => wholeKey(key) === key)
        .map((key): SuggestedFormat => ({ key, text, before: before[key] ?? null, after: after[key] ?? null }));
    // Otherwise a suggestion for these words returns or goes.
    return formats.length > 0
        ? formatsInWords(formats, names.texts)
        : [`${names.texts.valueChanged}: ${names.quote(text)}`];
}

/** Returns the removed and added content of one text, and its changed formats. */
export function passagesOf(changes: readonly StoredChange[], names: Names): (Element | string | false)[] {
    const runs: Run[] = [];
    let run: Run | undefined;
    for (const change of changes) {
        const { kind, position } = change as Required<StoredChange>;
        if (run?.kind !== kind || run.end !== position) {
            // A restore inserts the earlier words before it removes the present ones beside them, but readers expect the other order.
            const isReplaced = kind === "remove" && run?.kind === "insert" && position <= run.end;
            runs.splice(isReplaced ? -1 : runs.length, 0, (run = { kind, end: position, changes: [] }));
        }
        run.end += kind === "remove" ? 0 : charactersOf(change).length;
        run.changes.push(change);
    }
    return runs.flatMap(({ kind, changes: all }) => [
        ...(kind === "format"
            ? all.flatMap((change) => formatsOf(change, names))
            : [marked(kind === "remove" ? "del" : "ins", nodesInWords(all.map(nodeOf), names.texts).trim(), names)]),
        " ",
    ]);
}
