// Turns stored edits into sentences: one for each changed field, and one for each passage of typing.

import { same } from "../../stores/store.js";
import { DELETION, FORMAT, INSERTION, withoutTags } from "../../suggestions/tags.js";
import type { Attributes } from "../../thalweg-local.js";
import type { Author, RevertedEdit, StoredChange, StoredEdit } from "../../thalweg.js";
import { bodyOf, isResolution, memberOf } from "../values.js";
import { charactersOf, isElement, isEmpty, isIndex, isObject, isText, repeatedIn } from "./changes.js";
import { Decisions } from "./decisions.js";
import type { Names } from "./names.js";
import type { HistoryProperties } from "./types.js";

export interface Step {
    /** A step of the kind `strike` suggests a deletion. */
    readonly kind: "typing" | "strike" | "decision" | "other";
    readonly user: Author;
    /** The point after its last edit. */
    point: number;
    /** The words after the name of the user. */
    text: string;
    /** The changes that it shows, if a user can take them back. */
    readonly revert?: RevertedEdit[] | undefined;
}

/** What one user has typed and deleted at one place of a text. */
interface Passage {
    readonly step: Step;
    readonly first: StoredChange;
    readonly suggested: boolean;
    start: number;
    inserted: readonly string[];
    deleted: readonly string[];
}

const has = (content: unknown, key: string) =>
    Object.keys(memberOf(content, "properties") ?? {}).some((each) => each.startsWith(key));
const gains = ({ before, after }: StoredChange, key: string) => has(after, key) && !has(before, key);
const formatOf = (content: unknown) => withoutTags(memberOf(content, "properties") as Attributes | undefined);
/* An editor strikes what an author deletes from their own suggestion, before it removes that. */
const strikes = (change: StoredChange) =>
    change.kind === "format" && gains(change, DELETION) && !has(change.before, INSERTION);

/* Comments and suggestions have their own buttons, and the cells of a matrix return only together. */
function revertOf(only: StoredChange, sequenceNumber: number): RevertedEdit[] | undefined {
    const { kind, path, position, before, after } = only;
    const isReview =
        bodyOf(after ?? before) !== undefined ||
        isResolution(after ?? before) ||
        has(after, INSERTION) ||
        strikes(only) ||
        gains(only, FORMAT);
    const isMatrix =
        position === undefined ? !isElement(only) && isIndex(path.at(-1)) && isIndex(path.at(-2)) : !isText(only);
    return kind === "other" || only.readOnly || isReview || isMatrix
        ? undefined
        : [{ sequenceNumber, changes: [only] }];
}

/** Returns the steps of some edits, the latest one first. */
export function stepsOf(edits: readonly StoredEdit[], names: Names, describe: HistoryProperties["describe"]): Step[] {
    const steps: Step[] = [];
    const passages: Passage[] = [];
    /* By user, the passage that their next key may continue. */
    const open = new Map<string, Passage>();
    const decisions = new Decisions(names);
    let struck: StoredChange | undefined;
    edits.forEach(({ changes }) => names.addRemovedRows(changes));
    for (const edit of edits) {
        const { user, sequenceNumber: point, changes } = edit;
        const unlisted = decisions.sentencesOf(edit);
        const decision = unlisted.length > 0;
        if (decision) {
            open.clear();
        }
        const deletesComment = changes.some(({ kind, before }) => kind === "remove" && bodyOf(before) !== undefined);
        const replaces = changes.some(({ kind, after }) => kind === "insert" && has(after, INSERTION));
        const isRepeated = repeatedIn(changes);
        for (const change of changes) {
            const own = describe?.(change);
            if (
                own === undefined &&
                !decision &&
                isText(change) &&
                change.kind !== "format" &&
                !change.listsContent &&
                change.part
            ) {
                let passage = open.get(user.id);
                if (!passage || !continues(passage, change)) {
                    const step: Step = { kind: "typing", user, point, text: "", revert: revertOf(change, point) };
                    passage = {
                        step,
                        first: change,
                        suggested: has(change.after, INSERTION),
                        start: change.position!,
                        inserted: [],
                        deleted: [],
                    };
                    // A suggested replacement can strike the old words in an edit of its own.
                    const last = steps.at(-1);
                    if (
                        passage.suggested &&
                        last?.kind === "strike" &&
                        last.user.id === user.id &&
                        struck!.structure === change.structure &&
                        struck!.position! + charactersOf(struck!).length === passage.start
                    ) {
                        steps.pop();
                    }
                    open.set(user.id, passage);
                    passages.push(passage);
                    steps.push(passage.step);
                } else {
                    passage.step.revert?.push({ sequenceNumber: point, changes: [change] });
                }
                passage.step.point = point;
                open.forEach((each, id) =>
                    each === passage
                        ? extend(each, change)
                        : isInside(each, change)
                          ? open.delete(id)
                          : shift(each, change),
                );
                continue;
            }
            if (own === undefined && decision && isText(change)) {
                steps.push(...unlisted.splice(0).map((text): Step => ({ kind: "decision", user, point, text })));
                continue;
            }
            const kind = own === undefined && strikes(change) ? "strike" : "other";
            struck = kind === "strike" ? change : struck;
            // Other changes describe a suggested replacement, a deleted thread, and the fields of a new object of a tree.
            const listed =
                change.kind === "format"
                    ? replaces
                    : change.kind === "remove"
                      ? deletesComment && isResolution(change.before)
                      : isRepeated(change);
            for (const each of own !== undefined ? [change] : listed ? [] : fieldsOf(change)) {
                for (const text of (own !== undefined ? [own] : sentencesOf(each, names)).filter(Boolean)) {
                    steps.push({ kind, user, point, text, revert: revertOf(each, point) });
                    open.delete(user.id);
                }
            }
        }
    }
    passages.forEach((passage) => (passage.step.text = sentenceOf(passage, names)));
    return withoutRepetitions(steps.filter(({ text }) => text).sort((one, other) => other.point - one.point));
}

/* A line also stands for the equal ones of its edit, such as the format of each paragraph of a selection. */
function withoutRepetitions(steps: readonly Step[]): Step[] {
    const lines: Step[] = [];
    for (const step of steps) {
        const line = lines.at(-1);
        if (step.kind === "decision" || step.text !== line?.text || step.user.id !== line.user.id) {
            lines.push(step);
        } else if (step.point === line.point) {
            step.revert?.forEach((edit) => line.revert?.push(edit));
        }
    }
    return lines;
}

function continues({ first, start, inserted, suggested }: Passage, change: StoredChange): boolean {
    const removes = change.kind === "remove";
    return (
        first.structure === change.structure &&
        (removes || suggested === has(change.after, INSERTION)) &&
        change.position! <= start + inserted.length &&
        change.position! + (removes ? charactersOf(change).length : 0) >= start
    );
}

function extend(passage: Passage, change: StoredChange): void {
    const { inserted } = passage;
    const characters = charactersOf(change);
    const offset = change.position! - passage.start;
    if (change.kind === "insert") {
        passage.inserted = inserted.slice(0, offset).concat(characters, inserted.slice(offset));
    } else {
        passage.deleted = characters
            .slice(0, Math.max(0, -offset))
            .concat(passage.deleted, characters.slice(inserted.length - offset));
        passage.inserted = inserted.slice(0, Math.max(0, offset)).concat(inserted.slice(offset + characters.length));
        passage.start += Math.min(0, offset);
    }
}

/* Whether another user's change alters the words of a passage, which ends it. */
function isInside({ first, start, inserted }: Passage, change: StoredChange): boolean {
    return (
        first.structure === change.structure &&
        change.position! < start + inserted.length &&
        change.position! + (change.kind === "remove" ? charactersOf(change).length : 0) > start
    );
}

function shift(passage: Passage, change: StoredChange): void {
    if (passage.first.structure === change.structure && change.position! <= passage.start) {
        passage.start = Math.max(
            change.position!,
            passage.start + charactersOf(change).length * (change.kind === "insert" ? 1 : -1),
        );
    }
}

function sentenceOf({ first, suggested, inserted, deleted }: Passage, names: Names): string {
    const { texts } = names;
    const field = names.field(first);
    const before = names.quote(deleted.join(""));
    const after = names.quote(inserted.join(""));
    if (inserted.join("") === deleted.join("")) {
        return "";
    }
    if (suggested) {
        return texts.changeSuggested(field, after);
    }
    if (after) {
        return before
            ? texts.changeRetyped(field, before, after)
            : (inserted.some((each) => each[0] === "\ufffc") ? texts.changeAdded : texts.changeTyped)(field, after);
    }
    return before ? texts.changeRemoved(field, before) : texts.changeEdited(field);
}

/* Divides the change of an object into those of its fields. */
function fieldsOf(change: StoredChange): StoredChange[] {
    const { path, kind, position, before, after } = change;
    if (
        !isObject(after) ||
        (!isObject(before) && !isEmpty(before)) ||
        kind === "schema" ||
        kind === "interval" ||
        position !== undefined ||
        isElement(change) ||
        bodyOf(after) !== undefined ||
        isResolution(after)
    ) {
        return [change];
    }
    return Object.keys({ ...(before as object), ...after }).flatMap((key) =>
        fieldsOf({
            ...change,
            kind: "set",
            path: [...path, key],
            before: memberOf(before, key),
            after: memberOf(after, key),
        } as StoredChange),
    );
}

function sentencesOf(change: StoredChange, names: Names): string[] {
    const { part, path, kind, before, after, position } = change;
    const { texts } = names;
    if (!part || change.listsContent || kind === "schema" || kind === "interval") {
        return [];
    }
    if (kind === "format") {
        if (strikes(change) || gains(change, FORMAT)) {
            return [texts.changeSuggested(names.field(change), "")];
        }
        return same(formatOf(before), formatOf(after)) ? [] : [texts.changeFormatted(names.field(change))];
    }
    if (kind === "other" || position !== undefined) {
        // The path of a change of a matrix's size ends with "rows" or "columns".
        return [texts.changeEdited(names.field(change, kind === "other" || isText(change) ? path : path.slice(0, -1)))];
    }
    if (bodyOf(after ?? before) !== undefined) {
        // Its author may have deleted or corrected words that others were not meant to read.
        const body = names.quote(names.comment(change));
        return [
            !after
                ? texts.changeCommentDeleted
                : before
                  ? texts.changeCommentEdited
                  : body
                    ? texts.changeCommented(body)
                    : texts.changeCommentAdded,
        ];
    }
    if (isResolution(after ?? before)) {
        return [after ? texts.changeResolved : texts.changeReopened];
    }
    if (isElement(change)) {
        const list = path.slice(0, -1);
        const moved = same(change.oldParent, change.newParent) ? texts.changeReordered : texts.changeMoved;
        // A move is also a change at its old place.
        return kind === "move" && after === undefined
            ? []
            : [
                  { insert: texts.changeAdded, remove: texts.changeRemoved, move: moved }[
                      kind as "insert" | "remove" | "move"
                  ](names.field(change, list), names.value(after ?? before, part, list)),
              ];
    }
    if (same(before, after) || (isEmpty(before) && isEmpty(after))) {
        return [];
    }
    const field = names.field(change);
    const from = names.value(before, part, path);
    const to = names.value(after, part, path);
    if (to && to !== from) {
        return [from ? texts.changeReplaced(field, from, to) : texts.changeSet(field, to)];
    }
    return [from && isEmpty(after) ? texts.changeCleared(field, from) : texts.changeEdited(field)];
}
