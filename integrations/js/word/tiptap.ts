// All that Tiptap needs for a text from a Word file, with its clause numbers, references and notes.

import { Extension, type CommandProps, type Editor } from "@tiptap/core";
import { Highlight } from "@tiptap/extension-highlight";
import { Image, type ImageOptions } from "@tiptap/extension-image";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import { Subscript } from "@tiptap/extension-subscript";
import { Superscript } from "@tiptap/extension-superscript";
import { TableKit, type TableKitOptions } from "@tiptap/extension-table";
import { TextAlign } from "@tiptap/extension-text-align";
import { TextStyleKit } from "@tiptap/extension-text-style";
import { StarterKit, type StarterKitOptions } from "@tiptap/starter-kit";
import { Plugin, type Command } from "prosemirror-state";
import { clauseClipboard } from "./clipboard.js";
import { changeLevel, goToTarget, guardBody, insertNote, insertReference, toggleClause } from "./commands.js";
import { labelDisplay } from "./display.js";
import { inheritedFont } from "./fonts.js";
import { clauseOf } from "./format.js";
import { uniqueIds } from "./identity.js";
import { isEmbed } from "./outline.js";
import { BlockAttributes, BLOCKS, Note, Reference } from "./schema.js";

export { clauseControls, clausesOf, type ControlTexts, type ListedClause } from "./controls.js";

declare module "@tiptap/core" {
    interface Commands<ReturnType> {
        thalwegClauses: {
            /**
             * Numbers the selected paragraphs like the clause before them, or removes their numbers if all have one.
             *
             * They also get the indentation of that clause. A new list has the levels 1., 1.1, (a), (i), (A) and (I).
             */
            toggleClause: () => ReturnType;
            /** Moves the selected clauses one level down, as from 4 to 3.1. */
            sinkClause: () => ReturnType;
            /** Moves the selected clauses one level up. */
            liftClause: () => ReturnType;
            /** Replaces the selection by a reference to a clause of {@link clausesOf}. For 4.1(a), `own` shows "(a)", and so does `relative` within 4.1. */
            insertReference: (id: string, form?: "full" | "relative" | "own") => ReturnType;
            /** Adds a footnote or an endnote after the selection, and puts the caret into its body. */
            insertNote: (options?: { readonly endnote?: boolean }) => ReturnType;
            /** Moves the caret from a reference to its clause, from a note to its body, or from there back. */
            goToTarget: () => ReturnType;
        };
    }
}

const adapt =
    (command: Command) =>
    ({ state, dispatch }: CommandProps) =>
        command(state, dispatch);

/* Tiptap would begin a paragraph beside a heading. */
function splitClause(editor: Editor): boolean {
    const { $from, empty } = editor.state.selection;
    const { type, attrs, content } = $from.parent;
    if (!clauseOf($from.parent)) {
        return false;
    }
    if (empty && content.size === 0) {
        return editor.commands.liftClause() || editor.commands.toggleClause();
    }
    return (
        type.name === "heading" &&
        editor
            .chain()
            .splitBlock()
            .command(({ tr }) => {
                const {
                    storedMarks,
                    selection: { $head },
                } = tr;
                const second = $head.before();
                for (const position of [second - tr.doc.resolve(second).nodeBefore!.nodeSize, second]) {
                    if (tr.doc.nodeAt(position)!.type !== type) {
                        tr.setNodeMarkup(position, type, attrs);
                    }
                }
                tr.setStoredMarks(storedMarks);
                return true;
            })
            .run()
    );
}

const Clauses = Extension.create({
    name: "thalwegClauses",
    // After the binding, which hides struck text from the commands of keys, and before Tiptap's own keys.
    priority: 500,

    addProseMirrorPlugins: () => [
        labelDisplay(),
        uniqueIds(),
        inheritedFont(),
        new Plugin({
            props: {
                handleDoubleClickOn: ({ state, dispatch }, _, node, position) =>
                    isEmbed(node) && goToTarget(position)(state, dispatch),
            },
        }),
    ],

    addCommands: () => ({
        toggleClause: () => adapt(toggleClause),
        sinkClause: () => adapt(changeLevel(1)),
        liftClause: () => adapt(changeLevel(-1)),
        insertReference: (id, form = "full") => adapt(insertReference(id, form)),
        insertNote: ({ endnote = false } = {}) => adapt(insertNote(endnote)),
        goToTarget: () => adapt(goToTarget()),
    }),

    addKeyboardShortcuts() {
        const { editor } = this;
        const run = (command: Command) => () => command(editor.state, editor.view.dispatch);
        // In a table, Tab goes to the next cell.
        const level = (direction: 1 | -1) => () => !editor.isActive("table") && run(changeLevel(direction))();
        return {
            "Enter": () => splitClause(editor),
            "Tab": level(1),
            "Shift-Tab": level(-1),
            "Backspace": run(guardBody(-1)),
            "Mod-Backspace": run(guardBody(-1)),
            "Delete": run(guardBody(1)),
            "Mod-Delete": run(guardBody(1)),
            "Mod-Alt-f": run(insertNote(false)),
            "Alt-Enter": run(goToTarget()),
        };
    },
});

const ClauseClipboard = Extension.create({
    name: "thalwegClauseClipboard",
    priority: 1001,

    addProseMirrorPlugins() {
        return [clauseClipboard(this.editor.schema)];
    },
});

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
 *
 * It changes editing as follows:
 *
 * - Enter adds a clause at the same level. In an empty clause, it moves that up a level, and then removes its number.
 * - Words in a new paragraph or clause get the font and size of the one before it.
 * - A clause whose words are all selected is cut, pasted and dragged as a whole, and keeps its references. A copy is a new clause.
 * - Deleting a note also deletes its body. The body of a cut note waits for the paste, marked with `[?]`. The body of a moved note
 *   stays at its place.
 * - A note that is pasted into another document without its body gets an empty one. Clauses from another document keep their own list.
 *
 * Labels are printed, copied with the text, and exposed to screen readers. Cards of suggestions and comments show the labels of
 * references and notes.
 *
 * The rules of a page can override the styles of the kit, which use these selectors:
 *
 * - `.thalweg-block[data-label]::before` is the label of a clause or of a note's body. It hangs in the padding of its block.
 * - `.thalweg-reference` is a reference, and `.thalweg-note` the mark of a note. They have `data-dangling` if the target is missing.
 * - `[data-thalweg-note]` is a block of a note's body.
 * - `.thalweg-clause-controls` and `.thalweg-clause-picker` are the elements of `clauseControls`.
 */
export const WordKit = Extension.create<WordKitOptions>({
    name: "thalwegWordKit",

    addExtensions() {
        const { starterKit, tableKit, image } = this.options;
        return [
            // A trailing paragraph would be a change of the other side's file that nobody has made.
            ...(starterKit === false
                ? []
                : [StarterKit.configure({ undoRedo: false, trailingNode: false, ...starterKit })]),
            ...(tableKit === false ? [] : [TableKit.configure(tableKit)]),
            ...(image === false ? [] : [Image.configure(image)]),
            TaskList,
            TaskItem.configure({ nested: true }),
            TextStyleKit,
            Subscript,
            Superscript,
            Highlight.configure({ multicolor: true }),
            TextAlign.configure({ types: BLOCKS }),
            BlockAttributes,
            Reference,
            Note,
            Clauses,
            ClauseClipboard,
        ];
    },
});
