// What Yjs and Loro have in common: nested maps and texts, and replicas that exchange updates through a hub.

import { at, isId, type Entries, type Replica, type Session } from "./model.js";

export interface Peer extends Replica {
    /** Applies the updates that another peer has and this one lacks. */
    pull(other: this): void;
}

/** Returns a document without the cells whose column is removed. Each row is a map by the ids of the columns. */
export function withShownCells(document: Entries): Entries {
    const columns = at(document, ["grid", "columns"]);
    const shown = (row: Entries) => Object.fromEntries(Object.entries(row).filter(([column]) => column in columns));
    const rows = Object.entries(at(document, ["grid", "rows"])).map(([id, row]) => [id, shown(row as Entries)]);
    return { ...document, grid: { columns, rows: Object.fromEntries(rows) } };
}

/** Returns the keys that a clear removes. */
export const valueKeys = (entries: Entries): string[] => Object.keys(entries).filter((key) => !isId(key));

export function sessionOf<P extends Peer>(hub: P, users: readonly P[]): Session {
    return {
        users,
        read: () => hub.read(),
        disconnect() {},
        synchronize(index) {
            hub.pull(users[index]!);
            users[index]!.pull(hub);
            return { documents: [], late: 0, removal: false };
        },
        close() {},
    };
}
