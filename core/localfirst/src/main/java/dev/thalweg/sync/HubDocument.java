package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.PrefixVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.sync.internal.MessageSize;
import dev.thalweg.sync.internal.PersistedDocument;
import dev.thalweg.sync.internal.SignedRuns;
import dev.thalweg.sync.internal.SyncJournal;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a hub has read from its journal: the document and the records of deletions. Computes the responses to pulls. */
final class HubDocument {
    /** The failure of a request from a replica of a deleted document. */
    static final Failure DELETED = Failure.permanent(SyncSession.DELETED, "the document was deleted");
    /* The size of a pull in characters, unless a single event is larger. */
    static final double MAX_PULL = 4 * 1024 * 1024;

    final SyncJournal journal;
    final Deletions deletions;
    private final int maxPull;
    private @Nullable EventDigest digest;

    private HubDocument(SyncJournal journal, Deletions deletions, int maxPull) {
        this.journal = journal;
        this.deletions = deletions;
        this.maxPull = maxPull;
    }

    /*
     * Another process may delete the document meanwhile. It writes the record first, so reading the records last never
     * finds neither.
     */
    static void open(Journal storage, String stream, HubSettings settings, Outcome<HubDocument> outcome) {
        SyncJournal.open(storage, stream, stream, settings.limits(), settings.check(), Outcome.then(outcome,
                journal -> reachSnapshot(storage, stream, journal.version(), outcome,
                        () -> Deletions.read(storage, stream, journal.document(), Outcome.then(outcome, deletions -> {
                            outcome.succeeded(new HubDocument(journal, deletions, settings.limits().maxPull()));
                        })))));
    }

    /*
     * A database may have lost records just before it stored the snapshot that contains them. Nothing could be appended
     * after that snapshot, so empty records take their places. They are never read.
     */
    private static void reachSnapshot(Journal storage, String stream, int version, Outcome<?> outcome, Runnable then) {
        if (version == 0) {
            then.run();
            return;
        }
        storage.extent(stream, Outcome.then(outcome, extent -> {
            int missing = Math.min(version - extent.version(), JournalLimits.MAX_RECORDS);
            if (missing <= 0 || extent.version() == 0) {
                then.run();
            } else {
                storage.append(stream, extent.version(), Collections.nCopies(missing, new byte[0]),
                        Outcome.then(outcome, padded -> then.run()));
            }
        }));
    }

    /** Returns descriptions of the records that could not be read. */
    List<String> damage() {
        List<String> damage = new ArrayList<>(journal.damage());
        damage.addAll(deletions.damage());
        return List.copyOf(damage);
    }

    /** Returns the number of events. */
    int size() {
        PersistedDocument<?> document = journal.document();
        return document == null ? 0 : document.size();
    }

    SyncState state() {
        PersistedDocument<?> document = journal.document();
        return document == null ? SyncState.NOTHING : document.state();
    }

    static Failure otherKind(PersistedDocument<?> document, DocumentKind asked) {
        return Failure.permanent(409, SyncJournal.otherKind(document, asked));
    }

    /** Returns why a replica may not pull, or null if it may. */
    @Nullable
    Failure refusal(DocumentKind kind, Map<String, Integer> known) {
        if (!deletions.isEmpty()) {
            List<String> agents = new ArrayList<>(known.keySet());
            agents.removeIf(agent -> known.getOrDefault(agent, 0) < 1);
            if (deletions.containsAny(agents)) {
                return DELETED;
            }
        }
        PersistedDocument<?> document = journal.document();
        return document != null && document.kind() != kind ? otherKind(document, kind) : null;
    }

    /** Returns whether some events belong to a deleted document or depend on one. */
    boolean areDeleted(DocumentKind kind, List<EventRun> events) throws ProtocolException {
        if (deletions.isEmpty()) {
            return false;
        }
        Set<String> identifiers = new HashSet<>();
        for (EventRun run : events) {
            if (kind == DocumentKind.SIGNED) {
                identifiers.addAll(SignedRuns.names(SignedRuns.read(run)));
            } else {
                identifiers.add(run.first().agent());
                run.parents().forEach(parent -> identifiers.add(parent.agent()));
            }
        }
        return deletions.containsAny(identifiers);
    }

    /** Returns the first events that a replica lacks, up to a number and a size in characters. */
    PullReply pull(Map<String, Integer> known, int limit, double size, SyncState state) {
        PersistedDocument<?> document = journal.document();
        List<EventRun> events = document == null ? List.of()
                : MessageSize.take(count -> document.eventsSince(known, count), Math.min(limit, maxPull), size);
        boolean more = document != null && !events.isEmpty()
                && !document.eventsSince(VersionVectors.with(known, events), 1).isEmpty();
        return new PullReply(events, state, more);
    }

    /** Returns the response to a pull in JSON that was not {@linkplain #refusal refused}. */
    JsonObject pull(JsonObject request, DocumentKind kind, Map<String, Integer> known, double size)
            throws ProtocolException {
        int limit = SyncJson.readLimit(request);
        if (kind == DocumentKind.SIGNED) {
            return SyncJson.pullReply(pull(known, limit, size, state()));
        }
        JsonObject reply;
        if (request.has("position")) {
            int position = request.integer("position", 0, EventGraph.MAX_EVENTS);
            int expected = request.integer("digest", Integer.MIN_VALUE, Integer.MAX_VALUE);
            PrefixVector vector = new PrefixVector(known, Math.min(position, size()));
            SyncState omitted = new SyncState(kind, List.of(), Map.of());
            if (position > size() || digest(vector) != expected) {
                return SyncJson.pullReply(new PullReply(List.of(), omitted, true));
            }
            reply = SyncJson.pullReply(pull(vector, limit, size, omitted));
        } else {
            reply = SyncJson.pullReply(pull(known, limit, size, state()));
            if (request.optionalBool("compare", false)) {
                reply = reply.with("digest", JsonValue.of(digest(known)));
            }
        }
        return reply.with("position", JsonValue.of(size()));
    }

    private int digest(Map<String, Integer> vector) {
        PersistedDocument<?> document = journal.document();
        // A document without events may still be replaced with one of another kind.
        if (document == null || document.size() == 0) {
            return 0;
        }
        if (digest == null) {
            digest = new EventDigest(document);
        }
        return digest.of(vector);
    }
}
