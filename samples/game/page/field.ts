import { type Enemy, type Player, type Point, SIZE, TICK_MILLIS, type World } from "../room.js";

const EFFECT_MILLIS = 300;

/** One for each seat. They avoid the red of the enemies. */
const HUES = [185, 50, 275, 125, 220, 310, 85, 160, 245, 200];

export function colorOf(player: Player | undefined): string {
    return player === undefined ? "#9fb0cc" : `hsl(${HUES[player.seat]} 90% 68%)`;
}

/** Draws the world. Between two ticks, everything moves from its previous position to its latest one. */
export class Field {
    readonly #pen: CanvasRenderingContext2D;
    #previous: World | undefined;
    #latest: World | undefined;
    #receivedAt = 0;
    #effects: { at: Point; from?: Point; color: string; time: number }[] = [];

    constructor(canvas: HTMLCanvasElement) {
        this.#pen = canvas.getContext("2d")!;
        new ResizeObserver(() => (canvas.width = canvas.height = canvas.clientWidth * devicePixelRatio)).observe(
            canvas,
        );
    }

    update(world: World): void {
        const time = performance.now();
        this.#previous = this.#latest;
        this.#latest = world;
        this.#receivedAt = time;
        this.#effects = this.#effects.filter((effect) => time - effect.time < EFFECT_MILLIS);
        for (const player of world.players) {
            if (player.shot) this.#effects.push({ at: player.shot, from: player, color: colorOf(player), time });
        }
        for (const enemy of this.#previous?.enemies ?? []) {
            if (!world.enemies.some(({ id }) => id === enemy.id))
                this.#effects.push({ at: enemy, color: "#ffb199", time });
        }
    }

    /** Draws the own player at `own.x` and `own.y`, without waiting for the loop. */
    draw(own: Point & { id: string }, nameOf: (id: string) => string): void {
        const pen = this.#pen;
        const now = performance.now();
        const share = Math.min((now - this.#receivedAt) / TICK_MILLIS, 1);
        const between = <T extends Player | Enemy>(to: T, earlier: T[] = []): T => {
            const from = earlier.find(({ id }) => id === to.id) ?? to;
            return { ...to, x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
        };
        pen.setTransform(pen.canvas.width / SIZE, 0, 0, pen.canvas.width / SIZE, 0, 0);
        pen.clearRect(0, 0, SIZE, SIZE);
        pen.fillStyle = "#7ea6ff14";
        for (let line = 50; line < SIZE; line += 50) {
            pen.fillRect(line - 1, 0, 2, SIZE);
            pen.fillRect(0, line - 1, SIZE, 2);
        }
        for (const { at, from, color, time } of this.#effects) {
            const age = Math.min((now - time) / EFFECT_MILLIS, 1);
            pen.globalAlpha = 1 - age;
            this.#ring(at, from ? 8 : 14 + 30 * age, color);
            if (from) {
                pen.beginPath();
                pen.moveTo(from.x, from.y);
                pen.lineTo(at.x, at.y);
                pen.stroke();
            }
        }
        pen.globalAlpha = 1;
        for (const enemy of this.#latest?.enemies ?? []) {
            this.#enemy(between(enemy, this.#previous?.enemies), now);
        }
        for (const player of this.#latest?.players ?? []) {
            const shown = player.id === own.id ? { ...player, ...own } : between(player, this.#previous?.players);
            this.#player(shown, nameOf(player.id), player.id === own.id);
        }
    }

    #enemy({ x, y, id, large }: Enemy, now: number): void {
        const pen = this.#pen;
        const [radius, corners] = large ? [27, 18] : [17, 12];
        pen.beginPath();
        for (let corner = 0; corner < corners; corner++) {
            const angle = id + now / 700 + (corner * 2 * Math.PI) / corners;
            const length = corner % 2 === 0 ? radius : radius * 0.66;
            pen.lineTo(x + length * Math.cos(angle), y + length * Math.sin(angle));
        }
        pen.fillStyle = large ? "#ff7a45" : "#ff4d6d";
        pen.fill();
        this.#disc({ x, y }, radius * 0.36, "#2a0a18");
        this.#disc({ x, y }, radius * 0.15, "#ffe3b3");
    }

    #player(player: Player, name: string, own: boolean): void {
        const pen = this.#pen;
        const { x, y } = player;
        const color = colorOf(player);
        pen.globalAlpha = 0.14;
        this.#disc(player, own ? 38 : 24, color);
        pen.globalAlpha = player.down ? 0.3 : 1;
        this.#disc(player, 15, color);
        this.#disc({ x: x - 5, y: y - 2 }, 2.8, "#0c1428");
        this.#disc({ x: x + 5, y: y - 2 }, 2.8, "#0c1428");
        pen.globalAlpha = 1;
        this.#ring(player, 22, player.health > 30 ? color : "#ff4d6d", player.health / 100);
        // Names stay readable on a small screen.
        pen.font = `600 ${Math.max(17, (12 * SIZE) / pen.canvas.clientWidth)}px system-ui, sans-serif`;
        pen.textAlign = "center";
        pen.textBaseline = "middle";
        pen.fillStyle = own ? "#fff" : color;
        const margin = pen.measureText(name).width / 2 + 8;
        const left = Math.min(Math.max(x, margin), SIZE - margin);
        const top = y < 60 ? y + 42 : y - 42;
        pen.strokeStyle = "#0c1428";
        pen.lineWidth = 6;
        pen.lineJoin = "round";
        pen.strokeText(name, left, top);
        pen.fillText(name, left, top);
    }

    #disc({ x, y }: Point, radius: number, color: string): void {
        this.#pen.beginPath();
        this.#pen.arc(x, y, radius, 0, 2 * Math.PI);
        this.#pen.fillStyle = color;
        this.#pen.fill();
    }

    #ring({ x, y }: Point, radius: number, color: string, share = 1): void {
        this.#pen.beginPath();
        this.#pen.arc(x, y, radius, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
        this.#pen.strokeStyle = color;
        this.#pen.lineWidth = 3;
        this.#pen.stroke();
    }
}
