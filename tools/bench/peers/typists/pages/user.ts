// The inline script of each page. It edits as soon as the page accepts that, and notes the times.
import type { TiptapEditorHTMLElement } from "@tiptap/core";

/** Milliseconds since the navigation. */
export interface Times {
    readonly visible: number;
    readonly typing: number;
    readonly stored: number;
}

declare global {
    /** Called when the document is bound, with a function that waits until the service has confirmed all edits. */
    var bound: (synced: () => Promise<unknown>) => void;
    var shown: () => string;
    /** Also has the text that was visible first, and when the document was bound, in milliseconds since 1970. */
    var visit: Promise<Times & { text: string; boundAt: number }>;
}

/** Edits nothing without an `entry`. This function is copied into the page, so it uses nothing else of this module. */
export function user(entry: string | null): void {
    const form = document.querySelector("form");
    const binding = new Promise<() => Promise<unknown>>((resolve) => (globalThis.bound = resolve));
    const boundAt = binding.then(() => performance.timeOrigin + performance.now());
    addEventListener("thalweg-open", ({ target }) => {
        const { container } = target as EventTarget & { container: { synced(): Promise<unknown> } };
        // The tag binds its descendants after this event, and the editor starts in a microtask after that.
        queueMicrotask(() => queueMicrotask(() => bound(() => container.synced())));
    });
    const frame = () => new Promise<number>((resolve) => requestAnimationFrame(() => resolve(performance.now())));
    globalThis.shown = () => (form ? form.article.value : document.querySelector("main")!.textContent);
    globalThis.visit = (async () => {
        if (!shown()) await binding;
        const visible = frame();
        const text = shown();
        if (!form) await binding;
        const typing = frame();
        if (entry && form) {
            form.amount.select();
            document.execCommand("insertText", false, entry);
            form.amount.blur();
        } else if (entry) {
            const { view } = document.querySelector<TiptapEditorHTMLElement>(".tiptap")!.editor!;
            view.dispatch(view.state.tr.insertText(` ${entry}`, view.state.doc.content.size - 1));
        }
        await (
            await binding
        )();
        return {
            stored: performance.now(),
            visible: await visible,
            typing: await typing,
            text,
            boundAt: await boundAt,
        };
    })();
}
