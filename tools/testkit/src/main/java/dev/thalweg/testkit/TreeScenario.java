package dev.thalweg.testkit;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.testkit.TreeReplica.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Three clients edit a tree at random. All targets must write the same operations and summaries. */
public final class TreeScenario {
    private static final int CLIENTS = 3;
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("List"),
            Map.of("List", new NodeSchema.ArrayNode(List.of("List", "Note", TreeSchema.NUMBER)), "Note",
                    new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(), "value",
                            FieldSchema.optional(TreeSchema.NUMBER)))));

    private record Message(int client, int reference, List<Sent> operations) {}

    private final Rng rng;
    private final List<TreeReplica> replicas = new ArrayList<>();
    private final List<TreeHistory> histories = new ArrayList<>();
    private final List<Message> log = new ArrayList<>();
    private final List<JsonValue> written = new ArrayList<>();

    private TreeScenario(int seed) {
        rng = new Rng(seed);
    }

    /**
     * Returns the digest of a run.
     *
     * @throws IllegalStateException if the clients do not converge
     */
    public static String digest(int seed) {
        try {
            return new TreeScenario(seed).run();
        } catch (ProtocolException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private String run() throws ProtocolException {
        SharedTree first = SharedTree.TYPE.create("channel", "first");
        first.initialize(SCHEMA, TreeContent.of(JsonValue.parse("[[1,2,3],[4],[]]")));
        JsonObject start = JsonObject.of("summary", Summaries.toJson(ChannelDriver.of(first).summarize()),
                "idCompressor",
                JsonValue.parse(new FinalSpace().write()));
        for (int client = 0; client < CLIENTS; client++) {
            replicas.add(new TreeReplica(client, start, 0));
            histories.add(replicas.get(client).tree.history(4));
        }
        for (int i = 0; i < 60; i++) {
            int client = rng.below(CLIENTS);
            edit(client);
            TreeReplica replica = replicas.get(client);
            log.add(new Message(client, replica.sequenceNumber, new ArrayList<>(replica.outbox)));
            replica.outbox.forEach(sent -> written.add(Objects.requireNonNull(sent.contents())));
            replica.outbox.clear();
            receive(rng.below(CLIENTS), rng.below(7));
        }
        for (int client = 0; client < CLIENTS; client++) {
            receive(client, log.size());
            JsonObject summary = replicas.get(client).summary();
            written.add(summary);
            if (!new TreeReplica(CLIENTS, summary, log.size()).tree.snapshot()
                    .equals(replicas.get(0).tree.snapshot())) {
                throw new IllegalStateException("the summary of client " + client + " has another tree");
            }
        }
        return CanonicalJson.digest(new JsonArray(written));
    }

    private void edit(int client) {
        TreeNode root = Objects.requireNonNull(replicas.get(client).tree.root());
        TreeNode list = root.get(rng.below(3));
        TreeNode other = root.get(rng.below(3));
        int start = rng.below(list.size() + 1);
        int end = Math.min(list.size(), start + 1 + rng.below(2));
        switch (rng.below(7)) {
            case 0 -> list.remove(start, end);
            case 1, 2 -> other.move(rng.below(other.size() + 1), list, start, end);
            case 3 -> histories.get(client).undo();
            case 4 -> list.insert(start, List.of(TreeContent.of(JsonObject.EMPTY)));
            default -> {
                TreeContent number = TreeContent.of(rng.below(1000) / 8.0);
                if (start < end && list.get(start).kind() == TreeNode.Kind.OBJECT) {
                    list.get(start).set("value", number);
                } else {
                    list.insert(start, List.of(number));
                }
            }
        }
    }

    private void receive(int client, int count) throws ProtocolException {
        TreeReplica replica = replicas.get(client);
        for (int i = 0; i < count && replica.sequenceNumber < log.size(); i++) {
            Message message = log.get(replica.sequenceNumber);
            replica.receive(new OperationContext(replica.sequenceNumber + 1, message.reference(), 0,
                    "c" + message.client()), message.operations(), message.client() == client);
        }
    }
}
