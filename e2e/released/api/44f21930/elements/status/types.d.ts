import type { Problem } from "../../forms/options.js";
import type { LocalFirst } from "../../stores/status.js";
import type { Container } from "../../thalweg.js";
import type { CommonProperties } from "../types.js";
/** The properties of `thalweg-status`. */
export interface StatusProperties {
    /** A service document, or the result of `openText`, `openTables` or `openList`. By default, the last that a hook has shown. */
    container?: Container | LocalFirst | undefined;
    /** Returns the text for the reason of a rejection, for example a translation. Forms have the same option. */
    describe?: ((problem: Problem) => string | undefined) | undefined;
    /** Returns the name by which the user knows another document that has unsaved work. By default, its id is shown. */
    titleOf?: ((id: string) => string | undefined) | undefined;
}
/** The properties of `thalweg-people`. */
export interface PeopleProperties extends CommonProperties {
    container?: Container | undefined;
    /** How many avatars are shown before the number of the other users, by default 5. It is also an attribute. */
    max?: number | string | undefined;
}
