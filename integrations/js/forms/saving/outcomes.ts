import type { Outcome } from "../../stores/shown.js";
import { addListener, type Unsubscribe } from "../../stores/store.js";

/** Tells those who wait for the edits of a container what has become of each rejection, before `synced()` rejects. */
export class Outcomes {
    readonly #listeners = new Set<(outcome: Outcome) => void>();

    on(listener: (outcome: Outcome) => void): Unsubscribe {
        return addListener(this.#listeners, listener);
    }

    tell(outcome: Outcome): void {
        this.#listeners.forEach((listener) => listener(outcome));
    }

    /** Waits like `synced()`, and again if it has failed only because of rejections with some outcomes. */
    despite(harmless: readonly Outcome[], synced: () => Promise<void>): Promise<void> {
        const first = synced();
        const seen = [] as Outcome[];
        return first
            .finally(this.on((outcome) => seen.push(outcome)))
            .catch((error: unknown) =>
                seen.length > 0 && seen.every((outcome) => harmless.includes(outcome))
                    ? this.despite(harmless, synced)
                    : Promise.reject(error),
            );
    }
}
