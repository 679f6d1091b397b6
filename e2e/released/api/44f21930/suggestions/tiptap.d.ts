import { Extension } from "@tiptap/core";
import type { DecisionOptions } from "./index.js";
import { type HighlightOptions } from "./prosemirror.js";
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
/**
 * Highlights suggestions. The editor also needs the extension `Collaboration`, with the same `suggestions`.
 *
 * ```ts
 * const suggestions = new Suggestions({ container, text, user });
 * const extensions = [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ text, container, suggestions }),
 *     SuggestionHighlights.configure({ suggestions })];
 * ```
 */
export declare const SuggestionHighlights: Extension<HighlightOptions, any>;
