// Turns stored edits into sentences: one for each changed field, and one for each passage of typing.

import { same } from "../../stores/store.js";
import type { Author, StoredChange, StoredEdit } from "../../thalweg.js";
import { bodyOf, isHandle, isResolution, memberOf } from "../values.js";
import type { Names } from "./names.js";
import type { HistoryProperties } from "./types.js";

export interface Step {
    readonly user: Author;
    /** The point after its last edit. */
    point: number;
    /** The words after the name of the user. */
    text: string;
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

const isText = ({ position, before, after }: StoredChange) => position !== undefined && typeof (after ?? before) === "object";
const has = (content: unknown, key: string) => Object.keys(memberOf(content, "properties") ?? {}).some((each) => each.startsWith(key));
const gains = ({ before, after }: StoredChange, key: string) => has(after, key) && !has(before, key);
/* Returns the attributes except those of suggestions. */
const formatOf = (content: unknown) =>
    Object.fromEntries(Object.entries(memberOf(content, "properties") ?? {}).filter(([key]) => !/^\$(insertion|deletion:|format:|decided)/.test(key)));
const isEmpty = (value: unknown) => value === undefined || value === null || value === "" || same(value, []);
const isObject = (value: unknown): value is object => typeof value === "object" && value !== null && !Array.isArray(value) && !isHandle(value);
const placeOf = (part: string, path: readonly string[]) => JSON.stringify([part, path]);

/* Returns what is shown for each position of changed text. A marker takes one, also if it is a mention. */
function charactersOf({ before, after }: StoredChange): string[] {
    const { text, properties = {} } = (after ?? before) as { text?: string; properties?: Record<string, unknown> };
    const name = properties["$.label"] ?? properties["$.id"];
    return text?.split("") ?? [properties.$embed === "mention" && typeof name === "string" ? `@${name}` : " "];
}

/** Returns the steps of some edits, the latest one first. */
export function stepsOf(edits: readonly StoredEdit[], names: Names, describe: HistoryProperties["describe"]): Step[] {
    const steps: Step[] = [];
    const passages: Passage[] = [];
    /* By user, the passage that their next key may continue. */
    const open = new Map<string, Passage>();
    let struckUntil: number | undefined;
    for (const { user, sequenceNumber: point, changes } of edits) {
        const decision = decisionIn(changes, names);
        if (decision) {
            open.clear();
        }
        const deletesComment = changes.some(({ kind, before }) => kind === "remove" && bodyOf(before) !== undefined);
        const replaces = changes.some(({ kind, after }) => kind === "insert" && has(after, "$insertion"));
        const parents = new Set(changes.filter(({ path, listsContent }) => path.length > 0 && !listsContent).map(({ part, path }) => placeOf(part, path.slice(0, -1))));
        for (const change of changes) {
            const own = describe?.(change);
            if (own === undefined && !decision && isText(change) && change.kind !== "format" && !change.listsContent && change.part) {
                let passage = open.get(user.id);
                if (!passage || !continues(passage, change)) {
                    passage = { step: { user, point, text: "" }, first: change, suggested: has(change.after, "$insertion"), start: change.position!, inserted: [], deleted: [] };
                    // A suggested replacement can strike the old words in an edit of its own.
                    const last = steps.at(-1);
                    if (passage.suggested && last?.user.id === user.id && struckUntil === passage.start
                        && last.text === names.texts.changeSuggested(names.field(change), "")) {
                        steps.pop();
                    }
                    open.set(user.id, passage);
                    passages.push(passage);
                    steps.push(passage.step);
                }
                passage.step.point = point;
                open.forEach((each, id) => (each === passage ? extend(each, change) : isInside(each, change) ? open.delete(id) : shift(each, change)));
                continue;
            }
            struckUntil = gains(change, "$deletion:") ? change.position! + charactersOf(change).length : struckUntil;
            // Other changes describe a suggested replacement, a deleted thread, and the fields of a new object of a tree.
            const listed = change.kind === "format" ? replaces : change.kind === "remove" ? deletesComment && isResolution(change.before)
                : change.kind === "set" && parents.has(placeOf(change.part, change.path));
            for (const text of (own !== undefined ? [own] : listed ? [] : decision && isText(change) ? [decision] : sentencesOf(change, names)).filter(Boolean)) {
                steps.push({ user, point, text });
                open.delete(user.id);
            }
        }
    }
    passages.forEach((passage) => (passage.step.text = sentenceOf(passage, names)));
    return steps.filter(({ text }) => text).sort((one, other) => other.point - one.point)
        .filter(({ user, text }, i, sorted) => text !== sorted[i - 1]?.text || user.id !== sorted[i - 1]?.user.id);
}

function continues({ first, start, inserted, suggested }: Passage, change: StoredChange): boolean {
    const removes = change.kind === "remove";
    return first.structure === change.structure && (removes || suggested === has(change.after, "$insertion"))
        && change.position! <= start + inserted.length && change.position! + (removes ? charactersOf(change).length : 0) >= start;
}

function extend(passage: Passage, change: StoredChange): void {
    const { inserted } = passage;
    const [characters, offset] = [charactersOf(change), change.position! - passage.start];
    if (change.kind === "insert") {
        passage.inserted = inserted.slice(0, offset).concat(characters, inserted.slice(offset));
    } else {
        passage.deleted = characters.slice(0, Math.max(0, -offset)).concat(passage.deleted, characters.slice(inserted.length - offset));
        passage.inserted = inserted.slice(0, Math.max(0, offset)).concat(inserted.slice(offset + characters.length));
        passage.start += Math.min(0, offset);
    }
}

/* Whether another user's change alters the words of a passage, which ends it. */
function isInside({ first, start, inserted }: Passage, change: StoredChange): boolean {
    return first.structure === change.structure && change.position! < start + inserted.length
        && change.position! + (change.kind === "remove" ? charactersOf(change).length : 0) > start;
}

function shift(passage: Passage, change: StoredChange): void {
    if (passage.first.structure === change.structure && change.position! <= passage.start) {
        passage.start = Math.max(change.position!, passage.start + charactersOf(change).length * (change.kind === "insert" ? 1 : -1));
    }
}

function sentenceOf({ first, suggested, inserted, deleted }: Passage, names: Names): string {
    const { texts } = names;
    const [field, before, after] = [names.field(first), names.quote(deleted.join("")), names.quote(inserted.join(""))];
    if (inserted.join("") === deleted.join("")) {
        return "";
    }
    if (suggested) {
        return texts.changeSuggested(field, after);
    }
    if (after) {
        return before ? texts.changeRetyped(field, before, after) : texts.changeTyped(field, after);
    }
    return before ? texts.changeRemoved(field, before) : texts.changeEdited(field);
}

/* Describes an edit that decides on a suggestion. docs/specifications/suggestions.md has the attributes. */
function decisionIn(changes: readonly StoredChange[], { texts }: Names): string | undefined {
    // Without a checksum, the attribute only guards an author's edit of their own suggestion.
    const decides = changes.some(({ after }) => memberOf(memberOf(memberOf(after, "properties"), "$decided"), "checksum") !== undefined);
    if (!decides || changes.some((change) => gains(change, "$insertion") || gains(change, "$deletion:"))) {
        return undefined;
    }
    // Declining removes what was suggested for insertion, keeps what was suggested for deletion, and takes formatting back.
    return changes.some(({ kind, before, after }) => (kind === "remove" ? has(before, "$insertion")
        : has(before, "$deletion:") && !has(after, "$deletion:")
        || has(before, "$format:") && !same(formatOf(before), formatOf(after))))
        ? texts.changeDeclined : texts.changeAccepted;
}

function sentencesOf(change: StoredChange, names: Names): string[] {
    const { part, path, kind, before, after, position } = change;
    const { texts } = names;
    if (!part || change.listsContent || kind === "schema" || kind === "interval") {
        return [];
    }
    if (kind === "format") {
        // An editor strikes what an author deletes from their own suggestion, before it removes that.
        if (gains(change, "$deletion:") && !has(before, "$insertion") || gains(change, "$format:")) {
            return [texts.changeSuggested(names.field(change), "")];
        }
        return same(formatOf(before), formatOf(after)) ? [] : [texts.changeFormatted(names.field(change))];
    }
    if (kind === "other" || position !== undefined) {
        return [texts.changeEdited(names.field(change))];
    }
    if (bodyOf(after ?? before) !== undefined) {
        return [!after ? texts.changeCommentDeleted : before ? texts.changeCommentEdited : texts.changeCommented(names.quote(bodyOf(after)))];
    }
    if (isResolution(after ?? before)) {
        return [after ? texts.changeResolved : texts.changeReopened];
    }
    // Two indexes at the end are those of a cell.
    if (kind !== "set" && /^\d+$/.test(path.at(-1) ?? "") && (kind !== "remove" || !/^\d+$/.test(path.at(-2) ?? ""))) {
        const list = path.slice(0, -1);
        const moved = same(change.oldParent, change.newParent) ? texts.changeReordered : texts.changeMoved;
        // A move is also a change at its old place.
        return kind === "move" && after === undefined ? []
            : [{ insert: texts.changeAdded, remove: texts.changeRemoved, move: moved }[kind](names.field(change, list), names.value(after ?? before, part, list))];
    }
    if (isObject(after) && (isObject(before) || isEmpty(before))) {
        return Object.keys({ ...before as object, ...after }).flatMap((key) =>
            sentencesOf({ ...change, kind: "set", path: [...path, key], before: memberOf(before, key), after: memberOf(after, key) } as StoredChange, names));
    }
    if (same(before, after) || isEmpty(before) && isEmpty(after)) {
        return [];
    }
    const [field, from, to] = [names.field(change), names.value(before, part, path), names.value(after, part, path)];
    if (to && to !== from) {
        return [from ? texts.changeReplaced(field, from, to) : texts.changeSet(field, to)];
    }
    return [from && isEmpty(after) ? texts.changeCleared(field, from) : texts.changeEdited(field)];
}
