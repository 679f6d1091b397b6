// Shows the result of changesHtml, in which the service has escaped all text.

import { isDatabase } from "../authors.js";
import { h } from "../dom.js";
import type { Messages } from "../messages/index.js";

const CHANGED = "ins, del, [data-change]";

interface Policy {
    createHTML(html: string): string;
}

let policy: Policy | undefined;

/** Returns the changed blocks of a text with their neighbours, or nothing if it is unchanged. */
export function changedBlocks(html: string, texts: Messages): Element[] {
    const unchanged: Policy = { createHTML: (text) => text };
    policy ??=
        (
            globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } }
        ).trustedTypes?.createPolicy("thalweg", unchanged) ?? unchanged;
    const template = h("template");
    // A content security policy can forbid styles in markup, but not those that a script sets.
    template.innerHTML = policy.createHTML(html.replaceAll(/(<[^<>]*) style="/g, '$1 data-thalweg-style="'));
    const { content } = template;
    content
        .querySelectorAll<HTMLElement>("[data-thalweg-style]")
        .forEach((element) => (element.style.cssText = element.dataset.thalwegStyle!));
    // The path of an attachment is no address.
    content
        .querySelectorAll<HTMLImageElement>("img[src^='/_blobs/']")
        .forEach((image) => image.replaceWith(h("span", "tag", {}, image.alt || texts.valueImage)));
    content.querySelectorAll("[id]").forEach((element) => element.removeAttribute("id"));
    content
        .querySelectorAll<HTMLElement>("[data-author]")
        .forEach((element) => isDatabase({ id: element.dataset.author! }) && (element.title = texts.databaseUser));
    // Words that an undo or a restore has brought back count as deleted and inserted.
    for (const changed of content.querySelectorAll("del, ins")) {
        const next = changed.nextSibling as Element | null;
        if (next?.matches?.(changed.matches("del") ? "ins" : "del") && next.innerHTML === changed.innerHTML) {
            next.remove();
            changed.replaceWith(...changed.childNodes);
        }
    }
    const blocks = [...content.children];
    const changed = blocks.map((block) => block.matches(CHANGED) || block.querySelector(CHANGED) !== null);
    const isShown = (i: number) => changed[i - 1] || changed[i] || changed[i + 1];
    return changed.includes(true)
        ? blocks.flatMap((block, i) =>
              isShown(i) ? [block] : i === 0 || isShown(i - 1) ? [h("div", "muted", {}, "…")] : [],
          )
        : [];
}
