// Turns the edits of the history into entries that a visitor recognizes.
import type { EditingPeriod, StoredChange, StoredEdit } from "thalweg/full";
import { COLUMNS } from "./board.js";
import { quoted } from "./dom.js";

/** One edit, a restore, or the keys that a user has pressed in one place without a pause. The first step has no edits. */
export interface Step {
    /** The sequence number after its last edit. */
    point: number;
    readonly edits: StoredEdit[];
    /** For a restore, the point before it. */
    readonly restoreFrom?: number | undefined;
}

const TYPING_PAUSE_MILLIS = 2000;

/**
 * Adds an edit to the last step, or as a new one.
 *
 * @param periods tell which edits are restores
 */
export function addEdit(steps: Step[], edit: StoredEdit, periods: readonly EditingPeriod[]): void {
    const point = edit.sequenceNumber;
    const restoreFrom = periods.find(({ restore, from, sequenceNumber }) => restore && from < point && point <= sequenceNumber)?.from;
    const step = steps.at(-1);
    const last = step?.edits.at(-1);
    if (step && last && step.restoreFrom === restoreFrom && (restoreFrom !== undefined || continuesTyping(last, edit))) {
        step.edits.push(edit);
        step.point = point;
    } else {
        steps.push({ point, edits: [edit], restoreFrom });
    }
}

function continuesTyping(last: StoredEdit, next: StoredEdit): boolean {
    const changes = [...last.changes, ...next.changes];
    const only = (wanted: string) => changes.every(({ part, kind }) => part === "text" && kind === wanted);
    const [before, after] = [last.changes.at(-1), next.changes.at(0)];
    if (!before || !after || last.user.id !== next.user.id || next.time.getTime() - last.time.getTime() >= TYPING_PAUSE_MILLIS) {
        return false;
    }
    const distance = after.position! - before.position!;
    return only("insert") ? distance === charactersOf(before).length
        : only("remove") && (distance === 0 || distance === -charactersOf(after).length);
}

/** Returns what a step did, as the predicate of a sentence. */
export function describe({ edits }: Step): string {
    const changes = edits.flatMap((edit) => edit.changes);
    const ofText = (kind: string) => changes.filter((change) => change.part === "text" && change.kind === kind);
    const typed = ofText("insert").map(charactersOf).join("").trim();
    // Backspace removes the last character first.
    const deleted = ofText("remove").reduce((all, change, index, removals) =>
        (index > 0 && change.position! < removals[index - 1].position! ? charactersOf(change) + all : all + charactersOf(change)), "").trim();
    const suggested = describeSuggestion(changes.filter(({ part }) => part === "text"), typed);
    if (suggested) {
        return suggested;
    }
    const formatted = !typed && !deleted && ["insert", "remove", "format"].some((kind) => ofText(kind).length > 0);
    const move = changes.findLast((change) => change.part === "board");
    const comment = changes.find((change) => change.part === "comments" && change.kind !== "interval");
    return [
        deleted && `deleted ${quoted(deleted)}`,
        typed && `typed ${quoted(typed)}`,
        formatted && (ofText("format").length > 0 ? "formatted the text" : "changed spaces or paragraphs"),
        move && `moved ${quoted(member(move.after ?? move.before, "title"))} to ${COLUMNS[move.path[0] as keyof typeof COLUMNS]}`,
        comment && describeComment(comment),
    ].filter(Boolean).join(", ") || "adjusted the place of a comment";
}

/** Describes the changes of a text if they make a suggestion or decide on one. See docs/specifications/suggestions.md. */
function describeSuggestion(changes: readonly StoredChange[], typed: string): string | undefined {
    const has = (content: unknown, key: string) =>
        Object.keys((content as { properties?: object } | undefined)?.properties ?? {}).some((each) => each.startsWith(key));
    const gains = (key: string) => changes.some(({ before, after }) => has(after, key) && !has(before, key));
    const suggests = gains("$insertion") || gains("$deletion:");
    if (!gains("$decided")) {
        return !suggests ? undefined : typed ? `suggested ${quoted(typed)}` : "suggested a deletion";
    }
    // Declining removes what was suggested for insertion, and keeps what was suggested for deletion.
    const declined = changes.some(({ kind, before, after }) =>
        (kind === "remove" ? has(before, "$insertion") : has(before, "$deletion:") && !has(after, "$deletion:")));
    return suggests ? "undid a decision" : `${declined ? "declined" : "accepted"} a suggestion`;
}

function describeComment({ path: [key], kind, after }: StoredChange): string {
    // The key of a comment is "thread/comment". That of the thread alone exists while it is resolved.
    if (String(key).includes("/")) {
        return kind === "set" ? `commented ${quoted(member(after, "body"))}` : "removed a comment";
    }
    return kind === "set" ? "resolved a comment" : "reopened a comment";
}

/** Returns the text that a change inserts or removes. The end of a paragraph is a space. */
function charactersOf({ before, after }: StoredChange): string {
    return member(after ?? before, "text") || " ";
}

function member(value: unknown, name: string): string {
    return String((value as Record<string, unknown> | undefined)?.[name] ?? "");
}
