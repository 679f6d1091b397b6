// What the commands of ProseMirror need from the plugin of `thalweg/images`, which is optional.

import type { EditorState } from "prosemirror-state";

export interface Uploads {
    readonly maxBytes: number;
    /** Cancels the uploads that the user's last action has started, and returns whether nothing else of it remains to be undone. */
    undo(dryRun: boolean): boolean;
}

export const uploadsOf = ({ plugins }: EditorState): Uploads | undefined =>
    plugins.find(({ spec }) => spec["thalwegUploads"])?.spec["thalwegUploads"] as Uploads | undefined;
