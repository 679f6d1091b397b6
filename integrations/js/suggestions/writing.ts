// Stores suggested edits so that they stay suggestions if the ones that they change are accepted meanwhile.

import type { Span } from "../internal/blocks.js";
import { consumed } from "../internal/edits.js";
import { isSuggestionKey } from "../internal/suggested.js";
import type { Attributes, CollaborativeText, Edit } from "../thalweg-local.js";
import { markOfKind } from "./inherited.js";
import { DECIDED, DELETION, FORMAT, marksOf, type Mark } from "./tags.js";

export interface Writer {
    readonly text: CollaborativeText;
    readonly author: { readonly id: string; readonly name: string };
    /** Whether the service would accept a change of the base from this client. */
    readonly canEdit: boolean;
    /** Ends the batch that the service accepts or rejects as a whole. */
    endBatch(): void;
}

/** Returns edits that change the characters of some edits, each span as a function says. */
function annotations(
    text: CollaborativeText,
    edits: readonly Edit[],
    changes: (edit: Edit, span: Span) => Span["attributes"],
): Edit[] {
    let position = 0;
    return edits.flatMap((edit): Edit[] => {
        const from = position;
        position += consumed(edit);
        if ("insert" in edit || ("retain" in edit && !edit.attributes)) {
            return [{ retain: position - from }];
        }
        return (text.contents(from, position) as Span[]).map((span) => {
            const attributes = changes(edit, span);
            return { retain: span.insert.length, ...(attributes && { attributes }) };
        });
    });
}

const clearing = (edits: readonly Edit[]): Edit[] =>
    edits.map((edit) => ({
        retain: "insert" in edit ? edit.insert.length : consumed(edit),
        ...("attributes" in edit && edit.attributes?.[DECIDED] !== undefined && { attributes: { [DECIDED]: null } }),
    }));

/**
 * Makes the service reject the batch unless the characters that some edits change still have the tags that a function chooses.
 *
 * @param changes are made to these characters before the service looks for the tags
 */
export function requirePending(
    text: CollaborativeText,
    edits: readonly Edit[],
    origin: unknown,
    choose: (mark: Mark, edit: Edit) => boolean,
    changes: Attributes = {},
): void {
    const named = annotations(text, edits, (edit, { attributes }) => {
        const mark = marksOf(attributes).find((each) => choose(each, edit));
        return mark && { ...changes, [DECIDED]: { id: mark.tag.id } };
    });
    if (named.some((edit) => "attributes" in edit)) {
        text.apply(named, { origin });
        text.apply(clearing(named), { origin });
    }
}

/** Applies an undo or a redo, which must be one batch. The service rejects it if a suggestion of the author is decided meanwhile. */
export function writeReversal(text: CollaborativeText, author: string, stored: readonly Edit[], origin: unknown): void {
    const isOwn = ({ tag, pending }: Mark) => pending && tag.author === author;
    requirePending(text, stored, origin, isOwn);
    text.apply(stored, { origin });
    requirePending(
        text,
        stored.flatMap((edit) =>
            "insert" in edit ? { retain: edit.insert.length, attributes: {} } : "delete" in edit ? [] : edit,
        ),
        origin,
        isOwn,
    );
}

/** Applies the translation of suggested edits. */
export function writeSuggested(
    { text, author, canEdit, endBatch }: Writer,
    stored: readonly Edit[],
    origin: unknown,
): void {
    // The removal of an own insertion is rejected if that was accepted meanwhile. So it is struck first, in a batch of its own.
    const struck: Edit[] = [];
    const removals: Edit[] = [];
    let position = 0;
    for (const edit of stored) {
        const from = position;
        position += consumed(edit);
        if ("delete" in edit) {
            struck.push(
                ...(text.contents(from, position) as Span[]).map(({ insert, attributes }) => ({
                    retain: insert.length,
                    attributes: {
                        [DELETION + author.id]: { ...markOfKind(attributes, "insertion")!.tag, name: author.name },
                    },
                })),
            );
        } else if ("insert" in edit && canEdit) {
            // An undo of the document sets this key again before it removes the characters, so the service checks that, too.
            struck.push({
                ...edit,
                attributes: { ...edit.attributes, [DECIDED]: { id: markOfKind(edit.attributes, "insertion")!.tag.id } },
            });
        } else {
            struck.push(edit);
        }
        removals.push("delete" in edit ? edit : { retain: "insert" in edit ? edit.insert.length : edit.retain });
    }
    if (canEdit) {
        requirePending(text, struck, origin, ({ kind, tag, pending, changed }, edit) => {
            const keys = Object.keys("attributes" in edit ? (edit.attributes ?? {}) : {}).filter(
                (key) => !isSuggestionKey(key),
            );
            return (
                tag.author === author.id &&
                pending &&
                (kind === "insertion" ? keys.length > 0 : kind === "format" && keys.includes(changed))
            );
        });
    }
    // The service rejects a format after a concurrent change of its attribute. That must not cost the new words.
    const isFormat = (edit: Edit) =>
        "retain" in edit && Object.keys(edit.attributes ?? {}).some((key) => key.startsWith(FORMAT));
    if (struck.some(isFormat) && struck.some((edit) => "insert" in edit && /[^\n\uFFFC]/.test(edit.insert))) {
        text.apply(
            struck.map((edit) => (isFormat(edit) ? edit : { retain: consumed(edit) })),
            { origin },
        );
        endBatch();
        text.apply(
            struck.map((edit) => (isFormat(edit) ? { retain: consumed(edit) } : edit)),
            { origin },
        );
    } else {
        text.apply(struck, { origin });
    }
    if (canEdit && struck.some((edit) => "insert" in edit)) {
        text.apply(clearing(struck), { origin });
    }
    if (removals.some((edit) => "delete" in edit)) {
        endBatch();
        if (canEdit) {
            // The deletion has the id of the insertion, and would pass for it.
            requirePending(text, removals, origin, ({ kind }) => kind === "insertion", {
                [DELETION + author.id]: null,
            });
        }
        text.apply(removals, { origin });
        endBatch();
    }
}
