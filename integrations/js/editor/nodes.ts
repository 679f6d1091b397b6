// The types of the standard schema that WordKit lacks. Players and formulas are labelled boxes, which load nothing.

import { Node, type NodeConfig } from "@tiptap/core";
import type { Attrs } from "prosemirror-model";
import { isObject } from "../internal/json.js";

const unset = (names: string): Attrs => Object.fromEntries(names.split(" ").map((name) => [name, null]));

function copiedAttributes({ dataset }: HTMLElement): Attrs | false {
    try {
        const values: unknown = JSON.parse(dataset["values"]!);
        return isObject(values) && values;
    } catch {
        return false;
    }
}

function box(name: string, group: "inline" | "block", defaults: Attrs, label: (attrs: Attrs) => unknown): Node {
    const textOf = (attrs: Attrs) => String(label(attrs) ?? name);
    return Node.create({
        name,
        group,
        inline: group === "inline",
        atom: true,
        addAttributes: () =>
            Object.fromEntries(
                Object.entries(defaults).map(([key, value]) => [
                    key,
                    { default: value as unknown, rendered: false, parseHTML: () => null },
                ]),
            ),
        parseHTML: () => [{ tag: `[data-thalweg-box=${name}]`, getAttrs: copiedAttributes }],
        renderHTML: ({ node: { attrs } }) => [
            group === "inline" ? "span" : "div",
            { "data-thalweg-box": name, "data-values": JSON.stringify(attrs) },
            textOf(attrs),
        ],
        renderText: ({ node }) => textOf(node.attrs),
    });
}

/* Details are always shown open, so that no cursor or comment is hidden. */
function part(name: string, content: string, tags: readonly string[], more?: Partial<NodeConfig>): Node {
    return Node.create({
        name,
        content,
        defining: true,
        isolating: true,
        parseHTML: () => [`div[data-type=${name}]`, ...tags].map((tag) => ({ tag })),
        renderHTML: ({ HTMLAttributes }) => ["div", { "data-type": name, ...HTMLAttributes }, 0],
        ...more,
    });
}

const open = {
    default: false,
    parseHTML: (element: HTMLElement) => (element.getAttribute("open") ?? "false") !== "false",
};

export const FURTHER_NODES = [
    box(
        "mention",
        "inline",
        { ...unset("id label key"), mentionSuggestionChar: "@" },
        ({ mentionSuggestionChar, label, id }) => `${mentionSuggestionChar ?? "@"}${label ?? id}`,
    ),
    box("emoji", "inline", unset("name"), ({ name }) => `:${name}:`),
    box("inlineMath", "inline", unset("latex"), ({ latex }) => latex),
    box("formula", "inline", unset("value"), ({ value }) => value),
    box("video", "inline", unset("value"), ({ value }) => `▶ ${value}`),
    box("blockMath", "block", unset("latex"), ({ latex }) => latex),
    box("youtube", "block", unset("src start width height"), ({ src }) => `▶ ${src}`),
    box("twitch", "block", unset("src width height autoplay muted"), ({ src }) => `▶ ${src}`),
    box(
        "audio",
        "block",
        unset("src controls autoplay loop muted preload controlslist crossorigin disableremoteplayback"),
        ({ src }) => `♪ ${src}`,
    ),
    part("details", "detailsSummary detailsContent", ["details"], { group: "block", addAttributes: () => ({ open }) }),
    part("detailsSummary", "text*", ["details > summary"]),
    part("detailsContent", "block+", []),
];
