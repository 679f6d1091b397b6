import { getOrAdd } from "./maps.js";

export interface Editor {
    readonly dom: Element;
    /** The page or shadow tree that contains it. */
    readonly root: DocumentOrShadowRoot;
}

const styled = new WeakMap<object, Set<string>>();

/** Adds a style rule to the page or shadow tree of an editor, once. A content security policy allows this kind. */
export function addStyle({ dom, root }: Editor, rule: string): void {
    const view = dom.ownerDocument?.defaultView;
    if (view && !styled.get(root)?.has(rule) && Array.isArray(root.adoptedStyleSheets)) {
        getOrAdd(styled, root, () => new Set()).add(rule);
        const sheet = new view.CSSStyleSheet();
        sheet.replaceSync(rule);
        root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
    }
}
