// The menus and the small dialogs of the toolbar. They are popovers, which no scrolling element clips.

import type { Editor } from "@tiptap/core";
import { button, h, icon, isComposing, setAttributes, setText, showBelow } from "../elements/dom.js";
import type { EditorMessages } from "../elements/messages/editor.js";
import type { Messages } from "../elements/messages/index.js";
import { elementId } from "../internal/hash.js";
import { followTarget, selected } from "./target.js";
import { labelOf, type Action, type Menu, type Question } from "./kinds.js";

const HIGHLIGHT = "thalweg-editor-selection";

export type Texts = EditorMessages & Messages;

/** Moves the focus among some buttons if the key is one of the two given ones, Home or End. */
export function moveFocus(event: KeyboardEvent, buttons: readonly HTMLElement[], previous: string, next: string): void {
    const index = buttons.indexOf(event.target as HTMLElement);
    const wanted = { [previous]: index - 1, [next]: (index + 1) % buttons.length, Home: 0, End: -1 }[event.key];
    if (wanted !== undefined) {
        event.preventDefault();
        buttons.at(wanted)!.focus();
    }
}

export function perform({ run, enabled }: Action, editor: Editor): void {
    if (enabled?.(editor) !== false) {
        editor.view.focus();
        run(editor.chain(), editor).scrollIntoView().run();
    }
}

/* A dialog whose button is not in the toolbar opens below the whole bar. */
function setExpanded(opener: HTMLElement | undefined, isExpanded: boolean): void {
    if (opener?.hasAttribute("aria-expanded")) {
        opener.setAttribute("aria-expanded", String(isExpanded));
    }
}

function swatchOf(color: string): HTMLElement {
    const swatch = h("span", "editor-swatch");
    swatch.style.backgroundColor = color;
    return swatch;
}

/** At most one menu or dialog. It closes when it loses the focus, and does nothing if what it was opened for is gone. */
export class Popup {
    #open: { readonly box: HTMLElement; readonly opener: HTMLElement; readonly closed: AbortController } | undefined;

    constructor(
        private readonly editor: Editor,
        private readonly parent: HTMLElement,
        private readonly report: (message: string) => void,
    ) {}

    /** The button whose menu or dialog is open. */
    get opener(): HTMLElement | undefined {
        return this.#open?.opener;
    }

    close(): void {
        const open = this.#open;
        this.#open = undefined;
        open?.closed.abort();
        setExpanded(open?.opener, false);
        open?.box.remove();
    }

    #show(box: HTMLElement, opener: HTMLElement, first: HTMLElement): AbortSignal {
        const origin = opener.matches(":focus") ? opener : this.editor.view;
        this.close();
        const closed = new AbortController();
        const options = { signal: closed.signal };
        const place = () => showBelow(box, opener.getBoundingClientRect());
        this.#open = { box, opener, closed };
        setAttributes(box, { popover: "manual", tabindex: "-1" });
        setExpanded(opener, true);
        this.parent.append(box);
        place();
        first.focus({ preventScroll: true });
        addEventListener("scroll", place, { ...options, capture: true });
        addEventListener("resize", place, options);
        // The user may go to another window to copy an address.
        box.addEventListener(
            "focusout",
            ({ relatedTarget }) => document.hasFocus() && !box.contains(relatedTarget as Node | null) && this.close(),
            options,
        );
        box.addEventListener(
            "keydown",
            (event) => {
                if ((event.key === "Escape" && !isComposing(event)) || (event.key === "Tab" && box.role === "menu")) {
                    event.preventDefault();
                    event.stopPropagation();
                    this.close();
                    origin.focus();
                }
            },
            options,
        );
        return closed.signal;
    }

    showMenu(menu: Menu, opener: HTMLElement, texts: Texts): void {
        const { editor } = this;
        const itemOf = (action: Action) => {
            const item = button(
                action.swatch ? swatchOf(action.swatch) : action.icon && icon(action.icon),
                () => {
                    if (!isThere()) {
                        this.close();
                        editor.view.focus();
                        this.report(texts.editorTargetGone);
                    } else if (action.enabled?.(editor) !== false) {
                        this.close();
                        perform(action, editor);
                    }
                },
                "quiet",
                false,
            );
            item.append(labelOf(action, texts));
            setAttributes(item, {
                "role": action.active ? "menuitemradio" : "menuitem",
                "tabindex": "-1",
                "aria-checked": action.active && String(action.active(editor)),
                "aria-disabled": action.enabled?.(editor) === false && "true",
            });
            return item;
        };
        const groups = menu.groups.map((group) => group.map(itemOf));
        const items = groups.flat();
        const box = h(
            "div",
            "editor-popup",
            { "role": "menu", "aria-label": labelOf(menu, texts) },
            ...groups.flatMap((group, i) => [i > 0 && h("div", "", { role: "separator" }), ...group]),
        );
        box.addEventListener("keydown", (event) => moveFocus(event, items, "ArrowUp", "ArrowDown"));
        const first =
            items.find((each) => each.ariaChecked === "true") ?? items.find((each) => !each.ariaDisabled) ?? items[0]!;
        const isThere = followTarget(editor, menu.scope ?? selected, this.#show(box, opener, first));
    }

    /* It may be inside a form of the page. So it is no form, and its input has neither a name nor constraints. */
    ask(question: Question, opener: HTMLElement, texts: Texts): void {
        const { editor } = this;
        const error = h("div", "error", { role: "alert", id: elementId() });
        const input = h("input", "input", {
            "type": "text",
            "autocomplete": "off",
            "aria-describedby": error.id,
            ...(question.isAddress && { inputmode: "url", autocapitalize: "none", spellcheck: "false", dir: "ltr" }),
        });
        const leave = () => (this.close(), editor.view.focus());
        const answer = (value: string) => {
            const problem = isThere() ? question.answer(editor, value.trim()) : "editorTargetGone";
            if (problem) {
                setText(error, texts[problem]);
                input.ariaInvalid = "true";
                input.focus();
            } else {
                leave();
            }
        };
        input.value = question.value(editor);
        input.addEventListener("keydown", (event) => {
            if (event.key === "Enter" && !isComposing(event)) {
                event.preventDefault();
                answer(input.value);
            }
        });
        const remove =
            question.remove && input.value !== "" && button(texts[question.remove], () => answer(""), "quiet", false);
        const buttons = [
            remove,
            button(texts.cancel, leave, "", false),
            button(texts.save, () => answer(input.value), "primary", false),
        ];
        const closed = this.#show(
            h(
                "div",
                "editor-popup",
                { "role": "dialog", "aria-label": labelOf(question, texts) },
                h("label", "", {}, texts[question.field], input),
                error,
                h("div", "actions", {}, ...buttons),
            ),
            opener,
            input,
        );
        // It stays open, because the next keys would replace whatever is selected now.
        const isThere: () => boolean = followTarget(
            editor,
            question.scope ?? selected,
            closed,
            () => isThere() || setText(error, texts.editorTargetGone),
        );
        input.select();
        this.#markSelection(closed);
    }

    /* The input has taken the browser's selection. */
    #markSelection(closed: AbortSignal): void {
        const { view } = this.editor;
        const from = view.domAtPos(view.state.selection.from);
        const to = view.domAtPos(view.state.selection.to);
        const range = new Range();
        range.setStart(from.node, from.offset);
        range.setEnd(to.node, to.offset);
        CSS.highlights?.set(HIGHLIGHT, new Highlight(range));
        closed.addEventListener("abort", () => CSS.highlights?.delete(HIGHLIGHT));
    }
}
