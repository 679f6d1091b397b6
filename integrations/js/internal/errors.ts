// The errors for a caller's mistakes, with the codes that the clients use.

export const invalidArgument = (message: string): TypeError =>
    Object.assign(new TypeError(message), { code: "argument" });

export const invalidState = (message: string): Error => Object.assign(new Error(message), { code: "state" });
