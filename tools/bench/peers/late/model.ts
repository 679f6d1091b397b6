// The document of the simulation as nested objects, and what a product must do with it.
//
//   pages    by id: { title, text, detail?: { id, note }, pages }
//   grid     { columns: by id {}, rows: by id { values by the id of their column } }
//   folders  values by key, and folders by id
//   notes    by key: a value or a text
//   form     values by field
//
// Each id, value and word is written only once.

/** A value, the words of a text, or an object. */
export type Content = string | readonly string[] | Entries;

export interface Entries {
    readonly [key: string]: Content;
}

export type Path = readonly string[];

export interface Replica {
    read(): Entries;
    /** Writes a value, or adds or replaces an object or a text. */
    set(path: Path, content: Content): void;
    remove(path: Path): void;
    /** Removes the values of an object, but not its folders. */
    clear(path: Path): void;
    append(path: Path, word: string): void;
    /** Writes a field as a form does. */
    enter(field: string, value: string): void;
    /** Moves a page into a list of pages. Yjs has no moves. */
    move?(path: Path, list: Path): void;
    undo(): void;
    redo(): void;
}

/** What a user has got back. */
export interface Returned {
    readonly documents: readonly Entries[];
    /** The number of operations that were returned because they were late, and whether a removal is among them. */
    readonly late: number;
    readonly removal: boolean;
}

/** A document whose users work apart until they synchronize. */
export interface Session {
    readonly users: readonly Replica[];
    /** Returns what is saved. */
    read(): Entries;
    /** Closes a user's connection. Without that, the user's edits are only delayed. */
    disconnect(user: number): void;
    /** Lets a user send and receive everything. */
    synchronize(user: number): Promise<Returned> | Returned;
    /** Returns a function that restores the present state, if the product has a history. */
    savePoint?(): () => Promise<void>;
    close(): Promise<void> | void;
}

export type Product = (users: number, content: Entries, random: () => number) => Promise<Session>;

export const isText = (content: Content | undefined): content is readonly string[] => Array.isArray(content);

export const isObject = (content: Content | undefined): content is Entries =>
    typeof content === "object" && !isText(content);

export const at = (root: Entries, path: Path): Entries => path.reduce((each, key) => each[key] as Entries, root);

export const wordsOf = (text: string): string[] => text.split(" ").filter(Boolean);

export const textOf = (words: readonly string[]): string => words.map((word) => `${word} `).join("");

export const isId = (key: string): boolean => /^id\d+/.test(key);
