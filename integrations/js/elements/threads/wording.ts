// Shows the body of a comment, and says in words what a suggestion changes.

import type { Comment } from "../../comments/index.js";
import { atSigns } from "../../comments/mentions.js";
import { anchorsOf } from "../../comments/shared.js";
import type { Span } from "../../internal/blocks.js";
import type { SuggestedFormat, SuggestedNode, Suggestion } from "../../suggestions/index.js";
import { h, type Child } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Item } from "./items.js";

/* Punctuation at the end belongs to the sentence. Invisible characters could disguise the address. */
const LINK = /(\bhttps?:\/\/(?:[^\s<>"()\p{C}]|\([^\s()\p{C}]*\))+(?<![.,;:!?'“”\]]))/u;
const MAX_VALUE = 200;

export const shortened = (text: string, length: number): string =>
    text.length > length ? `${text.slice(0, length - 1).replace(/\p{Surrogate}$/u, "")}…` : text;

const withLinks = (text: string): Child[] =>
    text
        .split(LINK)
        .map((part, i) =>
            i % 2 === 0
                ? part
                : h("a", "", { href: part, target: "_blank", rel: "noopener noreferrer nofollow" }, part),
        );

export function bodyOf({ body, mentions = [] }: Comment): HTMLElement {
    const parts: Child[] = [];
    let end = 0;
    for (const { index, name } of atSigns(body, mentions)) {
        if (name !== "" && index >= end) {
            parts.push(...withLinks(body.slice(end, index)), h("bdi", "mention", {}, `@${name}`));
            end = index + 1 + name.length;
        }
    }
    return h("div", "body", { dir: "auto" }, ...parts, ...withLinks(body.slice(end)));
}

function nameOf(key: string, texts: Messages): string {
    const name = key.replace("$.", "").replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());
    return Object.hasOwn(texts.suggestedNames, name)
        ? texts.suggestedNames[name]!
        : name.replaceAll(/(?<=[a-z])[A-Z]/g, " $&").toLowerCase();
}

/* Addresses are shown as text, because the author of the suggestion has chosen them. */
function valueOf(value: unknown): string {
    if (typeof value !== "object" || value === null) {
        return typeof value === "boolean" ? "" : shortened(String(value ?? ""), MAX_VALUE);
    }
    return "formats" in value
        ? String(Number((value as { level?: number }).level ?? 0) + 1)
        : "href" in value
          ? valueOf(value.href)
          : "url" in value && "type" in value
            ? ""
            : Object.values(value).map(valueOf).filter(Boolean).join(" ");
}

const withValue = (key: string, value: unknown, texts: Messages) => `${nameOf(key, texts)} ${valueOf(value)}`.trim();
/* "Bullet list" says all that "bullet list, list item" does. */
const isTelling = (type: string) => !/item$|row$|^table$/i.test(type);

function nodeInWords({ type, text, attributes, marks, containers }: SuggestedNode, texts: Messages): string {
    const formats = Object.entries(marks)
        .map(([name, value]) => withValue(name, value, texts))
        .join(", ");
    if (type === "text" || type === "mention") {
        const words =
            type === "text"
                ? text.replaceAll("\n", "¶").replaceAll("\t", " ")
                : valueOf(attributes.mentionSuggestionChar ?? "@") + valueOf(attributes.label ?? attributes.id);
        return words + (formats && ` (${formats})`);
    }
    const { id: _id, thalwegId: _clause, thalwegNumber, thalwegNoteId, ...shown } = attributes;
    // The address of a picture tells a reader nothing.
    const details = type === "image" ? attributes.alt : type.startsWith("thalweg") ? text : shown;
    const names = [...containers.filter(isTelling), thalwegNumber && "clause", thalwegNoteId && "thalwegNote"]
        .map((each) => each && nameOf(each as string, texts))
        .concat(type !== "paragraph" && withValue(type, details, texts), formats)
        .filter(Boolean);
    return names.length > 0 ? `[${names.join(", ")}] ` : "";
}

export function nodesInWords(nodes: readonly SuggestedNode[], texts: Messages): string {
    const words = nodes.map((node) => nodeInWords(node, texts)).join("");
    return nodes.length === 0 || /[^\s¶]/.test(words)
        ? words
        : `[${nameOf(/^\s+$/.test(words) ? "space" : "paragraph", texts)}]`;
}

function formatInWords(key: string, value: SuggestedFormat["after"], texts: Messages): string {
    if (key === "$in") {
        return [value ?? []]
            .flat()
            .flatMap((container) => {
                const { type, attrs } = Object(container) as { type?: unknown; attrs?: object };
                const details = Object.entries(attrs ?? {}).map(([name, each]) =>
                    formatInWords(`$.${name}`, each as typeof value, texts),
                );
                return [typeof type === "string" && isTelling(type) && nameOf(type, texts), ...details];
            })
            .filter(Boolean)
            .join(", ");
    }
    return value === null || value === false || key === "$.thalwegId"
        ? ""
        : key === "$block"
          ? nameOf(valueOf(value), texts)
          : withValue(key, value, texts);
}

function sentence(template: string, before: string, after: string, text = ""): HTMLElement {
    const parts = { old: ["del", before], new: ["ins", after], text: ["q", shortened(text, MAX_VALUE)] } as const;
    return h(
        "div",
        "",
        {},
        ...template.split(/\{(old|new|text)\}/).map((part, i) => {
            const [tag, words] = i % 2 === 0 ? [] : parts[part as keyof typeof parts];
            return tag ? h(tag, "", { dir: "auto" }, words) : part;
        }),
    );
}

/** Says which words replace which. Returns false if there are none. */
export const replacementOf = (removed: string, added: string, texts: Messages): HTMLElement | false =>
    removed + added !== "" &&
    sentence(
        !removed ? texts.suggestedInsertion : added ? texts.suggestedReplacement : texts.suggestedDeletion,
        removed,
        added,
    );

/** Puts an arrow between the old and the new words of each pending replacement in a quotation. */
export function withArrows(quote: string, { comments, range }: Item): string {
    const anchors = anchorsOf.get(comments!);
    const from = range()?.from;
    if (from === undefined || anchors?.characters.slice(from, from + quote.length) !== quote) {
        return quote;
    }
    let end = 0;
    let previous = "";
    return (anchors.text.collaborative().contents(from, from + quote.length) as Span[])
        .map(({ insert, attributes = {} }) => {
            const side = Object.keys(attributes).some((key) => key.startsWith("$deletion:"))
                ? "old"
                : attributes.$insertion
                  ? "new"
                  : "";
            const arrow = !side || !previous || side === previous ? "" : side === "new" ? " → " : " ← ";
            end = end + insert.length;
            previous = side;
            return arrow + quote.slice(end - insert.length, end);
        })
        .join("");
}

/* A mark that all old and new words of a replacement share, such as the font of a contract, is no part of the change. */
function withoutSharedMarks(
    nodes: readonly SuggestedNode[],
    replaced: readonly SuggestedNode[],
): readonly SuggestedNode[] {
    const all = [...nodes, ...replaced];
    const shared = Object.entries(replaced[0]?.marks ?? {})
        .filter(([name, value]) => all.every(({ marks }) => JSON.stringify(marks[name]) === JSON.stringify(value)))
        .map(([name]) => name);
    return nodes.map((node) => ({
        ...node,
        marks: Object.fromEntries(Object.entries(node.marks).filter(([name]) => !shared.includes(name))),
    }));
}

/** @param labels those of the deleted and of the inserted nodes */
export function changeOf(
    suggestion: Suggestion,
    texts: Messages,
    labels: readonly (readonly (string | undefined)[])[],
): HTMLElement {
    const [deletedNodes = [], insertedNodes = []] = [suggestion.deletedNodes, suggestion.insertedNodes].map(
        (nodes, side) => nodes.map((node, i) => ({ ...node, text: labels[side]![i] ?? node.text })),
    );
    // A deletion says nothing about the marks that all its words have.
    const removed = nodesInWords(
        withoutSharedMarks(deletedNodes, insertedNodes.length > 0 ? insertedNodes : deletedNodes),
        texts,
    );
    const added = nodesInWords(withoutSharedMarks(insertedNodes, deletedNodes), texts);
    return h("div", "body", {}, replacementOf(removed, added, texts), ...formatsInWords(suggestion.formats, texts));
}

/** Returns one sentence for all changes of the same words, such as "heading, level 2". */
export function formatsInWords(formats: readonly SuggestedFormat[], texts: Messages): HTMLElement[] {
    const byText = new Map<string, SuggestedFormat[]>();
    formats.forEach((format) => byText.set(format.text, [...(byText.get(format.text) ?? []), format]));
    return Array.from(byText, ([text, changes]) => {
        const ordered = changes.toSorted((one, other) => Number(other.key === "$block") - Number(one.key === "$block"));
        const side = (name: "before" | "after") =>
            [...new Set(ordered.map((each) => formatInWords(each.key, each[name], texts)))].filter(Boolean).join(", ");
        const before = side("before");
        const after = side("after");
        return sentence(
            !before || before === after
                ? texts.suggestedFormat
                : after
                  ? texts.suggestedFormatChange
                  : texts.suggestedFormatRemoval,
            before,
            after,
            text,
        );
    });
}
