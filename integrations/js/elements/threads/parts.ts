/** Keeps what was created for a key for as long as each update asks for it with the same dependencies. */
export class Parts {
    #previous = new Map<unknown, readonly [dependencies: readonly unknown[], part: unknown]>();
    #present: Map<unknown, readonly [readonly unknown[], unknown]> = new Map();

    /** Begins an update. */
    begin(): void {
        this.#previous = this.#present;
        this.#present = new Map();
    }

    keep<Part>(key: unknown, dependencies: readonly unknown[], create: () => Part): Part {
        const known = this.#present.get(key) ?? this.#previous.get(key);
        const isValid =
            known?.[0].length === dependencies.length && known[0].every((each, i) => each === dependencies[i]);
        const part = isValid ? (known[1] as Part) : create();
        this.#present.set(key, [dependencies, part]);
        return part;
    }
}
