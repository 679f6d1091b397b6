// The traffic of the clients, and TCP proxies that put a service at a distance or out of reach.
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { ROUND_TRIP_MILLIS } from "./settings.ts";

const sockets: Socket[] = [];
subscribe("net.client.socket", (message) => sockets.push((message as { socket: Socket }).socket));

/** Returns the bytes that all connections of this process have sent and received so far. */
export const traffic = () => ({
    up: sockets.reduce((total, socket) => total + (socket.bytesWritten ?? 0), 0),
    down: sockets.reduce((total, socket) => total + socket.bytesRead, 0),
});

/** Passes the events of one socket to another half a round trip later, but not before a time. */
function delay(from: Socket, to: Socket, notBefore: number): void {
    const queue: { due: number; deliver: () => void }[] = [];
    const wait = () =>
        setTimeout(
            () => {
                while (queue.length > 0 && queue[0].due <= performance.now()) queue.shift()?.deliver();
                if (queue.length > 0) wait();
            },
            Math.max(1, queue[0].due - performance.now()),
        );
    const add = (deliver: () => void) => {
        if (queue.push({ due: Math.max(performance.now(), notBefore) + ROUND_TRIP_MILLIS / 2, deliver }) === 1) wait();
    };
    from.on("data", (bytes) => add(() => to.write(bytes)));
    from.on("end", () => add(() => to.end()));
    from.on("error", () => add(() => to.destroy()));
}

/** Starts a proxy, which counts the bytes of both directions. The handshake of each connection takes a round trip. */
export async function distantPort(port: number): Promise<{ port: number; bytes: number }> {
    const proxy = { port: 0, bytes: 0 };
    const options = { noDelay: true, allowHalfOpen: true };
    const server = createServer(options, (client) => {
        const service = connect({ ...options, host: "127.0.0.1", port });
        delay(client, service, performance.now() + ROUND_TRIP_MILLIS);
        delay(service, client, 0);
        for (const socket of [client, service]) socket.on("data", ({ length }) => (proxy.bytes += length));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    proxy.port = (server.address() as AddressInfo).port;
    return proxy;
}

/** Starts a proxy that closes all connections while it is offline. */
export async function relay(port: number): Promise<{ port: number; setOnline(online: boolean): void }> {
    const clients: Socket[] = [];
    let isOnline = true;
    const server = createServer({ noDelay: true }, (client) => {
        if (isOnline) {
            clients.push(client);
            pipeline(client, connect({ noDelay: true, host: "127.0.0.1", port }), client, () => client.destroy());
        } else {
            client.destroy();
        }
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    return {
        port: (server.address() as AddressInfo).port,
        setOnline(online) {
            isOnline = online;
            if (!online) clients.splice(0).forEach((client) => client.destroy());
        },
    };
}
