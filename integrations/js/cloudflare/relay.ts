import type { Hub } from "../internal/hub.js";
import { close, hubSocket, send, TRY_AGAIN_LATER } from "../internal/sockets.js";
import { upgrade, type WorkerSocket } from "./runtime.js";

const JOIN_MILLIS = 20_000;

/**
 * Accepts a WebSocket whose address names no document, and relays it to the Durable Object that its first message names.
 *
 * @param open connects to the object of a stream
 */
export function relay(hub: Hub, open: (stream: string) => Promise<Response>): Response {
    const [client, response] = upgrade();
    const timer = setTimeout(
        () => close(client, 1008, `No document was requested within ${JOIN_MILLIS} ms`),
        JOIN_MILLIS,
    );
    let document: Promise<WorkerSocket | undefined> | undefined;

    const connect = async (first: string | ArrayBuffer): Promise<WorkerSocket | undefined> => {
        clearTimeout(timer);
        const stream = hub.locateJoin(typeof first === "string" ? first : "", hubSocket(client));
        if (stream === null) {
            return undefined;
        }
        const socket = ((await open(stream)) as Response & { webSocket: WorkerSocket | null }).webSocket;
        if (socket === null) {
            close(client, TRY_AGAIN_LATER, "The document is not available");
            return undefined;
        }
        listen(
            socket,
            (message) => send(client, message),
            (code, reason) => close(client, code, reason),
        );
        return socket;
    };

    listen(
        client,
        (message) => {
            document ??= connect(message);
            void document.then((socket) => socket && send(socket, message));
        },
        (code, reason) => {
            clearTimeout(timer);
            void document?.then((socket) => socket && close(socket, code, reason));
        },
    );
    return response;
}

function listen(
    socket: WorkerSocket,
    received: (message: string | ArrayBuffer) => void,
    closed: (code: number, reason: string) => void,
): void {
    socket.binaryType = "arraybuffer";
    socket.addEventListener("message", (event: MessageEvent<string | ArrayBuffer>) => received(event.data));
    socket.addEventListener("close", (event) => {
        closed(event.code, event.reason);
        close(socket, 1000, "");
    });
    socket.addEventListener("error", () => closed(TRY_AGAIN_LATER, "The connection was lost"));
    socket.accept();
}
