// The tools that ask for a line of text.

import { getMarkRange } from "@tiptap/core";
import { completed } from "./addresses.js";
import * as icons from "./icons.js";
import { is, type Question } from "./kinds.js";
import { selected } from "./target.js";

/* In pixels. The message editorInvalidWidth names it. */
const MAX_WIDTH = 4000;

export const LINK: Question = {
    kind: "question",
    label: "editorLink",
    icon: icons.LINK,
    key: "K",
    field: "editorAddress",
    isAddress: true,
    remove: "editorRemoveLink",
    active: is("link"),
    enabled: ({ state: { selection, schema } }) =>
        selection.$from.parent.type.allowsMarkType(schema.marks["link"]!) ||
        (selection.$from.depth === 0 && !("node" in selection)),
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
            (editor.state.selection.empty ? editor.chain().extendMarkRange("link") : editor.chain())
                .setLink({ href })
                .run();
        }
        return undefined;
    },
};

export const ALTERNATIVE: Question = {
    kind: "question",
    label: "editorAlternative",
    icon: icons.ALTERNATIVE,
    field: "editorDescribePicture",
    enabled: is("image"),
    value: (editor) => String(editor.getAttributes("image")["alt"] ?? ""),
    answer: (editor, alt) => void editor.commands.updateAttributes("image", { alt }),
};

/* The height would distort the picture wherever the column is shown. */
export const WIDTH: Question = {
    kind: "question",
    label: "editorWidth",
    icon: icons.WIDTH,
    field: "editorWidthField",
    remove: "editorOriginalSize",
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
        return void editor.commands.updateAttributes("image", {
            width: percent ? `${digits}%` : Number(digits) || null,
            height: null,
        });
    },
};
