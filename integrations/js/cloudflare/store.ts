import type { Store } from "../internal/hub.js";
import type { ObjectState } from "./runtime.js";

/**
 * Returns a store in the SQLite database of a Durable Object. A commit returns before it is durable, but the runtime holds
 * back all messages and responses of the object until it is.
 */
export function sqlStore(storage: ObjectState["storage"]): Store {
    let created = false;
    // Not before the first query, so that a client without a valid token leaves nothing behind.
    const create = (): void => {
        if (!created) {
            storage.sql.exec(
                "CREATE TABLE IF NOT EXISTS thalweg (key TEXT PRIMARY KEY, value BLOB NOT NULL, stamp TEXT NOT NULL)",
            );
            created = true;
        }
    };
    return {
        async list(from, to, limit) {
            create();
            return storage.sql
                .exec(
                    "SELECT key, value, stamp FROM thalweg WHERE key >= ? AND key < ? ORDER BY key LIMIT ?",
                    from,
                    to,
                    limit,
                )
                .toArray()
                .map((row) => ({
                    key: row.key as string,
                    value: new Uint8Array(row.value as ArrayBuffer),
                    stamp: row.stamp as string,
                }));
        },
        async commit(key, stamp, values, deletions) {
            create();
            return storage.transactionSync(() => {
                if (
                    key !== "" &&
                    (storage.sql.exec("SELECT stamp FROM thalweg WHERE key = ?", key).toArray()[0]?.stamp ?? "") !==
                        stamp
                ) {
                    return false;
                }
                const next = crypto.randomUUID();
                for (const [name, value] of values) {
                    storage.sql.exec(
                        "INSERT INTO thalweg VALUES (?, ?, ?) " +
                            "ON CONFLICT (key) DO UPDATE SET value = excluded.value, stamp = excluded.stamp",
                        name,
                        value,
                        next,
                    );
                }
                for (const name of deletions) {
                    storage.sql.exec("DELETE FROM thalweg WHERE key = ?", name);
                }
                return true;
            });
        },
    };
}
