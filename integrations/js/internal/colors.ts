// The default colours of users. Each name has its own, and gets another one only while a connected user has the same.

import { addListener, type Unsubscribe } from "../stores/store.js";
import { hash } from "./hash.js";

/** Other users get so many characters of a name. */
export const MAX_NAME_LENGTH = 100;
/* White text on each has a contrast of at least 4.5. */
const COLORS = ["#1d63c9", "#b8391f", "#18794e", "#8440b8", "#9a5b00", "#0c7489", "#b52a70", "#56631a"];

/** The names of one user. The first one determines the colour. */
export type UserNames = readonly string[];

const documents = new Map<object, readonly UserNames[]>();
const listeners = new Set<() => void>();
let assigned = new Map<string, string>();

const shortened = (name: string) => name.slice(0, MAX_NAME_LENGTH);
const ownIndex = (name: string) => parseInt(hash(name).slice(-6), 16) % COLORS.length;

export const ownColorOf = (name: string): string => COLORS[ownIndex(shortened(name))]!;

/** Returns the default colour of a user's cursor and avatar. It can change when another user connects or leaves. */
export const colorOf = (name: string): string => assigned.get(shortened(name)) ?? ownColorOf(name);

/** Returns the colours of the names that do not have their own at present. */
export const assignedColors = (): ReadonlyMap<string, string> => assigned;

export const onColorsChanged = (listener: () => void): Unsubscribe => addListener(listeners, listener);

/** Sets the connected users of one of the page's documents, in the order in which they have connected. */
export function setUsers(document: object, users: readonly UserNames[] | undefined): void {
    if (users) {
        documents.set(
            document,
            users.map((names) => names.map(shortened)),
        );
    } else {
        documents.delete(document);
    }
    const all = [...documents.values()].flat();
    const indexes = distinctIndexes([...new Set(all.map(([name]) => name!))].slice(0, COLORS.length));
    const next = new Map(
        all.flatMap((names) => {
            const index = indexes.get(names[0]!) ?? ownIndex(names[0]!);
            return names.filter((name) => ownIndex(name) !== index).map((name) => [name, COLORS[index]!] as const);
        }),
    );
    if (next.size !== assigned.size || [...next].some(([name, color]) => assigned.get(name) !== color)) {
        assigned = next;
        listeners.forEach((listener) => listener());
    }
}

/* The order of the names decides, because pages see that of the connections differently after a reconnect. */
function distinctIndexes(names: string[]): Map<string, number> {
    const holders: string[] = [];
    const colliding = names.sort().filter((name) => (holders[ownIndex(name)] ??= name) !== name);
    for (const name of colliding) {
        let index = ownIndex(name);
        while (holders[index] !== undefined) {
            index = (index + 1) % COLORS.length;
        }
        holders[index] = name;
    }
    return new Map(names.map((name) => [name, holders.indexOf(name)]));
}
