import { InsecureTokenProvider, openTables } from "thalweg/local";
import { type Move, publish, ROOM_NAME, type Rows, SIZE, SPEED, TICK_MILLIS, unwrap, type World } from "../room.js";
import { controls } from "./controls.js";
import { colorOf, Field } from "./field.js";

const canvas = document.querySelector("canvas")!;
const nameInput = document.querySelector("input")!;
const status = document.querySelector("[role=status]")!;
const banner = document.querySelector("#banner")!;

const room = new URLSearchParams(location.search).get("room") ?? "lobby";
if (!ROOM_NAME.test(room)) {
    status.textContent = "The name of a room has 1 to 32 characters of a-z, 0-9 and -";
    throw new Error(status.textContent);
}
// Each tab is a player, and remains the same one after a reload.
const id = sessionStorage.getItem("player") ?? crypto.getRandomValues(new Uint32Array(2)).join("-");
sessionStorage.setItem("player", id);

const tokenProvider = new InsecureTokenProvider("12345", id);
const { tables, session } = await openTables<Rows>(room, { url: location.origin, tokenProvider });
const players = tables.table("players");
const field = new Field(canvas);
const direction = controls(canvas);
const own: Move = { id, x: SIZE / 2, y: SIZE / 2 };
let world: World | undefined;

// The document: names and scores.

function nameOf(player: string): string {
    const name = players.get(player)?.name;
    return typeof name === "string" && name.trim() !== "" ? Array.from(name).slice(0, 16).join("") : "Anonymous";
}

function isPlaying(player: string): boolean {
    return world?.players.some((each) => each.id === player) ?? false;
}

function showScores(): void {
    const rows = players
        .entries()
        .map(([player, { score }]) => ({ player, score: typeof score === "number" ? score : 0 }));
    const shown = rows.sort((a, b) => b.score - a.score).filter(({ player }, rank) => rank < 5 || isPlaying(player));
    document.querySelector("ol")!.replaceChildren(
        ...shown.map(({ player, score }) => {
            const item = document.createElement("li");
            item.style.setProperty("--color", colorOf(world?.players.find((each) => each.id === player)));
            item.classList.toggle("own", player === id);
            item.classList.toggle("absent", !isPlaying(player));
            item.appendChild(document.createElement("bdi")).textContent = nameOf(player);
            item.appendChild(document.createElement("b")).textContent = String(score);
            return item;
        }),
    );
}

tables.on("changed", showScores);
if (players.get(id) === undefined) {
    players.upsert(id, { name: `Player ${players.ids().length + 1}`, score: 0 });
}
nameInput.value = nameOf(id);
nameInput.disabled = false;
nameInput.addEventListener("change", () => {
    players.upsert(id, { name: nameInput.value, score: players.get(id)?.score ?? 0 });
    nameInput.blur();
});

// Presence: the own move goes out, and the world comes in.

function showStatus(): void {
    const me = world?.players.find((player) => player.id === id);
    const [text, notice] =
        session.state !== "online"
            ? ["Connecting…", "Connecting…"]
            : world === undefined
              ? ["Starting…", ""]
              : [
                    `Wave ${Math.max(world.wave, 1)} · ${world.players.length} playing`,
                    me === undefined
                        ? "Waiting for a free place"
                        : world.pause > 0
                          ? `${me.down && world.wave === 0 ? "All down! " : ""}Wave ${world.wave + 1} in ${Math.ceil((world.pause * TICK_MILLIS) / 1000)}`
                          : me.down
                            ? "You are down. Get to a teammate!"
                            : "",
                ];
    // Screen readers announce every assignment.
    if (status.textContent !== text) status.textContent = text;
    if (banner.textContent !== notice) banner.textContent = notice;
}

session.on("state", showStatus);
session.on("present", ({ namespace, value }) => {
    if (namespace !== "world") return;
    const before = world?.players.map((player) => player.id).join();
    world = unwrap(value) as World | undefined;
    if (world !== undefined) field.update(world);
    const me = world?.players.find((player) => player.id === id);
    if (me?.ignored) Object.assign(own, { x: me.x, y: me.y });
    if (before !== world?.players.map((player) => player.id).join()) showScores();
    showStatus();
});

let sent = "";
setInterval(() => {
    const move = { id, x: Math.round(own.x), y: Math.round(own.y) };
    // The session repeats the latest value after reconnecting, so a player who stands still sends nothing.
    if (JSON.stringify(move) !== sent) publish(session, "move", id, move);
    sent = JSON.stringify(move);
}, TICK_MILLIS);

/** The loop ends when its room is empty, and with its host. Any player restarts it. */
function startLoop(): void {
    if (session.state === "online" && Object.keys(session.presence("world")).length === 0) {
        fetch("/start", {
            method: "POST",
            headers: { "content-type": "application/json" },
            body: JSON.stringify({ room }),
        }).catch(showStatus);
    }
}
startLoop();
setInterval(startLoop, 1000);

let drawnAt = performance.now();
requestAnimationFrame(function frame() {
    const now = performance.now();
    // Slightly below the limit, because positions are rounded.
    const step =
        session.state === "online" && isPlaying(id) ? (0.95 * SPEED * Math.min(now - drawnAt, 200)) / TICK_MILLIS : 0;
    const { x, y } = direction();
    own.x = Math.min(Math.max(own.x + x * step, 24), SIZE - 24);
    own.y = Math.min(Math.max(own.y + y * step, 24), SIZE - 24);
    drawnAt = now;
    field.draw(own, nameOf);
    requestAnimationFrame(frame);
});
