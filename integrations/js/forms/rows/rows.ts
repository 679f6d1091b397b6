// Repeats a template for the elements of an array node.

import { recordIds } from "../../internal/hooks.js";
import { acceptClick } from "../../internal/clicks.js";
import { invalidArgument } from "../../internal/errors.js";
import { activeElement, refocus } from "../../internal/focus.js";
import { addLook } from "../../internal/look.js";
import { inOrder } from "../../internal/order.js";
import type { Kept } from "../../stores/kept.js";
import type { Unsubscribe } from "../../stores/store.js";
import { watch } from "../../stores/values.js";
import type { TreeArrayNode, TreeNode } from "../../thalweg-tree.js";
import { warnOfReferences } from "../browser/labels.js";
import { markAdded, separateRadios, setEnabled } from "../browser/marks.js";
import type { Form } from "../form.js";
import { REMOVE_FOR_GOOD } from "../model/problems.js";
import { identifierOf, isNode, rowContent, rowSlot } from "../model/sources.js";
import { CONFIRMATION, isConfirmed } from "../saving/buttons.js";
import type { Group } from "../saving/group.js";
import { AddedRow, RejectedRow } from "./added-row.js";
import { NewRow } from "./new-row.js";
import { Removals } from "./removals.js";

type ArrayNode = TreeNode &
    readonly unknown[] &
    Pick<TreeArrayNode, "removeAt" | "moveToIndex"> & { insertAt(index: number, content: unknown): void };

const REMOVING_LOOK = `
[data-thalweg-removing] { opacity: 0.6; }
[data-thalweg-removing], [data-thalweg-removing] :is(input, textarea, select) { text-decoration: line-through; }`;

const focusRow = (row: Form | undefined) =>
    row?.root.querySelector<HTMLElement>(":is(input, textarea, select):enabled")?.focus();

/** An element with `data-rows` and a `template`. Each row is a form. */
export class Rows {
    readonly name: string;
    readonly #rows = new Map<unknown, Form>();
    /* The buttons of each row, and under the form of the list those that add rows. */
    readonly #buttons = new Map<Form, Element[]>();
    readonly #closed = new AbortController();
    readonly #template: HTMLTemplateElement;
    /* The rows that came with the page, until the first refresh. */
    readonly #rendered: HTMLElement[];
    readonly #removals: Removals;
    #newRow: NewRow | undefined;
    #array: ArrayNode | undefined;
    #unwatch: Unsubscribe | undefined;

    constructor(
        readonly form: Form,
        private readonly element: HTMLElement,
    ) {
        this.name = element.getAttribute("data-rows")!;
        this.#removals = new Removals(form.container, (index, create) =>
            this.#edit(() => focusRow(this.#insert(create(), index)?.form)),
        );
        const type = form.source.slot(this.name)?.type;
        if (type !== "array" && !Array.isArray(form.source.slot(this.name)?.get())) {
            console.warn(`Thalweg shows no rows for "${this.name}", because the node has no array with this name.`);
        }
        this.#template = element.querySelector(":scope > template")!;
        // Vue and React put the content of a template into the element itself, where its controls would count for the form.
        this.#template.content.append(...this.#template.children);
        if (!this.#template.content.firstElementChild) {
            throw invalidArgument(`the template of the rows "${this.name}" must have an element`);
        }
        this.#rendered = [...element.querySelectorAll<HTMLElement>(":scope > [data-thalweg-row]")];
        this.#closed.signal.addEventListener(
            "abort",
            form.source.watch(this.name, () => this.refresh()),
        );
        form.root.addEventListener("click", (event) => this.#click(event), this.#closed);
        form.page.lists.bound.add(this);
    }

    forms(): Form[] {
        return [...this.#rows.values()];
    }

    findButtons(): void {
        this.#buttons.set(
            this.form,
            this.form.own("[data-add]").filter((button) => button.getAttribute("data-add") === this.name),
        );
    }

    findNewRow(): void {
        const element = this.form
            .own<HTMLElement>("[data-new-row]")
            .find(({ dataset }) => dataset.newRow === this.name);
        if (element !== this.#newRow?.element) {
            this.#newRow?.close();
            this.#newRow = element && new NewRow(this.form, this.name, element, () => this.#edit(() => this.#add()));
        }
        this.#newRow?.scan();
    }

    get newRow(): NewRow | undefined {
        return this.#newRow;
    }

    /** The element at which the user adds rows. */
    get addingControl(): Element {
        return this.#newRow?.firstControl ?? this.#buttons.get(this.form)?.[0] ?? this.element;
    }

    /** Returns whether each row has an element with an id. */
    repeats(id: string): boolean {
        return this.#template.content.getElementById(id) !== null;
    }

    /** The names of the controls in a row. */
    get names(): string[] {
        return Array.from(this.#template.content.querySelectorAll("[name]"), (each) => each.getAttribute("name")!);
    }

    findRowButtons(row: Form): void {
        this.#buttons.set(row, row.own("[data-remove], [data-move]"));
    }

    refreshButtons(form: Form): void {
        this.#buttons.get(form)?.forEach((button) => {
            // Cancel could not take these back.
            const group = button.hasAttribute("data-remove")
                ? undefined
                : form === this.form
                  ? form.page.groups.of(button)
                  : this.#group();
            group?.warn(`a button that adds or moves a row of "${this.name}" is disabled`);
            setEnabled(button, this.form.allows(this.name) && !group);
        });
    }

    #group(): Group | undefined {
        return this.form.page.groups.of(this.element);
    }

    rootOf(node: unknown): HTMLElement | undefined {
        return this.#rows.get(node)?.root;
    }

    /** Shows whether the next Save removes a row. It stays visible, because other users may still change it. */
    showRemoving(node: unknown): void {
        const row = this.#rows.get(node);
        const removing = this.#group()?.isRemoving(node) === true;
        if (row) {
            addLook(row.root, REMOVING_LOOK);
            row.root.toggleAttribute("data-thalweg-removing", removing);
            row.own("[data-remove]").forEach((button) => button.setAttribute("aria-pressed", String(removing)));
        }
    }

    /** Returns the mark of a row as a value that outlasts the page. It applies only while the row has the same values. */
    markOf(node: unknown): Kept {
        const { source } = this.#rows.get(node)!;
        const key = [source.structure, ...source.path(true), ""].join("/");
        return {
            name: this.name,
            text: "",
            key,
            context: JSON.stringify(Object.values(node as object).filter((each) => !isNode(each))),
        };
    }

    restoreRemovals(): void {
        const group = this.#group();
        if (group && !group.isHidden) {
            this.#rows.forEach(
                (_, node) => this.form.page.unsaved.takeBlank(this.markOf(node)) && group.setRemoving(node, this, true),
            );
        }
    }

    #isIrreversible(): boolean {
        const { source, options } = this.form;
        return (
            options.irreversible?.includes(
                source
                    .storedPath(this.name)
                    .filter((key) => typeof key === "string")
                    .join("."),
            ) === true
        );
    }

    /** Adds a rejected row again, with the values that the user has given it since. Returns whether that has succeeded. */
    addAgain(rejected: RejectedRow, index = rejected.index): boolean {
        const { latest } = this.form.page.lists;
        return this.#edit(() => {
            const added = this.#insert(rejected.copy(), index)!;
            added.entered = rejected.entered;
            if (latest && latest.scope === rejected.form && !activeElement()) {
                added.form.focus(latest.name);
            }
        });
    }

    /** Removes a row, and offers Undo unless the user has answered a question. */
    removeNode(
        node: unknown,
        button = this.#buttons.get(this.#rows.get(node)!)?.find((each) => each.hasAttribute("data-remove")),
    ): void {
        const array = this.#array!;
        this.#rows.get(node)!.discard();
        this.form.page.pending.set(node, undefined);
        if (button?.hasAttribute(CONFIRMATION) || this.#isIrreversible()) {
            array.removeAt(array.indexOf(node));
        } else {
            this.#removals.remove(array, array.indexOf(node));
        }
    }

    /** Follows the array that the field has now. */
    refresh(): void {
        const value = this.form.source.slot(this.name)?.get();
        const array = isNode(value) && Array.isArray(value) ? (value as unknown as ArrayNode) : undefined;
        if (array !== this.#array || this.#rendered.length > 0) {
            this.#unwatch?.();
            this.#array = array;
            this.#unwatch = array && watch(array, () => this.#arrange(), "nodeChanged");
            this.#arrange();
        }
        this.refreshButtons(this.form);
        const group = this.form.page.groups.of(this.#newRow?.element);
        group?.warn(`the new row of "${this.name}" is disabled`);
        this.#newRow?.setEnabled(this.form.allows(this.name) && !group);
    }

    /* Binds the rendered rows where they are, because the user may be typing in one. */
    #adopt(nodes: readonly unknown[]): void {
        const unbound = new Map(nodes.filter(isNode).map((node) => [identifierOf(node), node]));
        for (const root of this.#rendered.splice(0)) {
            const node = unbound.get(root.dataset.thalwegRow);
            if (unbound.delete(root.dataset.thalwegRow)) {
                this.#bind(node, markAdded(root));
                if (root.hasAttribute("data-thalweg-removing")) {
                    this.showRemoving(node);
                }
            } else {
                this.form.giveBackEarly(root);
                root.remove();
            }
        }
    }

    #arrange(): void {
        const nodes = Array.from(this.#array ?? []).filter((node) => isNode(node) && !Array.isArray(node));
        if (this.#rendered.length > 0) {
            this.#adopt(nodes);
        }
        const present = new Set(nodes);
        this.#rows.forEach((row, node) => present.has(node) || this.#remove(node, row));
        const active = activeElement(this.element.ownerDocument);
        const roots = nodes.flatMap((node) => this.#rows.get(node)?.root ?? []);
        const staying = inOrder(
            roots,
            this.element,
            roots.find((root) => root.matches(":focus-within")),
        );
        let next: Element | null = null;
        for (const node of nodes.toReversed()) {
            const root = this.#rows.get(node)?.root ?? this.#create(node);
            if (!staying.has(root)) {
                this.element.insertBefore(root, next);
            }
            if (!this.#rows.has(node)) {
                this.#bind(node, root);
                this.#removals.arrived(node);
            }
            next = root;
        }
        // A moved control loses the focus, but keeps its selection.
        refocus(active);
    }

    #bind(node: unknown, root: HTMLElement): void {
        this.#rows.set(node, this.form.row(root, node as TreeNode, this));
        if (this.#template.content.querySelector("[id]")) {
            warnOfReferences(root);
        }
    }

    #create(node: unknown): HTMLElement {
        const root = this.element.ownerDocument.importNode(
            this.#template.content.firstElementChild!,
            true,
        ) as HTMLElement;
        separateRadios(root);
        // A copy of the row can then be bound, like a rendered one.
        root.dataset.thalwegRow = (isNode(node) && identifierOf(node)) || "";
        return markAdded(root);
    }

    #remove(node: unknown, row: Form): void {
        this.#rows.delete(node);
        this.#group()?.setRemoving(node, this, false);
        this.#buttons.delete(row);
        row.close();
        row.root.remove();
    }

    #click(event: MouseEvent): void {
        const button = (event.target as Element).closest("[data-add], [data-remove], [data-move]");
        const owner = button && [...this.#buttons].find(([, buttons]) => buttons.includes(button))?.[0];
        if (!owner) {
            return;
        }
        event.preventDefault();
        const repeatable =
            owner === this.form
                ? !this.#newRow && this.form.options.newRow !== undefined
                : !button.hasAttribute("data-remove");
        const group = button.hasAttribute("data-remove") ? this.#group() : undefined;
        const node = owner.source.value;
        const question = button.hasAttribute("data-remove") && this.#isIrreversible() ? REMOVE_FOR_GOOD : undefined;
        if (group) {
            if (acceptClick(event, button) && (group.isRemoving(node) || isConfirmed(button, owner, question))) {
                group.setRemoving(node, this, !group.isRemoving(node));
            }
        } else if (acceptClick(event, button, repeatable) && isConfirmed(button, owner, question)) {
            this.#edit(() => (owner === this.form ? this.#add() : this.#change(owner, button)));
        }
    }

    #edit(edit: () => void): boolean {
        const problem = this.form.attempt(this.name, edit);
        if (problem) {
            this.form.page.report(problem);
        } else {
            this.form.page.wrote(undefined);
        }
        return !problem;
    }

    #add(): void {
        const content = this.form.options.newRow?.(this.name);
        if (this.#newRow) {
            this.#newRow.add(content, (entered) => this.#insert(entered));
            return;
        }
        focusRow(this.#insert(content === undefined ? this.#emptyRow() : content)?.form);
    }

    #emptyRow(): unknown {
        const list = this.form.source.slot(this.name);
        if (this.form.options.newRow || list?.elementSchema?.kind !== "object") {
            throw new TypeError(`the option newRow must return the content of a row of "${this.name}"`);
        }
        return rowContent(list, (name) => {
            const slot = rowSlot(list, name, undefined);
            if (slot && !slot.empty && !slot.fixed && !["boolean", "array", "map"].includes(slot.type!)) {
                throw new TypeError(
                    `its rows require the field "${name}", ` +
                        "so data-add needs controls in an element with data-new-row, or the option newRow",
                );
            }
            return undefined;
        });
    }

    #insert(content: unknown, position = Infinity): AddedRow | undefined {
        const index = Math.min(position, this.#array?.length ?? 0);
        const ids = recordIds(this.form.container);
        if (this.#array) {
            this.#array.insertAt(index, content);
        } else {
            this.form.container.edit(() => this.form.source.slot(this.name)?.set([content]));
        }
        const row = this.#rows.get(this.#array?.[index]);
        const added = row && new AddedRow(this, row, index, ids());
        this.form.page.pending.set(row?.source.value, added);
        return added;
    }

    #change(row: Form, button: Element): void {
        const array = this.#array!;
        const index = array.indexOf(row.source.value);
        const target = index + Number(button.getAttribute("data-move"));
        if (button.hasAttribute("data-remove")) {
            this.removeNode(row.source.value, button);
            // The button with the focus is gone.
            (this.#buttons.get(this.form)?.[0] as HTMLElement | undefined)?.focus();
        } else if (target >= 0 && target < array.length) {
            array.moveToIndex(target > index ? target + 1 : target, index);
        }
    }

    close(): void {
        const { invalidRow } = this.form.page;
        invalidRow.waiting.forEach(
            (work) => work instanceof RejectedRow && work.list === this && invalidRow.end(work, "return"),
        );
        this.form.page.lists.bound.delete(this);
        this.#closed.abort();
        this.#removals.clear();
        this.#newRow?.close();
        this.#unwatch?.();
        this.#rows.forEach((row, node) => this.#remove(node, row));
        this.#buttons.get(this.form)?.forEach((button) => setEnabled(button, true));
    }
}
