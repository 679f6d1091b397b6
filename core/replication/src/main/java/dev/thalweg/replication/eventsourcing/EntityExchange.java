package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.eventsourcing.internal.RestartCheck;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Exchanges the messages of an entity's node with the other nodes. */
final class EntityExchange<E, S> {
    /*
     * Each event is sent once to every node. Losses are detected because nodes report their version vectors to each other,
     * and respond with the missing events in causal order.
     */
    private static final JsonObject JOIN = JsonObject.of("join", JsonValue.of(true));

    private final EventSourced<?, E, S> entity;
    private final ReplicatedEntity.Parameters with;
    private final EntityJournal<E, S> journal;
    private final EventIntake<E, S> intake;
    private final MissingEvents missing;
    private final EventIntake.Owner owner;
    private final MemberVersions versions;
    /* The nodes for which the journal is being read. */
    private final Set<String> served = new HashSet<>();
    private @Nullable RestartCheck restart;
    private @Nullable Join join;
    private boolean closed;

    /** Collects the base states of all members for a node without a journal. */
    private final class Join {
        private final Set<String> answered = new HashSet<>();
        private final Consumer<BaseState<S>> done;
        private BaseState<S> latest = BaseState.initial(entity);
        private boolean ended;

        Join(Consumer<BaseState<S>> done) {
            this.done = done;
        }

        void ask() {
            endIfComplete();
            if (!ended && !closed) {
                others().stream().filter(node -> !answered.contains(node)).forEach(node -> send(node, JOIN));
                with.timers().schedule(with.options().gossipMillis(), this::ask);
            }
        }

        void answered(String node, BaseState<S> base) {
            if (answered.add(node) && base.known().covers(latest.known())) {
                latest = base;
            }
            endIfComplete();
        }

        private void endIfComplete() {
            if (!ended && answered.containsAll(others())) {
                ended = true;
                done.accept(latest);
            }
        }
    }

    EntityExchange(EventSourced<?, E, S> entity, ReplicatedEntity.Parameters with, EntityJournal<E, S> journal,
            EventIntake<E, S> intake, MissingEvents missing, EventIntake.Owner owner) {
        this.entity = entity;
        this.with = with;
        this.journal = journal;
        this.intake = intake;
        this.missing = missing;
        this.owner = owner;
        versions = new MemberVersions(with.membership());
    }

    List<String> others() {
        return with.membership().others(with.messenger().self());
    }

    /** Starts the journal with the latest base state of all members. */
    void join(Outcome<@Nullable Void> outcome) {
        join = new Join(base -> journal.adopt(base, owner.replica(), Outcome.then(outcome, nothing -> {
            join = null;
            outcome.succeeded(null);
        })));
        join.ask();
    }

    /** Begins to pass answers to a check. */
    void check(RestartCheck check) {
        restart = check;
    }

    /** Asks the nodes from which the check needs something, and returns whether there are none. */
    boolean hasCaughtUp(RestartCheck check) {
        boolean all = true;
        for (String node : others()) {
            if (!closed && (check.awaits(node) || check.awaitsEvents(journal.history().seen()))) {
                send(node, check.ask(status(false)));
                all = false;
            }
        }
        return all;
    }

    /** Asks the nodes that have not reported all events of this one, and returns whether there are none. */
    boolean haveOthersAllEvents() {
        boolean all = true;
        for (String node : others()) {
            if (!closed && !versions.has(node, journal.durable())) {
                send(node, status(false));
                all = false;
            }
        }
        return all;
    }

    /** Compares the events with those of a random node. */
    void gossip() {
        List<String> others = others();
        if (!others.isEmpty()) {
            int one = Math.min(others.size() - 1, (int) (with.ids().fraction() * others.size()));
            send(others.get(one), status(false));
        }
    }

    /** Returns the events that all members have. */
    VersionVector stable() {
        return versions.stable(others(), journal.durable());
    }

    /** Sends new events to all nodes, as many as fit into a message. The nodes request the rest. */
    void publish(List<JsonObject> records) {
        int count = records.size();
        byte[] message = CompactJson.encode(events(records, false));
        while (message.length > with.options().messageBytes() && count > 1) {
            count /= 2;
            message = CompactJson.encode(events(records.subList(0, count), true));
        }
        for (String node : others()) {
            send(with.messenger(), with.reports(), node, message);
        }
    }

    void close() {
        closed = true;
    }

    void received(String node, byte[] message) {
        if (closed || node.equals(with.messenger().self())) {
            return;
        }
        if (!with.membership().members().contains(node)) {
            with.reports().refused(node, "it is not a member");
            return;
        }
        try {
            handle(node, Records.decode(message));
        } catch (ProtocolException e) {
            with.reports().refused(node, String.valueOf(e.getMessage()));
            intake.drain();
        }
    }

    private void handle(String node, JsonObject json) throws ProtocolException {
        if (json.has("join")) {
            versions.clear();
            send(node, journal.base());
        } else if (join != null) {
            if (Records.isBase(json)) {
                join.answered(node, BaseState.read(json, entity));
            }
        } else if (Records.isBase(json)) {
            intake.adopt(BaseState.read(json, entity));
        } else if (json.has("behind")) {
            behind(node, VersionVector.read(json.require("behind"), "behind"));
        } else if (json.has("has")) {
            compare(node, json);
        } else {
            receive(node, json);
        }
    }

    private void behind(String node, VersionVector base) {
        History<E, S> history = journal.history();
        if (history.seen().compare(base) == VersionVector.Order.BEFORE) {
            send(node, JOIN);
        } else if (!history.seen().covers(base) || !history.follows(base)) {
            owner.diverged(node, base);
        }
    }

    private void compare(String node, JsonObject status) throws ProtocolException {
        if (restart != null) {
            restart.read(node, status);
        }
        sendMissing(node, versions.read(node, status));
        if (!status.optionalBool("answer", false)) {
            send(node, RestartCheck.answer(status, status(true), intake.received()));
            if (restart != null && restart.awaits(node)) {
                send(node, restart.ask(status(false)));
            }
        }
    }

    private void receive(String node, JsonObject message) throws ProtocolException {
        VersionVector before = journal.history().seen();
        for (JsonValue event : message.array("events").values()) {
            if (!intake.add(event)) {
                with.reports().refused(node, "an event was created without knowledge of the base state");
                sendBehind(node);
                break;
            }
        }
        intake.drain();
        if (message.optionalBool("more", false)) {
            intake.whenStored(Outcome.then(Outcome.ignored(), nothing -> {
                // Only progress asks for more, or each repeated message would start a transfer of its own.
                if (!before.equals(journal.history().seen())) {
                    send(node, status(true));
                }
            }));
        }
    }

    /**
     * Adds records from the log of another node's kind.
     *
     * @param outcome succeeds when they are durable, and fails if one cannot be added
     */
    void merge(String node, List<JsonObject> records, Outcome<@Nullable Void> outcome) {
        VersionVector all;
        try {
            all = Records.eventsIn(records);
            for (JsonObject record : records) {
                if (Records.isBase(record)) {
                    intake.adopt(BaseState.read(record, entity));
                } else if (!intake.add(record)) {
                    sendBehind(node);
                    break;
                }
            }
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(422, String.valueOf(e.getMessage())));
            return;
        } finally {
            intake.drain();
        }
        int forgotten = intake.forgotten();
        intake.whenStored(Outcome.then(outcome, nothing -> {
            if (journal.durable().covers(all)) {
                outcome.succeeded(null);
            } else if (forgotten != intake.forgotten()) {
                merge(node, records, outcome);
            } else {
                // The answer tells both nodes what is wrong.
                send(node, status(false));
                outcome.failed(Failure.permanent(409, "they depend on missing events, or lack deleted ones"));
            }
        }));
    }

    private void sendBehind(String node) {
        send(node, JsonObject.of("behind", journal.deleted().toJson()));
    }

    private void sendMissing(String node, VersionVector has) {
        if (!has.covers(journal.deleted())) {
            sendBehind(node);
        } else if (!has.covers(journal.durable()) && served.add(node)) {
            missing.read(node, has, new Outcome<>() {
                @Override
                public void succeeded(MissingEvents.Batch batch) {
                    served.remove(node);
                    send(node, events(batch.records(), batch.more()));
                }

                @Override
                public void failed(Failure failure) {
                    served.remove(node);
                    with.reports().refused(journal.name(), failure.message());
                }
            });
        }
    }

    private static JsonObject events(List<? extends JsonValue> records, boolean more) {
        JsonObject message = JsonObject.of("events", new JsonArray(List.copyOf(records)));
        return more ? message.with("more", JsonValue.of(true)) : message;
    }

    private JsonObject status(boolean answer) {
        return versions.status(journal.durable(), answer);
    }

    private void send(String node, JsonObject message) {
        if (!closed) {
            send(with.messenger(), with.reports(), node, CompactJson.encode(message));
        }
    }

    /** Sends a message. One that is too large is reported, and affects neither the command nor the other nodes. */
    static void send(Messenger messenger, ReplicatedEntity.Reports reports, String node, byte[] message) {
        try {
            messenger.send(node, message);
        } catch (IllegalArgumentException e) {
            reports.refused(node, "a message cannot be sent to it: " + e.getMessage());
        }
    }
}
