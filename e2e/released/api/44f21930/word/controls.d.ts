import type { Editor } from "@tiptap/core";
/** A clause to which a reference can lead. */
export interface ListedClause {
    readonly id: string;
    /** What a reference to it shows, such as "4.1(a)". */
    readonly label: string;
    /** From 0 to 8. */
    readonly level: number;
    /** Its first 120 characters. */
    readonly text: string;
    /** Where it begins in the editor. */
    readonly position: number;
}
/** Returns the clauses of an editor with `WordKit`, in their order. Struck ones and bullets are left out. */
export declare function clausesOf({ state }: Editor): ListedClause[];
declare const TEXTS: {
    controls: string;
    clause: string;
    promote: string;
    demote: string;
    reference: string;
    note: string;
    goTo: string;
    search: string;
    noClauses: string;
};
export type ControlTexts = {
    readonly [Name in keyof typeof TEXTS]?: string;
};
/**
 * Returns buttons that number a paragraph, change its level, add a reference or a footnote, and go to the target of one.
 *
 * ```ts
 * toolbar.append(clauseControls(editor));
 * ```
 *
 * @param editor has `WordKit`
 * @param texts replace the English ones
 */
export declare function clauseControls(editor: Editor, texts?: ControlTexts): HTMLElement;
export {};
