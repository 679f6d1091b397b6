// The kinds of tools that the toolbar can show.

import type { ChainedCommands, Editor } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import type { Scope } from "./target.js";

export type TextKey = {
    [Key in keyof EditorMessages]: EditorMessages[Key] extends string ? Key : never;
}[keyof EditorMessages];
export type Run = (chain: ChainedCommands, editor: Editor) => ChainedCommands;
export type Test = (editor: Editor) => boolean;

export interface Look {
    readonly label: TextKey | ((texts: EditorMessages) => string);
    readonly icon?: string;
    /** The key that does the same together with Ctrl or ⌘. */
    readonly key?: string;
    readonly active?: Test;
    readonly enabled?: Test;
    /** What its menu or dialog is about, if that is not the selection. */
    readonly scope?: Scope;
    /** The colour that an item shows in place of an icon. */
    readonly swatch?: string;
}

export interface Action extends Look {
    readonly kind: "action";
    readonly run: Run;
}

/** Its button shows the active item, if there is one. */
export interface Menu extends Look {
    readonly kind: "menu";
    readonly groups: readonly (readonly Action[])[];
}

/** Asks for one line of text. */
export interface Question extends Look {
    readonly kind: "question";
    readonly field: TextKey;
    readonly isAddress?: boolean;
    readonly value: (editor: Editor) => string;
    /** Returns why the answer is refused, if it is. */
    readonly answer: (editor: Editor, value: string) => TextKey | undefined;
    /** The button that gives an empty answer. */
    readonly remove?: TextKey;
}

export type Tool = Action | Menu | Question | (Look & { readonly kind: "file" });

export const labelOf = ({ label }: Look, texts: EditorMessages): string =>
    typeof label === "string" ? texts[label] : label(texts);

export const is =
    (name: string, attributes?: object): Test =>
    (editor) =>
        editor.isActive(name, attributes);
