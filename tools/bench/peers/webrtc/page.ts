// One peer of each product in a page of the benchmark.
import type { TextDocument, Session } from "thalweg/local";
import { WebrtcProvider } from "y-webrtc";
import * as Y from "yjs";

export interface Peer {
    /** When each letter was typed or received, in milliseconds since 1970. */
    readonly times: number[];
    /** Returns the number of direct connections. */
    links(): number;
    /** Appends a letter. */
    type(): void;
}

const THALWEG = "/thalweg/peers/index.js";
const now = (): number => performance.timeOrigin + performance.now();

function peer(
    text: { readonly length: number; insert(position: number, text: string): unknown },
    observe: (listener: () => void) => void,
    links: () => number,
): Peer {
    const times: number[] = [];
    observe(() => {
        while (times.length < text.length) {
            times.push(now());
        }
    });
    return {
        times,
        links,
        type() {
            times.push(now());
            text.insert(text.length, "a");
        },
    };
}

function yjs(signaling: string): Peer {
    const document = new Y.Doc();
    const text = document.getText();
    // The defaults are public servers.
    const provider = new WebrtcProvider("bench", document, {
        signaling: [signaling],
        peerOpts: { config: { iceServers: [] } },
    });
    return peer(
        text,
        (listener) => text.observe(listener),
        () => [...(provider.room?.webrtcConns.values() ?? [])].filter((connection) => connection.connected).length,
    );
}

async function thalweg(url: string, name: string): Promise<Peer> {
    const { InsecureTokenProvider, openText } = await import(THALWEG);
    const {
        text,
        session,
        network,
    }: { text: TextDocument; session: Session; network(): { neighbors: { direct: boolean }[] } } = await openText(
        "bench",
        { url, tokenProvider: new InsecureTokenProvider("12345", name) },
    );
    return peer(
        text,
        (listener) => session.on("changed", listener),
        () => network().neighbors.filter((neighbor) => neighbor.direct).length,
    );
}

Object.assign(window, {
    async joinAll(service: string, signaling: string, name: string) {
        Object.assign(window, { products: { "y-webrtc": yjs(signaling), "Thalweg": await thalweg(service, name) } });
    },
});
