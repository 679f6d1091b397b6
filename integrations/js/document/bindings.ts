// Gives one container to the descendants of a thalweg-document.

import type { Comments } from "../comments/index.js";
import type { Suggestions } from "../suggestions/index.js";
import type { SharedString } from "../thalweg-string.js";
import type { Container } from "../thalweg.js";
import type { FormValue } from "../forms/options.js";
import { FORMS, isInForm, LIVE, own, type Control } from "./controls.js";
import type { Modules } from "./modules.js";
import { detailsOf } from "./opening.js";
import { listUnsentComments } from "./unsent-comments.js";

/** What stays with a container while elements come and go. */
interface Shared {
    /** By the names of texts; the empty one stands for fields and rows. */
    readonly comments: Map<string, Comments>;
    readonly suggestions: Map<string, Suggestions>;
}

const shared = new WeakMap<Container, Shared>();

function sharedOf(container: Container): Shared {
    if (!shared.has(container)) {
        shared.set(container, { comments: new Map(), suggestions: new Map() });
    }
    return shared.get(container)!;
}

const once = <T>(made: Map<string, T>, key: string, make: () => T): T =>
    made.get(key) ?? made.set(key, make()).get(key)!;

/* It has these members once it is defined. */
type Editor = Element & { readonly dom?: Node; readonly text?: string };

/* The attribute sets the property. React and Vue set only the property. */
const textOf = (editor: Editor) => editor.text ?? "";

/* Reconnecting makes an element render anew. */
const restart = (element: Element) => element.parentNode!.insertBefore(element, element.nextSibling);

export class Bindings {
    readonly #forms = new Map<Element, { readonly end: () => void; readonly comments: Comments | undefined }>();
    readonly #elements = new Set<Element>();
    readonly #warned = new Set<string>();

    /**
     * @param value undefined while the form belongs to another release. Then only the editors are bound, so that users can copy their texts
     * @param modules those that have been loaded
     */
    constructor(
        private readonly host: Element,
        readonly container: Container,
        readonly value: FormValue | undefined,
        private readonly modules: Partial<Modules>,
    ) {}

    /** Binds the descendants that the element has now. */
    update(): void {
        listUnsentComments(this.container, detailsOf(this.container).link.comments);
        if (
            [...this.#forms.keys(), ...this.#elements].some(
                (each) => this.host.contains(each) && !each.hasAttribute(LIVE),
            )
        ) {
            this.#recoverFromMorph();
        }
        this.#elements.forEach((each) => this.host.contains(each) || this.#elements.delete(each));
        if (this.value) {
            this.#bindForms(this.value);
            this.#bindElements(this.#bindEditors());
            this.#warnOfOtherControls();
        } else {
            this.#bindEditors();
        }
    }

    end(): void {
        [...this.#forms.keys()].forEach((each) => this.#unbind(each));
        this.#elements.forEach((each) =>
            Object.assign(each, { container: undefined, comments: undefined, suggestions: undefined }).removeAttribute(
                LIVE,
            ),
        );
        this.#elements.clear();
    }

    /* A morph has put the server's values and children into elements that stay. */
    #recoverFromMorph(): void {
        [...this.#forms.keys()].filter((each) => !each.hasAttribute(LIVE)).forEach((each) => this.#unbind(each));
        const statuses = [...document.querySelectorAll("thalweg-status:not([data-thalweg-state])")];
        new Set([...this.#elements, ...statuses]).forEach(
            (each) => each.isConnected && !each.hasAttribute(LIVE) && restart(each),
        );
    }

    #unbind(element: Element): void {
        this.#forms.get(element)!.end();
        this.#forms.delete(element);
        element.removeAttribute(LIVE);
    }

    #text(name: string): SharedString {
        return this.container.initialObjects[name] as unknown as SharedString;
    }

    #comments(name: string): Comments | undefined {
        const { container } = this;
        const module = detailsOf(container).link.comments ? this.modules["comments/index.js"] : undefined;
        return (
            module &&
            once(
                sharedOf(container).comments,
                name,
                () => new module.Comments({ container, ...(name && { text: this.#text(name) }) }),
            )
        );
    }

    #suggestions(name: string): Suggestions | undefined {
        const { container } = this;
        const module = detailsOf(container).link.comments ? this.modules["suggestions/index.js"] : undefined;
        return (
            module &&
            once(
                sharedOf(container).suggestions,
                name,
                () => new module.Suggestions({ container, text: this.#text(name) }),
            )
        );
    }

    #bindForms(value: FormValue): void {
        const { host, container } = this;
        const { link } = detailsOf(container);
        const texts = own<HTMLTextAreaElement>(
            host,
            ":is(textarea, input):not([type=hidden], [data-unbound], [data-rows] *, [data-new-row] *)",
        ).filter((each) => link.text.includes(each.name) && isInForm(host, each));
        const forms = own<HTMLFormElement>(host, FORMS);
        const comments = this.#comments("");
        const wanted = new Set<Element>([...texts, ...forms]);
        this.#forms.forEach((bound, each) => (!wanted.has(each) || bound.comments !== comments) && this.#unbind(each));
        const bind = (element: Element, start: (module: Modules["forms/index.js"]) => () => void) => {
            if (!this.#forms.has(element)) {
                this.#forms.set(element, { end: start(this.modules["forms/index.js"]!), comments });
                element.setAttribute(LIVE, "");
            }
        };
        // Texts come first, so that their forms leave them alone.
        texts.forEach((each) =>
            bind(each, ({ bindInput }) => bindInput(each, { container, text: this.#text(each.name) })),
        );
        forms.forEach((each) =>
            bind(each, ({ bindForm }) =>
                bindForm(each, { container, value, comments, irreversible: link.irreversible }),
            ),
        );
    }

    #give(element: Element, properties: object): void {
        this.#elements.add(Object.assign(element, properties));
        element.toggleAttribute(LIVE, true);
    }

    #bindEditors(): Editor[] {
        const { host, container } = this;
        const { link } = detailsOf(container);
        const editors = own<Editor>(host, "thalweg-editor")
            .filter(
                (editor) =>
                    editor.dom !== undefined ||
                    this.#warn("thalweg-editor is not bound until the page imports thalweg/editor"),
            )
            .filter(
                (editor) =>
                    link.html.includes(textOf(editor)) ||
                    this.#warn(
                        `thalweg-editor is not bound: its text must be one of the link's HTML columns (${link.html.join(", ")}), was "${textOf(editor)}"`,
                    ),
            );
        for (const editor of editors) {
            // A swap has replaced the children of a running editor.
            if (!editor.contains(editor.dom!)) {
                restart(editor);
            }
            editor.toggleAttribute("data-thalweg-outdated", !this.value);
            this.#give(editor, {
                container,
                comments: this.#comments(textOf(editor)),
                suggestions: this.#suggestions(textOf(editor)),
            });
        }
        return editors;
    }

    #bindElements(editors: readonly Editor[]): void {
        const { host, container } = this;
        const { link, client } = detailsOf(container);
        own(host, "thalweg-status, thalweg-people").forEach((each) => this.#give(each, { container }));
        own(host, "thalweg-history").forEach((each) => this.#give(each, { client, container }));
        for (const threads of own(host, "thalweg-threads")) {
            if (link.comments) {
                this.#give(threads, {
                    editors,
                    form: own(host, FORMS)[0],
                    comments: ["", ...link.text, ...link.html].map((name) => this.#comments(name)),
                    suggestions: editors[0] && this.#suggestions(textOf(editors[0])),
                });
            } else {
                this.#warn('thalweg-threads is not bound: the document\'s type needs Comments.in(parts, "comments")');
            }
        }
    }

    #warnOfOtherControls(): void {
        const { fields, text } = detailsOf(this.container).link;
        for (const control of own<Control>(
            this.host,
            ":is(input, textarea, select)[name]:not([type=hidden], [data-unbound], [data-unbound] *)",
        )) {
            if (!isInForm(this.host, control) && [...fields, ...text].includes(control.name.split(".")[0]!)) {
                this.#warn(
                    `Thalweg does not save the control "${control.name}", because it is not in a form with method="dialog" inside thalweg-document. ` +
                        "If that is intended, add data-unbound.",
                );
            }
        }
    }

    #warn(message: string): false {
        if (!this.#warned.has(message)) {
            this.#warned.add(message);
            console.warn(message);
        }
        return false;
    }
}
