// Draws the selections of other users over the editor, because Quill takes every element inside it for content.

import type Quill from "quill";
import { caretElement, selectionColor, type RemoteCursor } from "../internal/cursors.js";

export class Overlay {
    readonly #element: HTMLElement;
    readonly #resized = new ResizeObserver(() => this.update());
    readonly #closed = new AbortController();
    #frame: number | undefined;

    /** @param cursors returns the selections as positions in Quill, or undefined to keep what is drawn */
    constructor(
        private readonly quill: Quill,
        private readonly cursors: () => RemoteCursor[] | undefined,
    ) {
        this.#element = quill.addContainer("thalweg-cursors");
        // The name above a caret in the first line needs room outside of the editor.
        this.#element.style.cssText = "position:absolute;inset:-14px 0 0;overflow:hidden;pointer-events:none";
        this.#resized.observe(quill.root);
        // Images move the text when they have loaded.
        for (const event of ["scroll", "load"]) {
            quill.root.addEventListener(event, () => this.update(), {
                capture: true,
                passive: true,
                signal: this.#closed.signal,
            });
        }
    }

    /** Draws the selections before the next frame. */
    update(): void {
        if (!this.#closed.signal.aborted) {
            this.#frame ??= requestAnimationFrame(() => {
                this.#frame = undefined;
                this.#draw();
            });
        }
    }

    #draw(): void {
        const cursors = this.cursors();
        if (!cursors || (cursors.length === 0 && !this.#element.hasChildNodes())) {
            return;
        }
        const { ownerDocument } = this.#element;
        const origin = this.#element.getBoundingClientRect();
        const visible = this.quill.root.getBoundingClientRect();
        const drawn = ownerDocument.createDocumentFragment();
        const place = (
            element: HTMLElement,
            { left, top, bottom, width, height }: Omit<DOMRect, "x" | "y" | "toJSON">,
        ) => {
            if (bottom > visible.top && top < visible.bottom) {
                Object.assign(element.style, {
                    position: "absolute",
                    left: `${left - origin.left}px`,
                    top: `${top - origin.top}px`,
                    width: `${width}px`,
                    height: `${height}px`,
                });
                drawn.append(element);
            }
        };
        for (const cursor of cursors) {
            for (const rectangle of this.#rectangles(
                Math.min(cursor.anchor, cursor.head),
                Math.max(cursor.anchor, cursor.head),
            )) {
                const selection = ownerDocument.createElement("span");
                selection.className = "thalweg-selection";
                selection.style.backgroundColor = selectionColor(cursor);
                place(selection, rectangle);
            }
            const caret = this.quill.selection.getBounds(cursor.head);
            if (caret) {
                place(
                    caretElement({ dom: this.#element, root: this.#element.getRootNode() as Document }, cursor),
                    caret,
                );
            }
        }
        this.#element.replaceChildren(drawn);
    }

    /* For each leaf, because a range also reports the elements around its text, which would be painted twice. */
    #rectangles(from: number, to: number): DOMRect[] {
        const { LeafBlot } = (this.quill.constructor as typeof Quill).import("parchment");
        const [leaf, offset] = this.quill.getLeaf(from);
        const [lastLeaf, lastOffset] = this.quill.getLeaf(to);
        return (from === to ? [] : this.quill.scroll.descendants(LeafBlot, from, to - from)).flatMap((each) => {
            const range = this.#element.ownerDocument.createRange();
            range.selectNode(each.domNode);
            if (each.domNode.nodeType === Node.TEXT_NODE) {
                range.setStart(each.domNode, each === leaf ? offset : 0);
                range.setEnd(each.domNode, each === lastLeaf ? lastOffset : each.length());
            }
            return [...range.getClientRects()];
        });
    }

    destroy(): void {
        this.#closed.abort();
        this.#resized.disconnect();
        cancelAnimationFrame(this.#frame ?? 0);
        this.#element.remove();
    }
}
