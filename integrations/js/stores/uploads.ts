// What editors tell the status of a document about images that are not in their texts yet.

import type { Unsubscribe } from "./store.js";

class WaitingImages {
    readonly #editors = new Set<object>();
    readonly #listeners = new Set<() => void>();

    get any(): boolean {
        return this.#editors.size > 0;
    }

    set(editor: object, waiting: boolean): void {
        const before = this.any;
        this.#editors[waiting ? "add" : "delete"](editor);
        if (this.any !== before) {
            // The editor is in the middle of an update, and may not have written the image yet.
            queueMicrotask(() => [...this.#listeners].forEach((listener) => listener()));
        }
    }

    subscribe(listener: () => void): Unsubscribe {
        const own = () => listener();
        this.#listeners.add(own);
        return () => void this.#listeners.delete(own);
    }
}

const images = new WeakMap<object, WaitingImages>();

export function waitingImagesOf(document: object): WaitingImages {
    const found = images.get(document) ?? new WaitingImages();
    images.set(document, found);
    return found;
}
