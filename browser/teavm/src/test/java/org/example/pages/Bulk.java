package org.example.pages;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.UUID;

/** Times edits of new, disconnected documents. {@code bulk.mjs} does the same with the npm package. */
public final class Bulk {
    private static final int ROUNDS = 9;
    private static final int PER_EDIT = 500;

    record Card(String title, int points) {}

    record Board(List<Card> cards) {}

    record Parts(SharedMap map, SharedString text, TypedTree<Board> tree) {}

    private static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.object("map", SharedMap.TYPE), parts.object("text", SharedString.TYPE),
            parts.tree("tree", TreeTypes.of("bench", Board.class))));

    private Bulk() {}

    /** The arguments are the service, the structure and the number of changes. */
    public static void main(String[] arguments) {
        var client = ThalwegClient.at(arguments[0], new InsecureTokenProvider(Mistakes.KEY, "Ada"));
        int count = Integer.parseInt(arguments[2]);
        for (int round = 0; round < ROUNDS; round++) {
            var document = client.open(UUID.randomUUID().toString(), TYPE,
                    parts -> parts.tree().initialize(new Board(List.of()))).join();
            document.synced().join();
            document.disconnect();
            long started = System.nanoTime();
            for (int done = 0; done < count; done += PER_EDIT) {
                int first = done;
                document.edit(parts -> change(parts, arguments[1], first));
            }
            long nanos = System.nanoTime() - started;
            int size = document.read(parts -> parts.map().size() + parts.text().getText().length()
                    + parts.tree().root().array("cards", Card.class).size());
            IO.println("round " + size + " " + nanos / 1e6);
            document.discardAndClose();
        }
        IO.println("end");
    }

    private static void change(Parts parts, String structure, int first) {
        var cards = parts.tree().root().array("cards", Card.class);
        for (int i = first; i < first + PER_EDIT; i++) {
            switch (structure) {
                case "map" -> parts.map().set("key " + i, JsonValue.of(i));
                case "string" -> parts.text().insertText(7919 * 7907 % (i + 1), "x");
                default -> cards.add(new Card("card " + i, i));
            }
        }
    }
}
