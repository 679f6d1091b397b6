// Some extensions give ids to all blocks that lack one. Nobody has asked for these, so they must not become suggestions.

import type { Node } from "prosemirror-model";
import { Plugin, type EditorState, type Transaction } from "prosemirror-state";
import { AttrStep, Mapping, ReplaceAroundStep, ReplaceStep, type Step } from "prosemirror-transform";
import type { Span } from "../internal/blocks.js";
import { differing } from "../internal/json.js";
import { markOfKind } from "../suggestions/inherited.js";
import { pendingFormats } from "../suggestions/tags.js";
import { key } from "./connection.js";

/** A change of some attributes of one node. */
interface Assignment {
    readonly position: number;
    readonly names: readonly string[];
}

/* Returns undefined if the step changes more than attributes. */
function assignmentOf(step: Step, before: Node, after: Node): Assignment | undefined {
    if (step instanceof AttrStep) {
        return { position: step.pos, names: [step.attr] };
    }
    if (
        !(step instanceof ReplaceAroundStep || step instanceof ReplaceStep) ||
        before.content.size !== after.content.size
    ) {
        return undefined;
    }
    const old = before.nodeAt(step.from);
    const node = after.nodeAt(step.from);
    return old &&
        !old.isText &&
        step.to === step.from + old.nodeSize &&
        node?.hasMarkup(old.type, node.attrs, old.marks) &&
        old.content.eq(node.content)
        ? { position: step.from, names: differing(old.attrs, node.attrs) }
        : undefined;
}

/* Such a step replaces both ends of a node, which is still the same block. */
const changesMarkup = (step: Step) =>
    step instanceof ReplaceAroundStep &&
    step.gapFrom === step.from + 1 &&
    step.gapTo === step.to - 1 &&
    step.insert === 1 &&
    step.slice.size === 2;

/* Returns nothing unless a transaction only assigns ids. */
function assignedIds(tr: Transaction, ids: readonly string[]): Assignment[] {
    const assignments: Assignment[] = [];
    for (const [i, step] of tr.steps.entries()) {
        const assignment = assignmentOf(step, tr.docs[i]!, tr.docs[i + 1] ?? tr.doc);
        if (!assignment?.names.every((name) => ids.includes(name))) {
            return [];
        }
        assignments.push(assignment);
    }
    return assignments;
}

/* Returns whether some assignments would make a suggestion, or settle one. */
function affectsSuggestions(assignments: readonly Assignment[], state: EditorState, suggesting: boolean): boolean {
    const { steps, connection } = key.getState(state)!;
    const own = connection();
    if (!own || assignments.length === 0) {
        return false;
    }
    const { mirror, binding } = own;
    // These steps are the edit to which an extension appends the assignments.
    const edit = state.doc === mirror.doc ? [] : steps;
    const back = new Mapping(edit.filter((step) => !changesMarkup(step)).map((step) => step.getMap())).invert();
    return assignments.some(({ position, names }) => {
        const { pos, deleted } = back.mapResult(position);
        const old = deleted || pos >= mirror.doc.content.size ? null : mirror.doc.nodeAt(pos);
        if (!old) {
            return false;
        }
        const isEdited = old !== state.doc.nodeAt(position);
        // The edit has copied or removed the id, or the user replaces a mention by another one.
        if ((isEdited || old.isInline) && names.every((name) => old.attrs[name] !== null)) {
            return false;
        }
        // A cell can be stored after those that follow it.
        const from = mirror.toText(pos);
        const to = [0, 1, 2].map((back) => mirror.toText(pos + old.nodeSize - back)).find((end) => end >= from) ?? from;
        const stored = own.hasText ? (binding.text.contents(from, to) as Span[]) : [];
        // The id of a list is stored in the attribute $in of its blocks, and writing that directly ends its suggested change.
        return suggesting
            ? !isEdited || !markOfKind(stored[0]?.attributes, "insertion")
            : !old.isTextblock &&
                  !old.isLeaf &&
                  stored.some(({ attributes = {} }) =>
                      pendingFormats(attributes).some(({ changed }) => changed === "$in"),
                  );
    });
}

/**
 * Returns a plugin that refuses ids for existing blocks while the user suggests, and for containers with a suggested change. The
 * editor of a writer adds them later.
 *
 * @param ids the names of the attributes that extensions generate
 */
export function withoutSuggestedIds(ids: readonly string[], suggestions: { readonly suggesting: boolean }): Plugin {
    return new Plugin({
        filterTransaction: (tr, state) =>
            tr.getMeta(key) !== undefined || !affectsSuggestions(assignedIds(tr, ids), state, suggestions.suggesting),
    });
}
