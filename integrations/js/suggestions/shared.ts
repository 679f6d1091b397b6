// A module of its own, so that the elements can read the runs without loading the code for suggestions.

import type { Runs } from "./runs.js";

/** The runs of each `Suggestions`, for the highlights and the cards. They are not API. */
export const runsOf = new WeakMap<object, Runs>();

/** Returns the ids of the user and the document of each `Suggestions`, and the name or the path of its text. It is undefined while an id is unknown. */
export const identitiesOf = new WeakMap<object, () => readonly unknown[] | undefined>();
