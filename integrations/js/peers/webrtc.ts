import type { Channel, Channels } from "../local-peers.js";

/** A data channel throws if it has to buffer more than 16 MiB, so further messages wait here. */
const MAX_BUFFERED = 1024 * 1024;
/** Times in milliseconds. */
const FETCH_WITHIN = 5_000;
const RESTART_INTERVAL = 5_000;
/** After so many restarts without success, the connection is replaced. */
const MAX_RESTARTS = 3;

type Servers = readonly RTCIceServer[];
type Listeners = Parameters<Channels["open"]> extends [boolean, ...infer Rest] ? Rest : never;

/** Returns the data channels of this platform. Without any, all messages go through the relay. */
export function dataChannels(iceServers: Servers, fetchServers?: () => Servers | Promise<Servers>): Channels {
    if (fetchServers !== undefined && typeof fetchServers !== "function") {
        throw new TypeError(`fetchIceServers must be a function, was ${typeof fetchServers}`);
    }
    if (typeof RTCPeerConnection === "undefined") {
        return { open: () => null };
    }
    let configuration = configurationOf(iceServers);
    let fetching: Promise<void> | undefined;
    const fetchConfiguration = async (): Promise<void> => {
        let timer: ReturnType<typeof setTimeout> | undefined;
        const late = new Promise<void>((resolve) => (timer = setTimeout(resolve, FETCH_WITHIN)));
        const fetched = Promise.resolve()
            .then(fetchServers)
            .then((servers) => {
                configuration = configurationOf(servers as Servers);
            })
            .catch((thrown: unknown) => console.warn("fetchIceServers has failed:", thrown));
        await Promise.race([fetched, late]);
        clearTimeout(timer);
        fetching = undefined;
    };
    const renew = async (connection: RTCPeerConnection): Promise<void> => {
        if (fetchServers !== undefined) {
            // A peer that joins opens many connections at once.
            await (fetching ??= fetchConfiguration());
            connection.setConfiguration(configuration);
        }
    };
    return {
        open(calls, ...listeners) {
            try {
                return connect(new RTCPeerConnection(configuration), renew, calls, ...listeners);
            } catch {
                // Browsers limit the number of connections.
                return null;
            }
        },
    };
}

function configurationOf(servers: Servers): RTCConfiguration {
    const configuration = { iceServers: [...servers] };
    if (servers.length > 0) {
        // Throws if a server is invalid, which would otherwise go unnoticed.
        new RTCPeerConnection(configuration).close();
    }
    return configuration;
}

function connect(
    connection: RTCPeerConnection,
    renew: (connection: RTCPeerConnection) => Promise<void>,
    calls: boolean,
    ...[signal, usable, received, closed]: Listeners
): Channel {
    const channel = connection.createDataChannel("thalweg", { negotiated: true, id: 0 });
    channel.binaryType = "arraybuffer";
    channel.bufferedAmountLowThreshold = MAX_BUFFERED / 2;
    let queue: Int8Array<ArrayBuffer>[] = [];
    let queued = 0;
    let negotiation = Promise.resolve();
    let restarting: ReturnType<typeof setTimeout> | undefined;

    const negotiate = (step: () => Promise<void>): void => {
        negotiation = negotiation.then(step).catch(() => closed());
    };
    const describe = async (): Promise<void> => {
        await renew(connection);
        await connection.setLocalDescription();
        signal(JSON.stringify({ description: connection.localDescription }));
    };
    // After a change of network, or when a TURN server has ended its allocation, the old addresses never work again. A
    // restart finds new ones and keeps the channel. It is repeated, because the relay may have lost its signals.
    const restart = (attempt: number): void => {
        if (attempt > MAX_RESTARTS) {
            closed();
            return;
        }
        restarting = setTimeout(() => restart(attempt + 1), RESTART_INTERVAL);
        connection.restartIce();
        negotiate(describe);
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
        if (connection.connectionState === "connected") {
            clearTimeout(restarting);
            restarting = undefined;
        } else if (connection.connectionState === "disconnected" && calls && restarting === undefined) {
            restart(1);
        }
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
    channel.addEventListener("message", ({ data }) =>
        received(data instanceof ArrayBuffer ? new Int8Array(data) : new Int8Array()),
    );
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
        handleSignal: (data) =>
            negotiate(async () => {
                const { description, candidate } = JSON.parse(data) as {
                    description?: RTCSessionDescriptionInit;
                    candidate?: RTCIceCandidateInit;
                };
                if (description === undefined) {
                    // Other candidates may work.
                    await connection.addIceCandidate(candidate).catch(() => {});
                    return;
                }
                if (calls && connection.signalingState === "stable") {
                    // The answer to a restart that was repeated.
                    return;
                }
                await connection.setRemoteDescription(description);
                if (!calls) {
                    await describe();
                }
            }),
        close() {
            queue = [];
            clearTimeout(restarting);
            connection.close();
        },
    };
}
