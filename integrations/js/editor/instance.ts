// The Tiptap editor and the toolbar of one text. It goes on working while its element shows another text.

import { Editor, Extension, type Extensions } from "@tiptap/core";
import { Plugin, TextSelection } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { CommentHighlights } from "../comments/tiptap.js";
import { h } from "../elements/dom.js";
import type { EditorMessages } from "../elements/messages/editor.js";
import type { Messages } from "../elements/messages/index.js";
import { UNDO_REFUSED } from "../internal/undo.js";
import { key } from "../prosemirror/connection.js";
import { redo, undo } from "../prosemirror/index.js";
import { SuggestionHighlights } from "../suggestions/tiptap.js";
import { Collaboration } from "../tiptap/index.js";
import { WordKit } from "../word/tiptap.js";
import { isAddress } from "./addresses.js";
import { ReadableDisplay } from "./display.js";
import { LinkLabels } from "./labels.js";
import { FURTHER_NODES } from "./nodes.js";
import { pasteProps } from "./paste.js";
import { PastedLinks } from "./pasted-links.js";
import { pictures, type Destination } from "./pictures.js";
import type { Source } from "./source.js";
import { Toolbar } from "./toolbar.js";
import { WaitingWords } from "./waiting.js";

/* Signs at the start of a line begin these blocks. Inside a line they stay text, as in "20 * 30 * 40". */
const TYPED_BLOCKS = ["blockquote", "bulletList", "codeBlock", "heading", "horizontalRule", "orderedList", "taskItem"];
/* Default values are not stored. With Tiptap's, a letter that is typed in a link would lack that link's target and relation. */
const LINKS = {
    openOnClick: false,
    defaultProtocol: "https",
    shouldAutoLink: isAddress,
    HTMLAttributes: { target: null, rel: null },
};

/* A reader stays in the document, whatever the link's target is. */
function openLink({ editable, dom }: EditorView, event: MouseEvent): void {
    const link = (event.target as Element).closest("a");
    if (!editable && link?.getAttribute("href") && dom.contains(link)) {
        event.preventDefault();
        window.open(link.href, "_blank", "noreferrer");
    }
}

export interface Host {
    texts(): EditorMessages & Messages;
    isEditable(): boolean;
    /** Shows a message at the text that the user sees. */
    report(message: string): void;
    readonly update: () => void;
}

export class Instance {
    readonly element = h("div", "editor-text");
    readonly toolbar: Toolbar;
    /** Where its pictures go. The element sets it only while it shows this text, because each text can have another one. */
    destination: Destination | undefined;
    #editor: Editor | undefined;
    /* Only a part can be linked to a row. */
    readonly #waiting: WaitingWords | undefined;

    constructor(
        readonly source: Source,
        host: Host,
    ) {
        const { element } = this;
        const { container, text, suggestions } = source;
        const part = Object.entries(container.initialObjects).find(([, each]) => each === text)?.[0];
        // In pixels. The toolbar stays at the top of the window, and must not cover the caret.
        const clearance = {
            get top() {
                return (element.previousElementSibling?.clientHeight ?? 0) + 20;
            },
            right: 5,
            bottom: 24,
            left: 5,
        };
        this.#waiting =
            part === undefined
                ? undefined
                : new WaitingWords(container, part, text, suggestions, () => this.#editor?.view);
        this.#editor = new Editor({
            element,
            onUpdate: () => this.#waiting?.update(),
            injectCSS: false,
            enableInputRules: TYPED_BLOCKS,
            enablePasteRules: [PastedLinks.name],
            extensions: this.#extensions(host),
            editorProps: {
                attributes: { "aria-multiline": "true", "tabindex": "0" },
                editable: host.isEditable,
                scrollMargin: clearance,
                scrollThreshold: clearance,
                ...pasteProps,
                handleDOMEvents: { click: openLink, keydown: (_, event) => this.toolbar.pressedInText(event) },
            },
        });
        this.toolbar = new Toolbar(this.#editor, host.report);
        element.addEventListener(UNDO_REFUSED, (event) => {
            event.preventDefault();
            host.report(
                host.texts()[
                    (event as CustomEvent<{ redo: boolean }>).detail.redo ? "editorRedoRefused" : "editorUndoRefused"
                ],
            );
            // The step is gone without a transaction.
            host.update();
        });
    }

    get view(): EditorView {
        return this.#editor!.view;
    }

    #extensions(host: Host): Extensions {
        const { container, text, comments, internal, suggestions } = this.source;
        const name =
            [container.user["name"], container.user["id"]].find((each) => typeof each === "string") ??
            host.texts().unknownUser;
        return [
            WordKit.configure({ starterKit: { link: LINKS } }),
            ...FURTHER_NODES,
            ReadableDisplay,
            LinkLabels,
            PastedLinks,
            Collaboration.configure({ text, container, suggestions, user: { name } }),
            ...(comments ? [CommentHighlights.configure({ comments, internal })] : []),
            ...(suggestions ? [SuggestionHighlights.configure({ suggestions })] : []),
            pictures(container, () => this.destination, host.texts, host.report),
            // Tiptap has no event for a change of the user's rights.
            Extension.create({
                name: "thalwegElement",
                addProseMirrorPlugins: () => [new Plugin({ view: () => ({ update: host.update }) })],
            }),
        ];
    }

    focus(anchor: number, head: number): void {
        const { view } = this;
        const at = (position: number) => view.state.doc.resolve(Math.min(position, view.state.doc.content.size));
        view.dispatch(view.state.tr.setSelection(TextSelection.between(at(anchor), at(head))));
        view.focus();
    }

    /** Prepares for leaving the page. Returns whether it has steps to undo, and can be shown again. */
    hide(): boolean {
        const { state } = this.view;
        const binding = key.getState(state)?.connection()?.binding;
        this.toolbar.close();
        binding?.withdraw();
        // Outside of the page, a composition never ends, and nobody sees words that wait for a linked row.
        return !this.#waiting && binding?.composing === false && (undo(state) || redo(state));
    }

    destroy(): void {
        this.#waiting?.close();
        this.#editor!.destroy();
    }
}
