/** Selects the controls into which a user can enter a value. */
export const INPUTS = "input, textarea, select";
