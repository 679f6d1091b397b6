// Hocuspocus with SQLite. Usage: node hocuspocus.ts PORT FOLDER [compressed]
import { join } from "node:path";
import { SQLite } from "@hocuspocus/extension-sqlite";
import { Server } from "@hocuspocus/server";
import { permits } from "./tokens.ts";

const [port, folder, compressed] = process.argv.slice(2);
const sqlite = new SQLite({ database: join(folder, "documents.sqlite") });
// With SQLite's default journal, each save would block the event loop until the disk has confirmed it.
sqlite.configuration.schema = `PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; ${sqlite.configuration.schema}`;

const server = new Server({
    stopOnSignals: false,
    address: "127.0.0.1",
    port: Number(port),
    quiet: true,
    extensions: [sqlite],
    websocketOptions: { perMessageDeflate: compressed !== undefined },
    // Loading a document of less than 1 MiB queues a broadcast of it, which its first user would get as a second copy.
    async afterLoadDocument({ document }) {
        document.flush();
    },
    // The answer tells a client that its earlier messages have been processed.
    async onStateless({ connection, payload }) {
        connection.sendStateless(payload);
    },
    async onAuthenticate({ token, documentName }) {
        if (!permits(token, documentName)) throw new Error("invalid token");
    },
});
await server.listen();
process.on("SIGTERM", async () => {
    await server.destroy();
    // This moves the write-ahead log into the file, whose size is measured.
    sqlite.db?.close();
    process.exit(0);
});
