// The picker for Tiptap's extension Mention. It imports nothing of Tiptap.

import { randomId } from "../../internal/hash.js";
import type { CommonProperties } from "../types.js";
import { Picker } from "./picker.js";
import type { FindUsers } from "./types.js";

/** What Tiptap passes while the user types a mention. */
interface Typed {
    readonly editor: { readonly view: { readonly dom: HTMLElement } };
    readonly query: string;
    readonly clientRect?: (() => DOMRect | null) | null | undefined;
    command(attributes: { id: string; label: string; key: string }): void;
}

interface Renderer {
    onStart(typed: Typed): void;
    onUpdate(typed: Typed): void;
    onKeyDown(pressed: { readonly event: KeyboardEvent }): boolean;
    onExit(): void;
}

/**
 * Returns the option `suggestion` of Tiptap's `Mention`. A mention gets the user's `id`, their name as `label`, and a random `key`.
 *
 * ```ts
 * Mention.configure({ suggestion: mentionPicker(findUsers) })
 * ```
 */
export function mentionPicker(users: FindUsers, { avatarOf }: CommonProperties = {}): { render(): Renderer } {
    return {
        render() {
            let picker: Picker | undefined;
            let latest: Typed;
            const show = (typed: Typed) => {
                const { dom } = typed.editor.view;
                latest = typed;
                picker ??= new Picker(dom, {
                    users,
                    avatarOf,
                    rect: () => latest.clientRect?.(),
                    pick: ({ id, name }) => latest.command({ id, label: name, key: randomId() }),
                });
                // Another user can type an at sign before the caret of an idle editor.
                if (dom.matches(":focus")) {
                    void picker.search(typed.query);
                }
            };
            return {
                onStart: show,
                onUpdate: show,
                onKeyDown: ({ event }) => picker?.handle(event) === true,
                onExit() {
                    picker?.close();
                    picker = undefined;
                },
            };
        },
    };
}
