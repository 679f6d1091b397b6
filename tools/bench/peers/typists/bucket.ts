// An S3 server on this machine: SeaweedFS, whose program `weed` must be on the PATH.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePort, startService } from "./service.ts";

const ACCESS_KEY = "bench";
const SECRET_KEY = "secret-of-the-benchmark";

/** Starts the server, and returns the options with which the production jar uses it. Its keys are set as variables. */
export async function startBucket(): Promise<string[]> {
    Object.assign(process.env, {
        THALWEG_S3_ACCESS_KEY: ACCESS_KEY,
        THALWEG_S3_SECRET_KEY: SECRET_KEY,
        AWS_EC2_METADATA_DISABLED: "true",
    });
    const ports = new Set<number>();
    while (ports.size < 3) ports.add(await freePort());
    const [master, volume, filer] = ports;
    const { port } = await startService((own, folder) => {
        const keys = join(folder, "keys.json");
        const credentials = [{ accessKey: ACCESS_KEY, secretKey: SECRET_KEY }];
        writeFileSync(
            keys,
            JSON.stringify({ identities: [{ name: "bench", credentials, actions: ["Read", "List", "Write"] }] }),
        );
        return [
            "weed",
            "server",
            `-dir=${folder}`,
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
            "-master.peers=none",
            "-master.telemetry=false",
            `-master.port=${master}`,
            `-volume.port=${volume}`,
            "-volume.max=32",
            `-filer.port=${filer}`,
            "-s3",
            "-s3.ip.bind=127.0.0.1",
            `-s3.port=${own}`,
            "-s3.port.iceberg=0",
            `-s3.config=${keys}`,
        ];
    });
    // A first file creates the bucket and its volumes.
    const created = await fetch(`http://127.0.0.1:${filer}/buckets/photos/first`, {
        method: "PUT",
        body: new Uint8Array(100_000),
    });
    if (!created.ok) throw new Error(`the bucket cannot be created: ${await created.text()}`);
    return [
        "--s3-bucket=photos",
        "--s3-prefix=bench",
        "--s3-region=us-east-1",
        `--s3-endpoint=http://127.0.0.1:${port}`,
    ];
}
