// The blocks, references and notes of an editor, with their suggestions and labels.

import type { Attrs, Node } from "prosemirror-model";
import type { EditorState } from "prosemirror-state";
import { attrsOf, MARKER } from "../internal/blocks.js";
import { key } from "../prosemirror/connection.js";
import { toTextPosition, type CollaborationOptions } from "../prosemirror/index.js";
import { isStruck, markOfKind } from "../suggestions/inherited.js";
import type { Runs } from "../suggestions/runs.js";
import { runsOf } from "../suggestions/shared.js";
import { baseAttributes } from "../suggestions/tags.js";
import type { Attributes } from "../thalweg-local.js";
import { NOTE, REFERENCE } from "./format.js";
import { Labels, type Item } from "./labels.js";

export interface Entry extends Item {
    readonly node: Node;
    readonly position: number;
    /** The stored attributes, if it is part of a suggestion. */
    readonly tagged: Attributes | undefined;
    readonly struck: boolean;
}

export const isEmbed = ({ type }: Node): boolean => type.name === REFERENCE || type.name === NOTE;

export const optionsOf = (state: EditorState): CollaborationOptions | undefined =>
    key.get(state)?.spec.thalwegOptions as CollaborationOptions | undefined;

/** Returns the suggestions that an editor shows. */
export const runsIn = (state: EditorState): Runs | undefined => runsOf.get(optionsOf(state)?.suggestions ?? {});

/** Returns them in the order of the document. Those of a state without the present text have no suggestions. */
export function entriesOf(state: EditorState): Entry[] {
    const runs = toTextPosition(state, 0) === undefined ? undefined : runsIn(state);
    const markers = new Map<number | undefined, Attributes | undefined>();
    for (const { from, span } of runs?.within(0, runs.text.length) ?? []) {
        for (const { index } of span?.insert.matchAll(new RegExp(MARKER, "g")) ?? []) {
            markers.set(from + index, span!.attributes);
        }
    }
    const entries: Entry[] = [];
    state.doc.descendants((node, position) => {
        if (node.isTextblock || (node.isBlock && node.isLeaf) || isEmbed(node)) {
            const tagged = markers.size > 0 ? markers.get(toTextPosition(state, position)) : undefined;
            entries.push({ type: node.type.name, attrs: node.attrs, node, position, tagged, struck: isStruck(tagged) });
        }
    });
    return entries;
}

function inBase(entry: Entry): Item | undefined {
    const { type, tagged } = entry;
    return !tagged
        ? entry
        : markOfKind(tagged, "insertion")
          ? undefined
          : { type, attrs: attrsOf(baseAttributes(tagged)) };
}

/** What is struck has its label of the base, and all else that of the text with all suggestions accepted. */
export class Outline {
    readonly entries: readonly Entry[];
    readonly accepted: Labels;
    readonly #base: Labels;
    /* The attributes of a node stay the same object while its content changes, and in copies. */
    readonly #indexes = new Map<Attrs, number>();

    constructor(state: EditorState) {
        const entries = (this.entries = entriesOf(state));
        this.accepted = new Labels(entries.map((entry) => (entry.struck ? undefined : entry)));
        this.#base = entries.some(({ struck }) => struck) ? new Labels(entries.map(inBase)) : this.accepted;
        entries.forEach(({ attrs }, i) => this.#indexes.set(attrs, i));
    }

    /** Returns the label of an entry, or undefined if that is dangling. */
    at(index: number): string | undefined {
        return (this.entries[index]?.struck ? this.#base : this.accepted).all[index];
    }

    indexOf({ attrs }: Node): number | undefined {
        return this.#indexes.get(attrs);
    }

    /** Returns the label of a reference or a note apart from its place, or undefined if that is dangling. */
    describe({ type, attrs }: Item, struck: boolean): string | undefined {
        return (struck ? this.#base : this.accepted).reference(
            type === NOTE ? { target: attrs.id as unknown, form: "note" } : attrs,
        );
    }
}
