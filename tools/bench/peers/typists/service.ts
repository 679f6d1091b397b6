// A service in processes of its own, and what Linux reports about them.
import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "./columns.ts";
import { repository } from "./settings.ts";

const MICROS_PER_TICK = 10_000;
const START_MILLIS = 300_000;

/** The microseconds of processor time so far, in all and of each thread of a JVM's compilers. */
interface Times {
    readonly all: number;
    readonly compilers: Map<string, number>;
}

export interface Service {
    readonly port: number;
    cpu(): Times;
    /** Returns the microseconds since then. */
    cpuSince(before: Times): { all: number; compilers?: number };
    residentMiB(): number;
    /** Ends the service in order, and returns the bytes of its files. */
    stop(): Promise<number>;
    /** Starts it again, with these files. */
    start(): Promise<void>;
}

/** Returns a file below /proc, or nothing if its process or thread has ended. */
function proc(path: string): string {
    try {
        return readFileSync(`/proc/${path}`, "utf8");
    } catch {
        return "";
    }
}

/** Returns the fields of a file "stat" by their numbers in proc(5). */
const field = (stat: string, number: number) =>
    Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[number - 3] ?? 0);
const micros = (stat: string) => (field(stat, 14) + field(stat, 15)) * MICROS_PER_TICK;

/** Returns a port that stays free while a service starts: the system assigns only higher ones, and so does the testkit. */
export async function freePort(): Promise<number> {
    for (;;) {
        const port = randomInt(10_100, 11_000);
        const server = createServer().listen(port, "127.0.0.1");
        try {
            await once(server, "listening");
            await once(server.close(), "close");
            return port;
        } catch (error) {
            if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
        }
    }
}

/** Starts a service, which is killed when this program ends. */
export async function startService(command: Command): Promise<Service> {
    // The system's folder for temporary files may be in memory, where storing costs nothing.
    mkdirSync(repository("tools/bench/target"), { recursive: true });
    const folder = mkdtempSync(join(repository("tools/bench/target"), "typists-"));
    const port = await freePort();
    let child: ChildProcess | undefined;
    const members = () =>
        readdirSync("/proc").filter((name) => /^\d+$/.test(name) && field(proc(`${name}/stat`), 5) === child?.pid);
    process.on("exit", () => {
        if (members().length > 0) process.kill(-child!.pid!, "SIGKILL");
        rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    });

    const service: Service = {
        port,
        async start() {
            const [program, ...args] = command(String(port), folder);
            child = spawn(program, args, { detached: true, stdio: ["ignore", "pipe", "pipe"] });
            await once(child, "spawn");
            let output = "";
            for (const stream of [child.stdout!, child.stderr!])
                stream.on("data", (text) => (output = (output + text).slice(-2000)));
            child.on("exit", () => {
                throw new Error(`the service has ended:\n${output}`);
            });
            const deadline = Date.now() + START_MILLIS;
            while (
                !(await fetch(`http://127.0.0.1:${port}/health`)
                    .then((response) => response.text())
                    .then(
                        () => true,
                        () => false,
                    ))
            ) {
                if (Date.now() > deadline) throw new Error(`the service does not respond:\n${output}`);
                await sleep(50);
            }
        },
        async stop() {
            child!.removeAllListeners("exit").kill();
            await once(child!, "exit");
            const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) =>
                statSync(join(folder, name)),
            );
            return files.reduce((total, file) => total + (file.isFile() ? file.size : 0), 0);
        },
        cpu() {
            const threads = readdirSync(`/proc/${child!.pid}/task`).map((thread) => [
                thread,
                proc(`${child!.pid}/task/${thread}/stat`),
            ]);
            return {
                all: members().reduce((total, pid) => total + micros(proc(`${pid}/stat`)), 0),
                compilers: new Map(
                    threads.filter(([, stat]) => /\(C[12] Compiler/.test(stat)).map(([id, stat]) => [id, micros(stat)]),
                ),
            };
        },
        cpuSince(before) {
            const after = service.cpu();
            const compiling = [...after.compilers].map(([thread, time]) => time - (before.compilers.get(thread) ?? 0));
            return {
                all: after.all - before.all,
                compilers: compiling.length === 0 ? undefined : compiling.reduce((a, b) => a + b),
            };
        },
        residentMiB: () =>
            members().reduce(
                (total, pid) => total + Number(/VmRSS:\s*(\d+)/.exec(proc(`${pid}/status`))?.[1] ?? 0),
                0,
            ) / 1024,
    };
    await service.start();
    return service;
}
