// A module of its own, so that the elements can read the runs without loading the code for suggestions.

import type { Runs } from "./runs.js";

/** The runs of each `Suggestions`, for the highlights and the cards. They are not API. */
export const runsOf = new WeakMap<object, Runs>();
