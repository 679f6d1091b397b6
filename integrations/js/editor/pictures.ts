// Passes chosen, pasted and dropped pictures to the application. The plugin of thalweg/images keeps their places meanwhile.

import { Extension } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import { NO_BYTES, typeOf } from "../images/files.js";
import { attachedImages, type ImageOptions } from "../images/prosemirror.js";
import { Policy } from "../internal/safe.js";
import { uploaders } from "../internal/uploads.js";
import type { Container } from "../thalweg.js";
import type { EditorProperties } from "./types.js";
import { post, Refusal } from "./upload.js";

/** The function of the application, or the address in the attribute. */
export type Upload = NonNullable<EditorProperties["upload"]> | string;

/* A file's type comes from its name, so it counts only for formats that imageType does not know, such as SVG. */
const OTHER_FORMAT = /^image\/(?!(?:png|jpeg|gif|webp|avif)$)/;

/* A picture in pasted HTML has neither a name nor a type. */
async function asFile(picture: Blob): Promise<File> {
    if (picture instanceof File) {
        return picture;
    }
    const type = await typeOf(picture) ?? "application/octet-stream";
    return new File([picture], type.startsWith("image/") ? type.replace("/", ".") : "image", { type });
}

async function store(upload: Upload, file: File, texts: EditorMessages): Promise<string> {
    if (typeof upload === "string") {
        return post(upload, file, texts);
    }
    let url: unknown;
    try {
        url = await upload(file);
    } catch (error) {
        throw new Refusal(error instanceof Error ? error.message : String(error));
    }
    // After a lost login, fetch follows the redirect to the login page, and the function finds no Location there.
    if (typeof url !== "string" || url === "") {
        throw new TypeError(`upload must return a URL, was ${String(url).slice(0, 100)}`);
    }
    return url;
}

export function pictures(container: Container, uploadOf: () => Upload | undefined, texts: () => EditorMessages,
    report: (message: string) => void): Extension {
    async function upload(picture: Blob): Promise<string> {
        const file = await asFile(picture);
        const target = uploadOf();
        if (!target) {
            throw new Refusal(texts().editorNoPictures);
        }
        if (!OTHER_FORMAT.test(file.type) && !await typeOf(file)) {
            throw new Refusal(`${file.name}: ${texts().editorPictureFailed}`);
        }
        try {
            const url = await store(target, file, texts());
            if (!new Policy({}).acceptsUrl("image", "src", url, "image")) {
                throw new TypeError(`upload must return a relative, http or https URL, was ${url.slice(0, 100)}`);
            }
            return url;
        } catch (error) {
            if (!(error instanceof Refusal)) {
                console.error("thalweg-editor:", error);
            }
            throw new Refusal(texts().editorUploadFailed(file.name, error instanceof Refusal ? error.message : texts().editorUploadAgain));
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
