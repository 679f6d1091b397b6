// Finds the edits that accept or decline suggestions, or undo that. docs/specifications/suggestions.md has the attributes.

import { same } from "../../stores/store.js";
import { DECIDED, marksOf, type Mark } from "../../suggestions/tags.js";
import type { Attributes } from "../../thalweg-local.js";
import type { StoredEdit } from "../../thalweg.js";
import { memberOf } from "../values.js";
import { charactersOf, isText } from "./changes.js";
import type { Names } from "./names.js";

const MAX_DETAILS = 3;

type Outcome = "accepted" | "declined" | "undone";

/** What an edit does to one suggestion, with the words that each kind of tag was on. */
interface Decision extends Record<Mark["kind"], string> {
    outcome?: Outcome | undefined;
    /** The position of its latest change. */
    position: number;
}

const attributesOf = (content: unknown) => (memberOf(content, "properties") ?? {}) as Attributes;
const without = (marks: readonly Mark[], others: readonly Mark[]) =>
    marks.filter(({ key, tag }) => !others.some((other) => other.key === key && other.tag.id === tag.id));

/** Describes consecutive edits. */
export class Decisions {
    /* By suggestion, the user who has decided on it. */
    readonly #deciders = new Map<string, string>();

    constructor(private readonly names: Names) {}

    /** Returns a sentence for each outcome, and none if the next edit is no decision. */
    sentencesOf(edit: StoredEdit): string[] {
        const { texts } = this.names;
        const decisions = this.#decisionsIn(edit);
        // Characters with an insertion and a deletion are removed in both cases.
        const usual = [...decisions.values()].find(({ outcome }) => outcome)?.outcome ?? "accepted";
        const sentence = (outcome: Outcome, one: string, several: (count: number) => string) => {
            const some = [...decisions.values()]
                .filter((each) => (each.outcome ?? usual) === outcome)
                .sort((first, second) => first.position - second.position);
            const details = [...new Set(some.map((each) => this.#detailOf(each)))].filter(Boolean);
            return some.length === 0
                ? []
                : (some.length === 1 ? one : several(some.length)) +
                      (details.length > 0
                          ? `: ${details.slice(0, MAX_DETAILS).join(", ")}${details.length > MAX_DETAILS ? ", …" : ""}`
                          : "");
        };
        decisions.forEach(({ outcome }, id) =>
            outcome === "undone" ? this.#deciders.delete(id) : this.#deciders.set(id, edit.user.id),
        );
        return [
            sentence("accepted", texts.changeAccepted, texts.changeAcceptedSeveral),
            sentence("declined", texts.changeDeclined, texts.changeDeclinedSeveral),
            sentence("undone", texts.changeUndecided, texts.changeUndecidedSeveral),
        ].flat();
    }

    #decisionsIn({ user, changes }: StoredEdit): Map<string, Decision> {
        const ofTexts = changes.filter((change) => isText(change) && !change.listsContent);
        const named = new Map<unknown, boolean>();
        for (const { after } of ofTexts) {
            const decided = attributesOf(after)[DECIDED];
            named.set(
                memberOf(decided, "id"),
                named.get(memberOf(decided, "id")) || memberOf(decided, "checksum") !== undefined,
            );
        }
        // Without a checksum, the attribute also guards an author's edit of their own suggestion.
        const isNamed = ({ tag }: Mark) => named.get(tag.id) || (named.has(tag.id) && tag.author !== user.id);
        // Only the undo of a decision gives existing characters an insertion, or a deletion of another user.
        const returned = new Set(
            ofTexts
                .filter(({ kind }) => kind === "format")
                .flatMap(({ before, after }) => without(marksOf(attributesOf(after)), marksOf(attributesOf(before))))
                .filter(({ kind, tag }) => kind === "insertion" || (kind === "deletion" && tag.author !== user.id))
                .map(({ tag }) => tag.id),
        );
        const decisions = new Map<string, Decision>();
        for (const change of ofTexts) {
            const before = attributesOf(change.before);
            const after = attributesOf(change.after);
            const add = ({ tag, kind }: Mark, outcome: Outcome | undefined) => {
                const position = change.position!;
                const words = charactersOf(change).join("");
                const decision = decisions.get(tag.id) ?? { insertion: "", deletion: "", format: "", position };
                // An undo goes through the text backwards.
                const isBefore =
                    position < decision.position || (position === decision.position && change.kind === "insert");
                decision[kind] = isBefore ? words + decision[kind] : decision[kind] + words;
                decision.outcome ??= outcome;
                decision.position = position;
                decisions.set(tag.id, decision);
            };
            const lost = without(marksOf(before), marksOf(after)).filter(isNamed);
            for (const mark of lost) {
                if (change.kind === "remove") {
                    add(
                        mark,
                        mark.kind === "format" || lost.some(({ kind }) => kind !== mark.kind && kind !== "format")
                            ? undefined
                            : mark.kind === "deletion"
                              ? "accepted"
                              : "declined",
                    );
                } else {
                    add(
                        mark,
                        mark.kind === "deletion" ||
                            (mark.kind === "format" && !same(before[mark.changed], after[mark.changed]))
                            ? "declined"
                            : "accepted",
                    );
                }
            }
            without(marksOf(after), marksOf(before))
                .filter(
                    ({ tag }) => named.get(tag.id) || this.#deciders.get(tag.id) === user.id || returned.has(tag.id),
                )
                .forEach((mark) => add(mark, "undone"));
        }
        return decisions;
    }

    #detailOf(decision: Decision): string {
        const {
            names,
            names: { texts },
        } = this;
        const inserted = names.quote(decision.insertion);
        const deleted = names.quote(decision.deletion);
        const formatted = names.quote(decision.format);
        return inserted && deleted
            ? texts.valueReplacement(deleted, inserted)
            : inserted
              ? texts.valueInsertion(inserted)
              : deleted
                ? texts.valueDeletion(deleted)
                : formatted && texts.valueFormat(formatted);
    }
}
