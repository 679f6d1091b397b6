// Shows the suggestions of a text in Tiptap, and decides on those at the selection.

import { Extension, type CommandProps } from "@tiptap/core";
import { pluginsOnce } from "../tiptap/mounts.js";
import type { DecisionOptions } from "./index.js";
import {
    acceptSuggestion,
    declineSuggestion,
    selectSuggestion,
    suggestionHighlights,
    type HighlightOptions,
} from "./prosemirror.js";

export { suggestionsAt, type HighlightOptions } from "./prosemirror.js";

declare module "@tiptap/core" {
    interface Commands<ReturnType> {
        thalwegSuggestions: {
            /** Accepts a suggestion, by default all at the selection. It applies if there is one, and the user may. */
            acceptSuggestion: (id?: string, options?: DecisionOptions) => ReturnType;
            /** Declines a suggestion, by default all at the selection that the user may decline. */
            declineSuggestion: (id?: string, options?: DecisionOptions) => ReturnType;
            /** Selects a suggestion and scrolls to it. It applies if the suggestion is pending. */
            selectSuggestion: (id: string) => ReturnType;
        };
    }
}

const decision =
    (command: typeof acceptSuggestion) =>
    (id?: string, options?: DecisionOptions) =>
    ({ state, tr, dispatch }: CommandProps) => {
        const applies = command(id, options)(state, dispatch);
        if (applies && dispatch) {
            // The binding has dispatched its own transaction, after which Tiptap's would no longer apply.
            tr.setMeta("preventDispatch", true);
        }
        return applies;
    };

/**
 * Highlights suggestions. The editor also needs the extension `Collaboration`, with the same `suggestions`.
 *
 * ```ts
 * const suggestions = new Suggestions({ container, text, user });
 * const extensions = [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text, container, suggestions }),
 *     SuggestionHighlights.configure({ suggestions })];
 * ```
 *
 * The CSS variables `--thalweg-insertion`, `--thalweg-deletion` and `--thalweg-format` set the colours, and the option `colorOf` gives each
 * author one.
 */
export const SuggestionHighlights = Extension.create<HighlightOptions>({
    name: "thalwegSuggestions",

    addProseMirrorPlugins() {
        return pluginsOnce(this, () => [suggestionHighlights(this.options)]);
    },

    addCommands: () => ({
        acceptSuggestion: decision(acceptSuggestion),
        declineSuggestion: decision(declineSuggestion),
        selectSuggestion:
            (id) =>
            ({ state, dispatch }) =>
                selectSuggestion(id)(state, dispatch),
    }),
});
