// Simulated players who never stop moving. They use the sync API directly and parse only the worlds, so that one
// process can simulate hundreds.

import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { InsecureTokenProvider, openTables } from "thalweg/local";
import WebSocket from "ws";
import { type Rows, SIZE, TICK_MILLIS, type World } from "../room.ts";

const ROOM_SIZE = 10;
const [url = "", pid = "", ...numbers] = process.argv.slice(2);
const [rooms = NaN, warmUp = NaN, seconds = NaN] = numbers.map(Number);
if (!(Number.isInteger(rooms) && rooms >= 1 && warmUp >= 0 && seconds > 0)) {
    throw new Error(`Expected rooms, seconds of warm-up and seconds, but got: ${numbers.join(" ")}`);
}
const tokenProvider = new InsecureTokenProvider("12345", "Load");
const empty = () => ({ moves: 0, worlds: 0, ignored: 0, delays: [] as number[] });
let counts = empty();

/** The socket is that of the package `ws`, which compresses what it sends, as browsers do. That of Node.js does not. */
function play(room: string, id: string, phase: number): void {
    const socket = new WebSocket(`${url.replace("http", "ws")}/ws?peer_id=${id}&tenant=tinylicious&document=${room}`);
    const sentAt = new Map<string, number>();
    let clock = 0;
    const move = (): void => {
        // Circles of different sizes through the center, at 80% of the highest speed.
        const radius = 80 + 100 * phase;
        const angle = (++clock * 8) / radius;
        const turn = 2 * Math.PI * phase;
        const x = Math.round(SIZE / 2 + radius * (Math.cos(angle + turn) - Math.cos(turn)));
        const y = Math.round(SIZE / 2 + radius * (Math.sin(angle + turn) - Math.sin(turn)));
        const entry = { key: id, value: { name: id, value: { id, x, y } }, timestamp: Date.now(), peer: id, clock };
        socket.send(JSON.stringify({ type: "ephemeral_update", ns: "move", entries: { [id]: entry } }));
        sentAt.set(`${x},${y}`, performance.now());
        counts.moves++;
    };
    socket.on("open", () =>
        socket.send(
            JSON.stringify({
                type: "join",
                token: tokenProvider.fetchToken({ tenantId: "tinylicious", documentId: room, refresh: false }),
            }),
        ),
    );
    socket.once("message", async () => {
        for (let due = performance.now() + phase * TICK_MILLIS; ; due += TICK_MILLIS) {
            await sleep(due - performance.now());
            move();
        }
    });
    socket.on("message", (data: Buffer) => {
        if (!data.includes('"enemies"')) return;
        const entries: Record<string, { value: { value: World } }> = JSON.parse(data.toString()).entries.world;
        const me = Object.values(entries)[0]?.value.value.players.find((player) => player.id === id);
        if (me === undefined) return;
        counts.worlds++;
        const time = sentAt.get(`${me.x},${me.y}`);
        if (me.ignored) counts.ignored++;
        else if (time !== undefined) counts.delays.push(performance.now() - time);
        sentAt.delete(`${me.x},${me.y}`);
    });
    socket.on("close", (code) => {
        throw new Error(`The host closed a connection with the code ${code}`);
    });
}

/** Returns the user and system time of the host in seconds. */
function hostTime(): number {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
    return (Number(fields[11]) + Number(fields[12])) / 100;
}

const names = Array.from({ length: rooms }, (_, room) => `load-${room}`);
const ids = Array.from({ length: ROOM_SIZE }, (_, player) => `player-${player}`);
for (const room of names) {
    const { tables, session } = await openTables<Rows>(room, { url, tokenProvider });
    ids.forEach((id) => tables.table("players").upsert(id, { name: id, score: 0 }));
    await session.close();
}
for (const room of names) {
    const response = await fetch(`${url}/start`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ room }),
    });
    if (!response.ok) throw new Error(`${room} did not start: ${await response.text()}`);
    ids.forEach((id, player) => play(room, id, player / ROOM_SIZE));
    // Players arrive during the first half of the warm-up.
    await sleep((warmUp * 500) / rooms);
}
await sleep(warmUp * 500);

counts = empty();
const start = performance.now();
const host = hostTime();
const own = process.cpuUsage();
await sleep(seconds * 1000);
const elapsed = (performance.now() - start) / 1000;
const { user, system } = process.cpuUsage(own);
const rate = (count: number): string => (count / elapsed / rooms / ROOM_SIZE).toFixed(1);
const percent = (time: number): string => `${Math.round((100 * time) / elapsed)}%`;
const delay = (share: number): string => counts.delays[Math.floor(counts.delays.length * share)]?.toFixed(0) ?? "-";
counts.delays.sort((a, b) => a - b);
console.log(`${rooms * ROOM_SIZE} players in ${rooms} rooms
for each player and second: ${rate(counts.moves)} moves, ${rate(counts.worlds)} worlds, ${rate(counts.ignored)} ignored moves
from a move to the world that shows it: median ${delay(0.5)} ms, 99th percentile ${delay(0.99)} ms
processor time: host ${percent(hostTime() - host)}, players ${percent((user + system) / 1e6)}`);
process.exit(0);
