// The columns of the table. To add one, add an entry.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Client, thalwegMap, thalwegText, yjsText } from "./clients.ts";
import { repository, settings } from "./settings.ts";

export interface Column {
  readonly title: string;
  /** Returns the command of a service that listens on 127.0.0.1 and keeps its data in an empty folder. */
  readonly command: (port: string, folder: string) => string[];
  readonly client: () => Promise<Client>;
}

/** Returns the JVM options of the systemd unit, which are those that the manual recommends. */
function recommendedJvmOptions(): string[] {
  const unit = readFileSync(repository("service/deployment/thalweg.service"), "utf8");
  const options = /^ExecStart=\S+ (.*?) -jar /ms.exec(unit)?.[1];
  if (options === undefined) throw new Error("thalweg.service has no ExecStart with JVM options");
  return options.split(/[\s\\]+/).filter(Boolean);
}

const thalwegService = (port: string, folder: string) => [
  settings.java, ...settings.jvmOptions ?? recommendedJvmOptions(), "-jar", repository("service/target/thalweg-service.jar"),
  "--host", "127.0.0.1", "--port", port, "--metrics", "off", "--data", folder,
];

/** Runs a sample with the modules that the clients use, instead of building them again. */
const sample = (name: string) => (port: string, folder: string) =>
  ["env", "THALWEG_BUILT=1", repository(`samples/${name}/run`), port, folder];

export const COLUMNS: Record<string, Column> = {
  hocuspocus: {
    title: "Hocuspocus 4.8",
    command: (port, folder) => [process.execPath, join(import.meta.dirname, "hocuspocus.ts"), port, folder],
    client: yjsText,
  },
  text: { title: "local-first text", command: thalwegService, client: thalwegText },
  map: { title: "service document (map)", command: thalwegService, client: thalwegMap },
  cloudflare: { title: "text on workerd", command: sample("cloudflare"), client: thalwegText },
  deno: { title: "text on Deno", command: sample("deno"), client: thalwegText },
};
