package dev.thalweg.server.internal.http.history;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistorySource;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the history of one document from the store, for one request and within its time. Blocks. */
final class StoredHistory implements HistorySource<StoreException> {
    /** The time after which a request reads nothing more. */
    static final int MAX_SECONDS = 20;

    private final DocumentStore store;
    private final DocumentKey key;
    private final DocumentStore.Header header;
    private final SummaryChains chains;
    private final int permitted;
    private final SummaryStore objects;
    private final long started = System.nanoTime();
    private @Nullable SummaryChain bases;
    /* The ranges without operations: the point before each, by its last point. */
    private @Nullable NavigableMap<Integer, Integer> unedited;
    private Loads.@Nullable Load load;

    /** @param permitted the first point that the caller may read, see {@link HistoryLimits} */
    StoredHistory(DocumentStore store, DocumentKey key, DocumentStore.Header header, SummaryChains chains,
            int permitted) {
        this.permitted = permitted;
        this.store = store;
        this.key = key;
        this.header = header;
        this.chains = chains;
        objects = new SummaryStore(new StagedObjects(store, key));
    }

    /** Sets the load for which summaries are read. */
    void readFor(Loads.Load current) {
        load = current;
    }

    @Override
    public int head() {
        return header.headSequenceNumber();
    }

    @Override
    public int oldest() throws StoreException, ProtocolException, HistoryException {
        return bases().get(0).point();
    }

    @Override
    public Base base(int point) throws StoreException, ProtocolException, HistoryException {
        if (point < oldest()) {
            throw new IllegalArgumentException("the point " + point + " is before " + oldest());
        }
        return bases().at(point);
    }

    /* Returns the summaries after which the log is complete. */
    private SummaryChain bases() throws StoreException, ProtocolException, HistoryException {
        if (bases == null) {
            SummaryChain all = chains.of(key, header.created());
            LoggedMessage first = new LogReader(store, key, -1, LogReader.END).firstPage(1).next();
            int complete = first == null ? head() : first.sequenceNumber() - 1;
            // Retention deletes messages before the summaries that need them.
            bases = all.from(Math.max(complete, permitted));
        }
        return bases;
    }

    @Override
    public @Nullable Range nextUnedited(int point) throws StoreException, ProtocolException, HistoryException {
        if (unedited == null) {
            NavigableMap<Integer, Integer> ranges = new TreeMap<>();
            int since = -1;
            // The last one of consecutive marks covers the others.
            for (SummaryChain.Link link : bases().links().reversed()) {
                if (link.mark != null && link.mark.since() != since) {
                    since = link.mark.since();
                    ranges.put(link.mark.sequenceNumber(), since);
                }
            }
            unedited = ranges;
        }
        Map.Entry<Integer, Integer> next = unedited.higherEntry(point);
        return next == null ? null : new Range(next.getValue(), next.getKey());
    }

    @Override
    public List<JsonObject> versions() throws StoreException {
        try {
            return NamedVersions.read(store, key).all().reversed().stream()
                    .filter(version -> version.sequenceNumber() >= permitted).map(NamedVersion::toJson).toList();
        } catch (ProtocolException e) {
            // The request is not at fault.
            throw new StoreException("the named versions of " + key + " are damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public List<SequencedMessage> messages(int after, int last)
            throws StoreException, ProtocolException, HistoryException {
        requireTime();
        List<LoggedMessage> page = new LogReader(store, key, after, last).nextPage();
        if (load != null) {
            load.read(page.stream().mapToLong(message -> message.json().length()).sum());
        }
        return read(page);
    }

    @Override
    public List<SequencedMessage> joins(int after, int last)
            throws StoreException, ProtocolException, HistoryException {
        requireTime();
        return after == last ? List.of() : read(store.quorumMessages(key, after, last + 1));
    }

    private static List<SequencedMessage> read(List<LoggedMessage> logged) throws ProtocolException {
        List<SequencedMessage> messages = new ArrayList<>(logged.size());
        for (LoggedMessage message : logged) {
            messages.add(message.read());
        }
        return messages;
    }

    @Override
    public GitCommit commit(String id) throws ProtocolException {
        return objects.commit(id);
    }

    @Override
    public ProtocolState state(String commit) throws StoreException, ProtocolException {
        GitTree.Entry folder = store.object(key, objects.commit(commit).tree()) instanceof GitTree tree
                ? tree.entry(ProtocolState.FOLDER)
                : null;
        if (folder == null) {
            throw new ProtocolException("the summary " + commit + " has no " + ProtocolState.FOLDER);
        }
        return ProtocolState.read(objects.read(folder.id()));
    }

    @Override
    public StoredSummary summary(String commit) throws StoreException, ProtocolException {
        return Objects.requireNonNull(load, "a summary is read outside a load").summary(commit, commit(commit));
    }

    /** Throws if the time of the request is over. */
    private void requireTime() throws HistoryException {
        if (System.nanoTime() - started > TimeUnit.SECONDS.toNanos(MAX_SECONDS)) {
            throw new HistoryException(503, "The history could not be read within " + MAX_SECONDS + " s");
        }
    }
}
