// What the toolbar offers, by the names in the attribute `tools`.

import type { Editor } from "@tiptap/core";
import { afterBlock, indentation, insertTable, listLevel } from "./commands.js";
import * as icons from "./icons.js";
import { is, type Action, type Look, type Menu, type Run, type TextKey, type Tool } from "./kinds.js";
import { ALTERNATIVE, LINK, WIDTH } from "./questions.js";
import { isFullScreen, toggleFullScreen } from "./screen.js";
import { selectedCells } from "./target.js";

const action = (label: Look["label"], run: Run, more?: Partial<Look>): Action => ({
    kind: "action",
    label,
    run,
    ...more,
});
/** An action that is disabled where its command does not apply. */
const whereApplicable = (label: TextKey, run: Run, more?: Partial<Look>) =>
    action(label, run, { enabled: (editor) => run(editor.can().chain(), editor).run(), ...more });
const mark = (label: TextKey, name: string, icon: string, key: string) =>
    action(label, (chain) => chain.toggleMark(name), { icon, key, active: is(name) });
/* Where a block already has the type, Tiptap would take it out of its list or quote. */
const block = (label: Look["label"], name: string, attributes?: object) =>
    action(label, (chain, editor) => (editor.isActive(name, attributes) ? chain : chain.setNode(name, attributes)), {
        active: is(name, attributes),
    });

function alignment(label: TextKey, side: string, icon: string): Action {
    const start = ({ view }: Editor) => (view.dom.matches(":dir(rtl)") ? "right" : "left");
    const present = ({ state: { selection } }: Editor) =>
        ("node" in selection ? selection.$from.nodeAfter! : selection.$from.parent).attrs["textAlign"];
    return action(
        label,
        (chain, editor) => (side === start(editor) ? chain.unsetTextAlign() : chain.setTextAlign(side)),
        { icon, active: (editor) => (present(editor) ?? start(editor)) === side },
    );
}

const script = (label: TextKey, name: string, other: string, icon: string) =>
    action(label, (chain) => chain.unsetMark(other).toggleMark(name), { icon, active: is(name) });

/* A pasted colour can be any other, and then no item is active. */
function palette(
    label: TextKey,
    icon: string,
    name: string,
    colors: Partial<Record<TextKey, string>>,
    set: (color: string) => Run,
    none: Action,
): Menu {
    const items = Object.entries(colors).map(([key, color]) =>
        action(key as TextKey, set(color), { swatch: color, active: is(name, { color }) }),
    );
    return { kind: "menu", label, icon, groups: [items, [none]] };
}

/* Each has a contrast of at least 4.5 with white and with each highlight. */
const COLOR = palette(
    "editorColor",
    icons.COLOR,
    "textStyle",
    {
        editorGrey: "#555d66",
        editorRed: "#b3261e",
        editorBrown: "#8a4a0b",
        editorGreen: "#166c45",
        editorBlue: "#1558b0",
        editorPurple: "#7436b0",
    },
    (color) => (chain) => chain.setColor(color),
    action("editorNoColor", (chain) => chain.unsetColor()),
);

/* Word's highlights arrive as the background of a text style. */
const HIGHLIGHT = palette(
    "editorHighlight",
    icons.HIGHLIGHT,
    "highlight",
    { editorYellow: "#fff3a3", editorGreen: "#ccf2d0", editorBlue: "#d2e7ff", editorPink: "#ffdce8" },
    (color) => (chain) => chain.setHighlight({ color }),
    action("editorNoHighlight", (chain) => chain.unsetHighlight().unsetBackgroundColor()),
);

const TABLE: Menu = {
    kind: "menu",
    label: "editorTable",
    icon: icons.TABLE,
    scope: selectedCells,
    groups: [
        [action("editorInsertTable", insertTable, { enabled: (editor) => !editor.isActive("table") })],
        [
            whereApplicable("editorRowAbove", (chain) => chain.addRowBefore()),
            whereApplicable("editorRowBelow", (chain) => chain.addRowAfter()),
            whereApplicable("editorColumnBefore", (chain) => chain.addColumnBefore()),
            whereApplicable("editorColumnAfter", (chain) => chain.addColumnAfter()),
            whereApplicable("editorHeaderRow", (chain) => chain.toggleHeaderRow()),
        ],
        [
            whereApplicable("editorDeleteRow", (chain) => chain.deleteRow()),
            whereApplicable("editorDeleteColumn", (chain) => chain.deleteColumn()),
            whereApplicable("editorDeleteTable", (chain) => chain.deleteTable()),
        ],
    ],
};

/** By their names in the attribute `tools`. */
const TOOLS = new Map(
    Object.entries<Tool>({
        "undo": whereApplicable("editorUndo", (chain) => chain.undo(), { icon: icons.UNDO, key: "Z" }),
        "redo": whereApplicable("editorRedo", (chain) => chain.redo(), { icon: icons.REDO, key: "Shift+Z" }),
        "style": {
            kind: "menu",
            label: "editorStyle",
            groups: [
                [
                    block("editorParagraph", "paragraph"),
                    ...[1, 2, 3, 4].map((level) => block((texts) => texts.editorHeading(level), "heading", { level })),
                    block("editorCode", "codeBlock"),
                ],
            ],
        },
        "bold": mark("editorBold", "bold", icons.BOLD, "B"),
        "italic": mark("editorItalic", "italic", icons.ITALIC, "I"),
        "underline": mark("editorUnderline", "underline", icons.UNDERLINE, "U"),
        "strike": mark("editorStrike", "strike", icons.STRIKE, "Shift+S"),
        "subscript": script("editorSubscript", "subscript", "superscript", icons.SUBSCRIPT),
        "superscript": script("editorSuperscript", "superscript", "subscript", icons.SUPERSCRIPT),
        "color": COLOR,
        "highlight": HIGHLIGHT,
        "link": LINK,
        "clear": action(
            "editorClear",
            (chain, { schema }) =>
                Object.keys(schema.marks)
                    .filter((name) => name !== "link")
                    .reduce((next, name) => next.unsetMark(name), chain),
            { icon: icons.CLEAR },
        ),
        "bullets": action("editorBullets", (chain) => chain.toggleBulletList(), {
            icon: icons.BULLETS,
            active: is("bulletList"),
        }),
        "numbers": action("editorNumbers", (chain) => chain.toggleOrderedList(), {
            icon: icons.NUMBERS,
            active: is("orderedList"),
        }),
        "list-outdent": whereApplicable("editorOutdent", listLevel(-1), { icon: icons.OUTDENT }),
        "list-indent": whereApplicable("editorIndent", listLevel(1), { icon: icons.INDENT }),
        "outdent": whereApplicable("editorLessIndent", indentation(-1), { icon: icons.OUTDENT }),
        "indent": whereApplicable("editorMoreIndent", indentation(1), { icon: icons.INDENT }),
        "quote": action("editorQuote", (chain) => chain.toggleBlockquote(), {
            icon: icons.QUOTE,
            active: is("blockquote"),
        }),
        "align": {
            kind: "menu",
            label: "editorAlignment",
            icon: icons.LEFT,
            groups: [
                [
                    alignment("editorLeft", "left", icons.LEFT),
                    alignment("editorCenter", "center", icons.CENTER),
                    alignment("editorRight", "right", icons.RIGHT),
                    alignment("editorJustify", "justify", icons.JUSTIFY),
                ],
            ],
        },
        "rule": action("editorRule", (chain, editor) => afterBlock(chain, editor).setHorizontalRule(), {
            icon: icons.RULE,
        }),
        "picture": { kind: "file", label: "editorPicture", icon: icons.PICTURE },
        "picture-text": ALTERNATIVE,
        "picture-width": WIDTH,
        "table": TABLE,
        "merge-cells": whereApplicable("editorMergeCells", (chain) => chain.mergeCells(), { icon: icons.MERGE }),
        "split-cell": whereApplicable("editorSplitCell", (chain) => chain.splitCell(), { icon: icons.SPLIT }),
        "fullscreen": action("editorFullScreen", (chain, editor) => (toggleFullScreen(editor), chain), {
            icon: icons.FULL_SCREEN,
            active: isFullScreen,
        }),
    }),
);

const DEFAULT_TOOLS =
    "undo redo | style | bold italic underline strike link clear | bullets numbers list-outdent list-indent quote align" +
    " | picture picture-text table";

/** Returns the groups of tools for a value of the attribute `tools`. It reports unknown names, and leaves out these and repeated ones. */
export function toolsOf(names = DEFAULT_TOOLS): Tool[][] {
    const groups = String(names)
        .split("|")
        .map((group) => group.match(/\S+/g) ?? []);
    const unknown = groups.flat().filter((name) => !TOOLS.has(name));
    if (unknown.length > 0) {
        console.error(
            `thalweg-editor: tools has the unknown names ${unknown.join(" ")}. Valid are | and ${[...TOOLS.keys()].join(" ")}`,
        );
    }
    const unused = new Set(TOOLS.keys());
    return groups
        .map((group) => group.filter((name) => unused.delete(name)).map((name) => TOOLS.get(name)!))
        .filter(({ length }) => length > 0);
}
