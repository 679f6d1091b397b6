import { Plugin, type Command } from "prosemirror-state";
import type { Container } from "../thalweg.js";
export interface ImageOptions {
    /** The document of the text. */
    readonly container: Container;
    /** The size of the largest image, by default 10,000,000 bytes. */
    readonly maxBytes?: number | undefined;
    /**
     * Returns what is uploaded for a file. Pass `cleanImage` of `thalweg/images`, which removes the location of a photo. By
     * default, readers get all bytes of the file. `maxBytes` applies to the result.
     */
    readonly prepare?: ((file: Blob) => Blob | Promise<Blob>) | undefined;
    /** Is called for each image that was not added, with a message for the user. The default logs on the console. */
    readonly onError?: ((error: Error) => void) | undefined;
}
/**
 * Returns a command that uploads files, such as those of an `input` element, and inserts them as images. The editor needs the
 * plugin {@link attachedImages}.
 *
 * @param position by default, they replace the selection
 */
export declare function insertImages(files: Iterable<Blob>, position?: number): Command;
/**
 * Returns a plugin that stores pasted and dropped images as attachments of a document, and shows such images. The schema needs
 * a node `image` with the attribute `src`. Uploads continue when the editor is destroyed, as long as the document is open.
 */
export declare function attachedImages(options: ImageOptions): Plugin;
