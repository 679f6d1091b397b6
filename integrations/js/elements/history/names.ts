// Names the fields and values of changes as the user knows them from the page.

import { getOrAdd } from "../../internal/maps.js";
import { labelOf, originOf } from "../../internal/origin.js";
import type { Container, StoredChange } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { bodyOf, inWords, isUuid, memberOf, titleOf } from "../values.js";
import { isElement, isIndex } from "./changes.js";
import { labelled, type Labelled } from "./labels.js";

const MAX_QUOTE_LENGTH = 120;

/* Returns the keys after the last index, which are the name of a control in its row. */
const nameOf = (path: readonly string[]) =>
    path
        .slice(path.findLastIndex(isIndex) + 1)
        .filter((key) => !isUuid(key))
        .join(".");

/* Adds the objects that the arrays in a value have, by each string that may be their identifier. */
function collectRows(value: unknown, isRow: boolean, found: Map<unknown, object>): void {
    for (const [key, member] of Object.entries(typeof value === "object" ? (value ?? {}) : {})) {
        // Another row can refer to the identifier.
        if (
            isRow &&
            typeof member === "string" &&
            (key === "id" || (!("id" in (value as object)) && !found.has(member)))
        ) {
            found.set(member, value as object);
        }
        collectRows(member, Array.isArray(value), found);
    }
}

/* The rows that the history has shown to be removed, by each string that may be their identifier. */
const removedRows = new WeakMap<Container, Map<unknown, object>>();

/** It caches what it reads from the document and the page, so use it for one update only. */
export class Names {
    readonly #rows = new Map<string, Map<unknown, object>>();
    readonly #labelled = new Map<string, Labelled>();
    readonly #added = new Set<unknown>();
    readonly #removed: Map<unknown, object>;

    /**
     * @param page has the forms of the document
     * @param version differs from that of earlier instances if the page may have further labels
     */
    constructor(
        private readonly container: Container,
        readonly texts: Messages,
        private readonly language: string,
        private readonly page: ParentNode,
        readonly version: number,
    ) {
        this.#removed = getOrAdd(removedRows, container, () => new Map());
    }

    /** Returns some words in quotation marks, or the empty string if there are none. */
    quote(text = "", limit = MAX_QUOTE_LENGTH): string {
        const words = text
            .replaceAll(/\ufffc[^\ufffc]*\ufffc/g, ` [${this.texts.valueImage}] `)
            .replaceAll(/\s+/g, " ")
            .trim();
        return (
            words &&
            this.texts.valueQuoted(
                words.length > limit ? `${words.slice(0, limit).replace(/\p{Surrogate}/u, "")}…` : words,
            )
        );
    }

    /** Returns the present body of the comment that a change has added, or undefined if that was deleted. */
    comment({ part, path }: StoredChange): string | undefined {
        return bodyOf(
            (memberOf(this.container.initialObjects, part) as { get?(key?: string): unknown } | undefined)?.get?.(
                path[0],
            ),
        );
    }

    /** Lets it name the rows that some changes would add, which the document lacks. */
    addRows(changes: readonly StoredChange[]): void {
        for (const { part, after, identifiers } of changes.filter(
            (change) => change.kind === "insert" && isElement(change),
        )) {
            collectRows(after, true, this.#rowsOf(part));
            this.#added.add(identifiers?.at(-1) ?? null);
        }
    }

    /** Lets all instances name the rows that some changes have removed. */
    addRemovedRows(changes: readonly StoredChange[]): void {
        changes.forEach(
            (change) => change.kind === "remove" && collectRows(change.before, isElement(change), this.#removed),
        );
    }

    /**
     * Names a field such as `form.lines.2.price` in all rows of its list.
     *
     * @param changes tell its part if it does not begin with one, as in the rejection of a link
     */
    named(field: string, changes: readonly StoredChange[] = []): string {
        const [part, ...path] = field.replaceAll("*", "0").split(".") as [string];
        const owner = changes.find((change) => change.path[0] === part)?.part;
        return !owner && Object.hasOwn(this.container.initialObjects, part)
            ? this.column(part, path)
            : this.column(owner ?? changes[0]?.part ?? "", [part, ...path]);
    }

    /** Names the place with a path, which is that of the change or of its list. */
    field({ part, path: whole, identifiers = [] }: StoredChange, path = whole): string {
        const index = path.findLastIndex(isIndex);
        const name = nameOf(path);
        const label = this.label(part, path);
        if (index < 0) {
            // The keys of a map can be the identifiers of another part's rows.
            const id = path.find(isUuid);
            const owner =
                id &&
                this.quote(
                    titleOf(
                        Object.keys(this.container.initialObjects)
                            .map((each) => this.#rowsOf(each).get(id))
                            .find(Boolean),
                    ),
                );
            return owner ? this.texts.valueField(label, owner) : label;
        }
        const number = Number(path[index]) + 1;
        if (!name && isIndex(path[index - 1])) {
            return this.texts.valueField(this.texts.valueCell(Number(path[index - 1]) + 1, number), label);
        }
        const key = path[index + 1] ?? "";
        // The last identifier of a list's change can be that of its element. Any other change is in that row, also if it is gone.
        const node = identifiers
            .slice(path === whole ? -1 : 0)
            .map((id) => this.#rowsOf(part).get(id) ?? this.#removed.get(id))
            .findLast((row) => row && (path === whole || key in row));
        const title = titleOf(node);
        if (title !== undefined && title === memberOf(node, key)) {
            // The values of the change name the row.
            return label;
        }
        if (!title && this.#added.has(identifiers.at(-1))) {
            // A link may give that row another position.
            return this.column(part, path);
        }
        const row = this.quote(title) || `${this.label(part, path.slice(0, index))} ${number}`;
        return name ? this.texts.valueField(label, row) : row;
    }

    /** Names a field in all rows of its list. */
    column(part: string, path: readonly string[]): string {
        const index = path.findLastIndex(isIndex);
        const list = index < 0 ? "" : this.label(part, path.slice(0, index));
        return !list ? this.label(part, path) : nameOf(path) ? `${this.label(part, path)} (${list})` : list;
    }

    /** Whether the value of a field must not be shown. */
    isSecret(part: string, path: readonly string[]): boolean {
        return originOf(this.#find(part, path).controls).secret === true;
    }

    /** Returns a value in words, or the empty string if it is empty or has none. A string is shortened to `limit` characters. */
    value(value: unknown, part: string, path: readonly string[], limit?: number): string {
        const { controls } = this.#find(part, path);
        if (this.isSecret(part, path)) {
            return "";
        }
        if (Array.isArray(value)) {
            return (
                value
                    .slice(0, 10)
                    .map((each) => this.value(each, part, path))
                    .filter(Boolean)
                    .join(", ") + (value.length > 10 ? ", …" : "")
            );
        }
        if (typeof value === "boolean") {
            return value ? this.texts.valueYes : this.texts.valueNo;
        }
        if (typeof value !== "string" && typeof value !== "number") {
            return this.quote(titleOf(value));
        }
        const text = String(value);
        const choice = controls
            .flatMap((control) =>
                control.matches("[type=radio], [type=checkbox]") ? [control] : [...control.querySelectorAll("option")],
            )
            .find((each) => text !== "" && memberOf(each, "value") === text) as HTMLInputElement | undefined;
        if (choice) {
            return this.quote((choice.labels?.[0] ?? choice).textContent || labelOf(choice) || text);
        }
        if (
            typeof value === "number" ||
            (/^-?\d+(\.\d+)?$/.test(text) &&
                controls.some((control) => control.matches("[inputmode=decimal], [type=number]")))
        ) {
            // As in the controls of forms, digits are not grouped: the number may be a year.
            return text.replace(".", (1.5).toLocaleString(this.language).charAt(1));
        }
        if (/^\d{4}-\d\d-\d\d(T[\d:.+Z-]+)?$/.test(text) && !Number.isNaN(Date.parse(text))) {
            return new Date(text).toLocaleString(this.language, {
                dateStyle: "medium",
                ...(text.includes("T") ? { timeStyle: "short" } : { timeZone: "UTC" }),
            });
        }
        return this.quote(text, limit);
    }

    /** Names a field without its row. */
    label(part: string, path: readonly string[]): string {
        // The row of a list has no label of its own.
        return (
            (nameOf(path) || path.length === 0 ? this.#find(part, path).label : undefined) ??
            inWords(nameOf(path) || part)
        );
    }

    #find(part: string, path: readonly string[]): Labelled {
        const name = path.filter((each) => !isIndex(each)).join(".");
        const key = `${part}/${name}`;
        return getOrAdd(this.#labelled, key, () => labelled(this.container, part, name, this.page));
    }

    /* Returns the objects that the arrays of a tree have now, by each string that may be their identifier. */
    #rowsOf(part: string): Map<unknown, object> {
        let rows = this.#rows.get(part);
        if (!rows) {
            rows = new Map<unknown, object>();
            collectRows(
                (memberOf(this.container.initialObjects, part) as { toJson?(): unknown } | undefined)?.toJson?.(),
                false,
                rows,
            );
            this.#rows.set(part, rows);
        }
        return rows;
    }
}
