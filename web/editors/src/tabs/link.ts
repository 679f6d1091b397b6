/** The frames that the latency applies to. All others pass at once, unless earlier ones are still on their way. */
const DELAYED = /^42\["(submitOp|op|nack|submitSignal|signal)"/;
/** The close code of a connection that broke. */
const BROKEN = 1006;

/** The simulated network between one client and the service. */
export class Link {
    #cut = false;
    readonly #breakers = new Set<() => void>();

    /** The class for the option `webSocket` of a client. It uses the browser's WebSocket, and carries text only. */
    readonly webSocket: new (url: string) => object;

    /** @param latency returns the delay in each direction, in milliseconds */
    constructor(latency: () => number) {
        const breakers = this.#breakers;
        this.webSocket = class extends EventTarget {
            readonly #socket: WebSocket;
            readonly #up = new Direction(latency);
            readonly #down = new Direction(latency);

            constructor(url: string) {
                super();
                this.#socket = new WebSocket(url);
                const end = (code: number, reason: string) => {
                    breakers.delete(breakOff);
                    this.#up.drop();
                    this.#down.drop();
                    this.dispatchEvent(new CloseEvent("close", { code, reason }));
                };
                const breakOff = () => {
                    this.#socket.close();
                    end(BROKEN, "the link was cut");
                };
                breakers.add(breakOff);
                this.#socket.onopen = () => this.#down.send("", () => this.dispatchEvent(new Event("open")));
                this.#socket.onmessage = ({ data }) =>
                    this.#down.send(data, () => this.dispatchEvent(new MessageEvent("message", { data })));
                this.#socket.onclose = ({ code, reason }) => this.#down.send("", () => end(code, reason));
            }

            get readyState(): number {
                return this.#socket.readyState;
            }

            get bufferedAmount(): number {
                return this.#socket.bufferedAmount;
            }

            send(frame: string): void {
                this.#up.send(frame, () => this.#socket.readyState === WebSocket.OPEN && this.#socket.send(frame));
            }

            close(): void {
                this.#up.send("", () => this.#socket.close());
            }
        };
    }

    get isCut(): boolean {
        return this.#cut;
    }

    /** Closes the sockets. The frames on their way are lost. */
    cut(): void {
        this.#cut = true;
        this.#breakers.forEach((breakOff) => breakOff());
    }

    restore(): void {
        this.#cut = false;
    }
}

/** One direction of a socket. It keeps the order of frames, also when the latency decreases. */
class Direction {
    readonly #latency: () => number;
    #last = Promise.resolve();
    #dropped = false;

    constructor(latency: () => number) {
        this.#latency = latency;
    }

    send(frame: string, arrive: () => void): void {
        const millis = DELAYED.test(frame) ? this.#latency() : 0;
        const due = millis > 0 ? new Promise((resolve) => setTimeout(resolve, millis)) : undefined;
        this.#last = this.#last
            .then(() => due)
            .then(() => (this.#dropped ? undefined : arrive()))
            .catch(reportError);
    }

    drop(): void {
        this.#dropped = true;
    }
}
