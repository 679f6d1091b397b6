// The buttons above the text. For a customer, each of them makes a suggestion.

import type { ChainedCommands, Editor } from "@tiptap/core";
import { clauseControls } from "thalweg/word/tiptap";
import { h } from "./common";

type Command = (chain: ChainedCommands) => ChainedCommands;

/** Each label, with its command and the mark or block that makes the button pressed. */
const FORMATS: [string, Command, string][] = [
    ["Bold", (chain) => chain.toggleBold(), "bold"],
    ["Italic", (chain) => chain.toggleItalic(), "italic"],
    ["Underline", (chain) => chain.toggleUnderline(), "underline"],
    [
        "Heading",
        (chain) =>
            chain.command(({ editor, commands }) =>
                editor.isActive("heading") ? commands.setParagraph() : commands.setHeading({ level: 2 }),
            ),
        "heading",
    ],
    ["List", (chain) => chain.toggleBulletList(), "bulletList"],
];

const IN_TABLE: [string, Command][] = [
    ["Add row", (chain) => chain.addRowAfter()],
    ["Add column", (chain) => chain.addColumnAfter()],
    ["Delete row", (chain) => chain.deleteRow()],
    ["Delete column", (chain) => chain.deleteColumn()],
    ["Delete table", (chain) => chain.deleteTable()],
];

export function toolbarOf(editor: Editor): HTMLElement {
    function button(label: string, command: Command, applies: () => boolean, format?: string): HTMLElement {
        // The editor keeps the focus and its selection.
        const element = h(
            "button",
            { onmousedown: (event) => event.preventDefault(), onclick: () => command(editor.chain().focus()).run() },
            label,
        );
        function update(): void {
            element.disabled = !editor.isEditable || !applies();
            element.ariaPressed = format ? String(editor.isActive(format)) : null;
        }
        editor.on("create", update).on("transaction", update).on("update", update);
        return element;
    }

    const group = (ariaLabel: string, buttons: HTMLElement[]) => h("div", { role: "group", ariaLabel }, ...buttons);
    const isInTable = () => editor.isActive("table");
    // In Word, a paragraph has either a number or a bullet.
    const isInClause = () => Boolean(editor.state.selection.$from.parent.attrs.thalwegNumber);
    // At the selection, a table would replace words or divide a clause.
    const addTable: Command = (chain) =>
        chain.setTextSelection(editor.state.selection.$to.end()).insertTable({ rows: 3, cols: 3 });
    return h(
        "div",
        { id: "toolbar" },
        group(
            "Formats",
            FORMATS.map(([label, command, format]) =>
                button(label, command, () => format !== "bulletList" || !isInClause(), format),
            ),
        ),
        clauseControls(editor),
        group("Tables", [
            button("Add table", addTable, () => !isInTable()),
            ...IN_TABLE.map(([label, command]) => button(label, command, isInTable)),
        ]),
    );
}
