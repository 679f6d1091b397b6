// Shows all text readably. The text has no backgrounds of blocks, and its colours were not chosen for a dark page. Only the views
// change: what is stored and copied comes from the schema.

import { Extension } from "@tiptap/core";
import { DOMSerializer, type DOMOutputSpec } from "prosemirror-model";
import { Plugin } from "prosemirror-state";
import type { MarkViewConstructor, NodeViewConstructor } from "prosemirror-view";
import { setSource } from "../images/display.js";
import { contrast, painted, READABLE, toCss, WHITE, withContrast, type Color } from "./contrast.js";

/* The default colours of base.css. A light page shows colours as they will be published, unless they cannot be read. */
const LIGHT = { page: WHITE, text: [28, 33, 40], link: [29, 95, 194], minimum: READABLE };
const DARK = { page: [31, 34, 40], text: [231, 234, 238], link: [138, 184, 255], minimum: 5 };
/* It leaves room for the shading of header cells and comments. */
const ADJUSTED_CONTRAST = 6;
/* Text with less contrast to a light page was meant for a dark background, and gets one. */
const INVISIBLE = 1.5;
/* The channels of a neutral colour differ by less. */
const NEUTRAL = 16;
const BACKDROP: Color = [60, 66, 74];
const TINY = /^(?:0[a-z%]*|[0-4](?:\.\d+)?p[xt])$/;
const LIST_STYLES = new Map([
    ["a", "lower-alpha"],
    ["A", "upper-alpha"],
    ["i", "lower-roman"],
    ["I", "upper-roman"],
]);

/** The colours of one mark, or of a highlight inside a text style. The inner background is the last one. */
interface Stored {
    readonly color: string;
    readonly backgrounds: readonly string[];
    readonly isLink: boolean;
}

/** Each is undefined if the stored one stays. */
interface Shown {
    readonly color?: string;
    readonly backdrop?: string;
}

function shownIn(scheme: typeof LIGHT, { color, backgrounds, isLink }: Stored): Shown {
    const background = backgrounds.reduce((below, each) => painted(each, below) ?? below, scheme.page);
    const text = painted(color, background) ?? (isLink ? scheme.link : scheme.text);
    const found = contrast(text, background);
    if (found >= scheme.minimum) {
        return {};
    }
    // Black and white must not look like grey, which users can choose.
    const wanted = Math.max(...text) - Math.min(...text) < NEUTRAL ? 2 * ADJUSTED_CONTRAST : ADJUSTED_CONTRAST;
    return found < INVISIBLE && contrast(background, WHITE) === 1
        ? { color: toCss(withContrast(text, BACKDROP, ADJUSTED_CONTRAST)), backdrop: toCss(BACKDROP) }
        : { color: toCss(withContrast(text, background, wanted)) };
}

function makeReadable(element: HTMLElement, known: Map<string, readonly [Shown, Shown]>): void {
    const { style, parentElement } = element;
    const outer = parentElement?.closest<HTMLElement>(".thalweg-colored")?.style;
    // The stylesheet has this colour for a highlight without one.
    const background = style.backgroundColor || (element.matches("mark") ? "yellow" : "");
    // A highlight has "inherit", which is not allowed in light-dark().
    const color = (outer ?? style).color.replace(/^(?:inherit|initial|unset|revert.*)$/, "");
    const stored = { color, backgrounds: [outer?.backgroundColor ?? "", background], isLink: element.matches("a *") };
    const key = JSON.stringify(stored);
    const [light, dark] = known.get(key) ?? [shownIn(LIGHT, stored), shownIn(DARK, stored)];
    known.set(key, [light, dark]);
    const unchanged = stored.color || (stored.isLink ? "var(--_accent)" : "var(--_text)");
    if (light.color ?? dark.color ?? element.matches("mark")) {
        style.setProperty("--_color", `light-dark(${light.color ?? unchanged}, ${dark.color ?? unchanged})`);
        element.classList.add("thalweg-recolored");
    }
    if (light.backdrop) {
        style.setProperty("--_backdrop", `light-dark(${light.backdrop}, ${background || "transparent"})`);
        element.classList.add("thalweg-backdrop");
    }
}

const render = (spec: DOMOutputSpec) =>
    DOMSerializer.renderSpec(document, spec) as { dom: HTMLElement; contentDOM: HTMLElement };

function coloredView(): MarkViewConstructor {
    const known = new Map<string, readonly [Shown, Shown]>();
    return (mark, _, inline) => {
        const { dom, contentDOM } = render(mark.type.spec.toDOM!(mark, inline));
        dom.classList.toggle("thalweg-tiny", TINY.test(dom.style.fontSize));
        if (dom.style.color || dom.style.backgroundColor || dom.matches("mark")) {
            dom.classList.add("thalweg-colored");
            // The marks around it are known only then. The page is drawn later.
            queueMicrotask(() => makeReadable(dom, known));
        }
        return { dom, contentDOM, ignoreMutation: ({ type, target }) => type === "attributes" && target === dom };
    };
}

/* Any rule for the style of lists overrides the attribute, and selectors cannot tell its "a" from its "A". */
const listView: NodeViewConstructor = (node) => {
    const view = render(node.type.spec.toDOM!(node));
    view.dom.style.listStyleType = LIST_STYLES.get(node.attrs["type"] as string) ?? "";
    return view;
};

const imageView: NodeViewConstructor = (node) => {
    const [tag, { src, ...attributes }] = node.type.spec.toDOM!(node) as [string, Record<string, unknown>];
    const view = render([tag, attributes]);
    if (typeof src === "string") {
        setSource(view.dom, src);
    }
    return view;
};

export const ReadableDisplay = Extension.create({
    name: "thalwegDisplay",
    addProseMirrorPlugins() {
        const colored = coloredView();
        return [
            new Plugin({
                props: {
                    markViews: { textStyle: colored, highlight: colored },
                    nodeViews: { orderedList: listView, image: imageView },
                },
            }),
        ];
    },
});
