import { Plugin, type Command, type EditorState } from "prosemirror-state";
import type { TextRange } from "../comments/characters.js";
import type { Author, DecisionOptions, Suggestions } from "./index.js";
export interface HighlightOptions {
    /** Those of the text that the editor shows. */
    readonly suggestions: Suggestions;
    /** Is called when other suggestions are at the selection, with the result of {@link suggestionsAt}. */
    readonly onSelect?: ((ids: readonly string[]) => void) | undefined;
    /** Returns the CSS colour of an author's highlights, which must not change. Without one, each kind of change has its colour. */
    readonly colorOf?: ((author: Author) => string | undefined) | undefined;
}
/**
 * Returns a plugin that highlights suggestions. The editor also needs the plugin `collaboration`, with the same `suggestions`.
 *
 * A highlight is a `span` with the class `thalweg-insertion`, `thalweg-deletion` or `thalweg-format`, the id in `data-suggestion`,
 * and the name of the author in `data-author` and `title`. CSS variables with the names of the classes set the colours. A block
 * has a pilcrow, or an outline if it has no content, with a class such as `thalweg-block-insertion`.
 */
export declare function suggestionHighlights({ suggestions, onSelect, colorOf }: HighlightOptions): Plugin;
/** Returns the ids of the suggestions that are highlighted at a range of the editor, by default its selection. */
export declare function suggestionsAt(state: EditorState, range?: TextRange): string[];
/** Returns a command that accepts a suggestion, by default all at the selection. It applies if there is one, and the user may. */
export declare const acceptSuggestion: (id?: string, options?: DecisionOptions) => Command;
/** Returns a command that declines a suggestion, by default all at the selection that the user may decline. */
export declare const declineSuggestion: (id?: string, options?: DecisionOptions) => Command;
/** Returns a command that selects a suggestion and scrolls to it. It applies if the suggestion is pending. */
export declare function selectSuggestion(id: string): Command;
