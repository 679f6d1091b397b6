// A TCP proxy that models a network link: round trips, two more for TCP and TLS, slow start, and a shared downstream bandwidth.
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";

const INITIAL_WINDOW = 14_600;
const BURST = INITIAL_WINDOW / 2;

const at = (time: number, task: () => void) => setTimeout(task, Math.max(0, time - performance.now()));

export interface Link {
    port: number;
    /** The bytes that it has begun to send to clients. */
    bytes: number;
    /** When each part of them arrives, in milliseconds since 1970. */
    arrivals: { time: number; bytes: number }[];
}

/** Starts a proxy, which counts the bytes that it sends to clients. */
export async function startLink(port: number, megabits: number, roundTrip: number): Promise<Link> {
    const link: Link = { port: 0, bytes: 0, arrivals: [] };
    let freeAt = 0;
    const server = createServer({ noDelay: true }, (client) => {
        const origin = connect({ host: "127.0.0.1", port, noDelay: true });
        const openAt = performance.now() + 2 * roundTrip;
        // Timers with different delays can fire out of order, so each takes the oldest bytes of a queue.
        const up: Buffer[] = [];
        const waiting: Buffer[] = [];
        const down: Buffer[] = [];
        let window = INITIAL_WINDOW;
        function send(): void {
            while (waiting.length > 0 && window > 0) {
                const { length } = waiting[0];
                down.push(waiting.shift()!);
                window -= length;
                link.bytes += length;
                freeAt = Math.max(freeAt, performance.now()) + (8 * length) / (1000 * megabits);
                link.arrivals.push({ time: performance.timeOrigin + freeAt + roundTrip / 2, bytes: length });
                at(freeAt + roundTrip / 2, () => client.write(down.shift()!));
                at(freeAt + roundTrip, () => {
                    window += 2 * length;
                    send();
                });
            }
        }
        client.on("data", (bytes: Buffer) => {
            up.push(bytes);
            at(Math.max(openAt, performance.now()) + roundTrip / 2, () => origin.write(up.shift()!));
        });
        origin.on("data", (bytes: Buffer) => {
            for (let start = 0; start < bytes.length; start += BURST)
                waiting.push(bytes.subarray(start, start + BURST));
            send();
        });
        client.on("error", () => {}).on("close", () => origin.destroy());
        origin.on("error", () => client.destroy());
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    link.port = (server.address() as AddressInfo).port;
    return link;
}
