// A service in a process of its own, and sockets whose messages can be delayed.

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { WebSocket } from "ws";

/** Starts the service, which ends with this program, and returns its address. */
export async function startService(): Promise<string> {
    const home = process.env["JAVA_HOME"];
    const child = spawn(
        home ? `${home}/bin/java` : "java",
        ["-XX:TieredStopAtLevel=1", "-jar", process.env["THALWEG_JAR"]!, "--port", "0", "--memory", "--no-demo"],
        { stdio: ["ignore", "pipe", "inherit"] },
    );
    process.once("exit", () => child.kill());
    for await (const line of createInterface(child.stdout)) {
        const [address] = /^http:\/\/[^\s/]+/.exec(line) ?? [];
        if (address) {
            child.stdout.resume();
            return address;
        }
    }
    throw new Error("the service did not start");
}

/** The network of one user. */
export class Network {
    #held: (() => void)[] | undefined;
    readonly webSocket: new (url: string) => object;

    constructor() {
        const deliver = (task: () => void) => (this.#held ? this.#held.push(task) : task());
        this.webSocket = class extends WebSocket {
            constructor(url: string) {
                // Compression would take a third of the time.
                super(url, { perMessageDeflate: false });
            }

            override send(data: string): void {
                deliver(() => this.readyState === WebSocket.OPEN && super.send(data));
            }

            override emit(event: string, ...details: unknown[]): boolean {
                return event === "message"
                    ? Boolean(deliver(() => super.emit(event, ...details)))
                    : super.emit(event, ...details);
            }
        };
    }

    /** Holds back all messages in both directions. */
    pause(): void {
        this.#held ??= [];
    }

    resume(): void {
        const held = this.#held;
        this.#held = undefined;
        held?.forEach((task) => task());
    }
}
