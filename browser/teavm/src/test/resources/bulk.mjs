// The edits of Bulk.java with the npm package.
import {
  InsecureTokenProvider, SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration,
} from "./thalweg-app.js";

const ROUNDS = 9;
const PER_EDIT = 500;
const sf = new SchemaFactory("bench");
class Card extends sf.object("Card", { title: sf.string, points: sf.number }) {}
class Board extends sf.object("Board", { cards: sf.array(Card) }) {}
const configuration = new TreeViewConfiguration({ schema: Board });
const schema = { initialObjects: { map: SharedMap, text: SharedString, tree: SharedTree } };

export async function main([url, structure, count, key]) {
  const client = new ThalwegClient({ url, tokenProvider: new InsecureTokenProvider(key, "Ada") });
  for (let round = 0; round < ROUNDS; round++) {
    const container = await client.open(crypto.randomUUID(), schema, {
      initialize: ({ tree }) => tree.viewWith(configuration).initialize({ cards: [] }),
    });
    await container.synced();
    container.disconnect();
    const { map, text, tree } = container.initialObjects;
    const { cards } = tree.viewWith(configuration).root;
    const started = performance.now();
    for (let first = 0; first < Number(count); first += PER_EDIT) {
      container.edit(() => {
        for (let i = first; i < first + PER_EDIT; i++) {
          if (structure === "map") map.set(`key ${i}`, i);
          else if (structure === "string") text.insertText((7919 * 7907) % (i + 1), "x");
          else cards.insertAtEnd({ title: `card ${i}`, points: i });
        }
      });
    }
    const millis = performance.now() - started;
    console.log(`round ${map.size + text.getText().length + cards.length} ${millis}`);
    await container.close({ discard: true });
  }
  console.log("end");
}
