import { hash } from "./hash.js";

/** Other users get so many characters of a name. */
export const MAX_NAME_LENGTH = 100;
/* White text on each has a contrast of at least 4.5. */
const COLORS = ["#1d63c9", "#b8391f", "#18794e", "#8440b8", "#9a5b00", "#0c7489", "#b52a70", "#56631a"];

/** Returns the default colour of a user's cursor and avatar. */
export const colorOf = (name: string): string => COLORS[parseInt(hash(name.slice(0, MAX_NAME_LENGTH)).slice(-6), 16) % COLORS.length]!;
