// Finds the words, controls and rows of threads in the page, and what the user can start a thread on.

import type { Comments, TextRange } from "../../comments/index.js";
import { anchorsOf, internalsOf, isWithdrawn } from "../../comments/shared.js";
import { editedBy, editorAdapters, formRoots, madeByEditors, type EditorAdapter } from "../../internal/adapters.js";
import { originOf } from "../../internal/origin.js";
import { suggesters } from "../../internal/suggested.js";
import { same } from "../../stores/store.js";
import type { Suggestions } from "../../suggestions/index.js";
import type { Messages } from "../messages/index.js";
import { InternalSource } from "./internal.js";
import { positionOf, type Item } from "./items.js";
import { Parts } from "./parts.js";
import { holdTarget, holdWords, type Subject } from "./subjects.js";
import type { ThreadsProperties } from "./types.js";
import { extentOf, type Place } from "./viewport.js";
import { shortened } from "./wording.js";

const MAX_ROW_NAME = 40;
/* A larger form offers its rows, but of their fields only those in the row where the user was. */
const MAX_CHOICES = 100;

const boundIn = (root: Element | undefined) =>
    root ? [root, ...root.querySelectorAll("*")].filter((element) => editedBy.has(element)) : [];
const isRow = (element: Element) => editedBy.has(element) && editedBy.get(element)!.field === undefined;
const nearest = (element: Element | null | undefined, matches: (element: Element) => boolean): Element | undefined =>
    !element ? undefined : matches(element) ? element : nearest(element.parentElement, matches);
const rowOf = (element: Element | undefined) => nearest(element, isRow);

/** Returns the bound control or row that an element is, labels, or is inside. */
export const boundAt = (element: Element): Element | undefined =>
    nearest(element.closest("label")?.control ?? element, (each) => editedBy.has(each));

/* A component of a library has its control inside. */
const controlIn = (element: Element) =>
    element.querySelector(":is(input, textarea, select, [role=combobox]):not([type=hidden], [aria-hidden=true])") ??
    element;

/* A row is named after its first text, because its position changes. A hidden field in it is no target, and must not be quoted. */
export function labelOf(element: Element, comments: Comments, texts: Messages): string {
    const row = rowOf(element);
    const edited = editedBy.get(element);
    // Several checkboxes of one field have the label of their group.
    const choices = element.matches("[type=checkbox]")
        ? boundIn(element.closest("fieldset, [role=group]") ?? element)
        : [element];
    const controls = choices.filter((each) => editedBy.get(each) === edited);
    const field =
        element === row ? "" : (originOf(controls).label ?? originOf([controlIn(element)]).label ?? edited!.field!);
    if (!row) {
        return field;
    }
    const first = (
        boundIn(row)
            .filter((each) => !isRow(each) && holdTarget(comments, editedBy.get(each)!, ""))
            .map(controlIn) as HTMLInputElement[]
    ).find((each) => /^(?:text|output)/.test(each.type) && each.value !== "" && !originOf([each]).secret);
    const name = first
        ? shortened(first.value, MAX_ROW_NAME)
        : texts.rowLabel([...row.parentElement!.children].filter(isRow).indexOf(row) + 1);
    return field ? `${name} · ${field}` : name;
}

function domOf(given: ThreadsProperties["editor"], host: Element): HTMLElement | undefined {
    try {
        const editor = typeof given === "string" ? (host.getRootNode() as Document).getElementById(given) : given;
        return ((editor && "view" in editor ? editor.view : editor) as { dom?: HTMLElement } | undefined)?.dom;
    } catch {
        // Tiptap throws while its editor is not mounted.
        return undefined;
    }
}

export const adaptersOf = (editor: Element | undefined): EditorAdapter[] => [...(editorAdapters.get(editor!) ?? [])];

export class Places {
    sources: readonly Comments[] = [];
    suggestions: readonly Suggestions[] = [];
    editors: readonly HTMLElement[] = [];
    /* By their strings. */
    #editors = new Map<unknown, HTMLElement>();
    /* The controls and rows by the ids of their threads, and the controls of strings by these. */
    #elements: Map<unknown, Element> | undefined;
    #internal: readonly InternalSource[] = [];
    readonly #parts = new Parts();

    /** @param changed is called when {@link read} would have another result, although the properties are the same */
    constructor(
        private readonly host: Element & ThreadsProperties,
        private readonly changed: () => void,
    ) {}

    /** Reads the properties of the element, and the plugins of its editors. Returns whether the properties are valid. */
    read(): boolean {
        const { comments, internalDocument, suggestions, editor, editors } = this.host;
        const given = [comments].flat().filter((each) => each != null);
        const single = domOf(editor, this.host);
        const several = [editors].flat().map((each) => domOf(each, this.host));
        const adapters = [
            ...adaptersOf(single).filter(({ source }) => madeByEditors.has(source)),
            ...several.flatMap(adaptersOf),
        ];
        const isValid =
            given.every((each) => internalsOf.has(each)) && (suggestions === undefined || suggesters.has(suggestions));
        const all = isValid ? [...new Set([...given, suggestions, ...adapters.map(({ source }) => source)])] : [];
        const sources = all.filter((each): each is Comments => internalsOf.has(each!));
        this.#parts.begin();
        this.#internal = sources
            .filter(({ internal }) => internalDocument && !internal)
            .map((each) =>
                this.#parts.keep(
                    internalsOf.get(each)!.anchors,
                    [internalDocument],
                    () => new InternalSource(internalDocument, each, this.changed),
                ),
            );
        this.sources = [...sources, ...this.#internal.flatMap((each) => each.comments ?? [])];
        this.suggestions = all.filter((each): each is Suggestions => suggesters.has(each!));
        this.editors = [...new Set([single, ...several])].filter((each) => each !== undefined);
        this.#editors = new Map(
            this.editors.toReversed().flatMap((each) => adaptersOf(each).map(({ text }) => [text, each] as const)),
        );
        this.forget();
        return isValid;
    }

    /** Whether the user may belong to the staff, but cannot write internal threads at present. */
    get lacksInternal(): boolean {
        return (
            this.#internal.some(({ state }) => state !== "settled") ||
            this.sources.some(({ internal, canComment }) => internal && !canComment)
        );
    }

    /** The key of the text that says why internal threads are not listed. */
    get internalProblem(): "internalClosed" | "internalUnavailable" | undefined {
        return this.sources.some(isWithdrawn)
            ? "internalClosed"
            : this.#internal.some(({ state }) => state === "unavailable")
              ? "internalUnavailable"
              : undefined;
    }

    /** Hides or shows the highlights of internal threads. */
    hideInternal(hidden: boolean): void {
        this.editors.flatMap(adaptersOf).forEach((adapter) => adapter.hideInternal?.(hidden));
    }

    /** Whether an element is that of one of the editors, which may have been mounted since {@link read}. */
    isEditor(element: Element): boolean {
        return (
            this.editors.includes(element as HTMLElement) ||
            [this.host.editor, this.host.editors].flat().some((each) => domOf(each, this.host) === element)
        );
    }

    editorAround(node: Node | null | undefined): HTMLElement | undefined {
        return this.editors.find((each) => each.contains(node ?? null));
    }

    get form(): Element | undefined {
        const { form } = this.host;
        return typeof form === "function" ? formRoots.get(form) : (form ?? undefined);
    }

    /** The editors and the form. */
    get roots(): Element[] {
        return [...this.editors, this.form].filter((each) => each !== undefined);
    }

    /** Returns where the last of them ends in the window. */
    bottom(): number {
        return Math.max(...this.roots.map((root) => extentOf(root.lastElementChild ?? root)?.bottom ?? -Infinity));
    }

    /** The comments in which a thread on a field, a row or the document starts. */
    get ofTargets(): Comments | undefined {
        return this.#startingIn(undefined);
    }

    #ofText(text: object | undefined): Comments | undefined {
        return text && this.#startingIn(text);
    }

    /* A thread is internal unless the user decides otherwise. */
    #startingIn(text: object | undefined): Comments | undefined {
        const all = this.sources.filter((comments) => anchorsOf.get(comments)?.text === text);
        return (
            all.find(({ internal, canComment }) => internal && canComment) ??
            all.find(({ internal }) => !internal) ??
            all[0]
        );
    }

    /** Returns the selected words or picture of an editor. */
    selectionIn(editor: Element | undefined): { comments: Comments; words: TextRange } | undefined {
        const [adapter] = adaptersOf(editor);
        const comments = this.#ofText(adapter?.text);
        const selection = adapter?.selection();
        const words = comments && selection && anchorsOf.get(comments)!.characters.trim(selection);
        return words && words.from < words.to ? { comments, words } : undefined;
    }

    /** Call it when threads or controls have changed. */
    forget(): void {
        this.#elements = undefined;
    }

    #findElements(): Map<unknown, Element> {
        const elements = new Map<unknown, Element>();
        const sources = this.sources.filter((each) => !anchorsOf.has(each) && each.threads().length > 0);
        // A control comes after its row, and so takes the threads of its field.
        for (const element of boundIn(this.form)) {
            const edited = editedBy.get(element)!;
            const threads = sources.flatMap((comments) =>
                holdTarget(comments, edited, "") ? comments.threads(edited) : [],
            );
            [edited.text?.(), ...threads.map(({ id }) => id)].forEach((key) => key && elements.set(key, element));
        }
        return elements;
    }

    /* A draft that an earlier page has left knows only its target. */
    #elementOfTarget({ comments, target }: Subject): Element | undefined {
        return boundIn(this.form).findLast((each) =>
            same(holdTarget(comments, editedBy.get(each)!, "")?.target, target),
        );
    }

    #editorOf({ suggestions, comments }: Item): HTMLElement | undefined {
        return this.#editors.get(suggestions ? suggesters.get(suggestions)!.string : anchorsOf.get(comments!)?.text);
    }

    /** Returns the editor, control or row of an item. */
    elementOf(item: Item): Element | undefined {
        const { comments, thread, subject } = item;
        const element =
            this.#editorOf(item) ??
            subject?.element ??
            (subject?.target?.part && !this.host.target
                ? this.#elementOfTarget(subject)
                : (this.#elements ??= this.#findElements()).get(anchorsOf.get(comments!)?.text ?? thread?.id));
        return element?.isConnected ? element : undefined;
    }

    /** Returns the words of an item in its editor, or else its control or row. */
    placeOf(item: Item): Place | undefined {
        const [adapter] = adaptersOf(this.#editorOf(item));
        const range = adapter && item.range();
        return adapter ? range && adapter.domRange(range) : this.elementOf(item);
    }

    /** Returns the same, or else where its words were. */
    spotOf(item: Item): Place | undefined {
        const place = this.placeOf(item);
        const from = place ? undefined : positionOf(item);
        const length = from !== undefined && anchorsOf.get(item.comments!)?.characters.length;
        return length
            ? adaptersOf(this.#editorOf(item))[0]?.domRange({
                  from: Math.min(from, length),
                  to: Math.min(from, length),
              })
            : place;
    }

    /** Returns a test that fails for the items whose words are surely not between two heights in the window. It measures no words. */
    near(top: number, bottom: number): (item: Item) => boolean {
        const ranges = new Map(this.editors.map((editor) => [editor, adaptersOf(editor)[0]?.between(top, bottom)]));
        return (item) => {
            const blocks = ranges.get(this.#editorOf(item)!);
            const words = blocks && item.range();
            return (
                !blocks ||
                ((words?.from ?? positionOf(item) ?? 0) <= blocks.to &&
                    (words?.to ?? positionOf(item) ?? 0) >= blocks.from)
            );
        };
    }

    /** Whether an editor does not show the present text, as while an input method delays changes. */
    get isBehind(): boolean {
        return this.editors.some((editor) => adaptersOf(editor).some((adapter) => !adapter.selection()));
    }

    /** Moves the focus to the words, control or row of an item. Returns whether it has one. */
    focus(item: Item): boolean {
        const element = this.elementOf(item);
        const [adapter] = adaptersOf(element);
        // All users see a caret and a focused field, which would tell what an internal thread is about.
        const isInternal = item.comments?.internal;
        if (adapter) {
            adapter.focus(isInternal ? undefined : item.range());
        } else if (element && !isInternal) {
            (controlIn(element) as HTMLElement).focus();
        }
        return element?.matches(":focus-within") === true;
    }

    /** Returns the first item of a control or row. In a string, that at the caret counts. */
    itemAt(element: Element, items: readonly Item[]): Item | undefined {
        const { selectionStart, selectionEnd, name } = element as HTMLTextAreaElement;
        const isOwn = (other: Element | undefined) =>
            other === element || (name && other && editedBy.get(other) === editedBy.get(element));
        const own = items.filter((item) => isOwn(this.elementOf(item)));
        return (
            own.find((item) => {
                const range = item.range();
                return range && range.from <= selectionEnd && selectionStart <= range.to;
            }) ??
            own.find(({ thread }) => thread?.target) ??
            items.find((item) => rowOf(element) && this.elementOf(item) === rowOf(element))
        );
    }

    /**
     * Returns what a new thread can be about, the most likely subject first.
     *
     * @param editor the one in which the user was last
     * @param visited the control or row in which the user was last
     * @param isChosen whether they have worked there, and not only passed it on their way from the editor
     */
    choices(editor: Element | undefined, visited: Element | undefined, isChosen: boolean, texts: Messages): Subject[] {
        const { ofTargets } = this;
        const bound = boundIn(this.form);
        const control = bound.find((each) => each === visited) as HTMLTextAreaElement | undefined;
        const target = (element: Element | undefined) =>
            element &&
            ofTargets &&
            holdTarget(ofTargets, editedBy.get(element)!, labelOf(element, ofTargets, texts), element);
        const ofControl = this.#ofText(control && editedBy.get(control)!.text?.());
        const selected = this.selectionIn(editor);
        const words = selected && holdWords(selected.comments, selected.words);
        const near = [
            ofControl && holdWords(ofControl, { from: control!.selectionStart, to: control!.selectionEnd }),
            target(control),
            target(rowOf(control)),
        ];
        const others = bound.filter(
            (each) => bound.length <= MAX_CHOICES || [undefined, each, rowOf(control)].includes(rowOf(each)),
        );
        const known = new Set<string>();
        return [
            ...(isChosen ? [...near, words] : [words, ...near]),
            ofTargets && holdTarget(ofTargets, {}, ""),
            ...others.map(target),
        ]
            .filter((subject) => subject !== undefined)
            .filter((subject) => !subject.target || known.size < known.add(JSON.stringify(subject.target)).size);
    }
}
