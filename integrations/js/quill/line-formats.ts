// Converts between the formats of a line in Quill and the start marker of a block. Quill has no containers: the number of
// lists around a block is its indent, and a line is one of heading, code, list item and quote.

import { continued, type Block, type Enclosure } from "../internal/blocks.js";
import { differing, sameJson } from "../internal/json.js";
import type { Attributes, JsonValue } from "../thalweg-local.js";
import { QUILL_NAMES, accepted, isLeaf, withAttribute, type Formats, type Registry } from "./formats.js";

const MAX_INDENT = 8;
const LISTS = new Set(["bulletList", "orderedList", "taskList"]);
const ITEMS = new Set(["listItem", "taskItem"]);
const QUOTE = "blockquote";
const SHOWN = new Set(["paragraph", "heading", "codeBlock", QUOTE, ...LISTS, ...ITEMS]);
/* The attributes that are shown as the value of a block's format. */
const OWN_ATTRS = new Map([
    ["heading", "level"],
    ["codeBlock", "language"],
]);
const ATTRS = new Map([
    ["align", "textAlign"],
    ["direction", "dir"],
]);

/** A list, its item, and the quotes in that. */
type Level = readonly [list: Enclosure, item: Enclosure, ...quotes: Enclosure[]];

/** The containers of a block. Those that Quill does not know, such as tables, are `outer` with all around them. */
interface Nesting {
    readonly outer: readonly Enclosure[];
    readonly levels: readonly Level[];
}

function nestingOf(containers: readonly Enclosure[]): Nesting {
    const start = containers.findLastIndex(({ type }) => !LISTS.has(type) && !ITEMS.has(type) && type !== QUOTE) + 1;
    const outer = containers.slice(0, start);
    const levels: [Enclosure, Enclosure, ...Enclosure[]][] = [];
    for (let i = start; i < containers.length; i++) {
        const container = containers[i]!;
        const next = containers[i + 1];
        if (LISTS.has(container.type) && next && ITEMS.has(next.type)) {
            levels.push([container, next]);
            i++;
        } else {
            (levels.at(-1) ?? outer).push(container);
        }
    }
    return { outer, levels };
}

/** Whether a block is inside a list item that has begun before it. */
export function isInsideItem({ containers }: Block): boolean {
    return nestingOf(containers).levels[0]?.[1].first !== true && containers.some(({ type }) => ITEMS.has(type));
}

function listOf([list, item]: Level): string {
    if (list.type === "taskList") {
        return item.attrs?.checked === true ? "checked" : "unchecked";
    }
    return list.type === "orderedList" ? "ordered" : "bullet";
}

export function lineFormats({ type, attrs, containers }: Block, registry: Registry): Formats {
    const { outer, levels } = nestingOf(containers);
    const level = levels.at(-1);
    for (const name of [...outer.map((container) => container.type), type].filter(
        (each) => !SHOWN.has(each) && !isLeaf(each),
    )) {
        registry.policy.report(name, "Quill shows its content as paragraphs");
    }
    const wanted = new Map<string, JsonValue | undefined>(
        Object.entries(isLeaf(type) ? {} : attrs).filter(
            ([name]) => !QUILL_NAMES.has(name) && name !== OWN_ATTRS.get(type) && ![...ATTRS.values()].includes(name),
        ),
    );
    let indent = levels.length + (Number.isInteger(attrs.indent) ? Math.max(0, attrs.indent as number) : 0);
    if (type === "codeBlock") {
        wanted.set("code-block", (typeof attrs.language === "string" && attrs.language) || true);
    } else if (type === "heading") {
        wanted.set("header", [2, 3, 4, 5, 6].find((each) => each === attrs.level) ?? 1);
    } else if (level?.[1].first) {
        wanted.set("list", listOf(level));
        indent = levels.length - 1;
    } else if (containers.some((container) => container.type === QUOTE)) {
        wanted.set(QUOTE, true);
    }
    wanted.set("indent", Math.min(indent, MAX_INDENT));
    ATTRS.forEach((name, format) => wanted.set(format, typeof attrs[name] === "string" ? attrs[name] : undefined));
    return accepted(wanted, "line", registry);
}

function levelFor(list: JsonValue, old: Level | undefined): Level {
    const task = list === "checked" || list === "unchecked";
    const type = task ? "taskList" : list === "ordered" ? "orderedList" : "bulletList";
    const [outer, item, ...quotes]: Level =
        old?.[0].type === type ? old : [{ type }, { type: task ? "taskItem" : "listItem" }];
    if (!task || list === listOf([outer, item])) {
        return [outer, { ...item, first: true }, ...quotes];
    }
    const { attrs: before = {}, ...rest } = item;
    const attrs = withAttribute(before, "checked", list === "checked" || undefined);
    return [outer, { ...rest, first: true, ...(Object.keys(attrs).length > 0 && { attrs }) }, ...quotes];
}

/* In Quill, an indented line belongs to the items before it, whatever their type. */
function below(previous: Nesting, { outer, levels }: Nesting): Level[] {
    const begins = levels.findIndex(([list, item]) => list.first || item.first);
    const inside = !sameJson(continued(previous.outer), continued(outer)) ? 0 : begins < 0 ? levels.length : begins;
    return levels.map((level, depth) => {
        const parent = depth < inside ? previous.levels[depth] : undefined;
        return parent && parent[0].type !== level[0].type ? (continued(parent) as unknown as Level) : level;
    });
}

/**
 * Applies a change of the formats of a line to the marker of a block, and keeps all that the formats do not show.
 *
 * @param containers those that the block has without the change
 * @param previous the containers of the block before it
 * @returns the marker without a change of `$in`, and the containers
 */
export function changeLine(
    marker: Attributes,
    containers: readonly Enclosure[],
    before: Formats,
    after: Formats,
    previous: readonly Enclosure[],
): { marker: Attributes; containers: Enclosure[] } {
    const changed = new Set(differing(before, after));
    const set = (name: string, value: JsonValue | undefined) =>
        (marker = withAttribute(marker, name, value || undefined));
    if ((changed.has("header") || changed.has("code-block")) && !isLeaf(marker.$block)) {
        const { header, "code-block": code } = after;
        set("$block", code ? "codeBlock" : header ? "heading" : "paragraph");
        set("$.level", header !== 1 && header);
        set("$.language", code !== true && code !== "plain" && code);
    }
    for (const name of changed) {
        if (ATTRS.has(name) || !QUILL_NAMES.has(name)) {
            set(`$.${ATTRS.get(name) ?? name}`, after[name]);
        }
    }

    const unquoted = changed.has(QUOTE) && !after[QUOTE];
    const { outer, levels: old } = nestingOf(containers.filter(({ type }) => !(unquoted && type === QUOTE)));
    const indent = Math.min(Number(after.indent) || 0, MAX_INDENT);
    const moved = changed.has("list") || changed.has("indent");
    let levels = old;
    if (after.list) {
        const depth = moved ? indent : old.length - 1;
        const parents = Array.from({ length: depth }, (_, i) => old[i] ?? levelFor(after.list!, undefined));
        const continuing = moved ? parents.map((parent) => continued(parent) as unknown as Level) : parents;
        levels = [...continuing, levelFor(after.list, depth === old.length - 1 ? old[depth] : undefined)];
    } else if (moved) {
        levels = before.list ? [] : old.slice(0, indent);
    }
    if (moved) {
        set("$.indent", !after.list && indent - levels.length);
    }
    const quote =
        changed.has(QUOTE) && after[QUOTE] && !containers.some(({ type }) => type === QUOTE) ? [{ type: QUOTE }] : [];
    return { marker, containers: [...outer, ...below(nestingOf(previous), { outer, levels }).flat(), ...quote] };
}
