package dev.thalweg.testkit;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.testkit.TreeReplica.Sent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Plays a script that Fluid's SharedTree has recorded, twice. Thalweg's operations differ from Fluid's in their ids, so
 * only states are compared.
 *
 * <p>First all clients make the recorded calls and exchange their own operations and summaries in the recorded order.
 * Then readers follow Fluid's operations, from the beginning and from each of Fluid's summaries.
 */
public final class TreeCorpus {
    /** The name of the structure in corpora. */
    static final String NAME = "sharedTree";

    private final JsonObject script;
    private final List<JsonObject> steps = new ArrayList<>();
    private final List<JsonObject> log = new ArrayList<>();
    private final Map<String, JsonValue> identifiers = new HashMap<>();
    private final List<JsonValue> written = new ArrayList<>();
    private @Nullable TreeSchema upgrade;
    private final Map<Integer, TreeReplica> replicas = new HashMap<>();
    private final Map<Integer, TreeCalls> calls = new HashMap<>();
    private final Map<Integer, JsonValue> states = new HashMap<>();
    private final Map<Integer, Integer> reconnects = new HashMap<>();
    /* The operations that each connection has submitted, and those of each message once it has been read. */
    private final Map<String, ArrayDeque<Sent>> submitted = new HashMap<>();
    private final Map<Integer, List<Sent>> messages = new HashMap<>();
    /* The recorded states of the client that never edits, by sequence number. */
    private final Map<Integer, JsonValue> sequenced = new HashMap<>();

    private TreeCorpus(JsonObject script) throws ProtocolException {
        this.script = script;
        for (JsonValue step : script.array("steps").values()) {
            steps.add(JsonCasts.object(step, "step"));
        }
        for (JsonValue message : script.array("log").values()) {
            log.add(JsonCasts.object(message, "message"));
        }
        search(script.require("steps"));
    }

    /** Returns the first difference, or null if there is none. */
    static @Nullable String play(JsonObject script) throws ProtocolException {
        return play(new TreeCorpus(script), script);
    }

    /**
     * Returns the digest of the operations and summaries that the clients write.
     *
     * @throws IllegalStateException if a state differs from the recorded one
     * @throws ProtocolException     if it is not a recorded script
     */
    public static String digest(JsonObject script) throws ProtocolException {
        TreeCorpus corpus = new TreeCorpus(script);
        String difference = play(corpus, script);
        if (difference != null) {
            throw new IllegalStateException(difference);
        }
        return CanonicalJson.digest(new JsonArray(corpus.written));
    }

    private static @Nullable String play(TreeCorpus corpus, JsonObject script) throws ProtocolException {
        String where = "";
        try {
            for (int i = 0; i < corpus.steps.size(); i++) {
                where = "step " + i;
                corpus.step(corpus.steps.get(i));
            }
            where = "the end";
            JsonValue state = script.object("final").require("state");
            for (TreeReplica replica : corpus.replicas.values()) {
                require(state, replica);
            }
            where = "Fluid's operations";
            corpus.follow(script.object("initial"), 0);
            for (JsonObject start : corpus.summaries()) {
                int at = start.optionalInteger("atSeq", 0, corpus.log.size(), corpus.log.size());
                where = "Fluid's summary at " + at;
                corpus.follow(start, at);
            }
            return null;
        } catch (ProtocolException | RuntimeException e) {
            return "seed " + script.require("seed").toJson() + ", " + where + ": " + e.getMessage();
        }
    }

    private void step(JsonObject step) throws ProtocolException {
        if (!step.has("c")) {
            return;
        }
        int client = step.integer("c", 0, Step.MAX_CLIENTS - 1);
        switch (step.string("a")) {
            case "join" -> enter(client, script.object("initial"), 0);
            case "load" -> {
                TreeReplica source = replica(step.optionalInteger("from", 0, Step.MAX_CLIENTS - 1, 0));
                enter(client, source.summary(), source.sequenceNumber);
            }
            case "reconn" -> connect(client, "c" + client + "r" + reconnects.merge(client, 1, Integer::sum));
            case "recv" -> {
                for (int i = step.integer("n", 0, log.size()); i > 0; i--) {
                    receive(client);
                }
            }
            case "op" -> {
                int before = replica(client).pending.size();
                Objects.requireNonNull(calls.get(client)).perform(step.require("op"));
                String method = step.object("op").string("m");
                if (replica(client).pending.size() == before && (method.equals("undo") || method.equals("redo"))) {
                    replica(client).add(null, null);
                }
            }
            default -> {}
        }
        JsonValue state = step.has("state") ? step.get("state") : states.getOrDefault(client, step.get("loaded"));
        if (state != null) {
            states.put(client, state);
            require(state, replica(client));
            if (client == 0) {
                sequenced.put(replica(0).sequenceNumber, state);
            }
        }
    }

    private void enter(int client, JsonObject start, int at) throws ProtocolException {
        written.add(start);
        TreeReplica replica = new TreeReplica(client, start, at);
        replicas.put(client, replica);
        calls.put(client, new TreeCalls(replica.tree, identifiers, upgrade));
        connect(client, "c" + client);
    }

    private void connect(int client, String clientId) throws ProtocolException {
        JsonObject last;
        do {
            last = receive(client);
        } while (!last.string("type").equals("join") || !last.string("client").equals(clientId));
        replica(client).resubmit();
        submitted.put(clientId, replica(client).outbox);
    }

    private JsonObject receive(int client) throws ProtocolException {
        TreeReplica replica = replica(client);
        JsonObject message = log.get(replica.sequenceNumber);
        String sender = message.string("client");
        List<Sent> operations = messages.get(replica.sequenceNumber);
        if (operations == null) {
            operations = new ArrayList<>();
            for (int i = message.optionalArray("contents").size(); i > 0; i--) {
                Sent sent = Objects.requireNonNull(submitted.get(sender)).removeFirst();
                operations.add(sent);
                written.add(sent.contents() == null ? JsonNull.NULL : sent.contents());
            }
            messages.put(replica.sequenceNumber, operations);
        }
        replica.receive(context(message), operations, (sender + "r").startsWith("c" + client + "r"));
        return message;
    }

    private void follow(JsonObject start, int at) throws ProtocolException {
        TreeReplica reader = new TreeReplica(Step.MAX_CLIENTS, start, at);
        for (int i = at; i < log.size(); i++) {
            JsonValue state = sequenced.get(i);
            if (state != null) {
                require(state, reader);
            }
            JsonObject message = log.get(i);
            List<Sent> operations = new ArrayList<>();
            operations.add(new Sent(message.optionalObject("ids"), null, null));
            message.optionalArray("contents").values().forEach(each -> operations.add(new Sent(null, each, null)));
            reader.receive(context(message), operations, false);
        }
        require(script.object("final").require("state"), reader);
        require(script.object("final").require("state"), new TreeReplica(0, reader.summary(), log.size()));
    }

    private List<JsonObject> summaries() throws ProtocolException {
        List<JsonObject> summaries = new ArrayList<>();
        for (JsonObject step : steps) {
            if (step.has("summary")) {
                summaries.add(step);
            }
        }
        if (script.has("preNoop")) {
            summaries.add(script.object("preNoop"));
        }
        summaries.add(script.object("final"));
        return summaries;
    }

    /* Finds what the calls leave to Fluid: the identifiers of notes, and the upgraded schema. */
    private void search(JsonValue json) throws ProtocolException {
        if (json instanceof JsonArray array) {
            for (JsonValue element : array.values()) {
                search(element);
            }
        } else if (json instanceof JsonObject object) {
            if (object.get("text") instanceof JsonString text && object.has("id")) {
                identifiers.put(text.value(), object.require("id"));
            } else if (upgrade == null && object.has("new") && object.has("old")) {
                upgrade = TreeSchema.read(object.require("new"));
            }
            for (int i = 0; i < object.size(); i++) {
                search(object.value(i));
            }
        }
    }

    private TreeReplica replica(int client) {
        return Objects.requireNonNull(replicas.get(client), "unknown client");
    }

    private static OperationContext context(JsonObject message) throws ProtocolException {
        return new OperationContext(message.integer("seq", 1, Integer.MAX_VALUE),
                message.optionalInteger("refSeq", 0, Integer.MAX_VALUE, 0),
                message.integer("msn", 0, Integer.MAX_VALUE), message.string("client"));
    }

    private static void require(JsonValue state, TreeReplica replica) {
        ChannelDriver.of(replica.tree).check();
        if (!state.equals(replica.tree.snapshot())) {
            throw new IllegalStateException("the state at " + replica.sequenceNumber + " must be " + state.toJson()
                    + ", was " + replica.tree.snapshot().toJson());
        }
    }
}
