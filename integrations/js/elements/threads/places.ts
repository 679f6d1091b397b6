// Finds the words, controls and rows of threads in the page, and what the user can start a thread on.

import type { Comments } from "../../comments/index.js";
import { anchorsOf } from "../../comments/shared.js";
import { originOf } from "../../forms/origin.js";
import { editedBy, editorAdapters, formRoots, type EditorAdapter } from "../../internal/adapters.js";
import type { Messages } from "../messages/index.js";
import type { Item } from "./items.js";
import { holdTarget, holdWords, type Subject } from "./subjects.js";
import type { ThreadsProperties } from "./types.js";
import { shortened } from "./wording.js";

const MAX_ROW_NAME = 40;
/* A larger form offers its rows, but of their fields only those in the row where the user was. */
const MAX_CHOICES = 100;

const boundIn = (root: Element | undefined) => (root ? [root, ...root.querySelectorAll("*")].filter((element) => editedBy.has(element)) : []);
const isRow = (element: Element) => editedBy.has(element) && editedBy.get(element)!.field === undefined;
const nearest = (element: Element | null | undefined, matches: (element: Element) => boolean): Element | undefined =>
    (!element ? undefined : matches(element) ? element : nearest(element.parentElement, matches));
const rowOf = (element: Element | undefined) => nearest(element, isRow);

/** Returns the bound control or row that an element is, labels, or is inside. */
export const boundAt = (element: Element): Element | undefined => nearest(element.closest("label")?.control ?? element, (each) => editedBy.has(each));

/* A component of a library has its control inside. */
const controlIn = (element: Element) => element.querySelector(":is(input, textarea, select, [role=combobox]):not([type=hidden], [aria-hidden=true])") ?? element;

/* A row is named after its first text, because its position changes. */
function labelOf(element: Element, texts: Messages): string {
    const row = rowOf(element);
    const field = element === row ? "" : originOf([element]).label ?? originOf([controlIn(element)]).label ?? editedBy.get(element)!.field!;
    if (!row) {
        return field;
    }
    const first = (boundIn(row).filter((each) => !isRow(each)).map(controlIn) as HTMLInputElement[])
        .find((each) => /^(?:text|output)/.test(each.type) && each.value !== "" && !originOf([each]).secret);
    const name = first ? shortened(first.value, MAX_ROW_NAME) : texts.rowLabel([...row.parentElement!.children].filter(isRow).indexOf(row) + 1);
    return field ? `${name} · ${field}` : name;
}

export class Places {
    sources: readonly Comments[] = [];
    /* The controls and rows by the ids of their threads, and the controls of strings by these. */
    #elements: Map<unknown, Element> | undefined;

    constructor(private readonly host: ThreadsProperties) {}

    get editor(): HTMLElement | undefined {
        const { editor } = this.host;
        try {
            return ((editor && "view" in editor ? editor.view : editor) as { dom: HTMLElement } | undefined)?.dom;
        } catch {
            // Tiptap throws while its editor is not mounted.
            return undefined;
        }
    }

    get form(): Element | undefined {
        const { form } = this.host;
        return typeof form === "function" ? formRoots.get(form) : form ?? undefined;
    }

    get adapters(): EditorAdapter[] {
        return [...editorAdapters.get(this.editor!) ?? []];
    }

    /** The comments on fields, rows and the document. */
    get ofTargets(): Comments | undefined {
        return this.sources.find((comments) => !anchorsOf.has(comments));
    }

    get ofEditor(): Comments | undefined {
        return this.#ofText(this.adapters.find(({ text }) => text)?.text);
    }

    #ofText(text: object | undefined): Comments | undefined {
        return text && this.sources.find((comments) => anchorsOf.get(comments)?.text === text);
    }

    /** Call it when threads or controls have changed. */
    forget(): void {
        this.#elements = undefined;
    }

    #findElements(): Map<unknown, Element> {
        const [elements, comments] = [new Map<unknown, Element>(), this.ofTargets];
        // A control comes after its row, and so takes the threads of its field.
        for (const element of boundIn(this.form)) {
            const edited = editedBy.get(element)!;
            const threads = comments?.threads().length && holdTarget(comments, edited, "") ? comments.threads(edited) : [];
            [edited.text?.(), ...threads.map(({ id }) => id)].forEach((key) => key && elements.set(key, element));
        }
        return elements;
    }

    /** Returns the editor, control or row of an item. */
    elementOf({ suggestion, comments, thread, subject }: Item): Element | undefined {
        if (suggestion || comments === this.ofEditor) {
            return this.editor;
        }
        this.#elements ??= this.#findElements();
        const element = subject?.element ?? this.#elements.get(anchorsOf.get(comments!)?.text ?? thread?.id);
        return element?.isConnected ? element : undefined;
    }

    /** Returns the words of an item in the editor, or else its control or row. */
    placeOf(item: Item): Range | Element | undefined {
        const element = this.elementOf(item);
        if (element !== this.editor) {
            return element;
        }
        const range = item.range();
        return range && this.adapters[0]?.domRange(range);
    }

    /** Returns the first item of a control or row. In a string, that at the caret counts. */
    itemAt(element: Element, items: readonly Item[]): Item | undefined {
        const { selectionStart, selectionEnd, name } = element as HTMLTextAreaElement;
        const isOwn = (other: Element | undefined) => other === element || name && other && editedBy.get(other) === editedBy.get(element);
        const own = items.filter((item) => isOwn(this.elementOf(item)));
        return own.find((item) => {
            const range = item.range();
            return range && range.from <= selectionEnd && selectionStart <= range.to;
        }) ?? own.find(({ thread }) => thread?.target) ?? items.find((item) => rowOf(element) && this.elementOf(item) === rowOf(element));
    }

    /**
     * Returns what a new thread can be about, the most likely subject first.
     *
     * @param visited the control or row in which the user was last
     * @param isChosen whether they have worked there, and not only passed it on their way from the editor
     */
    choices(visited: Element | undefined, isChosen: boolean, texts: Messages): Subject[] {
        const { ofTargets, ofEditor } = this;
        const bound = boundIn(this.form);
        const control = bound.find((each) => each === visited) as HTMLTextAreaElement | undefined;
        const target = (element: Element | undefined) => element && ofTargets && holdTarget(ofTargets, editedBy.get(element)!, labelOf(element, texts), element);
        const ofControl = this.#ofText(control && editedBy.get(control)!.text?.());
        const words = ofEditor && holdWords(ofEditor, this.adapters[0]!.selection());
        const near = [ofControl && holdWords(ofControl, { from: control!.selectionStart, to: control!.selectionEnd }), target(control), target(rowOf(control))];
        const others = bound.filter((each) => bound.length <= MAX_CHOICES || [undefined, each, rowOf(control)].includes(rowOf(each)));
        const known = new Set<string>();
        return [...isChosen ? [...near, words] : [words, ...near], ofTargets && holdTarget(ofTargets, {}, ""), ...others.map(target)]
            .filter((subject) => subject !== undefined)
            .filter((subject) => !subject.target || known.size < known.add(JSON.stringify(subject.target)).size);
    }
}
