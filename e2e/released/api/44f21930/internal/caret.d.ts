import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { type TextSelection } from "./cursors.js";
/** Follows the character behind the caret, or the first selected one, in an editor with the focus. */
export declare class Caret {
    #private;
    private readonly text;
    private readonly selection;
    private readonly select;
    constructor(text: CollaborativeText, selection: () => TextSelection | undefined, select: (position: number) => void);
    /** Called when the selection has changed. It is read when the editor has finished its update. */
    moved(): void;
    /** Called when the user edits, clicks or navigates, and so continues there even if the caret has not moved. */
    confirmed(edits?: readonly Edit[]): void;
    forget(): void;
    /** Called for any other change. If it brings the character back, the caret follows after the changes of this turn. */
    changed(edits: readonly Edit[]): void;
}
