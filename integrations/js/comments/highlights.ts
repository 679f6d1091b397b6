// The state of the plugin that highlights threads in ProseMirror.

import { PluginKey, type EditorState } from "prosemirror-state";
import type { Decoration, DecorationSet } from "prosemirror-view";
import type { Comments, TextRange } from "./index.js";

export interface Highlights {
    /** The option `comments`, followed by the internal ones once they have arrived. */
    readonly sources: readonly Comments[];
    readonly decorations: DecorationSet;
}

export const key = new PluginKey<Highlights>("thalweg-comments");

export const threadOf = (decoration: Decoration) => (decoration.spec as { thread: string }).thread;

/** Returns the ids of the open threads at a range of the editor, by default its selection. The shortest one is first. */
export function threadsAt(state: EditorState, { from, to }: TextRange = state.selection): string[] {
    const found =
        key
            .getState(state)
            ?.decorations.find(from, to)
            .filter((each) => from === to || (each.from < to && from < each.to)) ?? [];
    return [...new Set(found.toSorted((one, other) => one.to - one.from - (other.to - other.from)).map(threadOf))];
}
