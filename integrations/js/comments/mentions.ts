// The member `mentions` of a comment.

import type { Author } from "./index.js";
import { invalid } from "./shared.js";

const MAX_MENTIONS = 50;
/* Other scripts have no space after a name. */
const WORD = String.raw`[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}0-9]`;
const AT = new RegExp(String.raw`(?=@)(?<!${WORD}|://\S{0,200})@`, "gu");
const CONTINUES = new RegExp(`^[-_.@]?${WORD}`, "u");

const isUser = (value: unknown): value is Author =>
    typeof (value as Author | null)?.id === "string" && typeof (value as Author).name === "string";

/** Returns the at signs of a body, each with the longest name of a user that follows it, or else with an empty name. */
export function atSigns(body: string, users: readonly Author[]): { index: number; name: string }[] {
    return Array.from(body.matchAll(AT), ({ index }) => ({
        index,
        name: users.reduce((longest, { name }) => {
            const end = index + 1 + name.length;
            return name.length > longest.length &&
                body.startsWith(name, index + 1) &&
                !CONTINUES.test(body.slice(end, end + 3))
                ? name
                : longest;
        }, ""),
    }));
}

/* Returns the users whose names a body has after an at sign, each once. */
function named(body: string, users: readonly Author[]): Author[] {
    const names = new Set(users.length > 0 ? atSigns(body, users).map(({ name }) => name) : []);
    const ids = new Set<string>();
    return users
        .filter(({ id, name }) => id !== "" && name !== "" && names.has(name) && !ids.has(id) && ids.add(id))
        .map(({ id, name }) => ({ id, name }));
}

/** Returns the users whom a stored comment mentions. */
export function mentionsOf({ body, mentions }: { readonly body: string; readonly mentions?: unknown }): Author[] {
    return Array.isArray(mentions) ? named(body, mentions.slice(0, MAX_MENTIONS).filter(isUser)) : [];
}

/** Returns what a comment with a body stores about some users. */
export function storedMentions(
    body: string,
    users: readonly Author[] = [],
): { mentions?: { id: string; name: string }[] } {
    if (!Array.isArray(users) || !users.every(isUser)) {
        throw invalid(`mentions must be an array of users with the strings id and name, was ${JSON.stringify(users)}`);
    }
    const mentions = named(body, users);
    if (mentions.length > MAX_MENTIONS) {
        throw invalid(`a comment must mention at most ${MAX_MENTIONS} users, mentioned ${mentions.length}`);
    }
    return mentions.length > 0 ? { mentions } : {};
}
