// Shows the suggestions of a text in ProseMirror, and decides on those at the selection.

import type { ResolvedPos } from "prosemirror-model";
import { Plugin, TextSelection, type Command, type EditorState, type Transaction } from "prosemirror-state";
import { DecorationSet, type Decoration, type EditorView } from "prosemirror-view";
import type { TextRange } from "../comments/characters.js";
import { announce } from "../internal/adapters.js";
import { growthOf, transformPosition } from "../internal/edits.js";
import { suggesters } from "../internal/suggested.js";
import { registerAdapter } from "../prosemirror/adapter.js";
import { withoutDecorations } from "../prosemirror/decorations.js";
import { toEditorPosition, toTextPosition } from "../prosemirror/index.js";
import { changesOf } from "../prosemirror/spans.js";
import { decorationsOf, type AuthorColors } from "./decorations.js";
import { key, specOf, suggestionsAt, type Highlights } from "./highlights.js";
import type { Author, DecisionOptions, Suggestions } from "./index.js";
import type { Runs } from "./runs.js";
import { runsOf } from "./shared.js";

export { suggestionsAt };

/* Editors read the composed text from the page shortly after the event. */
const COMPOSITION_END_MILLIS = 60;

export interface HighlightOptions {
    /** The suggestions of the text that the editor shows. */
    readonly suggestions: Suggestions;
    /** Is called when other suggestions are at the selection, with their ids. */
    readonly onSelect?: ((ids: readonly string[]) => void) | undefined;
    /** Returns the CSS colour of an author's highlights, which must not change. Without one, each kind of change has its colour. */
    readonly colorOf?: ((author: Author) => string | undefined) | undefined;
}

/* Most checks find nothing to correct, and a transaction only to record that would update the view. */
const checked = new WeakSet<TextRange>();

const identity = (decoration: Decoration) => `${decoration.from} ${decoration.to} ${specOf(decoration).key}`;
const unchecked = ({ changed }: Highlights) => (changed && !checked.has(changed) ? changed : undefined);
const hull = (one: TextRange | undefined, from: number, to: number) => ({
    from: Math.min(from, one?.from ?? from),
    to: Math.max(to, one?.to ?? to),
});

function changedBy(tr: Transaction, earlier: TextRange | undefined): TextRange | undefined {
    let range = earlier;
    for (const [i, map] of tr.mapping.maps.entries()) {
        const before = tr.docs[i]!;
        const after = tr.docs[i + 1] ?? tr.doc;
        range &&= { from: map.map(range.from, -1), to: map.map(range.to, 1) };
        // A join changes the pilcrows at the end of the block.
        map.forEach(
            (start, end, from, to) =>
                (range = hull(
                    range,
                    from,
                    end > before.resolve(start).end() && after.resolve(to).parent.isTextblock
                        ? after.resolve(to).after()
                        : to,
                )),
        );
    }
    return range;
}

/** Widens a range inside a block to the runs that it touches. Returns undefined if the whole block must be checked. */
function surroundings(
    state: EditorState,
    runs: Runs,
    decorations: DecorationSet,
    start: ResolvedPos,
    end: ResolvedPos,
): TextRange | undefined {
    const shift = start.pos - toTextPosition(state, start.pos)!;
    const touched = runs.within(start.pos - shift - 1, end.pos - shift + 1);
    const from = Math.min(start.pos - 1, (touched[0]?.from ?? Infinity) + shift);
    const to = Math.max(end.pos + 1, (touched.at(-1)?.to ?? -Infinity) + shift);
    const isEnough =
        from > start.start() &&
        to < start.end() &&
        toTextPosition(state, from) === from - shift &&
        toTextPosition(state, to) === to - shift &&
        decorations.find(from + 1, to - 1).every((each) => each.from >= from && each.to <= to);
    return isEnough ? { from, to } : undefined;
}

/** Returns the decorations with those around a range made anew, or undefined if they are right. */
function corrected(
    state: EditorState,
    runs: Runs,
    decorations: DecorationSet,
    range: TextRange,
    colors: AuthorColors | undefined,
): DecorationSet | undefined {
    const [start, end] = [range.from, range.to].map((position) =>
        state.doc.resolve(Math.min(position, state.doc.content.size)),
    );
    // Merged cells show blocks in another order than the text has, but inside their table.
    const isTyping = start!.parent.isTextblock && start!.sameParent(end!);
    const near = isTyping ? surroundings(state, runs, decorations, start!, end!) : undefined;
    const from = near?.from ?? (isTyping ? start!.before() : start!.depth > 0 ? start!.before(1) : start!.pos);
    const to = near?.to ?? (isTyping ? end!.after() : end!.depth > 0 ? end!.after(1) : end!.pos);
    const edge = isTyping && !near ? 1 : 0;
    const stored = { from: toTextPosition(state, from + edge)! - edge, to: toTextPosition(state, to - edge)! + edge };
    const isInside = (decoration: Decoration) => decoration.to > from && decoration.from < to;
    // The parts of one format have the same decoration.
    const wanted = new Map(
        runs
            .within(stored.from, stored.to)
            .flatMap((run) => decorationsOf(state, run, stored, runs, colors))
            .filter(isInside)
            .map((decoration) => [identity(decoration), decoration]),
    );
    const shown = decorations.find(from, to).filter(isInside);
    const missing = new Map(wanted);
    const wrong = shown.filter((decoration) => !missing.delete(identity(decoration)));
    // Removing a duplicate also removes the decoration that equals it.
    const again = new Set(wrong.map(identity).filter((each) => wanted.has(each)));
    again.forEach((each) => missing.set(each, wanted.get(each)!));
    const removed = shown.filter((decoration) => again.has(identity(decoration))).concat(wrong);
    return wrong.length + missing.size === 0
        ? undefined
        : withoutDecorations(decorations, state.doc, removed).add(state.doc, [...missing.values()]);
}

/**
 * Returns a plugin that highlights suggestions. The editor also needs the plugin `collaboration`, with the same `suggestions`.
 *
 * A highlight is a `span` with the class `thalweg-insertion`, `thalweg-deletion` or `thalweg-format`, the id in `data-suggestion`,
 * and the name of the author in `data-author` and `title`. CSS variables with the names of the classes set the colours. A block
 * has a pilcrow, or an outline if it has no content, with a class such as `thalweg-block-insertion`.
 */
export function suggestionHighlights({ suggestions, onSelect, colorOf }: HighlightOptions): Plugin {
    const runs = runsOf.get(suggestions);
    if (!runs) {
        throw Object.assign(
            new TypeError(`suggestions must be an instance of Suggestions, was ${String(suggestions)}`),
            { code: "argument" },
        );
    }
    return new Plugin<Highlights>({
        key,
        state: {
            init: () => ({ suggestions, decorations: DecorationSet.empty, changed: undefined }),
            apply(tr, value) {
                const given = tr.getMeta(key) as DecorationSet | undefined;
                return given
                    ? { suggestions, decorations: given, changed: undefined }
                    : !tr.docChanged
                      ? value
                      : {
                            suggestions,
                            decorations: value.decorations.map(tr.mapping, tr.doc),
                            changed: changedBy(tr, unchecked(value)),
                        };
            },
        },
        props: { decorations: (state) => key.getState(state)?.decorations },
        view(view: EditorView) {
            let open = true;
            let scheduled = false;
            let selected = "[]";
            /* The range of the text that has changed. A suggestion can change without a step of the editor. */
            let edited: TextRange | undefined = { from: 0, to: runs.text.length };
            const refresh = () => {
                scheduled = false;
                const { state } = view;
                // A new element around the draft of an input method would end its composition.
                if (open && !view.composing && toEditorPosition(state, 0) !== undefined) {
                    const highlights = key.getState(state)!;
                    const changed = unchecked(highlights);
                    const at = (offset: number) => toEditorPosition(state, Math.min(offset, runs.text.length))!;
                    // The pilcrow for a marker depends on the character before it.
                    const reach =
                        edited && runs.within(edited.to, edited.to + 1)[0]?.span?.attributes?.$block !== undefined
                            ? 1
                            : 0;
                    // A table stays the same in the editor if its last cell is removed, because readers add an empty one.
                    const back =
                        edited && edited.from > 0 && !state.doc.resolve(at(edited.from)).parent.inlineContent ? 1 : 0;
                    const range = edited ? hull(changed, at(edited.from - back), at(edited.to + reach)) : changed;
                    edited = undefined;
                    if (changed) {
                        checked.add(changed);
                    }
                    const decorations = range && corrected(state, runs, highlights.decorations, range, colorOf);
                    if (decorations) {
                        view.dispatch(state.tr.setMeta(key, decorations).setMeta("addToHistory", false));
                    }
                }
            };
            // The binding and the runs learn of an edit one after the other. A microtask still runs before the page is drawn.
            const schedule = () => {
                if (!scheduled && (edited ?? unchecked(key.getState(view.state)!))) {
                    scheduled = true;
                    queueMicrotask(refresh);
                }
            };
            const unsubscribe = runs.text.on("changed", ({ edits }) => {
                const [{ at, length } = { at: 0, length: 0 }] = changesOf(edits, 1);
                const moved = edited && {
                    from: transformPosition(edited.from, edits, false),
                    to: transformPosition(edited.to, edits, true),
                };
                edited = hull(moved, at, at + length + growthOf(edits));
                schedule();
            });
            const composed = () => void setTimeout(refresh, COMPOSITION_END_MILLIS);
            view.dom.addEventListener("compositionend", composed);
            schedule();
            const unregister = registerAdapter(view, {
                source: suggestions,
                text: suggesters.get(suggestions)!.string,
                ids: () => suggestionsAt(view.state),
            });
            return {
                update() {
                    schedule();
                    announce(view.dom);
                    const ids = onSelect ? suggestionsAt(view.state) : [];
                    if (JSON.stringify(ids) !== selected) {
                        selected = JSON.stringify(ids);
                        onSelect?.(ids);
                    }
                },
                destroy() {
                    open = false;
                    unsubscribe();
                    unregister();
                    view.dom.removeEventListener("compositionend", composed);
                },
            };
        },
    });
}

function decision(accept: boolean, id: string | undefined, options: DecisionOptions | undefined): Command {
    return (state, dispatch) => {
        const suggestions = key.getState(state)?.suggestions;
        const ids = (id === undefined ? suggestionsAt(state) : [id]).filter(
            (each) => suggestions?.range(each) && (accept ? suggestions.canEdit : suggestions.canDecline(each)),
        );
        if (dispatch && ids.length > 0) {
            suggestions![accept ? "accept" : "decline"](ids, options);
        }
        return ids.length > 0;
    };
}

/** Returns a command that accepts a suggestion, by default all at the selection. It applies if there is one, and the user may. */
export const acceptSuggestion = (id?: string, options?: DecisionOptions): Command => decision(true, id, options);

/** Returns a command that declines a suggestion, by default all at the selection that the user may decline. */
export const declineSuggestion = (id?: string, options?: DecisionOptions): Command => decision(false, id, options);

/** Returns a command that selects a suggestion and scrolls to it. It applies if the suggestion is pending. */
export function selectSuggestion(id: string): Command {
    return (state, dispatch) => {
        const range = key.getState(state)?.suggestions.range(id);
        const [from, to] = range ? [toEditorPosition(state, range.from), toEditorPosition(state, range.to)] : [];
        if (from === undefined || to === undefined) {
            return false;
        }
        dispatch?.(
            state.tr
                .setSelection(TextSelection.between(state.doc.resolve(from), state.doc.resolve(to)))
                .scrollIntoView(),
        );
        return true;
    };
}
