import type { Channel, Channels } from "../local-peers.js";

/** A data channel throws if it has to buffer more than 16 MiB, so further messages wait here. */
const MAX_BUFFERED = 1024 * 1024;

type Listeners = Parameters<Channels["open"]> extends [boolean, ...infer Rest] ? Rest : never;

/** Returns the data channels of this platform. Without any, all messages go through the relay. */
export function dataChannels(iceServers: readonly RTCIceServer[]): Channels {
    if (typeof RTCPeerConnection === "undefined") {
        return { open: () => null };
    }
    const configuration = { iceServers: [...iceServers] };
    if (iceServers.length > 0) {
        // Throws if a server is invalid, which would otherwise go unnoticed.
        new RTCPeerConnection(configuration).close();
    }
    return {
        open(calls, ...listeners) {
            try {
                return connect(new RTCPeerConnection(configuration), calls, ...listeners);
            } catch {
                // Browsers limit the number of connections.
                return null;
            }
        },
    };
}

function connect(connection: RTCPeerConnection, calls: boolean, ...[signal, usable, received, closed]: Listeners): Channel {
    const channel = connection.createDataChannel("thalweg", { negotiated: true, id: 0 });
    channel.binaryType = "arraybuffer";
    channel.bufferedAmountLowThreshold = MAX_BUFFERED / 2;
    let queue: Int8Array<ArrayBuffer>[] = [];
    let queued = 0;
    let negotiation = Promise.resolve();

    const negotiate = (step: () => Promise<void>): void => {
        negotiation = negotiation.then(step).catch(() => closed());
    };
    const describe = async (): Promise<void> => {
        await connection.setLocalDescription();
        signal(JSON.stringify({ description: connection.localDescription }));
    };
    const flush = (): void => {
        let sent = 0;
        try {
            for (const message of queue) {
                if (channel.readyState !== "open" || channel.bufferedAmount > MAX_BUFFERED) {
                    break;
                }
                channel.send(message);
                queued -= message.length;
                sent++;
            }
        } catch {
            queueMicrotask(() => closed());
        }
        queue = sent === 0 ? queue : queue.slice(sent);
    };
    // The channel itself stays open while the network is down, and even if the other page is gone.
    const report = (): void => {
        if (connection.connectionState === "failed") {
            closed();
        } else {
            flush();
            usable(channel.readyState === "open" && connection.connectionState === "connected");
        }
    };

    connection.addEventListener("connectionstatechange", report);
    connection.addEventListener("icecandidate", ({ candidate }) => {
        if (candidate !== null) {
            negotiate(async () => signal(JSON.stringify({ candidate })));
        }
    });
    channel.addEventListener("open", report);
    channel.addEventListener("bufferedamountlow", flush);
    channel.addEventListener("close", () => closed());
    // A text is passed on as an empty message, which is invalid.
    channel.addEventListener("message", ({ data }) => received(data instanceof ArrayBuffer ? new Int8Array(data) : new Int8Array()));
    if (calls) {
        negotiate(describe);
    }

    return {
        send(message) {
            queue.push(message);
            queued += message.length;
            flush();
        },
        buffered: () => queued + channel.bufferedAmount,
        handleSignal: (data) => negotiate(async () => {
            const { description, candidate } = JSON.parse(data) as {
                description?: RTCSessionDescriptionInit;
                candidate?: RTCIceCandidateInit;
            };
            if (description === undefined) {
                // Other candidates may work.
                await connection.addIceCandidate(candidate).catch(() => {});
                return;
            }
            await connection.setRemoteDescription(description);
            if (!calls) {
                await describe();
            }
        }),
        close() {
            queue = [];
            connection.close();
        },
    };
}
