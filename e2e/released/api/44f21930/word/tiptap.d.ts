import { Extension } from "@tiptap/core";
import { type ImageOptions } from "@tiptap/extension-image";
import { type TableKitOptions } from "@tiptap/extension-table";
import { type StarterKitOptions } from "@tiptap/starter-kit";
export { clauseControls, clausesOf, type ControlTexts, type ListedClause } from "./controls.js";
declare module "@tiptap/core" {
    interface Commands<ReturnType> {
        thalwegClauses: {
            /** Numbers the selected paragraphs like the clause before them, or removes their numbers if all have one. */
            toggleClause: () => ReturnType;
            /** Moves the selected clauses one level down, as from 4 to 3.1. */
            sinkClause: () => ReturnType;
            /** Moves the selected clauses one level up. */
            liftClause: () => ReturnType;
            /** Replaces the selection by a reference to a clause of {@link clausesOf}. For 4.1(a), `own` shows "(a)", and so does `relative` within 4.1. */
            insertReference: (id: string, form?: "full" | "relative" | "own") => ReturnType;
            /** Adds a footnote or an endnote after the selection, and puts the caret into its body. */
            insertNote: (options?: {
                readonly endnote?: boolean;
            }) => ReturnType;
            /** Moves the caret from a reference to its clause, from a note to its body, or from there back. */
            goToTarget: () => ReturnType;
        };
    }
}
/** The options of the included extensions. `false` leaves one out, so that an application can add its own. */
export interface WordKitOptions {
    readonly starterKit?: Partial<StarterKitOptions> | false;
    readonly tableKit?: Partial<TableKitOptions> | false;
    readonly image?: Partial<ImageOptions> | false;
}
/**
 * Shows and edits all that an import of a Word file stores. It includes `StarterKit`, tables, images and text styles.
 *
 * ```ts
 * new Editor({ element, extensions: [WordKit, Collaboration.configure({ text, container, user })] });
 * ```
 */
export declare const WordKit: Extension<WordKitOptions, any>;
