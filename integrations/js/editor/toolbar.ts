// The toolbar, which is one tab stop, and the message below it.

import type { Editor } from "@tiptap/core";
import { button, h, icon, iconButton, setAttributes, setText } from "../elements/dom.js";
import { CLOSE } from "../elements/threads/icons.js";
import { insertImages } from "../images/prosemirror.js";
import { CHEVRON } from "./icons.js";
import { moveFocus, perform, Popup, type Texts } from "./popup.js";
import { leaveFullScreen } from "./screen.js";
import { labelOf, type Tool } from "./kinds.js";
import { LINK } from "./questions.js";
import { toolsOf } from "./tools.js";

const isApple = () => /Mac|iP/.test(navigator.platform);

export class Toolbar {
    #buttons = new Map<Tool, HTMLButtonElement>();
    /* The value of the attribute `tools` that they are for. */
    #names: string | undefined | null = null;
    readonly #bar = h("div", "", { role: "toolbar" });
    /* It takes the place of the toolbar, so that the text does not move. */
    readonly #readOnly = h("div", "editor-note");
    readonly #alert = h("div", "", { role: "alert" });
    readonly element = h("div", "editor-bar", {}, this.#bar, this.#readOnly, this.#alert);
    readonly #popup: Popup;
    #current: HTMLButtonElement | undefined;
    #texts: Texts | undefined;
    #previousKey = "";

    /** @param reportLater shows a message wherever the user is by then */
    constructor(
        private readonly editor: Editor,
        private readonly reportLater: (message: string) => void,
    ) {
        const bar = this.#bar;
        this.#popup = new Popup(editor, this.element, (message) => this.report(message));
        // The text keeps the focus and its selection.
        bar.addEventListener("mousedown", (event) => event.target !== bar && event.preventDefault());
        bar.addEventListener("focusin", ({ target }) => this.#setTabStop(target as HTMLButtonElement));
        bar.addEventListener("keydown", (event) => {
            const [previous, next] = bar.matches(":dir(rtl)")
                ? (["ArrowRight", "ArrowLeft"] as const)
                : (["ArrowLeft", "ArrowRight"] as const);
            moveFocus(event, this.#offered(), previous, next);
            if (event.key === "Escape") {
                event.preventDefault();
                // A modal around the editor would close.
                event.stopPropagation();
                editor.view.focus();
            } else if (event.key === "ArrowDown" && this.#current?.ariaHasPopup === "menu") {
                event.preventDefault();
                this.#current.click();
            }
        });
    }

    #offered(): HTMLButtonElement[] {
        return [...this.#buttons.values()].filter(({ hidden }) => !hidden);
    }

    #setTools(names: string | undefined): void {
        const hadFocus = this.element.matches(":focus-within");
        const groups = toolsOf((this.#names = names));
        this.#popup.close();
        leaveFullScreen(this.editor);
        this.#current = undefined;
        this.#buttons = new Map(groups.flat().map((tool) => [tool, this.#buttonOf(tool)]));
        this.#bar.replaceChildren(
            ...groups.map((group) => h("div", "", {}, ...group.map((tool) => this.#buttons.get(tool)))),
        );
        if (hadFocus) {
            this.editor.view.focus();
        }
    }

    #buttonOf(tool: Tool): HTMLButtonElement {
        const element = button(tool.icon ? icon(tool.icon) : h("span"), () => this.#use(tool), "quiet");
        const popup = tool.kind === "menu" ? "menu" : tool.kind === "question" && "dialog";
        setAttributes(element, { "tabindex": "-1", "aria-haspopup": popup, "aria-expanded": popup && "false" });
        element.append(...(tool.kind === "menu" ? [icon(CHEVRON)] : []));
        return element;
    }

    #setTabStop(element: HTMLButtonElement | undefined): void {
        if (element !== this.#current) {
            this.#current?.setAttribute("tabindex", "-1");
            element?.setAttribute("tabindex", "0");
            this.#current = element;
        }
    }

    #use(tool: Tool): void {
        const { editor } = this;
        const opener = this.#buttons.get(tool) ?? this.element;
        if (this.#popup.opener === opener) {
            this.#popup.close();
            editor.view.focus();
        } else if (tool.enabled?.(editor) !== false) {
            switch (tool.kind) {
                case "action":
                    return perform(tool, editor);
                case "menu":
                    return this.#popup.showMenu(tool, opener, this.#texts!);
                case "question":
                    return this.#popup.ask(tool, opener, this.#texts!);
                case "file":
                    return this.#choosePictures();
            }
        }
    }

    #choosePictures(): void {
        const { view } = this.editor;
        const input = h("input", "", { type: "file", accept: "image/*", multiple: true });
        input.addEventListener("change", () => {
            this.#alert.replaceChildren();
            if (
                view.isDestroyed ||
                !insertImages(input.files!, view.state.selection.to)(view.state, view.dispatch, view)
            ) {
                this.reportLater(this.#texts!.editorPictureFailed);
            }
        });
        view.focus();
        input.click();
    }

    /** Handles a key in the text. Returns whether the editor must ignore it. */
    pressedInText(event: KeyboardEvent): boolean {
        const { key, altKey, shiftKey } = event;
        const previous = this.#previousKey;
        this.#previousKey = key === "Shift" ? previous : key;
        if (altKey && key === "F10") {
            event.preventDefault();
            this.#current?.focus();
        } else if (
            key === "k" &&
            (isApple() ? event.metaKey : event.ctrlKey) &&
            !altKey &&
            !shiftKey &&
            this.editor.view.editable
        ) {
            event.preventDefault();
            this.#use(LINK);
        }
        // Lists and tables take the key otherwise.
        return key === "Tab" && previous === "Escape";
    }

    /** Shows a message until the user dismisses it. */
    report(message: string): void {
        const dismiss = iconButton(
            CLOSE,
            this.#texts!.editorDismiss,
            () => (this.#alert.replaceChildren(), this.editor.view.focus()),
        );
        this.#alert.replaceChildren(h("span", "", {}, message), dismiss);
    }

    update(texts: Texts, names: string | undefined, canUpload: boolean): void {
        const { editor } = this;
        const { editable } = editor.view;
        const hadFocus = !editable && this.element.matches(":focus-within");
        this.#texts = texts;
        if (names !== this.#names) {
            this.#setTools(names);
        }
        // Without the right to edit, the buttons are invisible, but they still determine the height of the bar.
        this.#buttons.forEach((element, tool) => this.#show(tool, element, texts, tool.kind !== "file" || canUpload));
        this.#setTabStop(this.#current?.hidden === false ? this.#current : this.#offered()[0]);
        setAttributes(this.#bar, { "aria-label": texts.editorToolbar, "hidden": !this.#current });
        setAttributes(this.#readOnly, { hidden: editable });
        setText(this.#readOnly, texts.editorReadOnly);
        if (!editable) {
            this.close();
            if (hadFocus && !this.#alert.matches(":focus-within")) {
                editor.view.dom.focus();
            }
        }
    }

    #show(tool: Tool, element: HTMLButtonElement, texts: Texts, isOffered: boolean): void {
        const { editor } = this;
        const label = labelOf(tool, texts);
        const chosen = tool.kind === "menu" ? tool.groups.flat().find(({ active }) => active?.(editor)) : undefined;
        const isEnabled = tool.enabled?.(editor) !== false;
        const keys = tool.key && texts.editorShortcut(isApple(), tool.key);
        setAttributes(element, {
            "aria-label": chosen ? `${label}: ${labelOf(chosen, texts)}` : label,
            "aria-pressed": tool.active && String(tool.active(editor)),
            "aria-disabled": !isEnabled && "true",
            "aria-keyshortcuts": tool.key && `${isApple() ? "Meta" : "Control"}+${tool.key}`,
            "title": keys ? `${label} (${keys})` : label,
            "hidden": !isOffered,
        });
        if (tool.icon) {
            setAttributes(element.querySelector("path")!, { d: chosen?.icon ?? tool.icon });
        } else {
            setText(element.firstElementChild!, labelOf(chosen ?? tool, texts));
        }
    }

    close(): void {
        this.#popup.close();
        leaveFullScreen(this.editor);
    }
}
