// Shows attachments in the `img` elements whose `src` is the path of a handle.

import { loadBlob } from "../stores/handles.js";
import type { Container, Handle } from "../thalweg.js";
import { downloadsOf } from "./downloads.js";

const PLACEHOLDER =
    "data:image/svg+xml," +
    encodeURIComponent(
        '<svg xmlns="http://www.w3.org/2000/svg" width="96" height="64"><rect width="96" height="64" fill="#8884"/></svg>',
    );

export const isAttachment = (source: string) => /^\/_blobs\/[\w-]+$/.test(source);
export const handleOf = (path: string) => ({ type: "__fluid_handle__", url: path }) as Handle;

/* The paths of elements that no display has. As their `src`, they would be requested from the page's server. */
const left = new WeakMap<Element, string>();

/** Sets the `src` of an element before a display gets it. WebKit would request a path at once. */
export function setSource(element: Element, source: string): void {
    if (isAttachment(source)) {
        left.set(element, source);
    }
    element.setAttribute("src", isAttachment(source) ? PLACEHOLDER : source);
}

/** An attachment that at least one element shows. */
interface Picture {
    readonly elements: Set<Element>;
    url?: string | undefined;
    bytes?: Uint8Array | undefined;
    failed?: boolean;
    stop?: () => void;
}

/*
 * It changes elements instead of creating them, so that it works with the node views of an application, for example for
 * resizing. ProseMirror ignores changes inside a leaf.
 */
export class Display {
    readonly #pictures = new Map<string, Picture>();
    readonly #observer = new MutationObserver((records) => this.#changed(records));

    constructor(
        private readonly root: Element,
        private readonly container: Container,
        private readonly onShown?: (path: string) => void,
    ) {
        this.#observer.observe(root, { subtree: true, childList: true, attributeFilter: ["src"] });
        root.addEventListener("error", this.#refused, true);
        this.#search(root);
    }

    /** Handles the latest changes at once, before the browser requests a path from the page's server. */
    update(): void {
        this.#changed(this.#observer.takeRecords());
    }

    /** Returns the content of an attachment that is shown. */
    bytes(path: string): Uint8Array | undefined {
        return this.#pictures.get(path)?.bytes;
    }

    /** Frees the images. Another display can take over their elements. */
    destroy(): void {
        this.#observer.disconnect();
        this.root.removeEventListener("error", this.#refused, true);
        for (const [path, { elements, stop }] of this.#pictures) {
            stop?.();
            for (const element of elements) {
                left.set(element, path);
                element.setAttribute("src", PLACEHOLDER);
            }
        }
        this.#pictures.clear();
    }

    /* The browser cannot decode the bytes, or a Content-Security-Policy blocks their URL. */
    readonly #refused = ({ target }: Event): void => {
        for (const picture of this.#pictures.values()) {
            if (picture.elements.has(target as Element) && (target as Element).getAttribute("src") === picture.url) {
                picture.failed = true;
                (target as Element).setAttribute("data-attachment", "missing");
            }
        }
    };

    #changed(records: MutationRecord[]): void {
        let released = false;
        for (const { type, target, addedNodes, removedNodes } of records) {
            (type === "attributes" ? [target] : [...addedNodes]).forEach((node) => this.#search(node));
            released ||= type === "attributes" || [...removedNodes].some((node) => imagesIn(node).length > 0);
        }
        for (const [path, picture] of released ? this.#pictures : []) {
            for (const element of picture.elements) {
                if (!this.root.contains(element) || element.getAttribute("src") !== (picture.url ?? PLACEHOLDER)) {
                    picture.elements.delete(element);
                }
            }
            if (picture.elements.size === 0) {
                picture.stop?.();
                this.#pictures.delete(path);
            }
        }
    }

    #search(node: Node): void {
        for (const element of imagesIn(node)) {
            const source = element.getAttribute("src") ?? "";
            const path = (source === PLACEHOLDER && left.get(element)) || source;
            left.delete(element);
            if (isAttachment(path)) {
                this.#pictures.forEach(({ elements }) => elements.delete(element));
                const picture = this.#pictures.get(path) ?? this.#load(path);
                picture.elements.add(element);
                show(element, picture);
                this.onShown?.(path);
            }
        }
    }

    #load(path: string): Picture {
        const picture: Picture = { elements: new Set() };
        this.#pictures.set(path, picture);
        picture.stop = loadBlob(
            this.container,
            handleOf(path),
            "application/octet-stream",
            ({ url }, bytes) => {
                this.update();
                Object.assign(picture, { url, bytes, failed: !url });
                picture.elements.forEach((element) => show(element, picture));
            },
            (signal) =>
                downloadsOf(this.container).add(picture.elements, signal, () =>
                    this.container.readBlob(handleOf(path)),
                ),
        );
        return picture;
    }
}

function imagesIn(node: Node): Element[] {
    return node.nodeName === "IMG"
        ? [node as Element]
        : [...((node as Partial<Element>).querySelectorAll?.("img") ?? [])];
}

function show(element: Element, { url, failed }: Picture): void {
    element.setAttribute("src", url ?? PLACEHOLDER);
    element.setAttribute("data-attachment", failed ? "missing" : url ? "loaded" : "loading");
}
