// The kinds of tools that the toolbar can show. A tool is a description: tools.ts and questions.ts define the tools,
// toolbar.ts makes a button of each, and popup.ts opens the menus and dialogs. Its `kind` says what the button does:
//
//     action    runs a command
//     menu      opens a list of actions
//     question  opens a dialog with one input
//     file      lets the user choose pictures
//
// The invariant is that a tool holds no state of an editor. It gets the editor or its state as an argument, and names
// its texts by their keys. So all editors of a page share the same tools, in any language.
//
// The tool for links is a question with the key "K". Ada puts her caret into a link, so `active` makes its button look
// pressed. She presses Ctrl+K, and `value` fills the input with the address. When she saves another one, `answer` sets
// it, or returns "editorInvalidAddress", which the dialog shows. If Bob has deleted the link meanwhile, the range that
// `scope` has returned is gone. The dialog then says so without calling `answer`, which would change other text.

import type { ChainedCommands, Editor } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import type { Scope } from "./target.js";

/** The key of a message that is a string, and not a function. */
export type TextKey = {
    [Key in keyof EditorMessages]: EditorMessages[Key] extends string ? Key : never;
}[keyof EditorMessages];
/** Adds the commands of an action to a chain, which the caller runs. */
export type Run = (chain: ChainedCommands, editor: Editor) => ChainedCommands;
export type Test = (editor: Editor) => boolean;

/** What all kinds of tools have: how their button or menu item looks, and when it can be used. */
export interface Look {
    readonly label: TextKey | ((texts: EditorMessages) => string);
    /** The data of an SVG path. A button without it shows a label. */
    readonly icon?: string;
    /** The key that does the same together with Ctrl or ⌘. */
    readonly key?: string;
    /** Whether the button is pressed, or the item is the chosen one of its menu. */
    readonly active?: Test;
    /** Whether the tool can be used at the selection. Without this test, it always can. */
    readonly enabled?: Test;
    /** The parts of the text that the tool's menu or dialog acts on, if these are not the selection. */
    readonly scope?: Scope;
    /** The colour that an item shows in place of an icon. */
    readonly swatch?: string;
}

export interface Action extends Look {
    readonly kind: "action";
    readonly run: Run;
}

/** A list of actions in groups. Its button shows the active one, if there is one. */
export interface Menu extends Look {
    readonly kind: "menu";
    readonly groups: readonly (readonly Action[])[];
}

/** Asks for one line of text. */
export interface Question extends Look {
    readonly kind: "question";
    /** The label of the input. */
    readonly field: TextKey;
    /** Whether the input is for a URL, and so has no spell check and is written from left to right. */
    readonly isAddress?: boolean;
    /** Returns the text with which the input begins. */
    readonly value: (editor: Editor) => string;
    /** Applies an answer, or returns why it is refused. */
    readonly answer: (editor: Editor, value: string) => TextKey | undefined;
    /** The label of a button that gives an empty answer. The dialog has it if the input begins with a text. */
    readonly remove?: TextKey;
}

export type Tool = Action | Menu | Question | (Look & { readonly kind: "file" });

export const labelOf = ({ label }: Look, texts: EditorMessages): string =>
    typeof label === "string" ? texts[label] : label(texts);

/** Returns the test whether the selection has a mark or is in a node. */
export const is =
    (name: string, attributes?: object): Test =>
    (editor) =>
        editor.isActive(name, attributes);
