// The Cloudflare host: the service, the page, and a Durable Object for the loop of each room.

import { createLoop } from "compiled-loop";
import { createService } from "thalweg/cloudflare";
import { InsecureTokenProvider, openTables } from "thalweg/local";
import page from "../dist/index.html";
import { publish, ROOM_NAME, type Rows, TICK_MILLIS, unwrap } from "../room.js";

interface Env {
    DOCUMENTS: DurableObjectNamespace;
    LOOPS: DurableObjectNamespace;
    TENANT_KEY: string;
    /** The address of this Worker. */
    SERVICE_URL: string;
}

const service = createService((env: Env) => ({
    documents: env.DOCUMENTS,
    tenants: { tinylicious: env.TENANT_KEY },
}));

export const Document = service.Document;

/** A client of a room's document. When the loop has ended, it has no timer and no socket, and can leave the memory. */
export class Loop {
    readonly #env: Env;
    #running = false;

    constructor(_state: DurableObjectState, env: Env) {
        this.#env = env;
    }

    async fetch(request: Request): Promise<Response> {
        const room = await request.text();
        const started = !this.#running;
        if (started) {
            this.#running = true;
            void this.#play(room)
                .catch(console.error)
                .finally(() => (this.#running = false));
        }
        return Response.json({ started });
    }

    async #play(room: string): Promise<void> {
        const tokenProvider = new InsecureTokenProvider(this.#env.TENANT_KEY, "Loop");
        const { tables, session } = await openTables<Rows>(room, { url: this.#env.SERVICE_URL, tokenProvider });
        const players = tables.table("players");
        const key = crypto.randomUUID();
        const tick = createLoop({
            moves: () => JSON.stringify(Object.values(session.presence("move")).map(unwrap)),
            show: (world) => publish(session, "world", key, JSON.parse(world)),
            addPoints(player, points) {
                const row = players.get(player);
                if (row !== undefined) {
                    players.update(player, { score: (typeof row.score === "number" ? row.score : 0) + points });
                }
            },
        });
        try {
            let due = Date.now();
            while (tick()) {
                // Ticks that were missed are skipped.
                due = Math.max(due + TICK_MILLIS, Date.now());
                await scheduler.wait(due - Date.now());
            }
        } finally {
            await session.close();
        }
    }
}

/** Pages call this whenever their room has no loop. */
async function start(request: Request, env: Env): Promise<Response> {
    const room = (await request.json<{ room?: unknown } | null>().catch(() => null))?.room;
    return typeof room === "string" && ROOM_NAME.test(room)
        ? env.LOOPS.getByName(room).fetch(request.url, { method: "POST", body: room })
        : Response.json({ message: "The name of a room has 1 to 32 characters of a-z, 0-9 and -" }, { status: 400 });
}

export default {
    fetch(request, env) {
        switch (`${request.method} ${new URL(request.url).pathname}`) {
            case "GET /":
                return new Response(page, { headers: { "content-type": "text/html" } });
            case "POST /start":
                return start(request, env);
            default:
                return service.fetch(request, env);
        }
    },
} satisfies ExportedHandler<Env>;
