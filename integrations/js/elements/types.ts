/** A user, as in the access token. */
export interface Person {
    readonly id: string;
    readonly name: string;
}

/** The properties of all elements. */
export interface CommonProperties {
    /**
     * Returns the URL of a user's picture. Without one, the avatar shows initials. An agent has a robot instead, and is a separate
     * author in the filter of threads. The elements recognize it by its name, which begins with "Assistant for" in all languages.
     */
    avatarOf?: ((user: Person) => string | undefined) | undefined;
}

/** What JSX accepts for an element. It names no type of React, which is optional. */
export type JsxProperties<Properties> = Properties & {
    [Name in "id" | "className" | "class" | "lang" | "dir" | "title" | "slot"]?: string | undefined;
} & {
    key?: string | number | undefined;
    ref?: { current: HTMLElement | null } | ((element: (HTMLElement & Properties) | null) => void) | undefined;
    style?: object | undefined;
    hidden?: boolean | undefined;
};
