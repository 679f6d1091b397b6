// What the toolbar offers, and the commands behind it.

import type { ChainedCommands, Editor } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import * as icons from "./icons.js";

type TextKey = { [Key in keyof EditorMessages]: EditorMessages[Key] extends string ? Key : never }[keyof EditorMessages];
type Run = (chain: ChainedCommands, editor: Editor) => ChainedCommands;
type Test = (editor: Editor) => boolean;

interface Look {
    readonly label: TextKey | ((texts: EditorMessages) => string);
    readonly icon?: string;
    /** The key that does the same together with Ctrl or ⌘. */
    readonly key?: string;
    readonly active?: Test;
    readonly enabled?: Test;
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

export type Tool = Action | Menu | Question | Look & { readonly kind: "file" };

export const labelOf = ({ label }: Look, texts: EditorMessages): string => (typeof label === "string" ? texts[label] : label(texts));

const action = (label: Look["label"], run: Run, more?: Partial<Look>): Action => ({ kind: "action", label, run, ...more });
/** An action that is disabled where its command does not apply. */
const checked = (label: TextKey, run: Run, more?: Partial<Look>) =>
    action(label, run, { enabled: (editor) => run(editor.can().chain(), editor).run(), ...more });
const is = (name: string, attributes?: object): Test => (editor) => editor.isActive(name, attributes);
const mark = (label: TextKey, name: string, icon: string, key: string) =>
    action(label, (chain) => chain.toggleMark(name), { icon, key, active: is(name) });
/* Where a block already has the type, Tiptap would take it out of its list or quote. */
const block = (label: Look["label"], name: string, attributes?: object) => action(label,
    (chain, editor) => (editor.isActive(name, attributes) ? chain : chain.setNode(name, attributes)), { active: is(name, attributes) });

function itemAround({ state: { selection: { $from } } }: Editor): string {
    const names = Array.from({ length: $from.depth }, (_, i) => $from.node($from.depth - i).type.name);
    return names.find((name) => name === "listItem" || name === "taskItem") ?? "listItem";
}

function alignment(label: TextKey, side: string, icon: string): Action {
    const start = ({ view }: Editor) => (view.dom.matches(":dir(rtl)") ? "right" : "left");
    const present = ({ state: { selection } }: Editor) =>
        ("node" in selection ? selection.$from.nodeAfter! : selection.$from.parent).attrs["textAlign"];
    return action(label, (chain, editor) => (side === start(editor) ? chain.unsetTextAlign() : chain.setTextAlign(side)),
        { icon, active: (editor) => (present(editor) ?? start(editor)) === side });
}

/* None of these endings is a top-level domain. */
const FILE_NAME = /^[^/?#]+\.(?:html?|php|aspx?|jsp|pdf|docx?|xlsx?|png|jpe?g)(?:[?#]|$)/i;

/* Users type "example.org", which would be a relative address. */
function completed(address: string): string {
    return /^[^\s/@:]+@[^\s/@]+$/.test(address) ? `mailto:${address}`
        : FILE_NAME.test(address) ? address
        : /^[\p{L}\p{N}-]+(?:\.[\p{L}\p{N}-]+)+(?::\d+)?(?:[/?#]|$)/u.test(address) ? `https://${address}` : address;
}

export const LINK: Question = {
    kind: "question", label: "editorLink", icon: icons.LINK, key: "K", field: "editorAddress", isAddress: true, remove: "editorRemoveLink",
    active: is("link"),
    enabled: ({ state: { selection, schema } }) =>
        selection.$from.parent.type.allowsMarkType(schema.marks["link"]!) || selection.$from.depth === 0 && !("node" in selection),
    value: (editor) => String(editor.getAttributes("link")["href"] ?? ""),
    answer(editor, address) {
        const href = address === LINK.value(editor) ? address : completed(address);
        if (href === "") {
            editor.commands.unsetLink();
        } else if (!editor.can().setLink({ href })) {
            return "editorInvalidAddress";
        } else if (editor.state.selection.empty && !editor.isActive("link")) {
            const marks = [{ type: "link", attrs: { href } }];
            editor.chain().insertContent({ type: "text", text: address, marks }).unsetMark("link").run();
        } else {
            (editor.state.selection.empty ? editor.chain().extendMarkRange("link") : editor.chain()).setLink({ href }).run();
        }
        return undefined;
    },
};

const ALTERNATIVE: Question = {
    kind: "question", label: "editorAlternative", icon: icons.ALTERNATIVE, field: "editorDescribePicture",
    enabled: is("image"),
    value: (editor) => String(editor.getAttributes("image")["alt"] ?? ""),
    answer: (editor, alt) => void editor.commands.updateAttributes("image", { alt }),
};

/* The table follows the block at the selection, so that it neither replaces nor splits anything. */
const insertTable: Run = (chain, { state: { selection: { $to, empty } } }) => {
    const position = $to.parent.isTextblock ? $to.end() : $to.pos;
    // After a selected picture or the whole text, there is no place for a caret yet.
    const placed = $to.parent.isTextblock ? chain.setTextSelection(position)
        : empty ? chain : chain.insertContentAt(position, { type: "paragraph" });
    return placed.insertTable({ rows: 3, cols: 3 });
};

const TABLE: Menu = { kind: "menu", label: "editorTable", icon: icons.TABLE, groups: [
    [action("editorInsertTable", insertTable, { enabled: (editor) => !editor.isActive("table") })],
    [
        checked("editorRowAbove", (chain) => chain.addRowBefore()),
        checked("editorRowBelow", (chain) => chain.addRowAfter()),
        checked("editorColumnBefore", (chain) => chain.addColumnBefore()),
        checked("editorColumnAfter", (chain) => chain.addColumnAfter()),
        checked("editorHeaderRow", (chain) => chain.toggleHeaderRow()),
    ],
    [
        checked("editorDeleteRow", (chain) => chain.deleteRow()),
        checked("editorDeleteColumn", (chain) => chain.deleteColumn()),
        checked("editorDeleteTable", (chain) => chain.deleteTable()),
    ],
] };

export const TOOLS: readonly (readonly Tool[])[] = [
    [
        checked("editorUndo", (chain) => chain.undo(), { icon: icons.UNDO, key: "Z" }),
        checked("editorRedo", (chain) => chain.redo(), { icon: icons.REDO, key: "Shift+Z" }),
    ],
    [{ kind: "menu", label: "editorStyle", groups: [[
        block("editorParagraph", "paragraph"),
        ...[1, 2, 3, 4].map((level) => block((texts) => texts.editorHeading(level), "heading", { level })),
        block("editorCode", "codeBlock"),
    ]] }],
    [
        mark("editorBold", "bold", icons.BOLD, "B"),
        mark("editorItalic", "italic", icons.ITALIC, "I"),
        mark("editorUnderline", "underline", icons.UNDERLINE, "U"),
        mark("editorStrike", "strike", icons.STRIKE, "Shift+S"),
        LINK,
        action("editorClear", (chain, { schema }) => Object.keys(schema.marks).filter((name) => name !== "link")
            .reduce((next, name) => next.unsetMark(name), chain), { icon: icons.CLEAR }),
    ],
    [
        action("editorBullets", (chain) => chain.toggleBulletList(), { icon: icons.BULLETS, active: is("bulletList") }),
        action("editorNumbers", (chain) => chain.toggleOrderedList(), { icon: icons.NUMBERS, active: is("orderedList") }),
        checked("editorOutdent", (chain, editor) => chain.liftListItem(itemAround(editor)), { icon: icons.OUTDENT }),
        checked("editorIndent", (chain, editor) => chain.sinkListItem(itemAround(editor)), { icon: icons.INDENT }),
        action("editorQuote", (chain) => chain.toggleBlockquote(), { icon: icons.QUOTE, active: is("blockquote") }),
        { kind: "menu", label: "editorAlignment", icon: icons.LEFT, groups: [[
            alignment("editorLeft", "left", icons.LEFT),
            alignment("editorCenter", "center", icons.CENTER),
            alignment("editorRight", "right", icons.RIGHT),
            alignment("editorJustify", "justify", icons.JUSTIFY),
        ]] },
    ],
    [{ kind: "file", label: "editorPicture", icon: icons.PICTURE }, ALTERNATIVE, TABLE],
];
