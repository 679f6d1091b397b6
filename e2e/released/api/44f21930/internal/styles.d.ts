export interface Editor {
    readonly dom: Element;
    /** The page or shadow tree that contains it. */
    readonly root: DocumentOrShadowRoot;
}
/** Adds a style rule to the page or shadow tree of an editor, once. A content security policy allows this kind. */
export declare function addStyle({ dom, root }: Editor, rule: string): void;
