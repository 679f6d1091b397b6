// A poll that several terminals share. Each line of input is a vote; "undo" takes the last one back.
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { InsecureTokenProvider, SharedCounterMap, ThalwegClient, type ThalwegError } from "thalweg";

const { values: options, positionals } = parseArgs({
    allowPositionals: true,
    options: {
        url: { type: "string", default: "http://localhost:7070" },
        name: { type: "string", default: process.env["USER"] ?? "somebody" },
    },
});
const client = new ThalwegClient({
    url: options.url,
    tokenProvider: new InsecureTokenProvider("12345", options.name),
});

async function run(): Promise<void> {
    const poll = await client.open(positionals[0] ?? "poll", { initialObjects: { votes: SharedCounterMap } });
    const { votes } = poll.initialObjects;
    const standing = (): string => votes.keys().map((option) => `${option} ${votes.get(option)}`).join(", ") || "none";
    console.log(`poll ${poll.id}`);
    poll.on("changed", () => console.log(`votes ${standing()}`));
    poll.audience.on("memberAdded", ({ member }) => console.log(`${member.name} is here`));

    for await (const line of createInterface({ input: process.stdin })) {
        if (line === "undo") {
            console.log(poll.undo() ? "taken back" : "nothing to take back");
        } else if (line !== "") {
            votes.increment(line, 1);
        }
    }
    await poll.close();
    console.log(`final ${standing()}`);
}

run().catch((error: ThalwegError) => {
    console.error(error.code === "service" ? `${options.url} says: ${error.message}` : error);
    process.exitCode = 1;
});
