package dev.thalweg.testkit;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Plays the steps of a script over channels of one structure and returns the outcome of each step in the format of the
 * corpora: operations sent, values returned, events and state.
 *
 * <p>An error that is visible immediately (a broken invariant, an acknowledgement out of order, an incomplete rollback)
 * throws an {@link IllegalStateException}; {@link Convergence} finds the others.
 *
 * @param <C> the handle of the structure
 */
public final class ScriptPlayer<C extends SharedObject<?, ?>> {
    private final StructureModel<C> model;
    private final boolean batched;
    private final TestSequencer sequencer = new TestSequencer();
    private final Map<Integer, Replica<C>> replicas = new TreeMap<>();
    private final Map<Integer, JsonValue> recorded = new TreeMap<>();

    /**
     * Creates a player for one script.
     *
     * @param batched whether clients collect operations until they flush
     */
    public ScriptPlayer(StructureModel<C> model, boolean batched) {
        this.model = model;
        this.batched = batched;
    }

    /**
     * Plays a step.
     *
     * @return the step and its outcome in the format of the corpora
     */
    public JsonObject play(Step step) {
        return switch (step) {
            case Step.Join join -> enter(step, join.client(), model.type().create("channel", name(join.client())), 0);
            case Step.Call call -> call(call);
            case Step.Flush flush -> act(step, flush.client(), Replica::flush);
            case Step.Sequence sequence -> {
                sequencer.sequence(sequence.count());
                yield step.toJson();
            }
            case Step.Receive receive -> act(step, receive.client(), replica -> {
                if (replica.connected()) {
                    replica.flush();
                    replica.receive(receive.count());
                }
            });
            case Step.Noop noop -> act(step, noop.client(), ScriptPlayer::noop);
            case Step.NoopAll all -> {
                replicas.values().forEach(ScriptPlayer::noop);
                yield step.toJson();
            }
            case Step.Disconnect disconnect -> act(step, disconnect.client(), replica -> {
                if (replica.connected()) {
                    replica.disconnect(disconnect.keep());
                }
            });
            case Step.Reconnect reconnect -> act(step, reconnect.client(), replica -> {
                if (!replica.connected()) {
                    replica.connect();
                }
            });
            case Step.Load load -> load(load);
            case Step.Duplicate duplicate -> act(step, duplicate.client(), replica -> receiveAgain(replica, duplicate));
            case Step.Rollback rollback -> act(step, rollback.client(), replica -> rollback(replica, rollback));
        };
    }

    /** Announces the messages that a client has sent in the recording of its next reconnect. */
    void expectResubmitted(int client, JsonArray messages) {
        Replica<C> replica = replicas.get(client);
        if (replica != null && !replica.connected()) {
            ArrayDeque<JsonValue> operations = new ArrayDeque<>();
            messages.values().forEach(message -> operations.addAll(Fields.array(message, "contents").values()));
            replica.recordedResubmissions = operations;
        }
    }

    /** Reconnects every client, and sequences and delivers everything, so that no operation is pending. */
    public void settle() {
        for (Replica<C> replica : replicas.values()) {
            if (!replica.connected()) {
                replica.connect();
            }
        }
        flushAll();
        do {
            sequencer.drain();
            for (Replica<C> replica : replicas.values()) {
                replica.receive(sequencer.log().size());
                replica.check();
            }
            // A received message can cause further operations, which every client has to receive.
            flushAll();
        } while (sequencer.queued() > 0);
    }

    /** Flushes every client. What is sent is recorded in the client's next step. */
    public void flushAll() {
        for (Replica<C> replica : replicas.values()) {
            replica.flush();
        }
    }

    /** Returns the clients in ascending order. */
    public List<Integer> clients() {
        return List.copyOf(replicas.keySet());
    }

    /** Returns the channel of a client. */
    public C channel(int client) {
        return replica(client).channel();
    }

    /** Returns whether a client is connected. */
    public boolean connected(int client) {
        return replica(client).connected();
    }

    /** Returns the number of pending operations of a client. */
    public int pendingCount(int client) {
        return replica(client).pendingCount();
    }

    /** Returns the visible state of a client. */
    public JsonValue state(int client) {
        return replica(client).state();
    }

    /** Returns the last sequence number that a client has processed. */
    public int sequenceNumber(int client) {
        return replica(client).sequenceNumber();
    }

    /** Returns the minimum sequence number that a client has received. */
    public int minimumSequenceNumber(int client) {
        return replica(client).minimumSequenceNumber();
    }

    /** Returns the number of messages that wait to be sequenced. */
    public int queued() {
        return sequencer.queued();
    }

    /** Returns the sequenced log in the format of the corpora. */
    public JsonArray log() {
        List<JsonValue> entries = new ArrayList<>(sequencer.log().size());
        for (TestSequencer.Entry entry : sequencer.log()) {
            entries.add(entry.toJson());
        }
        return new JsonArray(entries);
    }

    /** Returns the sequenced operations. */
    public List<LogOperation> operations() {
        List<LogOperation> operations = new ArrayList<>();
        for (TestSequencer.Entry entry : sequencer.log()) {
            for (JsonValue contents : entry.contents()) {
                operations.add(new LogOperation(entry.sequenceNumber(), entry.message().referenceSequenceNumber(),
                        entry.clientId(), contents));
            }
        }
        return operations;
    }

    /** Returns the summary of a client's channel: the text of each blob by path. */
    public JsonObject summary(int client) {
        return Summaries.toJson(ChannelDriver.of(replica(client).channel()).summarize());
    }

    /**
     * Returns a read-only replica that was loaded from a summary and has processed the log from there.
     *
     * @param summary of the state at {@code from}, or null for an empty channel at 0
     * @param to the last sequence number that it processes
     */
    public C readOnlyReplica(SummaryNode.@Nullable Tree summary, int from, int to) throws ProtocolException {
        C channel = summary == null ? model.type().create("channel", "reader")
                : model.type().load("channel", "reader", summary);
        Replica<C> replica = new Replica<>(model, channel, sequencer, "reader", batched, from);
        replica.read(to - from);
        replica.check();
        return channel;
    }

    private Replica<C> replica(int client) {
        Replica<C> replica = replicas.get(client);
        if (replica == null) {
            throw new IllegalArgumentException("unknown client " + client);
        }
        return replica;
    }

    private static String name(int client) {
        return "c" + client;
    }

    private static void noop(Replica<?> replica) {
        if (replica.connected()) {
            replica.noop();
        }
    }

    private JsonObject enter(Step step, int client, C channel, int at) {
        if (replicas.containsKey(client)) {
            return step.toJson();
        }
        Replica<C> replica = new Replica<>(model, channel, sequencer, name(client), batched, at);
        replicas.put(client, replica);
        replica.connect();
        return outcome(step.toJson(), client, replica, null);
    }

    private JsonObject call(Step.Call call) {
        Replica<C> replica = replicas.get(call.client());
        if (replica == null) {
            return call.toJson();
        }
        JsonValue returned = replica.call(call.id(), call.call());
        return outcome(call.toJson(), call.client(), replica, returned);
    }

    private JsonObject load(Step.Load load) {
        Replica<C> source = replicas.get(load.from());
        if (replicas.containsKey(load.client()) || load.summary() == null && source == null) {
            return load.toJson();
        }
        JsonObject.Builder step = JsonObject.builder().put("a", "load").put("c", load.client()).put("from",
                load.from());
        JsonObject written = source == null ? load.summary()
                : Summaries.toJson(ChannelDriver.of(source.channel()).summarize());
        JsonObject summary = load.summary() == null ? written : load.summary();
        int at = load.summary() == null && source != null ? source.sequenceNumber() : load.at();
        if (summary == null || at > sequencer.log().size()) {
            return load.toJson();
        }
        step.put("atSeq", source == null ? at : source.sequenceNumber());
        step.put("msn", source == null ? 0 : source.minimumSequenceNumber());
        step.putIfPresent("summary", written);
        C channel;
        try {
            channel = model.type().load("channel", name(load.client()), Summaries.fromJson(summary));
        } catch (ProtocolException e) {
            throw new IllegalStateException("a summary cannot be loaded: " + e.getMessage(), e);
        }
        step.put("loaded", model.state(channel));
        Replica<C> replica = new Replica<>(model, channel, sequencer, name(load.client()), batched, at);
        replicas.put(load.client(), replica);
        recorded.put(load.client(), model.state(channel));
        replica.connect();
        recorded.remove(load.client());
        return outcome(step.build(), load.client(), replica, null);
    }

    private void receiveAgain(Replica<C> replica, Step.Duplicate duplicate) {
        String before = replica.state().toJson();
        replica.receiveAgain(duplicate.back());
        requireUnchanged("a message that came twice", before, replica.state().toJson());
    }

    private void rollback(Replica<C> replica, Step.Rollback rollback) {
        String before = model.restored(replica.state(), rollback.calls()).toJson();
        replica.rollback(rollback.calls());
        requireUnchanged("a rollback", before, model.restored(replica.state(), rollback.calls()).toJson());
    }

    private static void requireUnchanged(String what, String before, String after) {
        if (!after.equals(before)) {
            throw new IllegalStateException(what + " changed " + before + " to " + after);
        }
    }

    private JsonObject act(Step step, int client, Action<C> action) {
        Replica<C> replica = replicas.get(client);
        if (replica == null) {
            return step.toJson();
        }
        action.on(replica);
        return outcome(step.toJson(), client, replica, null);
    }

    /**
     * Adds operations, returned value and events to a step, and the state when it differs from the last recorded one.
     */
    private JsonObject outcome(JsonObject step, int client, Replica<C> replica, @Nullable JsonValue returned) {
        replica.check();
        JsonObject.Builder outcome = JsonObject.builder();
        for (int i = 0; i < step.size(); i++) {
            outcome.put(step.name(i), step.value(i));
        }
        outcome.putIfPresent("ret", returned);
        List<JsonValue> sent = replica.takeSent();
        List<JsonValue> events = replica.takeEvents();
        if (!sent.isEmpty()) {
            outcome.put("sent", new JsonArray(sent));
        }
        if (!events.isEmpty()) {
            outcome.put("events", new JsonArray(events));
        }
        JsonValue state = replica.state();
        JsonValue before = recorded.put(client, state);
        if (before == null || !before.toJson().equals(state.toJson())) {
            outcome.put("state", state);
        }
        return outcome.build();
    }

    private interface Action<C extends SharedObject<?, ?>> {
        void on(Replica<C> replica);
    }
}
