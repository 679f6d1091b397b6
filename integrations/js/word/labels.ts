// Computes the labels of clauses, references and notes, as ComputedLabels.java does. docs/specifications/numbering.md has the rules.

import type { Attrs } from "prosemirror-model";
import {
    clauseOf,
    formatOf,
    ID,
    integer,
    LEVELS,
    MAX_START,
    MAX_TEXT,
    NOTE,
    noteOf,
    REFERENCE,
    string,
    type Clause,
} from "./format.js";
import { numeral } from "./numerals.js";

/** The start of a block, a reference or a note. */
export interface Item {
    readonly type: string;
    readonly attrs: Attrs;
}

/** A clause at its place in a text. */
interface Counted {
    readonly clause: Clause;
    /** The counters of the levels up to its own. */
    readonly counters: readonly number[];
    /** For each level, whether only a deeper clause has set its counter. */
    readonly skipped: readonly boolean[];
}

const PLACEHOLDER = /%([1-9])/g;

function part({ clause, counters }: Counted, level: number, numeric = false): string {
    const { text = "", style, legal } = formatOf(clause, level);
    return style === "bullet"
        ? ""
        : (numeric ? text.replace(/[\p{L}\s]/gu, "") : text)
              .replace(PLACEHOLDER, (_, digit: string) => {
                  const other = Number(digit) - 1;
                  const { style: own = "decimal" } = formatOf(clause, other);
                  return other > level
                      ? ""
                      : numeral(counters[other]!, legal && own !== "decimalZero" ? "decimal" : own);
              })
              .slice(0, MAX_TEXT)
              .trim();
}

function referenceTo(target: Counted, { form, numeric }: Attrs, context: Counted | undefined): string {
    const { clause, counters, skipped } = target;
    const isShared = (level: number) =>
        context?.clause.list === clause.list &&
        counters.slice(0, level + 1).every((each, i) => each === context.counters[i]);
    let label = "";
    let level = counters.length - 1;
    do {
        const [own, text = ""] = skipped[level]
            ? [""]
            : [part(target, level, numeric === true), formatOf(clause, level).text];
        label = (/^[\p{L}\p{Nd}]/u.test(label) ? own : own.replace(/\.+$/, "")) + label;
        level = Math.min(level, ...Array.from(text.matchAll(PLACEHOLDER), ([, digit]) => Number(digit) - 1)) - 1;
    } while (level >= 0 && form !== "own" && !(form === "relative" && isShared(level)));
    return label;
}

export class Labels {
    /** For each item, its label, which can be empty. It is undefined if the item refers to something that the text lacks. */
    readonly all: (string | undefined)[];
    readonly #lists = new Map<string, { counters: (number | undefined)[]; skipped: boolean[] }>();
    /* The levels of instances that have restarted. */
    readonly #restarted = new Set<string>();
    readonly #clauses = new Map<unknown, Counted>();
    readonly #notes = new Map<unknown, string>();
    readonly #lastNumbers = { footnote: 0, endnote: 0 };

    /** @param items undefined for those that do not count */
    constructor(items: readonly (Item | undefined)[]) {
        const bodies = new Set<string>();
        let context: Counted | undefined;
        let body: string | undefined;
        // References can precede their targets, and bodies their notes.
        this.all = items
            .map((item): (() => string | undefined) | string | undefined => {
                if (!item || item.type === NOTE) {
                    return item ? this.#countNote(item.attrs) : "";
                }
                if (item.type === REFERENCE) {
                    const place = body === undefined ? context : undefined;
                    return () => this.reference(item.attrs, place);
                }
                const clause = clauseOf(item);
                const note = (body = noteOf(item));
                context = clause ? this.#countClause(clause, string(item.attrs[ID])) : context;
                if (note !== undefined && !bodies.has(note)) {
                    bodies.add(note);
                    return () => this.#notes.get(note);
                }
                return !clause || clause.hidden
                    ? ""
                    : formatOf(clause).style === "bullet"
                      ? "•"
                      : part(context!, clause.level ?? 0);
            })
            .map((label) => (typeof label === "function" ? label() : label));
    }

    /** Returns the label of a reference with some attributes, or undefined if it is dangling. */
    reference(attrs: Attrs, context?: Counted): string | undefined {
        const target = this.#clauses.get(attrs.target);
        return string(attrs.target) === undefined
            ? string(attrs.label)
            : attrs.form === "note"
              ? this.#notes.get(attrs.target)
              : target && referenceTo(target, attrs, context);
    }

    #countClause(clause: Clause, id: string | undefined): Counted {
        const { list, instance = "", level = 0 } = clause;
        const { counters, skipped } =
            this.#lists.get(list) ?? this.#lists.set(list, { counters: [], skipped: [] }).get(list)!;
        const { start = 1, restart } = formatOf(clause);
        // The first clause of an instance and level uses up the restart, also if its own format has none.
        const place = JSON.stringify([list, instance, level]);
        counters[level] =
            counters[level] === undefined || (restart && !this.#restarted.has(place)) ? start : counters[level] + 1;
        this.#restarted.add(place);
        skipped[level] = false;
        for (let other = 0; other < LEVELS; other++) {
            const format = formatOf(clause, other);
            if (other < level && counters[other] === undefined) {
                counters[other] = format.start ?? 1;
                skipped[other] = true;
            } else if (other > level && level < (format.restartAfter ?? other)) {
                counters[other] = undefined;
            }
        }
        const counted = { clause, counters: counters.slice(0, level + 1) as number[], skipped: [...skipped] };
        if (id !== undefined && !this.#clauses.has(id)) {
            this.#clauses.set(id, counted);
        }
        return counted;
    }

    #countNote({ id, endnote, style, start, custom }: Attrs): string | undefined {
        if (typeof id === "string" && !this.#notes.has(id)) {
            const [kind, usual] =
                endnote === true ? (["endnote", "lowerRoman"] as const) : (["footnote", "decimal"] as const);
            this.#notes.set(
                id,
                custom === true
                    ? ""
                    : numeral(
                          (this.#lastNumbers[kind] = integer(MAX_START)(start) ?? this.#lastNumbers[kind] + 1),
                          string(style) ?? usual,
                      ).slice(0, MAX_TEXT),
            );
        }
        return this.#notes.get(id);
    }
}
