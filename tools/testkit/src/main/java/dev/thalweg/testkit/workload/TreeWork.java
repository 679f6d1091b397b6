package dev.thalweg.testkit.workload;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Workloads of a SharedTree with cards in ten arrays. {@code tools/bench/peers/fluid/bench.mjs} performs the same with
 * Fluid's.
 */
final class TreeWork {
    /** What the edits do. */
    enum Edits {
        /** Six of ten set a field, two insert a card, and two remove one. */
        CHANGES,
        MOVES,
        /** Every second one is a move. */
        MIXED
    }

    private static final int COLUMNS = 10;
    private static final int EDITS_PER_WRITER = 5;
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("bench.Board"), Map.of(
            "bench.Board", new NodeSchema.ArrayNode(List.of("bench.Column")),
            "bench.Column", new NodeSchema.ArrayNode(List.of("bench.Card")),
            "bench.Card", new NodeSchema.ObjectNode(Map.of("title", FieldSchema.required(TreeSchema.STRING), "rank",
                    FieldSchema.required(TreeSchema.NUMBER)))));

    private TreeWork() {}

    /** Loads a summary and reads a card. */
    static Workload.Round loading(int cards) {
        FinalSpace space = new FinalSpace();
        return LoadedRound.loading(summary(cards, space), loader(space), tree -> column(tree, 3).get(7).value("title"),
                TreeWork::digest);
    }

    /**
     * With one writer, another client receives each edit before the next is made. Of several writers, each makes five
     * edits before it sees the others'.
     */
    static Workload.Round editing(int cards, Edits edits, int writers, int operations) {
        FinalSpace space = new FinalSpace();
        return LoadedRound.editing(summary(cards, space), loader(space), Math.max(2, writers), clients -> {
            Xorshift chance = new Xorshift(17);
            for (int i = 0; i < operations; i++) {
                edit(clients.channel(i % writers), chance,
                        edits == Edits.MOVES || (edits == Edits.MIXED && chance.below(2) == 0), cards + i);
                if (writers == 1 || (i + 1) % (writers * EDITS_PER_WRITER) == 0) {
                    clients.deliver();
                }
            }
            clients.deliver();
        }, TreeWork::digest);
    }

    private static void edit(SharedTree tree, Xorshift chance, boolean moves, int number) {
        TreeNode column = column(tree, chance.below(COLUMNS));
        int what = column.size() == 0 ? 0 : moves ? -1 : chance.below(10);
        int at = chance.below(Math.max(1, column.size()));
        if (what < 0) {
            TreeNode target = column(tree, chance.below(COLUMNS));
            target.move(chance.below(target.size() + 1), column, at, at + 1);
        } else if (what < 2) {
            column.insert(at, List.of(TreeContent.of(card(number))));
        } else if (what < 4) {
            column.remove(at, at + 1);
        } else {
            column.get(at).set("rank", TreeContent.of(number));
        }
    }

    private static TreeNode column(SharedTree tree, int index) {
        return Objects.requireNonNull(tree.root()).get(index);
    }

    private static JsonValue card(int number) {
        return JsonObject.of("title", JsonValue.of("card " + number), "rank", JsonValue.of(number));
    }

    private static SummaryNode.Tree summary(int cards, FinalSpace space) {
        List<JsonValue> columns = new ArrayList<>();
        for (int i = 0; i < COLUMNS; i++) {
            List<JsonValue> column = new ArrayList<>();
            for (int k = 0; k < cards / COLUMNS; k++) {
                column.add(card(k * COLUMNS + i));
            }
            columns.add(new JsonArray(column));
        }
        SharedTree tree = ids("author", space).create(SharedTree.TYPE, "channel", "author");
        tree.initialize(SCHEMA, TreeContent.of(new JsonArray(columns)));
        return ChannelDriver.of(tree).summarize();
    }

    private static LoadedRound.Loader<SharedTree> loader(FinalSpace space) {
        return (client, summary) -> ids(client, space).load(SharedTree.TYPE, "channel", client, summary);
    }

    /* The clients share one id space, so an allocation, which is made for 256 ids at a time, needs no message. */
    private static DocumentIds ids(String client, FinalSpace space) {
        return new DocumentIds() {
            @Override
            public FinalSpace space() {
                return space;
            }

            @Override
            protected String newSession() {
                return DocumentIds.alone(client).session();
            }

            @Override
            protected void submit(JsonObject allocation, Runnable rolledBack) {
                try {
                    space.allocate(allocation, 0);
                } catch (ProtocolException e) {
                    throw new IllegalStateException("cannot allocate ids", e);
                }
            }
        };
    }

    /** Returns a hash of the ranks in their columns. */
    private static String digest(SharedTree tree) {
        int hash = 0;
        for (JsonValue column : ((JsonArray) Objects.requireNonNull(tree.root()).toJson()).values()) {
            hash = hash * 31 + 1;
            for (JsonValue card : ((JsonArray) column).values()) {
                hash = hash * 31 + (int) ((JsonNumber) Objects.requireNonNull(((JsonObject) card).get("rank"))).value();
            }
        }
        return String.valueOf(hash);
    }
}
