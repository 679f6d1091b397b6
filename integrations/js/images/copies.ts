// Gives the clipboard the bytes of copied images, because other documents and programs cannot read their paths.
//
// The clipboard must be written at once, but images further down a page may not have loaded. These are downloaded then. A paste in
// this page waits for them, and for all others the clipboard is written again.

import { workOf } from "../stores/work.js";
import type { Container } from "../thalweg.js";
import { handleOf, isAttachment } from "./display.js";
import { toDataUrl } from "./files.js";

/** In copied HTML, it has the path of an image whose `src` has the bytes. */
export const PATH = "data-thalweg-attachment";

/* The images of the page's last copy that had not loaded, by their paths. */
let late = new Map<string, () => Promise<Uint8Array<ArrayBuffer>>>();
const promised = new WeakMap<Blob, () => Promise<Uint8Array<ArrayBuffer>>>();

function embed(image: Element, path: string, bytes: Uint8Array): void {
    image.setAttribute(PATH, path);
    image.setAttribute("src", toDataUrl(bytes) ?? path);
}

/**
 * Replaces the paths in copied HTML by the bytes of the images, and begins to download the others.
 *
 * @returns all paths
 */
export function embedImages(
    html: ParentNode,
    container: Container,
    loaded: (path: string) => Uint8Array | undefined,
): string[] {
    const paths: string[] = [];
    late = new Map();
    for (const image of html.querySelectorAll("img")) {
        const path = image.getAttribute("src") ?? "";
        const bytes = loaded(path);
        if (bytes) {
            embed(image, path, bytes);
        } else if (!isAttachment(path)) {
            continue;
        } else if (!late.has(path)) {
            const read = () => container.readBlob(handleOf(path));
            const first = read();
            first.catch(() => {});
            late.set(path, () => first.catch(read));
        }
        paths.push(path);
    }
    return paths;
}

/** Returns an empty file that stands for an image of the last copy that had not loaded. {@link contentOf} has its bytes. */
export function lateFile(path: string): Blob | undefined {
    const read = late.get(path);
    const file = read && new Blob();
    return file && promised.set(file, read) && file;
}

/** Returns the file, or the image that it stands for. */
export async function contentOf(file: Blob): Promise<Blob> {
    const read = promised.get(file);
    return read ? new Blob([await read()]) : file;
}

/** Writes the clipboard again when the images of a copy have arrived. Call it after the editor has handled the event. */
export function completeCopy({ type, clipboardData }: ClipboardEvent, page: Document, container: Container): void {
    const template = page.createElement("template");
    template.innerHTML = (late.size > 0 && clipboardData?.getData("text/html")) || "";
    const downloads = [...template.content.querySelectorAll("img")].flatMap((image) => {
        const path = image.getAttribute("src") ?? "";
        return (
            late
                .get(path)?.()
                .then((bytes) => embed(image, path, bytes)) ?? []
        );
    });
    if (downloads.length === 0) {
        return;
    }
    // The user may have copied something else meanwhile, also in another window.
    const superseded = new AbortController();
    const options = { capture: true, signal: superseded.signal };
    ["copy", "cut"].forEach((name) => page.addEventListener(name, () => superseded.abort(), options));
    page.defaultView?.addEventListener("blur", () => superseded.abort(), { signal: superseded.signal });
    const arrived = Promise.allSettled(downloads);
    const html = arrived.then(
        () => (superseded.signal.throwIfAborted(), new Blob([template.innerHTML], { type: "text/html" })),
    );
    const text = new Blob([clipboardData!.getData("text/plain")], { type: "text/plain" });
    // Browsers permit this only during the event, and only in secure origins.
    const written = page.defaultView?.navigator.clipboard?.write?.([
        new ClipboardItem({ "text/html": html, "text/plain": text }),
    ]);
    // Until then, the images of a cut are neither in the text nor on the clipboard.
    workOf(container).set(template, type === "cut" ? { kind: "images" } : undefined);
    void Promise.allSettled([html, written]).then(() => {
        superseded.abort();
        workOf(container).set(template, undefined);
    });
}
