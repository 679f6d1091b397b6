// The element thalweg-editor: it creates an editor for its properties, and replaces that when they change.

import { Editor, Extension, type Extensions } from "@tiptap/core";
import { Plugin, TextSelection } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { anchorsOf } from "../comments/shared.js";
import { CommentHighlights } from "../comments/tiptap.js";
import { BaseElement } from "../elements/base.js";
import { h, setAttributes } from "../elements/dom.js";
import { en, type EditorMessages } from "../elements/messages/editor.js";
import { announce } from "../internal/adapters.js";
import { suggesters } from "../internal/suggested.js";
import { UNDO_REFUSED } from "../internal/undo.js";
import { same, type Unsubscribe } from "../stores/store.js";
import { SuggestionHighlights } from "../suggestions/tiptap.js";
import type { SharedString } from "../thalweg-string.js";
import type { Container } from "../thalweg.js";
import { Collaboration } from "../tiptap/index.js";
import { WordKit } from "../word/tiptap.js";
import { isAddress } from "./addresses.js";
import { ReadableDisplay } from "./display.js";
import { LinkLabels } from "./labels.js";
import { FURTHER_NODES } from "./nodes.js";
import { pasteProps } from "./paste.js";
import { PastedLinks } from "./pasted-links.js";
import { pictures, type Upload } from "./pictures.js";
import { Toolbar } from "./toolbar.js";
import type { EditorProperties } from "./types.js";
import { WaitingWords } from "./waiting.js";

/* Signs at the start of a line begin these blocks. Inside a line they stay text, as in "20 * 30 * 40". */
const TYPED_BLOCKS = ["blockquote", "bulletList", "codeBlock", "heading", "horizontalRule", "orderedList", "taskItem"];
/* Default values are not stored. With Tiptap's, a letter that is typed in a link would lack that link's target and relation. */
const LINKS = { openOnClick: false, defaultProtocol: "https", shouldAutoLink: isAddress, HTMLAttributes: { target: null, rel: null } };

/* thalweg-document sets it together with the container, while the page must be reloaded. */
const OUTDATED = "data-thalweg-outdated";

/* A reader stays in the document, whatever the link's target is. */
function openLink({ editable, dom }: EditorView, event: MouseEvent): void {
    const link = (event.target as Element).closest("a");
    if (!editable && link?.getAttribute("href") && dom.contains(link)) {
        event.preventDefault();
        window.open(link.href, "_blank", "noreferrer");
    }
}

export class EditorElement extends BaseElement implements EditorProperties {
    static override readonly properties = ["container", "text", "comments", "suggestions", "upload", "tools"];
    static override readonly observedAttributes = ["text", "upload", "tools", "aria-label", "aria-labelledby", "aria-describedby"];

    declare container: EditorProperties["container"];
    declare text: EditorProperties["text"];
    declare comments: EditorProperties["comments"];
    declare suggestions: EditorProperties["suggestions"];
    declare upload: EditorProperties["upload"];
    declare tools: EditorProperties["tools"];

    #running: { readonly editor: Editor; readonly toolbar: Toolbar } | undefined;
    #name: string | undefined;
    /* The selection of the previous editor, if that had the focus. */
    #left: { readonly key: unknown; readonly anchor: number; readonly head: number } | undefined;

    get dom(): HTMLElement {
        return this.#running?.editor.view.dom ?? this;
    }

    get #texts(): EditorMessages & BaseElement["texts"] {
        return { ...en, ...this.texts };
    }

    /* React and Vue put the value of an attribute into the property of its name. */
    get #upload(): Upload | undefined {
        return this.upload || this.getAttribute("upload") || undefined;
    }

    override attributeChangedCallback(name: string, old: string | null, value: string | null): void {
        // The property of that name is a function.
        return name === "upload" ? this.update() : super.attributeChangedCallback(name, old, value);
    }

    protected override subscribe(): Unsubscribe | undefined {
        const [container, name, left] = [this.container, this.#name = this.text, this.#left];
        this.#left = undefined;
        if (!container || name === undefined) {
            return undefined;
        }
        const parts: Record<string, unknown> = container.initialObjects ?? {};
        const text = parts[name] as SharedString | undefined;
        if (typeof text?.collaborative !== "function") {
            const known = Object.keys(parts).join(", ");
            console.error(`thalweg-editor: text must name a SharedString of the container, was ${name}. Its parts are: ${known}`);
            return undefined;
        }
        const element = h("div", "editor-text");
        // In pixels. The toolbar stays at the top of the window, and must not cover the caret.
        const clearance = { get top() { return (element.previousElementSibling?.clientHeight ?? 0) + 20; }, right: 5, bottom: 24, left: 5 };
        const waiting = new WaitingWords(container, name, text, () => this.suggestions, () => this.#running?.editor.view);
        const editor = new Editor({
            element,
            onUpdate: () => waiting.update(),
            injectCSS: false,
            enableInputRules: TYPED_BLOCKS,
            enablePasteRules: [PastedLinks.name],
            extensions: this.#extensions(container, text),
            editorProps: {
                attributes: { "aria-multiline": "true", "tabindex": "0" },
                editable: () => !this.hasAttribute(OUTDATED),
                scrollMargin: clearance,
                scrollThreshold: clearance,
                ...pasteProps,
                handleDOMEvents: { click: openLink, keydown: (_, event) => toolbar.pressedInText(event) },
            },
        });
        const toolbar: Toolbar = new Toolbar(editor);
        const { view } = editor;
        const key = [container.id, name];
        this.#running = { editor, toolbar };
        element.addEventListener(UNDO_REFUSED, (event) => {
            event.preventDefault();
            toolbar.report((event as CustomEvent<{ redo: boolean }>).detail.redo ? this.#texts.editorRedoRefused : this.#texts.editorUndoRefused);
            // The step is gone without a transaction.
            this.update();
        });
        this.role ??= "group";
        this.render();
        this.replaceChildren(toolbar.element, element);
        // Plugins add their styles to the tree that the editor is in.
        view.updateRoot();
        view.dispatch(view.state.tr);
        if (left && same(left.key, key)) {
            const at = (position: number) => view.state.doc.resolve(Math.min(position, view.state.doc.content.size));
            view.dispatch(view.state.tr.setSelection(TextSelection.between(at(left.anchor), at(left.head))));
            view.focus();
        }
        announce(view.dom);
        return () => {
            waiting.close();
            const { anchor, head } = view.state.selection;
            this.#left = this.matches(":focus-within") ? { key, anchor, head } : undefined;
            this.#running = undefined;
            toolbar.close();
            editor.destroy();
            this.replaceChildren();
        };
    }

    #extensions(container: Container, text: SharedString): Extensions {
        // When a container is replaced, the page may set the other properties later.
        const own = [this.comments ?? []].flat().filter((each) => anchorsOf.get(each)?.text === text);
        const [comments, internal] = [own.find((each) => !each.internal), own.find((each) => each.internal)];
        const suggestions = this.suggestions && suggesters.get(this.suggestions)?.string === text ? this.suggestions : undefined;
        const name = [container.user["name"], container.user["id"]].find((each) => typeof each === "string") ?? this.#texts.unknownUser;
        return [
            WordKit.configure({ starterKit: { link: LINKS } }),
            ...FURTHER_NODES,
            ReadableDisplay,
            LinkLabels,
            PastedLinks,
            Collaboration.configure({ text, container, suggestions, user: { name } }),
            ...(comments ? [CommentHighlights.configure({ comments, internal })] : []),
            ...(suggestions ? [SuggestionHighlights.configure({ suggestions })] : []),
            pictures(container, () => this.#upload, () => this.#texts, (message) => this.#running?.toolbar.report(message)),
            // Tiptap has no event for a change of the user's rights.
            Extension.create({
                name: "thalwegElement",
                addProseMirrorPlugins: () => [new Plugin({ view: () => ({ update: this.update }) })],
            }),
        ];
    }

    protected override render(): void {
        if (this.#name !== this.text) {
            this.resubscribe();
        } else if (this.#running) {
            const { editor: { view }, toolbar } = this.#running;
            const given = (name: string) => this.getAttribute(name) ?? undefined;
            const texts = this.#texts;
            setAttributes(view.dom, {
                "aria-label": given("aria-label") ?? texts.editorText,
                "aria-labelledby": given("aria-labelledby"),
                "aria-describedby": given("aria-describedby"),
                "aria-description": view.editable && texts.editorKeys,
                "aria-readonly": String(!view.editable),
            });
            toolbar.update(texts, this.tools, this.#upload !== undefined);
        }
    }
}
