package dev.thalweg.web.local.editor;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads a replica of a text: the previous one of this tab, or one of a closed page, or else a new one. A page holds a
 * lock on the name of each of its replicas, so that no two pages write to the same stream.
 *
 * <p>The agent is new each time, because the stream may be an old copy: it is the name of the replica, a dot and random
 * characters.
 */
final class ReplicaLoader {
    private static final int MAX_RECORDS = 200;
    private static final double PATIENCE = 2_000;
    private static final int NAME_LENGTH = 8;
    private static final int AGENT_LENGTH = 6;

    private final @Nullable Journal journal;
    private final Names names;
    private final Ids ids;
    private final String prefix;
    private final String side;
    private final Done done;

    /** Locks by name. */
    interface Names {
        /**
         * Requests a lock.
         *
         * @param patience how long to wait for another page that holds it, in milliseconds
         */
        void claim(String name, double patience, Answer answer);
    }

    /** Receives whether a lock was acquired. */
    interface Answer {
        void accept(boolean held);
    }

    /** Receives the replica. */
    interface Done {
        /**
         * Called once.
         *
         * @param stored the number of the document's events in the journal
         * @param note a message for the user, or an empty text
         */
        void opened(TextDocument document, int stored, ReplicaStorage.SharingState sharingState, ReplicaStorage storage,
                String note);
    }

    /** @param journal null if nothing can be stored */
    private ReplicaLoader(@Nullable Journal journal, Names names, Ids ids, String text, String side, Done done) {
        this.journal = journal;
        this.names = names;
        this.ids = ids;
        this.side = side;
        this.done = done;
        prefix = prefix(text);
    }

    /** Returns the common prefix of the names of a text's replicas and of their streams. */
    static String prefix(String text) {
        return "text/" + Percent.encode(text) + "/";
    }

    /** Returns the name of the replica that an agent belongs to. */
    static String replicaOf(String agent) {
        int dot = agent.indexOf('.');
        return dot < 0 ? agent : agent.substring(0, dot);
    }

    private String newAgent(String replica) {
        return replica + "." + ids.uuid().substring(0, AGENT_LENGTH);
    }

    /**
     * Loads a replica.
     *
     * @param journal null if nothing can be stored
     * @param side the first letter of its agent
     * @param remembered the name of this tab's previous replica, or null
     */
    static void open(@Nullable Journal journal, Names names, Ids ids, String text, String side,
            @Nullable String remembered, Done done) {
        new ReplicaLoader(journal, names, ids, text, side, done).start(remembered);
    }

    private void start(@Nullable String remembered) {
        Journal database = journal;
        if (database == null) {
            fresh(new MemoryJournal(), null, "This browser cannot store the text: it is lost when the page is closed.");
            return;
        }
        database.streams(prefix + side + "-", new Outcome<>() {
            @Override
            public void succeeded(List<String> streams) {
                List<String> order = new ArrayList<>();
                for (String stream : streams) {
                    String agent = stream.substring(prefix.length());
                    order.add(agent.equals(remembered) ? 0 : order.size(), agent);
                }
                claim(database, order, 0, remembered);
            }

            @Override
            public void failed(Failure failure) {
                fresh(new MemoryJournal(), null, "The text cannot be stored: " + failure.message());
            }
        });
    }

    private void claim(Journal database, List<String> agents, int index, @Nullable String remembered) {
        if (index == agents.size()) {
            fresh(database, null, "");
            return;
        }
        String agent = agents.get(index);
        names.claim(prefix + agent, agent.equals(remembered) ? PATIENCE : 0, held -> {
            if (held) {
                load(database, agent, agent.equals(remembered));
            } else {
                claim(database, agents, index + 1, remembered);
            }
        });
    }

    /* A replica of another tab is online, whatever its last state was. */
    private void load(Journal database, String agent, boolean own) {
        ReplicaStorage storage = new ReplicaStorage(database, prefix + agent, MAX_RECORDS);
        storage.read(new Outcome<>() {
            @Override
            public void succeeded(ReplicaStorage.StoredReplica stored) {
                if (!stored.damage().isEmpty()) {
                    fresh(database, stored, "Part of the stored text cannot be read: " + stored.damage().get(0));
                    return;
                }
                try {
                    TextDocument document = stored.document(newAgent(agent));
                    ReplicaStorage.SharingState sharingState = own ? stored.sharingState()
                            : new ReplicaStorage.SharingState(stored.sharingState().shared(), true);
                    done.opened(document, document.graph().size(), sharingState, storage, "");
                } catch (ProtocolException e) {
                    fresh(database, stored, "Part of the stored text cannot be read: " + e.getMessage());
                }
            }

            @Override
            public void failed(Failure failure) {
                fresh(new MemoryJournal(), null, "The stored text cannot be read: " + failure.message());
            }
        });
    }

    private void fresh(Journal database, ReplicaStorage.@Nullable StoredReplica rest, String note) {
        String replica = side + "-" + ids.uuid().substring(0, NAME_LENGTH);
        names.claim(prefix + replica, 0, held -> {
            ReplicaStorage storage = new ReplicaStorage(database, prefix + replica, MAX_RECORDS);
            String agent = newAgent(replica);
            TextDocument document = rest == null ? new TextDocument(agent) : rest.readable(agent);
            done.opened(document, 0, ReplicaStorage.SharingState.NEW, storage, note);
        });
    }
}
