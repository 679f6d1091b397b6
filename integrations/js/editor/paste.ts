// Prepares HTML from Word, Google Docs and web pages for the standard schema.

import { Fragment, Slice, type Node } from "prosemirror-model";
import type { EditorProps } from "prosemirror-view";

const COMMENTS = "[style*='mso-element:comment'], [style*='mso-special-character:comment'], .msocomanchor";
const DELETIONS = ".msoDel, del[cite], del[datetime]";
/* Browsers and Google Docs write these for text that has no colour. Stored, they would be wrong on a dark page. */
const PLAIN = {
    "color": /^(?:black|windowtext|rgb\(0, 0, 0\))$/,
    "background-color": /^(?:transparent|white|rgb\(255, 255, 255\)|rgba\(.*, 0\))$/,
};
const NUMBER = /^\(?(?:(\d{1,9})|[a-z]{1,5})[.)]$/i;
/* Such as "4.1", which no list can show. */
const LABEL = /[\p{L}\p{N}].|\p{N}/u;

/* Word hides text directly, or by a named style. Browsers would drop its property from a rule, unless that is a custom one. */
function hiddenElements(root: DocumentFragment): Element[] {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync([...root.querySelectorAll("style")].map((each) => each.textContent).join("").replaceAll("mso-hide", "--mso-hide"));
    const selectors = [...sheet.cssRules]
        .flatMap((rule) => (rule instanceof CSSStyleRule && rule.style.getPropertyValue("--mso-hide") === "all" ? rule.selectorText : []));
    return [
        ...root.querySelectorAll(["[hidden]", "[style*='mso-hide:all']", ...selectors].join()),
        ...[...root.querySelectorAll<HTMLElement>("[style]")].filter(({ style }) => style.display === "none"),
    ];
}

/* In Word, an item is a paragraph with a level, and its bullet is text. */
function restoreLists(root: DocumentFragment): void {
    let open: { list: Element; id: string; level: number }[] = [];
    for (const paragraph of root.querySelectorAll("p[style*=mso-list]")) {
        const [, id, digit] = /mso-list:\s*(l\d+)\s+level(\d)/.exec(paragraph.getAttribute("style")!) ?? [];
        const bullet = [...paragraph.querySelectorAll("span[style]")]
            .find((each) => /mso-list:\s*ignore/i.test(each.getAttribute("style")!));
        const sign = bullet?.textContent.trim() ?? "";
        const number = NUMBER.exec(sign);
        if (!id || !number && LABEL.test(sign)) {
            continue;
        }
        bullet?.remove();
        const level = Number(digit);
        open = open[0]?.list !== paragraph.previousElementSibling ? []
            : open.filter((each) => each.level < level || each.level === level && each.id === id);
        if (open.at(-1)?.level !== level) {
            const list = root.ownerDocument.createElement(number ? "ol" : "ul");
            if (number?.[1]) {
                list.setAttribute("start", number[1]);
            } else if (/^\(?[ai][.)]$/i.test(sign)) {
                list.setAttribute("type", sign.at(-2)!);
            }
            paragraph.before(list);
            open.at(-1)?.list.lastElementChild!.append(list);
            open.push({ list, id, level });
        }
        open.at(-1)!.list.appendChild(root.ownerDocument.createElement("li")).append(paragraph);
    }
}

function cleanHtml(html: string): string {
    if (html.includes("data-pm-slice")) {
        return html;
    }
    // The content of a template loads nothing and runs nothing.
    const template = Object.assign(document.createElement("template"), { innerHTML: html });
    const all = (selector: string) => template.content.querySelectorAll<HTMLElement>(selector);
    [...all(COMMENTS), ...all(DELETIONS), ...hiddenElements(template.content)].forEach((each) => each.remove());
    restoreLists(template.content);
    all("[id^=docs-internal-guid] [dir=ltr]").forEach((each) => each.removeAttribute("dir"));
    // Google Docs puts a sublist beside its item.
    all("li + :is(ul, ol)").forEach((each) => each.previousElementSibling!.append(each));
    // Classes, targets and relations belong to the page that the link was in.
    all("a").forEach((each) => ["class", "target", "rel"].forEach((name) => each.removeAttribute(name)));
    for (const { style } of all("[style]")) {
        Object.entries(PLAIN).forEach(([name, plain]) => plain.test(style.getPropertyValue(name)) && style.removeProperty(name));
    }
    return template.innerHTML;
}

/* Tiptap reads a missing style as an empty one, and makes a mark of each span with any style. */
function withoutEmptyStyles(content: Fragment): Fragment {
    const nodes: Node[] = [];
    content.forEach((node) => {
        const marks = node.marks.flatMap(({ type, attrs }) => {
            const given = Object.entries(attrs).filter(([, value]) => value !== "");
            return type.name === "textStyle" && given.every(([, value]) => value === null) ? [] : type.create(Object.fromEntries(given));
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
