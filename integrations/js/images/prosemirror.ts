// Uploads the images that a user pastes, drops or chooses in ProseMirror, and shows them.
//
// An image enters the text only when its attachment has a handle. Until then it is a decoration, so that other users, undo and
// a reload never meet an image without bytes.

import { DOMSerializer, type Attrs, type Node, type NodeType, type Schema, type Slice } from "prosemirror-model";
import { Plugin, PluginKey, TextSelection, type Command, type EditorState, type Transaction } from "prosemirror-state";
import { insertPoint } from "prosemirror-transform";
import { Decoration, DecorationSet, type EditorView } from "prosemirror-view";
import { uploaders, uploadsOf, type Uploads } from "../internal/uploads.js";
import { key as collaborationKey } from "../prosemirror/connection.js";
import { isRemote } from "../prosemirror/index.js";
import { rememberFile } from "../stores/files.js";
import { fullQuota } from "../stores/quota.js";
import { workOf } from "../stores/work.js";
import type { Container } from "../thalweg.js";
import { withoutMetadata } from "./cleaning.js";
import { completeCopy, contentOf, embedImages, lateFile, PATH } from "./copies.js";
import { Display, handleOf, isAttachment } from "./display.js";
import { fromDataUrl, imageType, MAX_BYTES, NO_BYTES, UNKNOWN_FORMAT } from "./files.js";
import { continueUnseen } from "./unseen.js";

export interface ImageOptions {
    /** The document of the text. */
    readonly container: Container;
    /** The size of the largest image, by default 10,000,000 bytes. */
    readonly maxBytes?: number | undefined;
    /**
     * Returns what is uploaded for a file. The default is `cleanImage` of `thalweg/images`, which removes the location of a photo.
     * With `(file) => file`, readers get all its bytes. `maxBytes` applies to the result.
     */
    readonly prepare?: ((file: Blob) => Blob | Promise<Blob>) | undefined;
    /** Is called for each image that was not added, with a message for the user. The default logs on the console. */
    readonly onError?: ((error: Error) => void) | undefined;
}

/** One paste, drop or choice of images. */
interface Action {
    /** Whether it has also changed the text. */
    edited: boolean;
}

/** An image that is not in the text yet. */
interface Upload {
    readonly file: Blob;
    readonly attrs: Attrs;
    readonly marks?: Node["marks"];
    readonly action: Action;
    /** The plugin that inserts it. Another one takes over when its editor is destroyed. */
    handler?: object;
    /** The path of its attachment, once the upload has begun. */
    path?: Promise<string>;
    /** Whether it was inserted or reported. */
    done?: boolean;
}

interface Waiting {
    readonly upload: Upload;
    readonly position: number;
    /** The document before the user's next edit, if there was one. */
    readonly before?: Node | undefined;
}

/** What a transaction does to the waiting images. Each position is that after a number of its steps. */
interface Change {
    readonly added?: readonly (Waiting & { readonly steps: number })[];
    readonly ended?: Upload;
    /** The position behind the image that has been inserted for `ended`. */
    readonly behind?: number;
}

const key = new PluginKey<readonly Waiting[]>("thalwegImages");
/* A file without a type may be an image, too. */
const IMAGE_TYPE = /^(image\/(png|jpeg|gif|webp|avif|bmp))?$/;
/* Addresses that mean something only on the author's device, or inside the program that has copied them. */
const LOCAL =
    /^\s*($|(file|blob|cid|webkit-fake-url|ms-clipboard-file|x-apple-[\w-]+|content|imap|mailbox):|[a-z]:[\\/]|\\\\)/i;
/* The attachments that each document is known to name, although their bytes may not have arrived. */
const named = new WeakMap<Container, Set<string>>();

function imageNode(schema: Schema): NodeType {
    const type = schema.nodes["image"];
    if (!type?.isLeaf || !type.spec.attrs?.["src"]) {
        throw Object.assign(
            new RangeError("the schema must have a node named image, with the attribute src and without content"),
            { code: "argument" },
        );
    }
    return type;
}

/* An action with images is an undo step of its own, however fast the user types around it. */
function endUndoStep(state: EditorState): void {
    collaborationKey.getState(state)?.connection()?.binding.stopCapturing();
}

function add(tr: Transaction, upload: Upload, position: number): Transaction {
    const { added = [] } = (tr.getMeta(key) ?? {}) as Change;
    return tr.setMeta(key, { added: [...added, { upload, position, steps: tr.steps.length }] });
}

/** Inserts an image, and returns the position behind it. A caret at its place ends up in a text behind it. */
function insert(tr: Transaction, image: Node, position: number): number {
    const atCaret = tr.selection.empty && tr.selection.from === position;
    const from =
        (tr.doc.resolve(position).parentOffset === 0 ? insertPoint(tr.doc, position, image.type) : null) ?? position;
    let behind = position;
    tr.insert(from, image).mapping.maps[0]?.forEach((_, __, start, end) =>
        tr.doc.nodesBetween(start, end, (node, at) => {
            behind = node.eq(image) && at >= start ? at + node.nodeSize : behind;
        }),
    );
    if (atCaret && tr.selection.from < behind) {
        const place = tr.doc.resolve(behind);
        const paragraph = place.parent.contentMatchAt(place.index()).defaultType;
        if (paragraph?.isTextblock) {
            tr.insert(behind, paragraph.create()).setSelection(TextSelection.create(tr.doc, behind + 1));
        }
    }
    return behind;
}

/**
 * Returns a command that uploads files, such as those of an `input` element, and inserts them as images. The editor needs the
 * plugin {@link attachedImages}.
 *
 * @param position by default, they replace the selection
 */
export function insertImages(files: Iterable<Blob>, position?: number): Command {
    // The list of an input element becomes empty when that is reset.
    const all = [...files];
    return (state, dispatch, view) => {
        const uploads = uploadsOf(state);
        if (all.length === 0 || !uploads || view?.editable === false) {
            return false;
        }
        if (dispatch) {
            endUndoStep(state);
            // Files that will be refused replace nothing.
            const replaces =
                position === undefined &&
                all.some(({ size, type }) => size <= uploads.maxBytes && IMAGE_TYPE.test(type));
            const tr = replaces ? state.tr.deleteSelection() : state.tr;
            const action = { edited: tr.docChanged };
            all.forEach((file) => add(tr, { file, attrs: {}, action }, position ?? tr.selection.to));
            dispatch(tr);
        }
        return true;
    };
}

/* Office programs and editors add a picture of what they copy. A browser adds the address of the picture that it copies. */
function imageFiles(data: DataTransfer | null, { content }: Slice): File[] {
    const html = data?.getData("text/html");
    return !data || (html && (html.includes("data-pm-slice") || content.textBetween(0, content.size).trim()))
        ? []
        : [...data.files].filter(({ type }) => type.startsWith("image/"));
}

/* The message of a failed request has its address, and perhaps the page of a proxy. */
function reasonOf(error: Error & { status?: number }): string {
    const { message, status } = error;
    return !/^(GET|POST) /.test(message)
        ? message
        : fullQuota(error)
          ? "the storage is full"
          : status === 413
            ? "it is too large for the server"
            : status
              ? `the server has refused it with the status ${status}`
              : "the server cannot be reached";
}

/**
 * Returns a plugin that stores pasted and dropped images as attachments of a document, and shows such images. The schema needs
 * a node `image` with the attribute `src`. Uploads continue when the editor is destroyed, as long as the document is open.
 *
 * - Pasted `data:` URLs are uploaded too. An image with a local address, such as `file:`, `blob:` or `cid:`, is left out and reported
 *   to `onError`. Other addresses stay as they are.
 * - During an upload, only the uploading user sees a `progress.thalweg-upload`, and the browser asks before the page is left. Undo
 *   cancels the upload, without a redo.
 * - Visible images are loaded first. The others follow, the nearest first and two at a time.
 * - After a temporary failure, an `img` has `data-attachment="missing"` until a further attempt succeeds. The delays grow to 30
 *   seconds. It is also `missing` if the browser cannot decode it, or a content security policy blocks it.
 * - The clipboard gets the bytes of images, so pasting into another document, or after a reconnect, uploads them again. Images that
 *   have not loaded are downloaded when they are copied or cut, and a paste in the same page waits for them.
 *
 * Another page can paste such an image only if its download ends before the user leaves the window, and if the origin is secure.
 *
 * The `src` of an image is the path of its handle, such as `/_blobs/ID`. Its `img` has `data-attachment` with `loading`, `loaded` or
 * `missing`.
 */
export function attachedImages(options: ImageOptions): Plugin {
    return imagePlugin(options, true);
}

/** @param seen false in the editor that continues for a destroyed one */
function imagePlugin(options: ImageOptions, seen: boolean): Plugin {
    const { container, maxBytes = MAX_BYTES, prepare, onError = console.error } = options;
    if (typeof container?.uploadBlob !== "function") {
        throw Object.assign(
            new TypeError("container must be a service document; local-first texts have no attachments"),
            { code: "argument" },
        );
    }
    const uploader = uploaders.get(options);
    const known = named.get(container) ?? new Set<string>();
    named.set(container, known);
    /* The files of the HTML that is being pasted, by the address that stands for each until the end of the transaction. */
    const pasted = new Map<string, Blob>();
    /* The connection on which each attachment was last copied. */
    const copied = new Map<string, Container["clientId"]>();
    const handler = {};
    /* An unseen editor never takes an upload back from one that the user sees. */
    const started = new WeakSet<Upload>();
    const undone = new WeakSet<Action>();
    /* The number of images in the HTML that is being pasted whose bytes it lacks. */
    let lacking = 0;
    let queue = Promise.resolve();
    let current: { readonly view: EditorView; readonly display: Display } | undefined;

    const nameOf = (file?: Blob) => (file as Partial<File> | undefined)?.name || "An image";
    const report = (file: Blob | undefined, cause: Error) =>
        queueMicrotask(() => onError(new Error(`${nameOf(file)} was not added: ${reasonOf(cause)}`, { cause })));

    function placeholder({ dom }: EditorView): HTMLElement {
        const element = dom.ownerDocument.createElement("progress");
        element.className = "thalweg-upload";
        element.setAttribute("aria-label", uploader?.label() ?? "Uploading an image");
        return element;
    }

    async function upload(given: Blob): Promise<string> {
        const original = await contentOf(given);
        const file = await (prepare ?? withoutMetadata)(original);
        if (uploader) {
            return uploader.upload(file);
        }
        if (file.size > maxBytes) {
            throw new RangeError(`it has ${file.size} bytes, and the limit is ${maxBytes}`);
        }
        const bytes = new Uint8Array(await file.arrayBuffer());
        if (!imageType(bytes)) {
            throw new TypeError(UNKNOWN_FORMAT);
        }
        const { url } = await container.uploadBlob(bytes);
        rememberFile(url, original);
        return url;
    }

    function placeOf(wanted: Upload): { view: EditorView; position: number } {
        const waiting = current && key.getState(current.view.state)?.find((each) => each.upload === wanted);
        if (!current?.view.editable || !waiting) {
            throw new Error(waiting ? "the text is read-only" : "the editor was closed");
        }
        return { view: current.view, position: waiting.position };
    }

    async function complete(ended: Upload): Promise<void> {
        try {
            if (!isDue(ended)) {
                return end(ended);
            }
            placeOf(ended);
            const src = await (ended.path ??= upload(ended.file));
            if (!isDue(ended)) {
                return end(ended);
            }
            const { view, position } = placeOf(ended);
            const { tr, schema } = view.state;
            const behind = insert(tr, imageNode(schema).create({ ...ended.attrs, src }, null, ended.marks), position);
            view.dispatch(tr.setMeta(key, { ended, behind }));
            queueMicrotask(() => endUndoStep(view.state));
            if (!tr.docChanged || key.getState(view.state)?.some((each) => each.upload === ended)) {
                throw new Error("the editor does not accept it at this place");
            }
            ended.done = true;
        } catch (error) {
            if (isDue(ended) && !undone.has(ended.action)) {
                ended.done = true;
                giveBack(ended, error as Error);
            }
            end(ended);
        }
    }

    const isDue = (each: Upload) => each.handler === handler && !each.done;

    /* The status offers the file if the application may no longer show errors, or never does. A full quota has its own notice. */
    function giveBack(failed: Upload, error: Error): void {
        const isInvalid = error instanceof RangeError || error instanceof TypeError;
        if (
            failed.file.size > 0 &&
            (!seen || !current?.view.dom.isConnected || (!options.onError && !isInvalid && !fullQuota(error)))
        ) {
            workOf(container).set(failed, { kind: "file", file: failed.file });
        }
        report(failed.file, error);
    }

    function continueWithout(last: EditorState): void {
        const waiting = key.getState(last)?.filter((each) => isDue(each.upload)) ?? [];
        if (waiting.length > 0 && !container.disposed) {
            continueUnseen(
                last,
                imagePlugin(options, false),
                (tr) => waiting.reduce((next, each) => add(next, each.upload, each.position), tr),
                (state) => key.getState(state)!.length === 0,
            );
        }
    }

    function end(ended: Upload): void {
        current?.view.dispatch(current.view.state.tr.setMeta(key, { ended }));
    }

    function undo(dryRun: boolean): boolean {
        const state = current?.view.state;
        const waiting = (state && key.getState(state)) || [];
        const last = waiting.at(-1);
        // Later edits are undone first.
        if (!last || last.before?.eq(state!.doc) === false) {
            return false;
        }
        const { action } = last.upload;
        if (!dryRun) {
            undone.add(action);
            waiting.filter((each) => each.upload.action === action).forEach((each) => end(each.upload));
        }
        return !action.edited;
    }

    function replaceSource(image: Element): void {
        const source = image.getAttribute("src") ?? "";
        const path = image.getAttribute(PATH) ?? source;
        // An erasure deletes an image that was cut, and the client only sees its connection end.
        const doubtful =
            path !== source &&
            source.length * 0.75 <= maxBytes &&
            container.connectionState === "connected" &&
            copied.get(path) !== container.clientId;
        if (isAttachment(path) && !doubtful && (known.has(path) || container.resolve(handleOf(path)).kind === "blob")) {
            image.setAttribute("src", path);
        } else if (
            isAttachment(source) ||
            /^data:/i.test(source) ||
            (image.hasAttribute("src") && LOCAL.test(source))
        ) {
            const file = fromDataUrl(source) ?? lateFile(source);
            if (file) {
                const address = `#thalweg-upload-${pasted.size}`;
                pasted.set(address, file);
                image.setAttribute("src", address);
                queueMicrotask(() => pasted.clear());
            } else {
                image.remove();
                lacking++;
                queueMicrotask(() => {
                    for (; lacking > 0; lacking--) {
                        report(undefined, new Error(NO_BYTES));
                    }
                });
            }
        }
    }

    /* If only a picture is copied, the clipboard has its file beside the HTML with its local path. */
    function insertFiles(view: EditorView, files: File[], position?: number): boolean {
        lacking = Math.max(0, lacking - files.length);
        return insertImages(files, position)(view.state, view.dispatch, view);
    }

    const clipboardSerializer = new DOMSerializer({}, {});
    clipboardSerializer.serializeFragment = (fragment, serializing, target) => {
        const result = DOMSerializer.fromSchema(current!.view.state.schema).serializeFragment(
            fragment,
            serializing,
            target,
        );
        embedImages(result, container, (path) => current!.display.bytes(path)).forEach((path) =>
            copied.set(path, container.clientId),
        );
        return result;
    };

    /* The event reaches the root after the editor has written the clipboard. */
    function afterCopy({ root, dom }: EditorView, event: ClipboardEvent): void {
        root.addEventListener(
            event.type,
            (same) => same === event && completeCopy(event, dom.ownerDocument, container),
            { once: true },
        );
    }

    return new Plugin<readonly Waiting[]>({
        key,
        thalwegUploads: { maxBytes: prepare ? Infinity : maxBytes, undo } satisfies Uploads,
        state: {
            init: () => [],
            apply(tr, value) {
                const { added = [], ended, behind } = (tr.getMeta(key) ?? {}) as Change;
                const place = value.find((each) => each.upload === ended)?.position;
                const before =
                    tr.docChanged && !ended && !isRemote(tr) && !tr.getMeta("appendedTransaction")
                        ? tr.before
                        : undefined;
                // What is typed at the place of an image follows it, and so does the next image.
                return [
                    ...value
                        .filter((each) => each.upload !== ended)
                        .map((each) => ({
                            upload: each.upload,
                            position:
                                (each.position === place ? behind : undefined) ?? tr.mapping.map(each.position, -1),
                            before: each.before ?? before,
                        })),
                    ...added.map((each) => ({
                        upload: each.upload,
                        position: tr.mapping.slice(each.steps).map(each.position, -1),
                    })),
                ];
            },
        },
        appendTransaction(_, previous, state) {
            if (pasted.size === 0) {
                return null;
            }
            const { tr } = state;
            const action = { edited: false };
            state.doc.descendants(({ attrs, marks, nodeSize }, position) => {
                const file = pasted.get(attrs["src"] as string);
                if (file) {
                    const at = tr.mapping.map(position);
                    add(tr.delete(at, at + nodeSize), { file, attrs, marks, action }, at);
                }
            });
            action.edited = !tr.doc.eq(previous.doc);
            return tr.docChanged ? tr : null;
        },
        props: {
            clipboardSerializer,
            handleDOMEvents: { copy: afterCopy, cut: afterCopy },
            decorations: (state) =>
                DecorationSet.create(
                    state.doc,
                    key.getState(state)!.map(({ position }) => Decoration.widget(position, placeholder, { side: -1 })),
                ),
            transformPastedHTML(html, view) {
                if (!/<img/i.test(html)) {
                    return html;
                }
                // The content of a template loads nothing and runs nothing, and may begin with a row of a table.
                const template = Object.assign(view.dom.ownerDocument.createElement("template"), { innerHTML: html });
                template.content.querySelectorAll("img").forEach(replaceSource);
                if (pasted.size > 0) {
                    endUndoStep(view.state);
                }
                return template.innerHTML;
            },
            handlePaste: (view, { clipboardData }, slice) => insertFiles(view, imageFiles(clipboardData, slice)),
            handleDrop: (view, { dataTransfer, clientX, clientY }, slice) =>
                insertFiles(
                    view,
                    imageFiles(dataTransfer, slice),
                    view.posAtCoords({ left: clientX, top: clientY })?.pos,
                ),
        },
        view(view) {
            imageNode(view.state.schema);
            const own = (current =
                current?.view === view
                    ? { ...current }
                    : { view, display: new Display(view.dom, container, (path) => known.add(path)) });
            const work = workOf(container);
            const hide = seen ? work.show() : undefined;
            let last = view.state;
            const update = () => {
                last = view.state;
                work.set(own.display, key.getState(last)?.length ? { kind: "images" } : undefined);
                own.display.update();
                for (const each of key.getState(view.state) ?? []) {
                    if (each.upload.handler !== handler && (seen || !started.has(each.upload))) {
                        each.upload.handler = handler;
                        started.add(each.upload);
                        // The binding may write the action's edit after this update.
                        queueMicrotask(() => endUndoStep(view.state));
                        queue = queue.then(() => complete(each.upload));
                    }
                }
            };
            // The state can have images from an earlier view.
            update();
            return {
                update,
                // If only the list of plugins changes, a new plugin view takes over at once.
                destroy: () =>
                    queueMicrotask(() => {
                        hide?.();
                        if (current === own) {
                            current = undefined;
                        }
                        if (current?.display !== own.display) {
                            work.set(own.display, undefined);
                            own.display.destroy();
                            continueWithout(last);
                        }
                    }),
            };
        },
    });
}
