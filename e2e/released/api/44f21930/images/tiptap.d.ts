import { Extension } from "@tiptap/core";
import { type ImageOptions } from "./prosemirror.js";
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
export declare const AttachedImages: Extension<ImageOptions, any>;
