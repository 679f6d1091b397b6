// The methods of a container that must know of its forms. The compiled modules do not, which keeps them small.

import type { Container } from "../thalweg.js";
import type { Page } from "./page.js";
import { isDraft } from "./saving/unsaved.js";

/** Call it once, when the first form of a container is bound. */
export function replaceMethods(container: Container, { outcomes, unsaved }: Page): void {
    const replace = (names: readonly string[], around: (call: () => Promise<void>) => Promise<void>) => {
        for (const name of names) {
            const original = Reflect.get(container, name) as (options: unknown) => Promise<void>;
            const value = (options: unknown) => around(() => original.call(container, options));
            Object.defineProperty(container, name, { configurable: true, writable: true, value });
        }
    };
    if (isDraft(container)) {
        replace(["merge", "mergeIfUnchanged"], (merge) => {
            const name = unsaved.writeAll();
            const reason = `the draft was not merged, because the value that the user has typed for "${name}" cannot be written`;
            return name === undefined || container.disposed ? merge() : Promise.reject(Object.assign(new Error(reason), { code: "state" }));
        });
    } else {
        // The application has not made a repetition.
        replace(["synced"], (synced) => outcomes.despite(["repeated"], synced));
    }
}
