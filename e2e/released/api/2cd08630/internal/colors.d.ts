/** Other users get so many characters of a name. */
export declare const MAX_NAME_LENGTH = 100;
/** Returns the default colour of a user's cursor and avatar. */
export declare const colorOf: (name: string) => string;
