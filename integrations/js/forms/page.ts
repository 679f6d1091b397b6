// What all forms of one container share: presence, rejections and rights.

import { watchPresence } from "../stores/presence.js";
import { all, type Unsubscribe } from "../stores/store.js";
import type { Container, Latest, RejectedEdit } from "../thalweg.js";
import type { Field } from "./field.js";
import type { Form } from "./form.js";
import type { Problem } from "./options.js";

const WORKSPACE = "thalweg";
const NAME = "field";
const MAX_NAME_LENGTH = 100;

const pages = new WeakMap<Container, Page>();

export function pageOf(container: Container): Page {
    const page = pages.get(container) ?? new Page(container);
    pages.set(container, page);
    return page;
}

/** The forms and fields that are bound to a container. */
export class Page {
    readonly #forms = new Set<Form>();
    /* The forms with the option `editable`, whose result any change of the document can affect. */
    readonly #guarded = new Set<Form>();
    readonly #fields = new Set<Field>();
    /* The fields with edits that the service may still reject. */
    readonly #pending = new Set<Field>();
    /* The fields that show a rejection. */
    readonly #rejected = new Set<Field>();
    #reporter: Form | undefined;
    /* The fields in which others are, with the keys that they had. */
    #occupied = new Map<Field, string>();
    #focused: Field | undefined;
    #published: string | undefined;
    #scheduled = false;
    #unsubscribe: Unsubscribe | undefined;

    constructor(private readonly container: Container) {}

    /** Adds a form whose fields are there, because the container passes on earlier rejections at once. */
    open(form: Form): void {
        const { container } = this;
        const refresh = () => this.#forms.forEach((each) => each.refresh());
        this.#forms.add(form);
        if (form.options.editable) {
            this.#guarded.add(form);
        }
        if (this.#forms.size === 1) {
            this.#unsubscribe = all(
                container.onReadOnlyChanged(refresh),
                // A new token can be limited to other parts, and a missing part or string can arrive.
                ...(["connected", "closed", "channelAttached"] as const).map((event) => container.on(event, refresh)),
                container.on("changed", () => this.#changed()),
                // A rejection can be reported in the same turn.
                container.on("saved", () => void setTimeout(() => container.dirty || this.#pending.clear())),
                container.onRejectedEdit((rejected) => this.#reject(rejected)),
                this.#presence() && watchPresence(container, NAME, () => this.#showEditorsSoon()),
            );
        }
    }

    close(form: Form): void {
        this.#guarded.delete(form);
        if (this.#forms.delete(form) && this.#forms.size === 0) {
            this.#unsubscribe?.();
        }
    }

    add(field: Field): void {
        this.#fields.add(field);
        if (field.focused) {
            this.focus(field, true);
        }
        this.#showEditorsSoon();
    }

    remove(field: Field): void {
        [this.#fields, this.#pending, this.#rejected, this.#occupied].forEach((fields) => fields.delete(field));
        this.focus(field, false);
    }

    #changed(): void {
        this.#guarded.forEach((form) => form.refresh());
        // The key of a row without an identifier changes when the row moves.
        this.#publish();
        if ([...this.#occupied].some(([field, key]) => field.key() !== key)) {
            this.#showEditorsSoon();
        }
    }

    /** Records an edit of the user, after which earlier rejections are outdated. */
    wrote(field: Field | undefined): void {
        this.#rejected.forEach((each) => each !== field && this.#rejected.delete(each) && each.clearRejection());
        this.#reporter?.showProblem(undefined);
        this.#reporter = undefined;
        if (field) {
            this.#pending.add(field);
        }
    }

    #reject(rejected: RejectedEdit): void {
        const { field: path } = rejected;
        const hasName = ({ name }: Field) => `.${path}`.endsWith(`.${name}`);
        // A draft keeps its edits.
        const takenBack = this.#isDraft() ? [] : [...this.#pending].filter((field) => field.isTakenBack(rejected));
        // The index of a row in the path may be outdated, so the edits of this page count first.
        const named = path === undefined || takenBack.some(hasName) ? [] : [...this.#fields].filter((field) => field.paths().includes(path));
        for (const field of new Set([...takenBack, ...named])) {
            field.reject(rejected, takenBack.includes(field));
            this.#pending.delete(field);
            this.#rejected.add(field);
        }
        if (takenBack.length + named.length === 0) {
            this.report({ reason: rejected.reason, code: rejected.code });
        }
    }

    /** Shows a problem that belongs to no control. */
    report(problem: Problem): void {
        const forms = [...this.#forms];
        this.#reporter?.showProblem(undefined);
        this.#reporter = forms.find((form) => form.noteFor("error", "")) ?? forms.find((form) => form.root.localName === "form");
        if (this.#reporter) {
            this.#reporter.showProblem(problem);
        } else {
            console.warn(`Thalweg: ${problem.reason}`);
        }
    }

    #isDraft(): boolean {
        return "merge" in this.container;
    }

    /* A draft has no connection. */
    #presence(): Latest | undefined {
        return this.container.disposed || this.#isDraft() ? undefined : this.container.presence.workspace(WORKSPACE).latest(NAME);
    }

    focus(field: Field, focused: boolean): void {
        this.#focused = focused ? field : this.#focused === field ? undefined : this.#focused;
        this.#publish();
    }

    #publish(): void {
        const key = this.#focused?.key();
        if (key !== this.#published) {
            this.#published = key;
            if (key === undefined) {
                this.#presence()?.clear();
            } else {
                this.#presence()?.set(key);
            }
        }
    }

    #showEditorsSoon(): void {
        if (!this.#scheduled) {
            this.#scheduled = true;
            queueMicrotask(() => {
                this.#scheduled = false;
                this.#showEditors();
            });
        }
    }

    #showEditors(): void {
        const names = new Map<unknown, Set<string>>();
        for (const { value, name } of this.#presence()?.others() ?? []) {
            names.set(value, (names.get(value) ?? new Set<string>()).add(name.slice(0, MAX_NAME_LENGTH) || "?"));
        }
        const previous = this.#occupied;
        this.#occupied = new Map(names.size === 0 ? [] : Array.from(this.#fields, (field) => [field, field.key()] as const).filter(([, key]) => names.has(key)));
        previous.forEach((_, field) => this.#occupied.has(field) || field.setEditors(""));
        this.#occupied.forEach((key, field) => field.setEditors([...names.get(key)!].join(", ")));
    }
}
