// What the toolbar offers, and the commands behind it.

import { getMarkRange, type ChainedCommands, type Editor } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import { completed } from "./addresses.js";
import * as icons from "./icons.js";
import { isFullScreen, toggleFullScreen } from "./screen.js";
import { selected, selectedCells, type Scope } from "./target.js";

const ITEMS = ["listItem", "taskItem"];
/* Further steps would leave no room for the words. */
const MAX_INDENT = 8;
/* In pixels. The message editorInvalidWidth names it. */
const MAX_WIDTH = 4000;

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

function itemAround({ state: { selection: { $from } } }: Editor): string | undefined {
    const names = Array.from({ length: $from.depth }, (_, i) => $from.node($from.depth - i).type.name);
    return names.find((name) => ITEMS.includes(name));
}

function alignment(label: TextKey, side: string, icon: string): Action {
    const start = ({ view }: Editor) => (view.dom.matches(":dir(rtl)") ? "right" : "left");
    const present = ({ state: { selection } }: Editor) =>
        ("node" in selection ? selection.$from.nodeAfter! : selection.$from.parent).attrs["textAlign"];
    return action(label, (chain, editor) => (side === start(editor) ? chain.unsetTextAlign() : chain.setTextAlign(side)),
        { icon, active: (editor) => (present(editor) ?? start(editor)) === side });
}

export const LINK: Question = {
    kind: "question", label: "editorLink", icon: icons.LINK, key: "K", field: "editorAddress", isAddress: true, remove: "editorRemoveLink",
    active: is("link"),
    enabled: ({ state: { selection, schema } }) =>
        selection.$from.parent.type.allowsMarkType(schema.marks["link"]!) || selection.$from.depth === 0 && !("node" in selection),
    scope(state) {
        const link = state.selection.empty && getMarkRange(state.selection.$from, state.schema.marks["link"]!);
        return link ? [link] : selected(state);
    },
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

/* The height would distort the picture wherever the column is shown. */
const WIDTH: Question = {
    kind: "question", label: "editorWidth", icon: icons.WIDTH, field: "editorWidthField", remove: "editorOriginalSize",
    enabled: is("image"),
    value: (editor) => String(editor.getAttributes("image")["width"] ?? ""),
    answer(editor, value) {
        const [, digits, percent] = /^([1-9]\d*) ?(?:(%)|px)?$/.exec(value) ?? [];
        if (value === WIDTH.value(editor)) {
            return undefined;
        }
        if (value !== "" && !(Number(digits) <= (percent ? 100 : MAX_WIDTH))) {
            return "editorInvalidWidth";
        }
        return void editor.commands.updateAttributes("image", { width: percent ? `${digits}%` : Number(digits) || null, height: null });
    },
};

/* A table or a rule follows the block at the selection, so that it neither replaces nor splits anything. */
const afterBlock: Run = (chain, { state: { selection: { $to, empty } } }) => {
    const position = $to.parent.isTextblock ? $to.end() : $to.pos;
    // After a selected picture or the whole text, there is no place for a caret yet.
    return $to.parent.isTextblock ? chain.setTextSelection(position) : empty ? chain : chain.insertContentAt(position, { type: "paragraph" });
};

const insertTable: Run = (chain, editor) => afterBlock(chain, editor).insertTable({ rows: 3, cols: 3 });

const listLevel = (step: 1 | -1): Run => (chain, editor) => chain[step > 0 ? "sinkListItem" : "liftListItem"](itemAround(editor) ?? "listItem");

const indentation = (step: 1 | -1): Run => (chain, editor) => (itemAround(editor) ? listLevel(step)(chain, editor) : chain.command(({ tr, dispatch }) => {
    const changed = new Map<number, number>();
    for (const { $from, $to } of tr.selection.ranges) {
        // A selection of whole lines ends at the start of the next block.
        tr.doc.nodesBetween($from.pos, Math.max($from.pos, $to.pos - ($to.parent.isTextblock ? 1 : 0)), ({ type, attrs }, position) => {
            const indent = Number(attrs["indent"]) + step;
            if (indent >= 0 && (step < 0 || indent <= MAX_INDENT)) {
                changed.set(position, indent);
            }
            return !ITEMS.includes(type.name);
        });
    }
    changed.forEach((indent, position) => dispatch && tr.setNodeAttribute(position, "indent", indent));
    return changed.size > 0;
}));

const script = (label: TextKey, name: string, other: string, icon: string) =>
    action(label, (chain) => chain.unsetMark(other).toggleMark(name), { icon, active: is(name) });

/* A pasted colour can be any other, and then no item is active. */
function palette(label: TextKey, icon: string, name: string, colors: Partial<Record<TextKey, string>>, set: (color: string) => Run, none: Action): Menu {
    const items = Object.entries(colors).map(([key, color]) => action(key as TextKey, set(color), { swatch: color, active: is(name, { color }) }));
    return { kind: "menu", label, icon, groups: [items, [none]] };
}

/* Each has a contrast of at least 4.5 with white and with each highlight. */
const COLOR = palette("editorColor", icons.COLOR, "textStyle",
    { editorGrey: "#555d66", editorRed: "#b3261e", editorBrown: "#8a4a0b", editorGreen: "#166c45", editorBlue: "#1558b0", editorPurple: "#7436b0" },
    (color) => (chain) => chain.setColor(color), action("editorNoColor", (chain) => chain.unsetColor()));

/* Word's highlights arrive as the background of a text style. */
const HIGHLIGHT = palette("editorHighlight", icons.HIGHLIGHT, "highlight",
    { editorYellow: "#fff3a3", editorGreen: "#ccf2d0", editorBlue: "#d2e7ff", editorPink: "#ffdce8" },
    (color) => (chain) => chain.setHighlight({ color }), action("editorNoHighlight", (chain) => chain.unsetHighlight().unsetBackgroundColor()));

const TABLE: Menu = { kind: "menu", label: "editorTable", icon: icons.TABLE, scope: selectedCells, groups: [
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

/** By their names in the attribute `tools`. */
const TOOLS = new Map(Object.entries<Tool>({
    "undo": checked("editorUndo", (chain) => chain.undo(), { icon: icons.UNDO, key: "Z" }),
    "redo": checked("editorRedo", (chain) => chain.redo(), { icon: icons.REDO, key: "Shift+Z" }),
    "style": { kind: "menu", label: "editorStyle", groups: [[
        block("editorParagraph", "paragraph"),
        ...[1, 2, 3, 4].map((level) => block((texts) => texts.editorHeading(level), "heading", { level })),
        block("editorCode", "codeBlock"),
    ]] },
    "bold": mark("editorBold", "bold", icons.BOLD, "B"),
    "italic": mark("editorItalic", "italic", icons.ITALIC, "I"),
    "underline": mark("editorUnderline", "underline", icons.UNDERLINE, "U"),
    "strike": mark("editorStrike", "strike", icons.STRIKE, "Shift+S"),
    "subscript": script("editorSubscript", "subscript", "superscript", icons.SUBSCRIPT),
    "superscript": script("editorSuperscript", "superscript", "subscript", icons.SUPERSCRIPT),
    "color": COLOR,
    "highlight": HIGHLIGHT,
    "link": LINK,
    "clear": action("editorClear", (chain, { schema }) => Object.keys(schema.marks).filter((name) => name !== "link")
        .reduce((next, name) => next.unsetMark(name), chain), { icon: icons.CLEAR }),
    "bullets": action("editorBullets", (chain) => chain.toggleBulletList(), { icon: icons.BULLETS, active: is("bulletList") }),
    "numbers": action("editorNumbers", (chain) => chain.toggleOrderedList(), { icon: icons.NUMBERS, active: is("orderedList") }),
    "list-outdent": checked("editorOutdent", listLevel(-1), { icon: icons.OUTDENT }),
    "list-indent": checked("editorIndent", listLevel(1), { icon: icons.INDENT }),
    "outdent": checked("editorLessIndent", indentation(-1), { icon: icons.OUTDENT }),
    "indent": checked("editorMoreIndent", indentation(1), { icon: icons.INDENT }),
    "quote": action("editorQuote", (chain) => chain.toggleBlockquote(), { icon: icons.QUOTE, active: is("blockquote") }),
    "align": { kind: "menu", label: "editorAlignment", icon: icons.LEFT, groups: [[
        alignment("editorLeft", "left", icons.LEFT),
        alignment("editorCenter", "center", icons.CENTER),
        alignment("editorRight", "right", icons.RIGHT),
        alignment("editorJustify", "justify", icons.JUSTIFY),
    ]] },
    "rule": action("editorRule", (chain, editor) => afterBlock(chain, editor).setHorizontalRule(), { icon: icons.RULE }),
    "picture": { kind: "file", label: "editorPicture", icon: icons.PICTURE },
    "picture-text": ALTERNATIVE,
    "picture-width": WIDTH,
    "table": TABLE,
    "merge-cells": checked("editorMergeCells", (chain) => chain.mergeCells(), { icon: icons.MERGE }),
    "split-cell": checked("editorSplitCell", (chain) => chain.splitCell(), { icon: icons.SPLIT }),
    "fullscreen": action("editorFullScreen", (chain, editor) => (toggleFullScreen(editor), chain), { icon: icons.FULL_SCREEN, active: isFullScreen }),
}));

const DEFAULT_TOOLS = "undo redo | style | bold italic underline strike link clear | bullets numbers list-outdent list-indent quote align"
    + " | picture picture-text table";

/** Returns the groups of tools for a value of the attribute `tools`. It reports unknown names, and leaves out these and repeated ones. */
export function toolsOf(names = DEFAULT_TOOLS): Tool[][] {
    const groups = String(names).split("|").map((group) => group.match(/\S+/g) ?? []);
    const unknown = groups.flat().filter((name) => !TOOLS.has(name));
    if (unknown.length > 0) {
        console.error(`thalweg-editor: tools has the unknown names ${unknown.join(" ")}. Valid are | and ${[...TOOLS.keys()].join(" ")}`);
    }
    const unused = new Set(TOOLS.keys());
    return groups.map((group) => group.filter((name) => unused.delete(name)).map((name) => TOOLS.get(name)!)).filter(({ length }) => length > 0);
}
