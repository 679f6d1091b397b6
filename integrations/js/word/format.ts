// The stored names and values of clauses, references and notes. docs/specifications/numbering.md describes them.

import type { Attrs } from "prosemirror-model";

export const NUMBER = "thalwegNumber";
export const ID = "thalwegId";
export const NOTE_ID = "thalwegNoteId";
export const REFERENCE = "thalwegReference";
export const NOTE = "thalwegNote";

export const LEVELS = 9;
export const MAX_START = 1_000_000;
/** The length of the text of a format, and of a label. */
export const MAX_TEXT = 100;

export interface Format {
    readonly text?: string;
    readonly style?: string;
    readonly start?: number;
    readonly restart?: true;
    readonly restartAfter?: number;
    readonly legal?: true;
    readonly tight?: true;
    readonly indent?: number;
}

export interface Clause {
    readonly list: string;
    readonly instance?: string;
    readonly level?: number;
    readonly formats: readonly Format[];
    readonly hidden?: true;
}

/** Returns a value if it is valid. Other clients and the clipboard can supply any JSON. */
export type Reader<T> = (value: unknown) => T | undefined;

export const string: Reader<string> = (value) => (typeof value === "string" ? value : undefined);
export const flag: Reader<true> = (value) => value === true || undefined;
export const integer =
    (max: number): Reader<number> =>
    (value) =>
        Number.isInteger(value) && Number(value) >= 0 && Number(value) <= max ? Number(value) : undefined;

function members<T>(value: unknown, readers: { readonly [Name in keyof T]-?: Reader<T[Name]> }): Partial<T> {
    const entries = Object.entries<Reader<unknown>>(readers).map(([name, read]) => [
        name,
        read((Object(value) as Attrs)[name]),
    ]);
    return Object.fromEntries(entries.filter(([, member]) => member !== undefined)) as Partial<T>;
}

const readFormat = (value: unknown) =>
    members<Format>(value, {
        text: (text) => string(text)?.slice(0, MAX_TEXT),
        style: string,
        start: integer(MAX_START),
        restart: flag,
        restartAfter: integer(LEVELS - 1),
        legal: flag,
        tight: flag,
        indent: integer(20),
    });

const clauses = new WeakMap<object, Clause | undefined>();

/** Returns the valid members of the attribute `thalwegNumber`, or undefined if it makes no clause. */
export const readClause: Reader<Clause> = (value) => {
    if (typeof value !== "object" || value === null) {
        return undefined;
    }
    if (!clauses.has(value)) {
        const clause = members<Clause>(value, {
            list: string,
            instance: string,
            level: integer(LEVELS - 1),
            hidden: flag,
            formats: (formats) => (Array.isArray(formats) ? formats.slice(0, LEVELS).map(readFormat) : undefined),
        });
        clauses.set(value, clause.list !== undefined && clause.formats ? (clause as Clause) : undefined);
    }
    return clauses.get(value);
};

export const clauseOf = ({ attrs }: { readonly attrs: Attrs }): Clause | undefined => readClause(attrs[NUMBER]);

/** Returns the id of the note to whose body a block belongs. */
export const noteOf = ({ attrs }: { readonly attrs: Attrs }): string | undefined => string(attrs[NOTE_ID]);

/** Returns the format of a level, by default of the clause's own. */
export const formatOf = (clause: Clause, level = clause.level ?? 0): Format => clause.formats[level] ?? {};

/** Returns the attribute for a further clause of the same list. */
export const sibling = ({ hidden: _hidden, ...clause }: Clause): Clause => clause;
