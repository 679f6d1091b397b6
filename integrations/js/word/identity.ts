// Keeps the ids of blocks and notes unique, and notes with their bodies, whichever command has changed the document.

import type { Node } from "prosemirror-model";
import { Plugin, type EditorState, type Transaction } from "prosemirror-state";
import { Mapping, ReplaceAroundStep, ReplaceStep } from "prosemirror-transform";
import { randomId } from "../internal/hash.js";
import { isRemote } from "../prosemirror/index.js";
import { insertBody } from "./commands.js";
import { clauseOf, ID, NOTE, NOTE_ID, noteOf, NUMBER, sibling } from "./format.js";
import { entriesOf, type Entry } from "./outline.js";

function changesStructure({ steps, docs }: Transaction): boolean {
    const isStructure = (node: Node) => node.isBlock || node.type.name === NOTE;
    return steps.some(
        (step, i) =>
            step instanceof ReplaceAroundStep ||
            (step instanceof ReplaceStep &&
                [step.slice, docs[i]!.slice(step.from, step.to)].some(({ content }) =>
                    content.content.some(isStructure),
                )),
    );
}

/** One change of the user. What it has added gives way to what has been there before. */
class Repair {
    readonly tr: Transaction;
    readonly #before: readonly Entry[];
    readonly #after: readonly Entry[];
    /* The old entry for each new one that was there before. */
    readonly #origins = new Map<Entry, Entry>();

    constructor(before: EditorState, after: EditorState, mapping: Mapping) {
        this.tr = after.tr;
        this.#before = entriesOf(before);
        this.#after = entriesOf(after);
        const byPosition = new Map(this.#after.map((entry) => [entry.position, entry]));
        for (const old of this.#before) {
            const { node, position } = old;
            // A block is where its first character is. So Enter at its start adds the upper block.
            const inside = node.isTextblock ? 1 : 0;
            const first = mapping.mapResult(position + inside, 1);
            const moved =
                first.deleted || (node.isTextblock && node.content.size === 0)
                    ? undefined
                    : byPosition.get(first.pos - inside);
            const stayed = node.isTextblock ? byPosition.get(mapping.map(position + 1, -1) - 1) : undefined;
            if (moved?.node.isTextblock === node.isTextblock) {
                this.#origins.set(moved, old);
            } else if (
                stayed &&
                stayed.attrs[ID] === old.attrs[ID] &&
                noteOf(stayed) === noteOf(old) &&
                !this.#origins.has(stayed)
            ) {
                this.#origins.set(stayed, old);
            }
        }
    }

    #set({ position, attrs }: Entry, name: string, value: unknown): void {
        if (name in attrs && attrs[name] !== value) {
            this.tr.setNodeAttribute(position, name, value);
        }
    }

    #added(): Entry[] {
        return this.#after.filter((entry) => !this.#origins.has(entry));
    }

    /* Returns the old entries that remain and are not struck, with what they have become. */
    #kept(): [Entry, Entry][] {
        return [...this.#origins].filter(([, { struck }]) => !struck);
    }

    identifyBlocks(): void {
        for (const [entry, old] of this.#origins) {
            // Commands that change the type of a block reset its attributes.
            if (
                (old.attrs[ID] ?? noteOf(old)) !== undefined &&
                (entry.attrs[ID] !== old.attrs[ID] || noteOf(entry) !== noteOf(old))
            ) {
                [ID, NUMBER, NOTE_ID].forEach((name) => this.#set(entry, name, old.attrs[name] ?? null));
            }
        }
        const taken = new Set<unknown>(this.#kept().map(([, old]) => old.attrs[ID])).add(null);
        for (const entry of this.#added().filter(({ attrs }) => ID in attrs)) {
            const clause = clauseOf(entry);
            if (taken.has(entry.attrs[ID])) {
                this.#set(entry, ID, clause ? randomId() : null);
                this.#set(entry, NUMBER, clause?.hidden ? sibling(clause) : entry.attrs[NUMBER]);
            }
            taken.add(entry.attrs[ID]);
        }
    }

    /** Lets pasted blocks belong to the note or the main text around them, unless they have come with their own note. */
    adoptBlocks(): void {
        const pasted = new Set<unknown>(
            this.#added()
                .filter(({ type }) => type === NOTE)
                .map(({ attrs }) => attrs.id),
        );
        let around: string | undefined;
        for (const entry of this.#after.filter(({ node }) => node.isBlock)) {
            const old = this.#origins.get(entry);
            around = old ? noteOf(old) : around;
            if (!old && !pasted.has(noteOf(entry))) {
                this.#set(entry, NOTE_ID, around ?? null);
            }
        }
    }

    /** @param deletes whether a note that is gone takes its body along */
    completeNotes(deletes: boolean): void {
        const { tr } = this;
        const kept = this.#kept().map(([entry]) => entry);
        const added = this.#added();
        const taken = new Set<unknown>(kept.filter(({ type }) => type === NOTE).map(({ attrs }) => attrs.id));
        const missing = new Map<string, Node[]>();
        for (const note of added.filter(({ type }) => type === NOTE)) {
            const bodyIn = (entries: readonly Entry[]) => entries.filter((entry) => noteOf(entry) === note.attrs.id);
            const id = taken.has(note.attrs.id) || typeof note.attrs.id !== "string" ? randomId() : note.attrs.id;
            taken.add(id);
            this.#set(note, "id", id);
            bodyIn(added).forEach((block) => this.#set(block, NOTE_ID, id));
            if (bodyIn(added).length === 0 && (id !== note.attrs.id || bodyIn(kept).length === 0)) {
                missing.set(
                    id,
                    bodyIn(kept).map(({ node }) => node),
                );
            }
        }
        const gone = new Set<unknown>(
            this.#before
                .filter(({ type, attrs, struck }) => deletes && type === NOTE && !struck && !taken.has(attrs.id))
                .map(({ attrs }) => attrs.id),
        );
        for (const { node, position } of kept
            .filter((entry) => gone.has(noteOf(entry)))
            .sort((one, other) => other.position - one.position)) {
            tr.deleteRange(position, position + node.nodeSize);
        }
        missing.forEach((blocks, id) => insertBody(tr, id, blocks));
    }
}

export const uniqueIds = (): Plugin =>
    new Plugin({
        appendTransaction(transactions, before, after) {
            if (transactions.some(isRemote) || !transactions.some(changesStructure)) {
                return undefined;
            }
            const events = transactions.map((tr) => tr.getMeta("uiEvent") as unknown);
            const repair = new Repair(before, after, new Mapping(transactions.flatMap(({ mapping }) => mapping.maps)));
            repair.identifyBlocks();
            if (events.includes("paste") || events.includes("drop")) {
                repair.adoptBlocks();
            }
            // The body of a cut note waits for the paste.
            repair.completeNotes(!events.includes("cut"));
            return repair.tr.docChanged ? repair.tr.setStoredMarks(after.storedMarks) : undefined;
        },
    });
