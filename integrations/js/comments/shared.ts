import type { Anchors } from "./anchors.js";
import type { TextRange } from "./characters.js";

/** The anchors of each `Comments`, for the highlights. They are not API. */
export const anchorsOf = new WeakMap<object, Anchors>();

/** For each `Comments`, what adds a thread whose id has a prefix. Suggestions find their threads by it. */
export const addersOf = new WeakMap<object, (range: TextRange, body: string, prefix: string) => string>();
