// Follows the connected users of a service document, so that they get different colours.

import type { EditedContainer } from "./binding.js";
import { setUsers } from "./colors.js";
import { isObject } from "./json.js";
import { getOrAdd } from "./maps.js";

/** The workspace and the name of the presence value in which editors send their cursors. */
export const NAMESPACE = "thalweg";
export const SELECTION = "selection";

class ConnectedUsers {
    /* The names on users' cursors, by the names in their tokens. They outlast the cursors. */
    readonly #shownNames = new Map<string, string>();
    #watchers = 0;
    #ends: readonly ((() => void) | undefined)[] = [];

    constructor(private readonly document: EditedContainer) {}

    /** Follows the users until each caller has called the returned function. */
    watch(): () => void {
        const { document } = this;
        if (this.#watchers++ === 0 && !document.disposed) {
            this.#ends = [
                document.audience?.on("*", () => this.#update()),
                document.on("closed", () => this.#update()),
                document.presence.on(
                    "valueChanged",
                    ({ workspace, name }) => workspace === NAMESPACE && name === SELECTION && this.readCursors(),
                ),
            ];
            this.readCursors();
            this.#update();
        }
        return () => {
            if (--this.#watchers === 0) {
                this.#ends.forEach((end) => end?.());
                this.#update();
            }
        };
    }

    /** Call it after sending a cursor, for which this client gets no event. */
    readCursors(): void {
        const { presence, audience } = this.document;
        const cursors = presence.workspace(NAMESPACE).latest(SELECTION);
        for (const { name, value } of [...cursors.others(), { name: audience?.myself()?.name, value: cursors.local }]) {
            if (
                name !== undefined &&
                isObject(value) &&
                typeof value.name === "string" &&
                this.#shownNames.get(name) !== value.name
            ) {
                this.#shownNames.set(name, value.name);
                this.#update();
            }
        }
    }

    #update(): void {
        const members = this.#watchers > 0 && !this.document.disposed ? this.document.audience?.members() : undefined;
        setUsers(
            this,
            members?.map(({ name }) => [this.#shownNames.get(name) ?? name, name]),
        );
    }
}

const users = new WeakMap<object, ConnectedUsers>();

export const usersOf = (document: EditedContainer): ConnectedUsers =>
    getOrAdd(users, document, () => new ConnectedUsers(document));
