// Editors without a DOM, on replicas of both kinds of text whose messages a test delivers.
import assert from "node:assert/strict";
import { EditorState, TextSelection } from "@tiptap/pm/state";
import { cellAround, CellSelection, mergeCells, nextCell, tableEditing } from "@tiptap/pm/tables";
import { SharedString, ThalwegClient } from "thalweg/app";
import { TextDocument } from "thalweg/local";
import * as current from "thalweg/prosemirror";
import { QUIET, schema as standard } from "./documents.mjs";

/** What the binding uses of an EditorView. */
export class Editor {
    dom = new EventTarget();
    hasFocus = () => true;
    dispatch = (tr) => this.updateState(this.state.apply(tr));
    #views = [];

    constructor(options, { schema = standard, plugins = [] } = {}) {
        this.options = options;
        this.text = options.text.collaborative();
        this.updateState(EditorState.create({ schema, plugins: [current.collaboration({ ...QUIET, ...options }), tableEditing(), ...plugins] }));
    }

    updateState(state) {
        const previous = this.state;
        this.state = state;
        if (previous?.plugins === state.plugins) {
            this.#views.forEach((view) => view.update(this, previous));
        } else {
            this.destroy();
            state.plugins.forEach(({ spec }) => spec.view && this.#views.push(spec.view(this)));
        }
    }

    destroy() {
        this.#views.splice(0).forEach((view) => view.destroy());
    }

    get doc() {
        return this.state.doc;
    }

    /** Selects by a piece of text with one | for a caret or two for a range. */
    at(pattern) {
        const [before, selected = "", after] = pattern.split("|");
        let from;
        this.doc.descendants((node, position) => {
            const index = node.isTextblock ? node.textBetween(0, node.content.size, "", "@").indexOf(pattern.replaceAll("|", "")) : -1;
            from ??= index < 0 ? undefined : position + 1 + index + before.length;
        });
        assert.ok(from !== undefined, `${this.doc} lacks ${pattern}`);
        return this.select(from, after === undefined ? from : from + selected.length);
    }

    select(anchor, head = anchor) {
        return this.edit((tr) => tr.setSelection(TextSelection.between(this.doc.resolve(anchor), this.doc.resolve(head))));
    }

    edit(change) {
        const { tr } = this.state;
        change(tr);
        this.dispatch(tr);
        return this;
    }

    type(text) {
        return this.edit((tr) => tr.insertText(text));
    }

    run(command) {
        assert.ok(command(this.state, this.dispatch), "the command does not apply");
        return this;
    }

    /** Checks that the document is valid, and that a new editor would show the same. */
    check() {
        this.doc.check();
        assertDocument(this.doc, current.readDocument(this.text, this.state.schema, { ...this.options, ...QUIET, withSuggestions: true }));
    }
}

/** A command that changes attributes of the innermost node of a type around the selection. */
export const setAttributes = (type, attrs) => ({ selection: { $from }, tr }, dispatch) => {
    let { depth } = $from;
    while (depth > 0 && $from.node(depth).type.name !== type) {
        depth--;
    }
    return depth > 0 && !dispatch(tr.setNodeMarkup($from.before(depth), undefined, { ...$from.node(depth).attrs, ...attrs }));
};

/** A command that changes attributes of a mark in the selection, and removes a mark that has none left. */
export const setMark = (name, attrs) => ({ doc, schema, selection: { from, to }, tr }, dispatch) => {
    const type = schema.marks[name];
    doc.nodesBetween(from, to, (node, position) => {
        const all = { ...type.isInSet(node.marks)?.attrs, ...attrs };
        const range = [Math.max(from, position), Math.min(to, position + node.nodeSize)];
        if (node.isInline && Object.values(all).some(Boolean)) {
            tr.addMark(...range, type.create(all));
        } else if (node.isInline) {
            tr.removeMark(...range, type);
        }
    });
    return !dispatch(tr);
};

/** A command that merges the cell at the selection with the next one, `horiz` or `vert`. */
export const mergeWithNext = (axis) => (state, dispatch) => {
    const first = cellAround(state.selection.$from);
    const second = first && nextCell(first, axis, 1);
    return second && mergeCells(state.apply(state.tr.setSelection(new CellSelection(first, second))), dispatch);
};

/** A command that deletes the block with the caret. */
export const deleteBlock = ({ selection: { $head }, tr }, dispatch) => !dispatch(tr.delete($head.before(), $head.after()));

/** A command that does what Tiptap's `setContent` does. */
export const setContent = (node) => ({ doc, tr }, dispatch) => !dispatch(tr.replaceWith(0, doc.content.size, node.content));

export function assertDocument(actual, expected) {
    if (!actual.eq(expected)) {
        assert.equal(actual.toString(), expected.toString());
        assert.deepEqual(JSON.parse(JSON.stringify(actual)), JSON.parse(JSON.stringify(expected)));
    }
}

/*
 * Each kind returns replicas of a text that `fill` has given its content. `exchange(i, j)` lets two of them send and receive,
 * and `settle` all, in an order.
 */
export const kinds = {
    async TextDocument(names, fill) {
        const texts = names.map((name) => new TextDocument(name));
        const send = (from, to) => to.merge(from.encodeSince(to.versionVector()));
        fill(texts[0]);
        const settle = () => texts.forEach((from) => texts.forEach((to) => from !== to && send(from, to)));
        settle();
        return { options: texts.map((text) => ({ text })), exchange: (i, j) => i !== j && send(texts[i], texts[j]), settle, close() {} };
    },

    async SharedString(names, fill, options) {
        const service = ThalwegClient.inMemory();
        const clients = names.map((name) => service.client(name));
        const containers = [];
        for (const client of clients) {
            containers.push(await client.open("text", { initialObjects: { text: SharedString } }, { ...options, initialize: ({ text }) => fill(text) }));
        }
        await service.settled();
        service.pause();
        async function exchange(...indexes) {
            for (const index of indexes) {
                service.resume(clients[index]);
                await service.settled();
            }
            service.pause();
        }
        return {
            options: containers.map((container) => ({ text: container.initialObjects.text, container })),
            exchange,
            settle: () => exchange(...names.map((name, i) => [name, i]).sort().map(([, i]) => i)),
            close: () => service.close(),
        };
    },
};
