// Uploads the images that a user pastes, drops or chooses in Tiptap, and shows them.

import { Extension } from "@tiptap/core";
import { pluginsOnce } from "../tiptap/mounts.js";
import { attachedImages, insertImages, type ImageOptions } from "./prosemirror.js";

export type { ImageOptions } from "./prosemirror.js";

declare module "@tiptap/core" {
    interface Commands<ReturnType> {
        thalwegImages: {
            /** Uploads files, such as those of an `input` element, and inserts them at a position or in place of the selection. */
            insertImages: (files: Iterable<Blob>, position?: number) => ReturnType;
        };
    }
}

/**
 * Stores pasted and dropped images as attachments of a document, and shows such images. The editor also needs Tiptap's `Image`.
 *
 * ```ts
 * const extensions = [StarterKit.configure({ undoRedo: false }), Image, Collaboration.configure({ text, container }), AttachedImages.configure({ container })];
 * ```
 */
export const AttachedImages = Extension.create<ImageOptions>({
    name: "thalwegImages",

    addProseMirrorPlugins() {
        return pluginsOnce(this, () => [attachedImages(this.options)]);
    },

    addCommands: () => ({
        insertImages:
            (files, position) =>
            ({ state, dispatch, view }) =>
                insertImages(files, position)(state, dispatch, view),
    }),
});
