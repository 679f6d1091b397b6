// Passes chosen, pasted and dropped pictures to the application, or attaches them to the document. The plugin of thalweg/images
// keeps their places meanwhile.

import { Extension } from "@tiptap/core";
import type { EditorMessages } from "../elements/messages/editor.js";
import { withoutMetadata } from "../images/cleaning.js";
import { MAX_BYTES, NO_BYTES, typeOf } from "../images/files.js";
import { attachedImages, type ImageOptions } from "../images/prosemirror.js";
import { DamagedImage } from "../images/stripping.js";
import { Policy } from "../internal/safe.js";
import { uploaders } from "../internal/uploads.js";
import { rememberFile } from "../stores/files.js";
import { fullQuota } from "../stores/quota.js";
import type { Container } from "../thalweg.js";
import type { EditorProperties } from "./types.js";
import { post, Refusal } from "./upload.js";

type Limits = Extract<EditorProperties["attachments"], object>;

/** The function of the application, the address in the attribute, or the limits of attachments. */
export type Destination = NonNullable<EditorProperties["upload"]> | string | Limits;

/* The types of pictures that a browser may be unable to read. A file's type comes from its name, so it decides only on the message. */
const OTHER_FORMAT = /^image\/(?!(?:png|jpeg|gif|webp)$)/;

/* A picture in pasted HTML has neither a name nor a type. */
async function asFile(picture: Blob): Promise<File> {
    if (picture instanceof File) {
        return picture;
    }
    const type = (await typeOf(picture)) ?? "application/octet-stream";
    return new File([picture], type.startsWith("image/") ? type.replace("/", ".") : "image", { type });
}

async function attach(
    container: Container,
    file: File,
    { maxBytes = MAX_BYTES }: Limits,
    texts: EditorMessages,
): Promise<string> {
    if (!(await typeOf(file))) {
        throw new Refusal(texts.editorWrongFormat);
    }
    if (!(file.size <= maxBytes)) {
        throw new Refusal(texts.editorOverLimit(file.size, maxBytes));
    }
    try {
        const { url } = await container.uploadBlob(new Uint8Array(await file.arrayBuffer()));
        rememberFile(url, file);
        return url;
    } catch (error) {
        const { status, retryable } = error as { status?: number; retryable?: boolean };
        const reason = fullQuota(error)
            ? texts.editorStorageFull
            : status === 413
              ? texts.editorTooLarge
              : retryable && texts.editorNoConnection;
        throw reason ? new Refusal(reason) : error;
    }
}

async function store(
    upload: NonNullable<EditorProperties["upload"]> | string,
    file: File,
    texts: EditorMessages,
): Promise<string> {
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

export function pictures(
    container: Container,
    destination: () => Destination | undefined,
    texts: () => EditorMessages,
    report: (message: string) => void,
): Extension {
    function required(): Destination {
        const target = destination();
        if (!target) {
            throw new Refusal(texts().editorNoPictures);
        }
        return target;
    }

    async function upload(picture: Blob): Promise<string> {
        const file = await asFile(picture);
        const target = required();
        try {
            const url = await (typeof target === "object"
                ? attach(container, file, target, texts())
                : store(target, file, texts()));
            if (!new Policy({}).acceptsUrl("image", "src", url, "image")) {
                throw new TypeError(`upload must return a relative, http or https URL, was ${url.slice(0, 100)}`);
            }
            return url;
        } catch (error) {
            if (!(error instanceof Refusal)) {
                console.error("thalweg-editor:", error);
            }
            throw new Refusal(
                texts().editorUploadFailed(
                    file.name,
                    error instanceof Refusal ? error.message : texts().editorUploadAgain,
                ),
            );
        }
    }

    async function prepare(file: Blob): Promise<Blob> {
        const target = required();
        try {
            return await withoutMetadata(file, typeof target === "object" ? target : {});
        } catch (error) {
            if (!(error instanceof TypeError)) {
                throw error;
            }
            const { name } = await asFile(file);
            const reason =
                error instanceof DamagedImage
                    ? texts().editorDamaged
                    : OTHER_FORMAT.test(file.type) && texts().editorWrongFormat;
            throw new Refusal(
                reason ? texts().editorUploadFailed(name, reason) : `${name}: ${texts().editorPictureFailed}`,
            );
        }
    }

    const options: ImageOptions = {
        container,
        maxBytes: Infinity,
        prepare,
        onError({ cause }) {
            const { message, code } = cause as Error & { code?: unknown };
            if (code === "argument") {
                console.error("thalweg-editor:", cause);
            }
            report(
                cause instanceof Refusal
                    ? message
                    : message === NO_BYTES
                      ? texts().editorPictureMissing
                      : texts().editorPictureFailed,
            );
        },
    };
    uploaders.set(options, { upload, label: () => texts().editorUploading });
    return Extension.create({ name: "thalwegPictures", addProseMirrorPlugins: () => [attachedImages(options)] });
}
