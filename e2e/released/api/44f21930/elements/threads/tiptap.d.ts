import type { CommonProperties } from "../types.js";
import type { FindUsers } from "./types.js";
/** What Tiptap passes while the user types a mention. */
interface Typed {
    readonly editor: {
        readonly view: {
            readonly dom: HTMLElement;
        };
    };
    readonly query: string;
    readonly clientRect?: (() => DOMRect | null) | null | undefined;
    command(attributes: {
        id: string;
        label: string;
        key: string;
    }): void;
}
interface Renderer {
    onStart(typed: Typed): void;
    onUpdate(typed: Typed): void;
    onKeyDown(pressed: {
        readonly event: KeyboardEvent;
    }): boolean;
    onExit(): void;
}
/**
 * Returns the option `suggestion` of Tiptap's `Mention`. A mention gets the user's `id`, their name as `label`, and a random `key`.
 *
 * ```ts
 * Mention.configure({ suggestion: mentionPicker(findUsers) })
 * ```
 */
export declare function mentionPicker(users: FindUsers, { avatarOf }?: CommonProperties): {
    render(): Renderer;
};
export {};
