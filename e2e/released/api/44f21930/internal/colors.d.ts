/** Other users get so many characters of a name. */
export declare const MAX_NAME_LENGTH = 100;
/** The names of one user. The first one determines the colour. */
export type UserNames = readonly string[];
export declare const ownColorOf: (name: string) => string;
/** Returns the default colour of a user's cursor and avatar. It can change when another user connects or leaves. */
export declare const colorOf: (name: string) => string;
/** Returns the colours of the names that do not have their own at present. */
export declare const assignedColors: () => ReadonlyMap<string, string>;
export declare function onColorsChanged(listener: () => void): () => void;
/** Sets the connected users of one of the page's documents, in the order in which they have connected. */
export declare function setUsers(document: object, users: readonly UserNames[] | undefined): void;
