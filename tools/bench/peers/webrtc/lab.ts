// The processes that the test and the benchmark share. They run inside `isolate`, where all ports are free.
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { type Browser, chromium, type Page } from "playwright-core";

export const HERE = fileURLToPath(new URL(".", import.meta.url));
export const PAGES = 8000;
export const SERVICE = 7070;
const ROOT = join(HERE, "../../../..");
const LIMIT = 120_000;

if (process.env.FAR_HOST === undefined) {
    throw new Error("run this program with ./isolate");
}

export const folder = mkdtempSync(join(tmpdir(), "thalweg-peers-"));
const children: ChildProcess[] = [];
process.on("exit", () => {
    children.forEach((child) => child.kill("SIGKILL"));
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});
process.on("SIGTERM", () => process.exit(1));

export function start(command: string, args: string[], env: Record<string, string> = {}): ChildProcess {
    const child = spawn(command, args, { env: { ...process.env, ...env }, stdio: ["ignore", "ignore", "inherit"] });
    children.push(child);
    return child;
}

/** Repeats a check until it no longer throws. */
export async function eventually(check: () => Promise<unknown>): Promise<void> {
    for (const end = Date.now() + LIMIT; ; await sleep(200)) {
        try {
            await check();
            return;
        } catch (error) {
            if (Date.now() > end) {
                throw error;
            }
        }
    }
}

export function awaitPort(port: number): Promise<void> {
    return eventually(
        () =>
            new Promise((resolve, reject) => {
                const socket = connect(port, "127.0.0.1", () => resolve(socket.destroy())).on("error", reject);
            }),
    );
}

/** Starts the service of the demo. */
export async function startService(java: string): Promise<ChildProcess> {
    const service = start(java, [
        "-XX:TieredStopAtLevel=1",
        "-jar",
        join(ROOT, "server-stub/target/thalweg-server-stub.jar"),
        "--host",
        "127.0.0.1",
        "--port",
        String(SERVICE),
        "--data",
        join(folder, "data"),
    ]);
    await awaitPort(SERVICE);
    return service;
}

/** Serves the npm package below `/thalweg/`, some files, and an empty page for other paths. */
export function servePages(files: Record<string, string> = {}): void {
    createServer((request, response) => {
        const path = new URL(request.url ?? "/", "http://localhost").pathname;
        const file = join(ROOT, "web/target/module", path.slice("/thalweg/".length));
        response.setHeader("content-type", path.endsWith(".js") ? "text/javascript" : "text/html; charset=utf-8");
        // For precise clocks.
        response.setHeader("cross-origin-opener-policy", "same-origin");
        response.setHeader("cross-origin-embedder-policy", "require-corp");
        response.end(
            path.startsWith("/thalweg/") && existsSync(file) ? readFileSync(file) : (files[path] ?? "<!doctype html>"),
        );
    }).listen(PAGES, "127.0.0.1");
}

/** Starts a browser in this namespace, or in the second one. */
export function launch(far = false): Promise<Browser> {
    const installed =
        ["chromium", "chromium-browser", "google-chrome"]
            .flatMap((name) => (process.env.PATH ?? "").split(delimiter).map((place) => join(place, name)))
            .find((file) => existsSync(file)) ?? chromium.executablePath();
    return chromium.launch({
        executablePath: far ? join(HERE, "far-chromium") : installed,
        env: { ...process.env, CHROMIUM: installed },
        args: ["--disable-gpu", "--disable-features=WebRtcHideLocalIpsWithMdns"],
        timeout: LIMIT,
    });
}

/** Opens a page that shares nothing with the others. An exception in it fails the program. */
export async function openPage(browser: Browser, path = "/"): Promise<Page> {
    const page = await browser.newPage();
    page.setDefaultTimeout(LIMIT);
    page.on("pageerror", (error) => {
        console.error(error);
        process.exit(1);
    });
    await page.goto(`http://127.0.0.1:${PAGES}${path}`);
    return page;
}
