// Minutes that several terminals write together, also offline. Each line of input is appended to the text.
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { InsecureTokenProvider, openText } from "thalweg/local";

const { values: options, positionals } = parseArgs({
    allowPositionals: true,
    options: {
        url: { type: "string", default: "http://localhost:7070" },
        name: { type: "string", default: process.env["USER"] ?? "somebody" },
        store: { type: "string" }, // A folder. Without it, the text is kept in memory.
    },
});

const { text, session } = await openText(positionals[0] ?? "minutes", {
    url: options.url,
    tokenProvider: new InsecureTokenProvider("12345", options.name),
    store: options.store,
});
const lines = (): string[] => text.text.trim().split("\n");
const print = (): void => console.log(`minutes ${lines().join(" / ")}`);
console.log(`now ${session.state}`);
session.on("state", ({ state }) => console.log(`now ${state}`));
session.on("changed", print);

for await (const line of createInterface({ input: process.stdin })) {
    if (line === "offline") {
        session.disconnect();
    } else if (line === "online") {
        session.connect();
    } else if (line !== "") {
        text.insert(text.length, `${line}\n`);
        print();
    }
}
await session.close();
console.log(`final ${lines().length} lines`);
