// Shows the labels. They are attributes and texts of node views, because ProseMirror passes all decorations for each keystroke.

import { DOMSerializer, type Attrs, type Node } from "prosemirror-model";
import { Plugin } from "prosemirror-state";
import type { EditorView, NodeView, NodeViewConstructor } from "prosemirror-view";
import type { TextRange } from "../comments/characters.js";
import { collaborativeText } from "../internal/binding.js";
import { attrsOf, MARKER, type Span } from "../internal/blocks.js";
import { transformPosition } from "../internal/edits.js";
import { labelers, labelListeners, type Labeler } from "../internal/labels.js";
import { addStyle } from "../internal/styles.js";
import { hasSuggestionKeys } from "../internal/suggested.js";
import { toTextPosition } from "../prosemirror/index.js";
import { isStruck, markOfKind } from "../suggestions/inherited.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { targetOf } from "./commands.js";
import { clauseOf, NOTE, noteOf, REFERENCE, string } from "./format.js";
import { isEmbed, optionsOf, Outline, runsIn } from "./outline.js";
import { STYLES } from "./styles.js";

export const DANGLING = "[?]";
const MAX_TITLE = 400;
/* Each edit moves all changed ranges. */
const MAX_RANGES = 100;

const displays = new WeakMap<object, Display>();

const isLabelled = (node: Node) =>
    isEmbed(node) || (node.isTextblock && !node.type.spec.code && (clauseOf(node) ?? noteOf(node)) !== undefined);

function setAttribute(element: Element, name: string, value: string | undefined): void {
    if (value === undefined) {
        element.removeAttribute(name);
    } else if (element.getAttribute(name) !== value) {
        element.setAttribute(name, value);
    }
}

/* A label has the font of the words after it. It is bold in a title, but not before a defined term. */
function setFont({ style }: HTMLElement, { firstChild, lastChild }: Node): void {
    const markOf = (child: Node | null, name: string) => child?.marks.find(({ type }) => type.name === name);
    const { fontFamily, fontSize } = markOf(firstChild, "textStyle")?.attrs ?? {};
    const weight = markOf(firstChild, "bold") && markOf(lastChild, "bold") && "bold";
    for (const [name, value] of Object.entries({ family: string(fontFamily), size: string(fontSize), weight })) {
        style.setProperty(`--thalweg-label-${name}`, value ?? null);
    }
}

/** Labels can only change if ProseMirror adds or removes one of the node views, or if the tags of a marker change. */
class Display {
    view: EditorView | undefined;
    readonly #elements = new WeakSet<Element>();
    /* Undefined if it is out of date. Its positions are those of an earlier state. */
    #outline: Outline | undefined;
    #painted = false;
    #scheduled = false;
    /* The ranges of the text in which tags have changed. */
    #retagged: TextRange[] = [];

    nodeView(node: Node, { dom: { ownerDocument } }: EditorView): NodeView {
        const { dom, contentDOM } = isEmbed(node)
            ? { dom: ownerDocument.createElement(node.type.name === NOTE ? "sup" : "span"), contentDOM: undefined }
            : (DOMSerializer.renderSpec(ownerDocument, node.type.spec.toDOM!(node)) as {
                  dom: HTMLElement;
                  contentDOM?: HTMLElement;
              });
        dom.classList.add(
            "thalweg-labelled",
            node.type.name === NOTE ? "thalweg-note" : isEmbed(node) ? "thalweg-reference" : "thalweg-block",
        );
        // The copy of a long list's formats in each element would only take memory.
        dom.removeAttribute("data-thalweg-number");
        setAttribute(
            dom,
            "role",
            node.type.name === NOTE ? "doc-noteref" : noteOf(node) === undefined ? undefined : "doc-footnote",
        );
        setFont(dom, node);
        this.#elements.add(dom);
        this.#invalidate();
        return {
            dom,
            contentDOM,
            update(next) {
                const isSame = next.sameMarkup(node);
                if (isSame) {
                    setFont(dom, next);
                }
                return isSame;
            },
            ignoreMutation: ({ type, target }) =>
                contentDOM ? type === "attributes" && target === dom : type !== "selection",
            destroy: () => this.#invalidate(),
        };
    }

    #invalidate(): void {
        this.#outline = undefined;
        this.#painted = false;
        this.schedule();
    }

    follow(edits: readonly Edit[]): void {
        this.#retagged = this.#retagged.map(({ from, to }) => ({
            from: transformPosition(from, edits, false),
            to: transformPosition(to, edits, true),
        }));
        let position = 0;
        for (const edit of edits) {
            const from = position;
            position += "retain" in edit ? edit.retain : "insert" in edit ? edit.insert.length : 0;
            // A move can put an equal node at the place of another one.
            if ("insert" in edit ? edit.insert.includes(MARKER) : this.#retagged.length > MAX_RANGES) {
                this.#invalidate();
            } else if ("retain" in edit && hasSuggestionKeys([edit])) {
                this.#retagged.push({ from, to: position });
            }
        }
        this.schedule();
    }

    /* The binding and the suggestions learn of an edit one after the other. A microtask still runs before the page is drawn. */
    schedule(): void {
        if (!this.#scheduled && (!this.#painted || this.#retagged.length > 0)) {
            this.#scheduled = true;
            queueMicrotask(() => {
                this.#checkTags();
                this.#scheduled = false;
                const { view } = this;
                // While an input method delays changes, the tags of the text cannot be found.
                if (view && !this.#painted && (!optionsOf(view.state) || toTextPosition(view.state, 0) !== undefined)) {
                    this.#paint(view, (this.#outline = new Outline(view.state)));
                }
            });
        }
    }

    #checkTags(): void {
        const text = this.view && runsIn(this.view.state)?.text;
        if (
            this.#retagged
                .splice(0)
                .some((range) => text && spansIn(text, range).some(({ insert }) => insert.includes(MARKER)))
        ) {
            this.#invalidate();
        }
    }

    /** Returns the present labels. With a node, it has that one if the editor does. */
    outline(node?: Node): Outline {
        return (this.#outline =
            this.#outline && (!node || this.#outline.indexOf(node) !== undefined)
                ? this.#outline
                : new Outline(this.view!.state));
    }

    #paint(view: EditorView, outline: Outline): void {
        // Finding each element by its position would take quadratic time.
        const elements = [...view.dom.querySelectorAll(".thalweg-labelled")]
            .filter((element) => this.#elements.has(element))
            .values();
        outline.entries.forEach(({ node, tagged, struck }, index) => {
            const element = isLabelled(node) ? elements.next().value : undefined;
            if (!element) {
                return;
            }
            const label = outline.at(index);
            setAttribute(element, "data-dangling", label === undefined ? "" : undefined);
            if (node.isBlock) {
                setAttribute(element, "data-label", (label ?? DANGLING) || undefined);
                setAttribute(element, "data-change", struck ? "deletion" : markOfKind(tagged, "insertion")?.kind);
            } else if (element.textContent !== (label ?? DANGLING)) {
                element.textContent = label ?? DANGLING;
            }
        });
        this.#painted = true;
        labelListeners.forEach((listener) => listener());
    }
}

const spansIn = (text: CollaborativeText, { from, to }: TextRange) =>
    text.contents(Math.min(from, text.length), Math.min(to, text.length)) as Span[];

function labelerOf(display: Display, text: CollaborativeText): Labeler {
    const labelFor = (type: unknown, attrs: Attrs, struck: boolean) =>
        type === REFERENCE || type === NOTE
            ? (display.outline().describe({ type, attrs }, struck) ?? DANGLING)
            : undefined;
    return {
        node: ({ type, attributes }, struck) => labelFor(type, attributes, struck),
        quote(quote, rangeOf) {
            const parts = quote.split(MARKER);
            const range = parts.length > 1 && rangeOf();
            const labels = (range ? spansIn(text, range) : []).flatMap(({ insert, attributes = {} }) => {
                const { $embed, $block } = attributes;
                const label = labelFor($embed, attrsOf(attributes), isStruck(attributes)) ?? MARKER;
                return $block !== undefined && $block !== "image"
                    ? []
                    : insert
                          .split(MARKER)
                          .slice(1)
                          .map(() => ($embed === NOTE ? `[${label}]` : label));
            });
            // Otherwise users have changed them since.
            return labels.length === parts.length - 1
                ? parts.map((part, i) => part + (labels[i] ?? "")).join("")
                : quote;
        },
    };
}

/** Returns the label that an editor shows for one of its nodes. */
export function labelOf(view: object | undefined, node: Node): string | undefined {
    const outline = isLabelled(node) ? displays.get(view ?? {})?.outline(node) : undefined;
    const index = outline?.indexOf(node);
    return index === undefined ? undefined : (outline!.at(index) ?? DANGLING);
}

/* Gives a reference or a note the words that it leads to as its tooltip. */
function addTitle(view: EditorView, { target }: MouseEvent): void {
    const element = target as HTMLElement;
    if (element.matches?.(".thalweg-reference, .thalweg-note")) {
        const block = targetOf(view.state, view.posAtDOM(element, 0))?.node;
        const words = block?.textBetween(0, block.content.size, "", (leaf) => labelOf(view, leaf) ?? " ");
        setAttribute(element, "title", words && words.length > MAX_TITLE ? `${words.slice(0, MAX_TITLE)}…` : words);
    }
}

/** Returns a plugin that shows the labels in one editor. */
export function labelDisplay(): Plugin {
    const display = new Display();
    // ProseMirror draws a node itself if it gets no view.
    const create = ((node, view) =>
        isLabelled(node) ? display.nodeView(node, view) : undefined) as NodeViewConstructor;
    return new Plugin({
        props: {
            attributes: { class: "thalweg-word" },
            nodeViews: { paragraph: create, heading: create, [REFERENCE]: create, [NOTE]: create },
            handleDOMEvents: { mouseover: addTitle },
        },
        view(view) {
            displays.set((display.view = view), display);
            const unsubscribe = runsIn(view.state)?.text.on("changed", ({ edits }) => display.follow(edits));
            const text = optionsOf(view.state)?.text;
            const labeler = text && labelerOf(display, collaborativeText(text));
            if (labeler) {
                labelers.set(text, labeler);
            }
            const update = () => {
                addStyle(view, STYLES);
                display.schedule();
            };
            update();
            return {
                update,
                destroy() {
                    unsubscribe?.();
                    if (text && labelers.get(text) === labeler) {
                        labelers.delete(text);
                    }
                    displays.delete(view);
                    display.view = undefined;
                },
            };
        },
    });
}
