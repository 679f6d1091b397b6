// The services, and the columns of the table of plain text. To add one, add an entry.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Client, thalwegString, thalwegText, yjsText } from "./clients.ts";
import { repository, settings } from "./settings.ts";
import { KEY, TENANT } from "./tokens.ts";

/** Returns the command of a service that listens on 127.0.0.1 and keeps its data in a folder. */
export type Command = (port: string, folder: string) => string[];

export interface Column {
    readonly title: string;
    readonly command: Command;
    readonly client: () => Promise<Client>;
}

const JAR = repository("service/target/thalweg-service.jar");
const CACHE = repository("tools/bench/target/thalweg-service.aot");

/** Returns the JVM options of the systemd unit, which are those that the manual recommends. */
function recommendedJvmOptions(): string[] {
    const unit = readFileSync(repository("service/deployment/thalweg.service"), "utf8");
    const options = /^ExecStart=\S+ (.*?)\s-jar /ms.exec(unit)?.[1];
    if (options === undefined) throw new Error("thalweg.service has no ExecStart with JVM options");
    return options
        .replace(/(?<=AOTCache=)\S+/, CACHE)
        .split(/[\s\\]+/)
        .filter(Boolean);
}

/** Makes the cache that these options name, unless it is newer than the jar. */
export function train(): void {
    if (settings.jvmOptions || (statSync(CACHE, { throwIfNoEntry: false })?.mtimeMs ?? 0) > statSync(JAR).mtimeMs)
        return;
    console.error("Training the JVM …");
    mkdirSync(repository("tools/bench/target"), { recursive: true });
    const options = recommendedJvmOptions().map((option) => option.replace("AOTCache=", "AOTCacheOutput="));
    execFileSync(settings.java, [...options, "-jar", JAR, "train"], { stdio: ["ignore", "ignore", "inherit"] });
}

export const hocuspocusService =
    (compressed: boolean): Command =>
    (port, folder) => [
        process.execPath,
        join(import.meta.dirname, "hocuspocus.ts"),
        port,
        folder,
        ...(compressed ? ["compressed"] : []),
    ];

export const thalwegService: Command = (port, folder) => [
    settings.java,
    ...(settings.jvmOptions ?? recommendedJvmOptions()),
    "-jar",
    JAR,
    "--host",
    "127.0.0.1",
    "--port",
    port,
    "--metrics",
    "off",
    "--data",
    folder,
];

/** A Spring Boot application whose embedded service has the port, or shares it with the application. */
const spring = (shared: boolean) => (port: string, folder: string) => [
    settings.java,
    ...(settings.jvmOptions ?? recommendedJvmOptions().filter((option) => !option.includes("AOT"))),
    "-jar",
    repository("e2e/instances/target/instances.jar"),
    `--server.port=${shared ? port : 0}`,
    `--thalweg.embedded.port=${shared ? 0 : port}`,
    `--thalweg.embedded.shared-port=${shared}`,
    `--thalweg.embedded.data=${folder}`,
    `--thalweg.tenant=${TENANT}`,
    `--benchmark.key=${KEY}`,
    "--spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
];

/** Runs a sample with the modules that the clients use, instead of building them again. */
const sample = (name: string) => (port: string, folder: string) => [
    "env",
    "THALWEG_BUILT=1",
    repository(`samples/${name}/run`),
    port,
    folder,
];

export const COLUMNS: Record<string, Column> = {
    hocuspocus: { title: "Hocuspocus 4.11", command: hocuspocusService(false), client: yjsText },
    compressed: { title: "Hocuspocus, compressed", command: hocuspocusService(true), client: yjsText },
    string: { title: "SharedString", command: thalwegService, client: thalwegString },
    text: { title: "local-first text", command: thalwegService, client: thalwegText },
    "own-port": { title: "Spring Boot, own port", command: spring(false), client: thalwegText },
    "shared-port": { title: "Spring Boot, shared port", command: spring(true), client: () => thalwegText("/thalweg") },
    cloudflare: { title: "text on workerd", command: sample("cloudflare"), client: thalwegText },
    deno: { title: "text on Deno", command: sample("deno"), client: thalwegText },
};
