import type { Messages } from "./messages/index.js";
import type { Person } from "./types.js";

/** Whether a user is the one with which a link copies rows into its documents. Anyone can have its name. */
export const isDatabase = ({ id }: Pick<Person, "id">): boolean => id === "thalweg#database";

/** Returns the name of a user in the language of the page. */
export const nameOf = (user: Person, texts: Messages): string =>
    isDatabase(user) ? texts.databaseUser : user.name || texts.unknownUser;
