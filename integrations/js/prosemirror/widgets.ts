// Works around the input that Chromium drops beside an element that cannot be edited, such as another user's caret.

import type { DecorationSet, EditorView } from "prosemirror-view";

/* Nothing can be typed at the start of an inline element that begins a block with such an element. */
const RULE = ":where(pre > code:has(.thalweg-caret, [data-suggestion])) { display: block }";

const styled = new WeakSet<Document | ShadowRoot>();

/** Adds the style for code blocks to the page or shadow tree of an editor, once. A content security policy allows this kind. */
export function styleCodeBlocks({ root, dom }: EditorView): void {
    const view = dom.ownerDocument?.defaultView;
    if (view && !styled.has(root) && Array.isArray(root.adoptedStyleSheets)) {
        styled.add(root);
        const sheet = new view.CSSStyleSheet();
        sheet.replaceSync(RULE);
        root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
    }
}

/** Call it when a composition starts. That would end after its first letter if it had to replace a selection that begins with a caret. */
export function prepareComposition(view: EditorView, cursors: DecorationSet | undefined): void {
    const { from, to, empty } = view.state.selection;
    if (!empty && view.editable && cursors?.find(from, to).some((each) => each.from === each.to)) {
        view.dispatch(view.state.tr.deleteSelection());
    }
}
