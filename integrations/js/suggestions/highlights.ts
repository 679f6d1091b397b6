// The state of the plugin that highlights suggestions in ProseMirror.

import { PluginKey, Selection, type EditorState } from "prosemirror-state";
import type { Decoration, DecorationSet } from "prosemirror-view";
import type { TextRange } from "../comments/characters.js";
import type { Spec } from "./decorations.js";
import type { Suggestions } from "./index.js";

export interface Highlights {
    readonly suggestions: Suggestions;
    readonly decorations: DecorationSet;
    /** The range of the editor that transactions have changed, unless it is in `checked`. */
    readonly changed: TextRange | undefined;
}

export const key = new PluginKey<Highlights>("thalweg-suggestions");

export const specOf = (decoration: Decoration) => decoration.spec as Spec;

/** Returns the ids of the suggestions that are highlighted at a range of the editor, by default its selection. */
export function suggestionsAt(state: EditorState, range: TextRange = state.selection): string[] {
    // Each selected cell is a range of its own.
    const ranges =
        range instanceof Selection ? range.ranges.map(({ $from, $to }) => ({ from: $from.pos, to: $to.pos })) : [range];
    const found = ranges.flatMap(
        ({ from, to }) =>
            key
                .getState(state)
                ?.decorations.find(from, to)
                .filter((each) => from === to || each.from === each.to || (each.from < to && from < each.to)) ?? [],
    );
    return [...new Set(found.toSorted((one, other) => one.from - other.from).map((each) => specOf(each).suggestion))];
}
