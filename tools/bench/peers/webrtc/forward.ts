// Lets the second namespace reach servers that listen on the loopback of the first one, through Unix sockets.
// usage: node forward.ts FOLDER PORT...
import { connect, createServer } from "node:net";
import { join } from "node:path";

const [folder, ...ports] = process.argv.slice(2);
for (const port of ports) {
    createServer((client) => {
        const server = connect(join(folder!, port));
        client
            .on("error", () => {})
            .on("close", () => server.destroy())
            .pipe(server);
        server
            .on("error", () => {})
            .on("close", () => client.destroy())
            .pipe(client);
    }).listen(Number(port), "127.0.0.1");
}
