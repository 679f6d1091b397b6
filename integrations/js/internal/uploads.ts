// What the commands of ProseMirror need from the plugin of `thalweg/images`, which is optional.

import type { EditorState } from "prosemirror-state";

export interface Uploads {
    readonly maxBytes: number;
    /** Cancels the uploads that the user's last action has started, and returns whether nothing else of it remains to be undone. */
    undo(dryRun: boolean): boolean;
}

export const uploadsOf = ({ plugins }: EditorState): Uploads | undefined =>
    plugins.find(({ spec }) => spec["thalwegUploads"])?.spec["thalwegUploads"] as Uploads | undefined;

/** Stores images outside of the document. */
export interface Uploader {
    /** Returns the URL. */
    upload(image: Blob): Promise<string>;
    /** Returns the accessible name of the progress bar. */
    label(): string;
}

/** By the options of the plugin. Without an entry, it stores images as attachments. */
export const uploaders = new WeakMap<object, Uploader>();
