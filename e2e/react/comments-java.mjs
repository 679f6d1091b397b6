// Reads the threads that Java has written, and writes others, as a commenter under the rule for comments.
// usage: node --preserve-symlinks comments-java.mjs URL DOCUMENT TOKEN, which is Bob's and permits only the part "comments"
import assert from "node:assert/strict";
import { Comments } from "thalweg/comments";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/full";

const [url, id, jwt] = process.argv.slice(2);
const container = await new ThalwegClient({ url, tokenProvider: { fetchToken: () => jwt } })
    .open(id, { initialObjects: { body: SharedString, cards: SharedMap, comments: SharedMap } });
await container.synced();
const user = { id: "bob", name: "Bob" };
const body = new Comments({ container, user, text: container.initialObjects.body });
const card = new Comments({ container, user, text: container.resolve(container.initialObjects.cards.get("first")).object });

// The lines are compared with what Java reads.
function print() {
    for (const comments of [body, card]) {
        for (const thread of comments.threads()) {
            const { from, to } = comments.range(thread.id) ?? { from: -1, to: -1 };
            console.log(JSON.stringify([thread.id, thread.quote, from, to, thread.resolved?.author.name ?? "", thread.resolved?.time ?? 0,
                ...thread.comments.map((each) => [each.id, each.author.id, each.author.name, each.body, each.created, each.edited ?? 0])]));
        }
    }
}

print();
console.log("---");
const tent = body.threads().find(({ quote }) => quote === "the tent");
body.edit(tent.id, body.reply(tent.id, "Teh red one"), "The red one");
body.reopen(tent.id);
body.resolve(body.add({ from: 17, to: 23 }, "Really <b>buy</b>?"));
card.add({ from: 0, to: 2 }, "Typo");
await container.synced();

const reasons = [];
container.onRejectedEdit(({ reason }) => reasons.push(reason));
body.edit(tent.id, tent.comments[0].id, "Forged");
await assert.rejects(container.synced());
container.initialObjects.body.insertText(1, "Never ");
await assert.rejects(container.synced());
await container.synced();
assert.deepEqual(reasons, ["You may not edit or delete the comments of others", "You may not edit the part 'body'"]);
print();
await container.close();
