import { all, type Unsubscribe } from "../stores/store.js";
import type { Container } from "../thalweg.js";
import { Buttons } from "./buttons.js";
import { Field } from "./field.js";
import { Note } from "./marks.js";
import type { FormOptions, Problem } from "./options.js";
import { pageOf, type Page } from "./page.js";
import { Rows } from "./rows.js";
import { valueSource, type Source } from "./sources.js";
import type { Control } from "./values.js";

const CONTROLS = ":is(input, textarea, select, output):is([name], [data-name]):not([data-unbound])";
const UNBOUND_TYPES = new Set(["hidden", "submit", "reset", "button", "image", "file", "password"]);
/* The elements whose arrival or removal matters. */
const RELEVANT = `${CONTROLS}, option, [data-rows], [data-add], [data-remove], [data-move], [data-set]`;

const forms = new WeakMap<Element, Form>();

/** Returns the form that an element belongs to. What is inside a list of rows belongs only to the forms of these rows. */
function formOf(element: Element | null, self = true): Form | undefined {
    for (let at = element; at; at = at.parentElement) {
        if (at.hasAttribute("data-rows") && !(self && at === element)) {
            return undefined;
        }
        if (forms.has(at)) {
            return forms.get(at);
        }
    }
    return undefined;
}

/* A subdirectory has no id, and the initial object of a typed view is that view. */
function partOf(container: Container, structure: string): string | undefined {
    return Object.entries(container.initialObjects as Record<string, { id?: string; structure?: { id?: string } }>)
        .find(([, object]) => (object.structure ?? object).id === structure)?.[0];
}

/** The controls inside one element, and the value that they edit. */
export class Form {
    readonly container: Container;
    readonly part: string | undefined;
    readonly page: Page;
    readonly #fields = new Map<string, Field>();
    readonly #rows = new Map<Element, Rows>();
    readonly #unknown = new Set<string>();
    readonly #problem: Note;
    readonly #buttons: Buttons;
    readonly #unsubscribe: Unsubscribe;

    /**
     * @param options its functions are read anew for each call
     * @param list the rows to which this one belongs
     */
    constructor(readonly root: HTMLElement, readonly source: Source, readonly options: Omit<FormOptions, "value">, private readonly list?: Rows) {
        if (forms.has(root)) {
            throw Object.assign(new Error("this element is bound already; end that binding first"), { code: "state" });
        }
        this.container = list?.form.container ?? options.container;
        this.part = list ? list.form.part : options.part ?? partOf(this.container, source.structure);
        this.page = pageOf(this.container);
        this.#problem = new Note("error", [], () => this.noteFor("error", ""), (note) => root.append(note));
        this.#buttons = new Buttons(this);
        forms.set(root, this);
        formOf(root.parentElement, false)?.scan();
        const observer = new MutationObserver((records) => records.some((record) => this.#matters(record)) && this.scan());
        observer.observe(root, { subtree: true, childList: true, attributeFilter: ["name", "data-name", "value"] });
        const closed = new AbortController();
        root.addEventListener("submit", (event) => this.#submit(event), { capture: true, signal: closed.signal });
        root.addEventListener("reset", (event) => {
            // The default values of the controls are not those of the document.
            event.preventDefault();
            this.#visit((form) => form.#fields.forEach((field) => field.discard()));
        }, closed);
        this.#unsubscribe = all(source.watch(() => this.refresh()), () => observer.disconnect(), () => closed.abort());
        this.scan();
        this.page.open(this);
    }

    /** Binds the element of a row. */
    row(element: HTMLElement, node: Source["value"], list: Rows): Form {
        return new Form(element, valueSource(node, this.options.formats), this.options, list);
    }

    #matters({ type, target, addedNodes, removedNodes }: MutationRecord): boolean {
        const isRelevant = (node: Node) => node.nodeType === 1 && ((node as Element).matches(RELEVANT) || (node as Element).querySelector(RELEVANT) !== null);
        return formOf(target as Element, false) === this && (type === "attributes" || [...addedNodes, ...removedNodes].some(isRelevant));
    }

    /** Returns the elements that match a selector, without those of rows and of other forms inside this one. */
    own<E extends Element>(selector: string): E[] {
        return Array.from(this.root.querySelectorAll<E>(selector)).filter((element) => formOf(element) === this);
    }

    /** Binds the controls and rows that the element has now. */
    scan(): void {
        const named = new Map<string, Control[]>();
        for (const control of this.root.matches("input, textarea") ? [this.root as Control] : this.own<Control>(CONTROLS)) {
            const name = control.getAttribute("data-name") ?? control.name;
            if (UNBOUND_TYPES.has(control.type) || name === "" && control !== this.root) {
                continue;
            }
            if (this.source.slot(name)) {
                named.set(name, [...named.get(name) ?? [], control]);
            } else {
                this.#warn(name, control);
            }
        }
        for (const [name, field] of this.#fields) {
            const controls = named.get(name);
            if (controls?.length !== field.controls.length || controls.some((control, i) => control !== field.controls[i])) {
                this.#fields.delete(name);
                field.close();
            }
        }
        named.forEach((controls, name) => this.#fields.has(name) || this.#fields.set(name, new Field(this, name, controls)));

        const lists = this.own<HTMLElement>("[data-rows]").filter((list) => list.querySelector(":scope > template"));
        for (const [list, rows] of this.#rows) {
            if (!lists.includes(list as HTMLElement)) {
                this.#rows.delete(list);
                rows.close();
            }
        }
        lists.forEach((list) => this.#rows.has(list) || this.#rows.set(list, new Rows(this, list)));
        this.#rows.forEach((rows) => rows.findButtons());
        this.list?.findRowButtons(this);
        this.#buttons.find();
        this.refresh();
    }

    /* A misspelled name would lose what users enter. The control may still get a form of its own in this turn. */
    #warn(name: string, control: Control): void {
        setTimeout(() => {
            if (formOf(control) === this && !this.#unknown.has(name)) {
                this.#unknown.add(name);
                console.warn(`Thalweg does not save the control "${name}", because the node has no such field. If that is intended, add data-unbound.`);
            }
        });
    }

    #visit(visitor: (form: Form) => void): void {
        visitor(this);
        this.#rows.forEach((rows) => rows.forms().forEach((form) => form.#visit(visitor)));
    }

    /** Writes what the user has typed, also in rows. */
    commit(): void {
        this.#visit((form) => form.#fields.forEach((field) => field.commit()));
    }

    #submit(event: SubmitEvent): void {
        this.commit();
        // The Enter key would load the page again.
        const { root } = this;
        if (event.target === root && !root.hasAttribute("action") && !root.hasAttribute("method") && !event.submitter?.matches("[formaction], [formmethod]")) {
            event.preventDefault();
        }
    }

    /** Shows the present values and rights, except inside rows. */
    refresh(): void {
        this.#fields.forEach((field) => field.refresh());
        this.#rows.forEach((rows) => rows.refresh());
        this.list?.refreshButtons(this);
        this.#buttons.refresh();
    }

    refreshAll(): void {
        this.#visit((form) => form.refresh());
    }

    allows(name: string): boolean {
        const { container, part, list } = this;
        return (list ? list.form.allows(list.name) : !container.disposed && !container.readOnly && (part === undefined || container.canEdit(part)))
            && this.options.editable?.(name, this.source.value) !== false;
    }

    /** Runs an edit of a field or a list, and returns why it has failed. */
    attempt(name: string, edit: () => void): Problem | undefined {
        if (!this.allows(name)) {
            return { code: "not-saved", reason: "This cannot be edited at present." };
        }
        try {
            edit();
            return undefined;
        } catch (error) {
            return { code: "not-saved", reason: error instanceof Error ? error.message : String(error) };
        }
    }

    describe(problem: Problem): string {
        return this.options.describe?.(problem) || problem.reason;
    }

    /** Returns the page's own element for a note about a control, or with an empty name about the form. */
    noteFor(kind: "error" | "editor", name: string): Element | undefined {
        return this.own(`[data-${kind}-for]`).find((element) => element.getAttribute(`data-${kind}-for`) === name);
    }

    showProblem(problem: Problem | undefined): void {
        this.#problem.set(problem ? this.describe(problem) : "");
    }

    close(): void {
        if (forms.get(this.root) === this) {
            this.#unsubscribe();
            this.#fields.forEach((field) => field.close());
            this.#rows.forEach((rows) => rows.close());
            this.#buttons.close();
            this.#fields.clear();
            this.#rows.clear();
            this.showProblem(undefined);
            this.page.close(this);
            forms.delete(this.root);
        }
    }
}
