package dev.thalweg.notes;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.log.ReplicaLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replicates the logs of a document between the journals of several tabs, until each has all of them. Logs are
 * append-only, so each tab announces the length of the logs that it has, and tabs with longer ones send the rest.
 *
 * <p>Two messages: {@code {"have":{<replica>:<version>…},"ask":…}}, where {@code ask} requests the same message in
 * return if the receiver lacks something; and {@code {"replica":…,"after":…,"records":[…]}} with the records after a
 * version.
 *
 * <p>Tolerates lost, delayed and duplicate messages: records that do not continue a log are ignored, and every tab
 * repeats its announcement periodically.
 */
final class LogExchange {
    /** The interval between two announcements in milliseconds. */
    static final double PERIOD = 2000;

    private static final int PAGE = 200;
    private static final JsonLimits LIMITS = new JsonLimits(128, JournalLimits.MAX_RECORD);

    private final Journal journal;
    private final String document;
    private final String own;
    private final Messenger messenger;
    private final Membership members;
    private final Timers timers;
    private final Listener listener;
    private final Outcome<Object> failures = new Outcome<>() {
        @Override
        public void succeeded(Object value) {}

        @Override
        public void failed(Failure failure) {
            listener.failed(failure.message());
        }
    };
    private final Set<String> replicas = new TreeSet<>();
    private VersionVector versions = VersionVector.EMPTY;
    private boolean online;

    /** Receives the results. */
    interface Listener {
        /** Records of another replica were added. */
        void grown();

        /**
         * Data could not be read or stored.
         *
         * @param reason a description for people
         */
        void failed(String reason);
    }

    /**
     * Creates an exchange, which is offline until {@link #online} is called.
     *
     * @param own the replica of this tab, whose log only this tab extends
     */
    LogExchange(Journal journal, String document, String own, Messenger messenger, Membership members, Timers timers,
            Listener listener) {
        this.journal = journal;
        this.document = document;
        this.own = own;
        this.messenger = messenger;
        this.members = members;
        this.timers = timers;
        this.listener = listener;
        replicas.add(own);
    }

    /** Reads the length of the stored logs and then starts to receive messages. */
    void start(ReplicaLogs logs, Runnable then) {
        logs.replicas(Outcome.then(failures, found -> readVersions(logs, new ArrayList<>(found), then)));
    }

    private void readVersions(ReplicaLogs logs, List<String> left, Runnable then) {
        if (left.isEmpty()) {
            // Until the page is closed.
            var _ = messenger.listen(this::received);
            tick();
            then.run();
            return;
        }
        String replica = left.remove(left.size() - 1);
        logs.version(replica, Outcome.then(failures, version -> {
            grown(replica, version);
            readVersions(logs, left, then);
        }));
    }

    private void tick() {
        announce();
        var _ = timers.schedule(PERIOD, this::tick);
    }

    /** Returns the replicas whose logs are stored here, including this one. */
    Set<String> replicas() {
        return replicas;
    }

    /** Returns whether messages are sent and received. */
    boolean isOnline() {
        return online;
    }

    /** Starts or stops sending and receiving messages. */
    void online(boolean on) {
        online = on;
        announce();
    }

    /** Records that a log has grown. */
    void grown(String replica, int version) {
        if (version > versions.get(replica)) {
            replicas.add(replica);
            versions = versions.with(new Dot(replica, version));
        }
    }

    /** Announces the stored logs to all tabs and requests theirs. */
    void announce() {
        if (online) {
            for (String node : members.others(messenger.self())) {
                announce(node, true);
            }
        }
    }

    private void announce(String node, boolean ask) {
        messenger.send(node,
                CompactJson.encode(JsonObject.builder().put("have", versions.toJson()).put("ask", ask).build()));
    }

    private void received(String node, byte[] message) {
        if (!online) {
            return;
        }
        try {
            if (!(CompactJson.decode(message, LIMITS) instanceof JsonObject object)) {
                throw new ProtocolException("a message must be a JSON object");
            }
            if (object.has("have")) {
                receivedVersions(node, VersionVector.read(object.require("have"), "have"),
                        object.optionalBool("ask", false));
            } else {
                receivedRecords(node, object.string("replica"), object.integer("after", 0, Integer.MAX_VALUE),
                        object.array("records"));
            }
        } catch (ProtocolException e) {
            listener.failed("a message from tab " + node + " cannot be read: " + e.getMessage());
        }
    }

    private void receivedVersions(String node, VersionVector theirs, boolean ask) {
        for (String replica : replicas) {
            int after = theirs.get(replica);
            if (after < versions.get(replica)) {
                send(node, replica, after);
            }
        }
        if (ask && !versions.covers(theirs)) {
            announce(node, false);
        }
    }

    private void send(String node, String replica, int after) {
        journal.read(ReplicaLogs.stream(document, replica), after, PAGE, Outcome.then(failures, entries -> {
            List<JsonValue> records = readable(entries);
            if (!records.isEmpty() && online) {
                messenger.send(node, CompactJson.encode(JsonObject.builder().put("replica", replica)
                        .put("after", after).put("records", new JsonArray(records)).build()));
            }
        }));
    }

    /* Returns the records before the first damaged one, because a log must not have gaps. */
    private static List<JsonValue> readable(List<JournalEntry> entries) {
        List<JsonValue> records = new ArrayList<>(entries.size());
        for (JournalEntry entry : entries) {
            switch (entry) {
                case JournalEntry.Damaged damaged -> {
                    return records;
                }
                case JournalEntry.Intact intact -> {
                    try {
                        records.add(CompactJson.decode(intact.bytes(), LIMITS));
                    } catch (ProtocolException e) {
                        return records;
                    }
                }
            }
        }
        return records;
    }

    private void receivedRecords(String node, String replica, int after, JsonArray values) throws ProtocolException {
        if (!Notebook.isReplica(replica) || values.size() > PAGE) {
            throw new ProtocolException("expected a letter and 8 hexadecimal digits with at most " + PAGE
                    + " records, was " + JsonValue.of(replica).toJson() + " with " + values.size());
        }
        int before = versions.get(replica);
        if (replica.equals(own) || after > before || after + values.size() <= before) {
            return;
        }
        List<byte[]> records = new ArrayList<>();
        for (int i = before - after; i < values.size(); i++) {
            // The encoding of compact JSON is unique, so these are the original bytes.
            records.add(CompactJson.encode(values.get(i)));
        }
        journal.append(ReplicaLogs.stream(document, replica), before, records, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                grown(replica, extent.version());
                listener.grown();
                announce(node, false);
            }

            @Override
            public void failed(Failure failure) {
                // A duplicate message: the same records have already been appended.
                if (failure.code() != Journal.STALE) {
                    listener.failed(failure.message());
                }
            }
        });
    }
}
