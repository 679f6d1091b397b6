// Passes chosen, pasted and dropped pictures to the application. The plugin of thalweg/images keeps their places meanwhile.

import { Extension } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import { imageType, NO_BYTES } from "../images/files.js";
import { attachedImages, type ImageOptions } from "../images/prosemirror.js";
import { Policy } from "../internal/safe.js";
import { uploaders } from "../internal/uploads.js";
import type { Container } from "../thalweg.js";
import type { EditorProperties } from "./types.js";

/** Its message is for the user. */
class Refusal extends Error {}

/* A file's type comes from its name, so it counts only for formats that imageType does not know, such as SVG. */
const OTHER_FORMAT = /^image\/(?!(?:png|jpeg|gif|webp|avif)$)/;

const typeOf = async (picture: Blob) => imageType(new Uint8Array(await picture.slice(0, 12).arrayBuffer()));

/* A picture in pasted HTML has neither a name nor a type. */
async function asFile(picture: Blob): Promise<File> {
    if (picture instanceof File) {
        return picture;
    }
    const type = await typeOf(picture) ?? "application/octet-stream";
    return new File([picture], type.startsWith("image/") ? type.replace("/", ".") : "image", { type });
}

export function pictures(container: Container, host: EditorProperties, texts: () => EditorMessages,
    report: (message: string) => void): Extension {
    async function upload(picture: Blob): Promise<string> {
        const file = await asFile(picture);
        if (!host.upload) {
            throw new Refusal(texts().editorNoPictures);
        }
        if (!OTHER_FORMAT.test(file.type) && !await typeOf(file)) {
            throw new Refusal(`${file.name}: ${texts().editorPictureFailed}`);
        }
        try {
            const url: unknown = await host.upload(file);
            if (typeof url !== "string" || url === "" || !new Policy({}).acceptsUrl("image", "src", url, "image")) {
                throw new TypeError(`upload must return a relative, http or https URL, was ${String(url).slice(0, 100)}`);
            }
            return url;
        } catch (error) {
            throw new Refusal(texts().editorUploadFailed(file.name, error instanceof Error ? error.message : String(error)));
        }
    }

    const options: ImageOptions = {
        container,
        maxBytes: Infinity,
        onError: ({ cause }) => report(cause instanceof Refusal ? cause.message
            : (cause as Error).message === NO_BYTES ? texts().editorPictureMissing : texts().editorPictureFailed),
    };
    uploaders.set(options, { upload, label: () => texts().editorUploading });
    return Extension.create({ name: "thalwegPictures", addProseMirrorPlugins: () => [attachedImages(options)] });
}
