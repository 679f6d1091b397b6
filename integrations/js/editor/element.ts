// The element thalweg-editor: it shows an editor for its properties, and another one when they change.

import { BaseElement } from "../elements/base.js";
import { setAttributes } from "../elements/dom.js";
import { en } from "../elements/messages/editor.js";
import { announce } from "../internal/adapters.js";
import { same, type Unsubscribe } from "../stores/store.js";
import type { SharedString } from "../thalweg-string.js";
import type { Container } from "../thalweg.js";
import { Instance, type Host } from "./instance.js";
import type { Destination } from "./pictures.js";
import { sourceOf, textOf, type Source } from "./source.js";
import type { EditorProperties } from "./types.js";

/* thalweg-document sets it together with the container, while the page must be reloaded. */
const OUTDATED = "data-thalweg-outdated";
/* Each hidden editor follows the edits of its text, and holds its pictures. */
const MAX_HIDDEN = 10;

/** The selection of an editor that had the focus when it was replaced. */
interface Left {
    readonly key: unknown;
    readonly anchor: number;
    readonly head: number;
}

const keyOf = ({ container, text }: Source) => [container.id, text.handle.url];

export class EditorElement extends BaseElement implements EditorProperties {
    static override readonly properties = [
        "container",
        "text",
        "comments",
        "suggestions",
        "upload",
        "attachments",
        "tools",
    ];
    static override readonly observedAttributes = [
        "text",
        "upload",
        "attachments",
        "tools",
        "aria-label",
        "aria-labelledby",
        "aria-describedby",
    ];

    declare container: EditorProperties["container"];
    declare text: EditorProperties["text"];
    declare comments: EditorProperties["comments"];
    declare suggestions: EditorProperties["suggestions"];
    declare upload: EditorProperties["upload"];
    declare attachments: EditorProperties["attachments"];
    declare tools: EditorProperties["tools"];

    #shown: Instance | undefined;
    /* The editors of earlier texts that have steps to undo, the latest one last. */
    readonly #hidden = new Map<SharedString, Instance>();
    /* The properties that were read last. A new name or class does not make the base class subscribe again. */
    #read: unknown;
    #left: Left | undefined;
    readonly #host: Host = {
        texts: () => ({ ...en, ...this.texts }),
        isEditable: () => !this.hasAttribute(OUTDATED),
        report: (message) => this.#shown?.toolbar.report(message),
        update: this.update,
    };

    get dom(): HTMLElement {
        return this.#shown?.view.dom ?? this;
    }

    get #given(): unknown {
        return [this.text, this.comments, this.suggestions];
    }

    /* React and Vue put the value of an attribute into the property of its name. A template writes a boolean one with any string. */
    get #destination(): Destination | undefined {
        const { attachments = false } = this;
        return (
            this.upload ||
            this.getAttribute("upload") ||
            (typeof attachments === "object" ? attachments : String(attachments) === "false" ? undefined : {})
        );
    }

    override attributeChangedCallback(name: string, old: string | null, value: string | null): void {
        // The property of that name is a function.
        return name === "upload" ? this.update() : super.attributeChangedCallback(name, old, value);
    }

    override disconnectedCallback(): void {
        const { dom } = this;
        super.disconnectedCallback();
        this.#keepHidden(undefined);
        announce(dom);
    }

    /* Ends the hidden editors of other containers, and the oldest ones beyond the limit. */
    #keepHidden(container: Container | null | undefined): void {
        for (const [text, instance] of this.#hidden) {
            if (instance.source.container !== container || this.#hidden.size > MAX_HIDDEN) {
                this.#hidden.delete(text);
                instance.destroy();
            }
        }
    }

    protected override subscribe(): Unsubscribe | undefined {
        const { container, text: given } = this;
        const left = this.#left;
        this.#read = this.#given;
        this.#left = undefined;
        let text: SharedString | undefined;
        let stop: Unsubscribe | undefined;
        try {
            if (container && given != null) {
                text = textOf(container, given);
                // Only a handle can arrive before its string. The next subscription ends the wait.
                stop = text ? undefined : container.on("channelAttached", () => this.resubscribe());
            }
        } catch (error) {
            console.error(`thalweg-editor: ${(error as Error).message}`);
        }
        const source = text && sourceOf(container!, text, this);
        if (source) {
            stop = this.#show(source);
        }
        this.#keepHidden(container);
        if (left && source && same(left.key, keyOf(source))) {
            this.#shown!.focus(left.anchor, left.head);
        } else if (left && container) {
            this.#holdFocus();
        }
        announce(this.dom);
        return stop;
    }

    #show(source: Source): Unsubscribe {
        const earlier = this.#hidden.get(source.text);
        const instance = (this.#shown =
            earlier && same(earlier.source, source) ? earlier : new Instance(source, this.#host));
        const { view, toolbar, element } = instance;
        this.#hidden.delete(source.text);
        if (earlier !== instance) {
            earlier?.destroy();
        }
        this.role ??= "group";
        this.render();
        this.replaceChildren(toolbar.element, element);
        // Plugins add their styles to the tree that the editor is in.
        view.updateRoot();
        view.dispatch(view.state.tr);
        return () => {
            const { anchor, head } = view.state.selection;
            this.#left =
                this.matches(":focus-within") && !this.matches(":focus")
                    ? { key: keyOf(source), anchor, head }
                    : undefined;
            if (instance.hide()) {
                this.#hidden.set(source.text, instance);
            } else {
                instance.destroy();
            }
            this.#shown = undefined;
            this.replaceChildren();
        };
    }

    /* Keys that were meant for the previous text must not change the next one, but the user keeps their place in the page. */
    #holdFocus(): void {
        if (!this.hasAttribute("tabindex")) {
            this.tabIndex = -1;
            this.addEventListener("blur", () => this.removeAttribute("tabindex"), { once: true });
        }
        this.focus({ preventScroll: true });
    }

    protected override render(): void {
        if (!same(this.#read, this.#given)) {
            this.resubscribe();
        } else if (this.#shown) {
            const { view, toolbar } = this.#shown;
            const given = (name: string) => this.getAttribute(name) ?? undefined;
            const texts = this.#host.texts();
            setAttributes(view.dom, {
                "aria-label": given("aria-label") ?? texts.editorText,
                "aria-labelledby": given("aria-labelledby"),
                "aria-describedby": given("aria-describedby"),
                "aria-description": view.editable && texts.editorKeys,
                "aria-readonly": String(!view.editable),
            });
            this.#shown.destination = this.#destination;
            toolbar.update(texts, this.tools, this.#shown.destination !== undefined);
        }
    }
}
