// What the tables of features are made of.

import { InsecureTokenProvider } from "thalweg/local";
import { WebSocket } from "ws";

/** The data on which the steps of a feature work, one after the other. */
export interface Subject {
    /** Returns the contents, which must be equal in all products after each step. */
    read?(): unknown;
    close?(): unknown;
}

export interface Step<S> {
    /** A step without a name only prepares the next ones, and is not timed. */
    readonly name?: string;
    /** A member of the subject. A product without it lacks this step, and has no figure for it. */
    readonly needs?: string;
    run(subject: S, size: number): unknown;
    /** Makes the same contents in a product that lacks the step, if later steps depend on them. */
    instead?(subject: S, size: number): unknown;
}

export interface Feature<S extends Subject = Subject> {
    readonly name: string;
    /** The usual size. */
    readonly size: number;
    readonly products: { readonly [product: string]: (size: number) => S | Promise<S> };
    readonly steps: readonly Step<S>[];
}

export function feature<S extends Subject>(
    name: string,
    size: number,
    products: Feature<S>["products"],
    steps: readonly Step<NoInfer<S>>[],
): Feature {
    return { name, size, products, steps };
}

/** Returns a product that needs Fluid's client, which the processes of other products do not load. */
export function withFluid<S>(
    open: (fluid: typeof import("./fluid.js"), size: number) => S | Promise<S>,
): (size: number) => Promise<S> {
    return async (size) => open(await import("./fluid.js"), size);
}

export const LINE = "Each guest returns the key before noon on Monday.\n";

export const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

/** Returns a generator of integers below a bound, which always begins with the same seed. */
export function seeded(): (bound: number) => number {
    let state = 1;
    return (bound) => {
        state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
        return Math.floor((state / 2 ** 32) * bound);
    };
}

/** Returns the options with which a user reaches the service. */
export function access(user: string) {
    const [url, tenant, key] = process.argv.slice(2);
    return { url, tenant, tokenProvider: new InsecureTokenProvider(key, user), webSocket: WebSocket };
}
