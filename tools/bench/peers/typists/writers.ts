// Clients that set their own key of a map. They do not apply the edits of others, so that the service limits the rate.
import { once } from "node:events";
import { pathToFileURL } from "node:url";
import { HocuspocusProvider, MessageType } from "@hocuspocus/provider";
import { createEncoder, type Encoder, toUint8Array, writeVarString, writeVarUint } from "lib0/encoding";
import { WebSocket } from "ws";
import { writeUpdate } from "y-protocols/sync";
import { Doc } from "yjs";
import { waitFor } from "./load.ts";
import { repository } from "./settings.ts";
import { TENANT, token } from "./tokens.ts";

export interface MapDocument {
    /** Connects a writer, and returns the function that sets its key. */
    writer(key: string, acknowledged: () => void): Promise<(value: string) => void>;
    /** Disconnects the writers, and returns the values that the product's own client reads. */
    finish(keys: string[]): Promise<unknown[]>;
}

interface Sequenced {
    readonly clientId: string | null;
    readonly sequenceNumber: number;
}

const NAME = "stock";
const UNCOMPRESSED = { perMessageDeflate: false };
const AUTH_TOKEN = 0;

export async function yjsMap(port: number): Promise<MapDocument> {
    const url = `ws://127.0.0.1:${port}`;
    const sockets: WebSocket[] = [];
    return {
        async writer(key, acknowledged) {
            const socket = new WebSocket(url, UNCOMPRESSED);
            sockets.push(socket);
            const send = (type: MessageType, write: (encoder: Encoder) => void) => {
                const encoder = createEncoder();
                writeVarString(encoder, NAME);
                writeVarUint(encoder, type);
                write(encoder);
                socket.send(toUint8Array(encoder));
            };
            await once(socket, "open");
            send(MessageType.Auth, (encoder) => {
                writeVarUint(encoder, AUTH_TOKEN);
                writeVarString(encoder, token(NAME, key));
            });
            await once(socket, "message");
            socket.on("message", (frame: Buffer) => {
                if (frame[1 + NAME.length] === MessageType.SyncStatus) acknowledged();
            });
            const document = new Doc();
            document.on("update", (update) => send(MessageType.Sync, (encoder) => writeUpdate(encoder, update)));
            return (value) => void document.getMap().set(key, value);
        },
        async finish(keys) {
            for (const socket of sockets) socket.close();
            const provider = new HocuspocusProvider({ url, name: NAME, token: token(NAME, "Reader") });
            await waitFor("the map", () => provider.isSynced);
            const values = keys.map((key) => provider.document.getMap().get(key));
            provider.destroy();
            return values;
        },
    };
}

export async function thalwegMap(port: number): Promise<MapDocument> {
    const { SharedMap, ThalwegClient }: typeof import("thalweg") = await import(
        pathToFileURL(repository("web/target/module/thalweg.js")).href
    );
    const tokenProvider = { fetchToken: async () => token(NAME, "Reader") };
    const open = () =>
        new ThalwegClient({ url: `http://127.0.0.1:${port}`, tenant: TENANT, tokenProvider }).open(NAME, {
            initialObjects: { map: SharedMap },
        });
    const created = await open();
    const [, store, channel] = created.initialObjects.map.handle.url.split("/");
    await created.close();
    const sockets: WebSocket[] = [];
    return {
        async writer(key, acknowledged) {
            const socket = new WebSocket(
                `ws://127.0.0.1:${port}/socket.io/?documentId=${NAME}&tenantId=${TENANT}&EIO=4&transport=websocket`,
                UNCOMPRESSED,
            );
            sockets.push(socket);
            const emit = (...event: unknown[]) => socket.send(`42${JSON.stringify(event)}`);
            let clientId = "";
            let reference = 0;
            let sent = 0;
            const receive = (messages: Sequenced[]) => {
                for (const message of messages) {
                    reference = message.sequenceNumber;
                    if (message.clientId === clientId) acknowledged();
                }
            };
            // Socket.IO's packets: 0 opens, 2 and 3 are ping and pong, 40 connects, and 42 is an event.
            socket.on("message", (bytes: Buffer) => {
                const frame = bytes.toString();
                if (frame.startsWith("42")) {
                    const [event, first, second] = JSON.parse(frame.slice(2));
                    if (event === "op") receive(second);
                    else if (event === "connect_document_success") clientId = first.clientId;
                    else if (event === "nack" || event === "connect_document_error") throw new Error(frame);
                } else if (frame.startsWith("40")) {
                    const client = {
                        mode: "write",
                        details: { capabilities: { interactive: true } },
                        permission: [],
                        scopes: [],
                        user: { id: key },
                    };
                    emit("connect_document", {
                        tenantId: TENANT,
                        id: NAME,
                        token: token(NAME, key),
                        client,
                        mode: "write",
                        versions: ["^0.4.0"],
                    });
                } else if (frame.startsWith("0")) socket.send("40");
                else if (frame === "2") socket.send("3");
            });
            await waitFor("the join", () => clientId !== "" && reference > 0);
            return (value) => {
                const content = { address: channel, contents: { key, type: "set", value: { type: "Plain", value } } };
                const contents = JSON.stringify({
                    type: "component",
                    contents: { address: store, contents: { content, type: "op" } },
                });
                emit("submitOp", clientId, [
                    [{ type: "op", clientSequenceNumber: ++sent, referenceSequenceNumber: reference, contents }],
                ]);
            };
        },
        async finish(keys) {
            for (const socket of sockets) socket.close();
            const document = await open();
            await waitFor("the map", () => document.connectionState === "connected");
            const values = keys.map((key) => document.initialObjects.map.get(key));
            await document.close();
            return values;
        },
    };
}
