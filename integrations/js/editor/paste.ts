// Prepares HTML from Word, Google Docs and web pages for the standard schema.

import { Fragment, Slice, type Node } from "prosemirror-model";
import type { EditorProps } from "prosemirror-view";
import { BLACK, contrast, painted, READABLE, WHITE } from "./contrast.js";
import { restoreLists } from "./lists.js";

const COMMENTS = "[style*='mso-element:comment'], [style*='mso-special-character:comment'], .msocomanchor";
const DELETIONS = ".msoDel, del[cite], del[datetime]";
/* Browsers and Google Docs write these for text that has no colour. Stored, they would be wrong on a dark page. */
const PLAIN = {
    "color": /^(?:black|windowtext|rgb\(0, 0, 0\))$/,
    "background-color": /^(?:transparent|white|rgb\(255, 255, 255\)|rgba\(.*, 0\))$/,
};
/* Chromium and Safari write the computed style of the outermost copied elements into them. No author writes this part of it. */
const COMPUTED = "[style*='-webkit-text-stroke-width']";
/* In these, the writer has chosen the font, even if a browser has copied the words. */
const WORD_PROCESSORS = "[id^=docs-internal-guid], [class^=Mso], [style*='mso-'], .TextRun";
/* Text that is this close to white had a background, even if the clipboard does not show it, as when it was a picture. */
const NEARLY_WHITE = 235;

/* Word hides text directly, or by a named style. Browsers would drop its property from a rule, unless that is a custom one. */
function hiddenElements(root: DocumentFragment): Element[] {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(
        [...root.querySelectorAll("style")]
            .map((each) => each.textContent)
            .join("")
            .replaceAll("mso-hide", "--mso-hide"),
    );
    const selectors = [...sheet.cssRules].flatMap((rule) =>
        rule instanceof CSSStyleRule && rule.style.getPropertyValue("--mso-hide") === "all" ? rule.selectorText : [],
    );
    return [
        ...root.querySelectorAll(["[hidden]", "[style*='mso-hide:all']", ...selectors].join()),
        ...[...root.querySelectorAll<HTMLElement>("[style]")].filter(({ style }) => style.display === "none"),
    ];
}

/* Returns the nearest element that has a colour, and that colour on white. */
function nearest(start: HTMLElement | null, cssOf: (element: HTMLElement) => string) {
    for (let element = start; element; element = element.parentElement) {
        const css = cssOf(element);
        const color = /^(?:transparent|rgba\(.*, 0\))$/.test(css) ? undefined : painted(css, WHITE);
        if (color) {
            return { element, css, color };
        }
    }
    return undefined;
}

/* The text keeps the colours of spans, but not those of blocks. So a colour must not depend on one of the block. */
function keepReadable(root: DocumentFragment): void {
    const dropped = new Set<HTMLElement>();
    const added = new Map<HTMLElement, string>();
    const walker = root.ownerDocument.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
        const { parentElement } = walker.currentNode;
        const text = nearest(
            parentElement,
            (each) => each.style.color || (each.matches("font") && each.getAttribute("color")) || "",
        );
        const behind =
            text &&
            nearest(parentElement, (each) => each.style.backgroundColor || (each.getAttribute("bgcolor") ?? ""));
        if (behind?.element.matches("span, mark")) {
            if (contrast(BLACK, behind.color) < READABLE) {
                added.set(parentElement!.closest<HTMLElement>("span") ?? behind.element, text!.css);
            }
        } else if (
            text &&
            contrast(text.color, WHITE) < READABLE &&
            (Math.min(...text.color) >= NEARLY_WHITE ||
                (behind && contrast(text.color, behind.color) > contrast(text.color, WHITE)))
        ) {
            dropped.add(text.element);
        }
    }
    dropped.forEach(({ style }) => style.removeProperty("color"));
    added.forEach((color, { style }) => (style.color = color));
}

function cleanHtml(html: string): string {
    if (html.includes("data-pm-slice")) {
        return html;
    }
    // The content of a template loads nothing and runs nothing.
    const template = Object.assign(document.createElement("template"), { innerHTML: html });
    const all = (selector: string) => template.content.querySelectorAll<HTMLElement>(selector);
    [...all(COMMENTS), ...all(DELETIONS), ...hiddenElements(template.content)].forEach((each) => each.remove());
    const copiedFromPage = template.content.querySelector(WORD_PROCESSORS) ? [] : all(COMPUTED);
    copiedFromPage.forEach(({ style }) => ["font-family", "font-size"].forEach((name) => style.removeProperty(name)));
    restoreLists(template.content);
    all("[id^=docs-internal-guid] [dir=ltr]").forEach((each) => each.removeAttribute("dir"));
    // Google Docs puts a sublist beside its item.
    all("li + :is(ul, ol)").forEach((each) => each.previousElementSibling!.append(each));
    // Classes, targets and relations belong to the page that the link was in.
    all("a").forEach((each) => ["class", "target", "rel"].forEach((name) => each.removeAttribute(name)));
    keepReadable(template.content);
    for (const { style } of all("[style]")) {
        Object.entries(PLAIN).forEach(
            ([name, plain]) => plain.test(style.getPropertyValue(name)) && style.removeProperty(name),
        );
    }
    return template.innerHTML;
}

/* Tiptap reads a missing style as an empty one, and makes a mark of each span with any style. */
function withoutEmptyStyles(content: Fragment): Fragment {
    const nodes: Node[] = [];
    content.forEach((node) => {
        const marks = node.marks.flatMap(({ type, attrs }) => {
            const given = Object.entries(attrs).filter(([, value]) => value !== "");
            return type.name === "textStyle" && given.every(([, value]) => value === null)
                ? []
                : type.create(Object.fromEntries(given));
        });
        nodes.push((node.isLeaf ? node : node.copy(withoutEmptyStyles(node.content))).mark(marks));
    });
    return Fragment.fromArray(nodes);
}

export const pasteProps: EditorProps = {
    transformPastedHTML: cleanHtml,
    transformPasted(slice) {
        const content = withoutEmptyStyles(slice.content);
        return content.eq(slice.content) ? slice : new Slice(content, slice.openStart, slice.openEnd);
    },
};
