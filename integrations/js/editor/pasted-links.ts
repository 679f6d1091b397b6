// Tiptap links pasted text that looks like an address, such as "example.com". If that is the label of a link, the link's address must win.

import { Extension, getExtensionField, PasteRule, type Editor, type PasteRuleMatch } from "@tiptap/core";
import type { Mark, Slice } from "prosemirror-model";
import { Plugin } from "prosemirror-state";

function tiptapRules(editor: Editor): PasteRule[] {
    const link = editor.extensionManager.extensions.find(({ name }) => name === "link")!;
    const context = {
        name: link.name,
        options: link.options as unknown,
        storage: {},
        editor,
        type: editor.schema.marks["link"],
    };
    return getExtensionField<() => PasteRule[]>(link, "addPasteRules", context)();
}

/* Returns the link of a slice that has nothing but an address as its text. */
function linkOfAddress(editor: Editor, { content }: Slice): Mark | undefined {
    const text = content.textBetween(0, content.size);
    let link: Mark | undefined;
    content.descendants(({ marks }) => void (link ??= marks.find(({ type }) => type.name === "link")));
    const finds = ({ find }: PasteRule) =>
        typeof find === "function" &&
        (find(text) as PasteRuleMatch[] | undefined)?.some((match) => match.text === text);
    return link && tiptapRules(editor).some(finds) ? link : undefined;
}

/** Replaces the paste rules of Tiptap's `Link`. */
export const PastedLinks = Extension.create({
    name: "thalwegPastedLinks",
    // Before that extension.
    priority: 1001,
    addPasteRules() {
        const link = this.editor.schema.marks["link"]!;
        return tiptapRules(this.editor).map(
            ({ find, handler }) =>
                new PasteRule({
                    find,
                    handler: (props) =>
                        props.state.doc.rangeHasMark(props.range.from, props.range.to, link)
                            ? undefined
                            : handler(props),
                }),
        );
    },
    addProseMirrorPlugins() {
        const { editor } = this;
        // An address that is pasted over words links these.
        return [
            new Plugin({
                props: {
                    handlePaste({ state }, _, slice) {
                        const link = state.selection.empty ? undefined : linkOfAddress(editor, slice);
                        return link !== undefined && editor.commands.setMark(link.type, link.attrs);
                    },
                },
            }),
        ];
    },
});
