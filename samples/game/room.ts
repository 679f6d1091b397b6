// What the clients of a room share. Game.java and Loop.java have the same constants and fields.

import type { JsonValue, Session } from "thalweg/local";

export const SIZE = 800;
export const TICK_MILLIS = 50;
/** Units of the field for each tick. */
export const SPEED = 10;
export const ROOM_NAME = /^[a-z0-9-]{1,32}$/;

/** The document. It has what must remain when everybody has left. */
export interface Rows {
    /** Each player writes the own name, and the loop writes all scores. */
    players: { name: string; score: number };
}

export type Point = { x: number; y: number };
/** The presence `move` of a player: where the player wants to be. */
export type Move = Point & { id: string };
export type Player = Move & { seat: number; health: number; down: boolean; ignored: boolean; shot?: Point };
export type Enemy = Point & { id: number; large: boolean };
/** The presence `world` of the loop: where everybody is. `pause` counts the ticks until the next wave. */
export type World = { tick: number; wave: number; pause: number; players: Player[]; enemies: Enemy[] };

/** Sets presence in the form that Java's `PresenceValue` uses. */
export function publish(session: Session, namespace: string, key: string, value: JsonValue): void {
    session.setPresence(namespace, key, { name: key, value });
}

/** Returns the value of a presence entry in that form. */
export function unwrap(entry: JsonValue | undefined): JsonValue | undefined {
    return (entry as { value?: JsonValue } | null | undefined)?.value;
}
