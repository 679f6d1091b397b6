package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.byzantine.Alert;
import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Merged;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The log of a signed document on a hub: the entries and proofs that peers pushed, each once, in order of arrival.
 * Checks only whether they are valid by themselves; replicas check the rest.
 */
/*
 * Clients identify what they have read by positions in the log, see LogOffsets. Version vectors would not do: an author
 * who equivocates has two events with the same sequence number, and every replica must receive both.
 *
 * A position is the hash of everything before it, so a replica can name only one that it has read up to. If a hub has
 * lost a record, all later positions change, and replicas notice it. Hubs can compare their positions without trusting
 * each other. For an unknown position, the hub sends the whole log, and replicas ignore the entries that they already
 * have.
 */
final class SignedLog implements PersistedDocument<List<SignedItem>> {
    /* The target size of a pull in characters of JSON. */
    private static final int PORTION = 1 << 22;

    private final String agent;
    private final EntryCheck check;
    private final List<SignedItem> items = new ArrayList<>();
    /* The total size of the preceding items as JSON, by index. */
    private final List<Double> lengths = new ArrayList<>(List.of(0.0));
    private final List<String> offsets = new ArrayList<>(List.of(LogOffsets.START));
    private final Set<String> names = new HashSet<>();
    private final LogOffsets others = new LogOffsets();

    SignedLog(String agent, EntryCheck check) {
        this.agent = agent;
        this.check = check;
    }

    @Override
    public DocumentKind kind() {
        return DocumentKind.SIGNED;
    }

    @Override
    public String agent() {
        return agent;
    }

    @Override
    public int size() {
        return items.size();
    }

    @Override
    public int waiting() {
        return 0;
    }

    @Override
    public double memory() {
        return 500.0 * items.size() + 2 * lengths.get(items.size());
    }

    private String end() {
        return offsets.get(items.size());
    }

    @Override
    public SyncState state() {
        if (items.isEmpty()) {
            return new SyncState(kind(), List.of(), Map.of());
        }
        return new SyncState(kind(), List.of(new EventId(end(), items.size() - 1)), versionVector());
    }

    /* Includes the positions in other hubs' logs, so that a bridge transfers only new items. */
    @Override
    public Map<String, Integer> versionVector() {
        Map<String, Integer> all = others.latest();
        all.put(end(), items.size());
        return all;
    }

    @Override
    public List<EventRun> eventsSince(Map<String, Integer> vector, int limit) {
        int from = 0;
        for (Map.Entry<String, Integer> read : vector.entrySet()) {
            int count = read.getValue();
            if (count > from && count <= items.size() && offsets.get(count).equals(read.getKey())) {
                from = count;
            }
        }
        int to = from;
        while (to < items.size() && to - from < limit
                && (to == from || lengths.get(to) - lengths.get(from) < PORTION)) {
            to++;
        }
        return run(from, to);
    }

    @Override
    public List<EventRun> eventsFrom(int size) {
        return run(size, items.size());
    }

    private List<EventRun> run(int from, int to) {
        return from >= to ? List.of() : List.of(SignedRuns.write(offsets.get(to), from, items.subList(from, to)));
    }

    @Override
    public Collection<String> identifiers() {
        List<String> all = new ArrayList<>(names);
        all.addAll(offsets.subList(1, offsets.size()));
        return all;
    }

    @Override
    public byte[] encode() {
        return encodeFrom(0);
    }

    @Override
    public byte[] encodeFrom(int size) {
        List<JsonValue> written = new ArrayList<>();
        items.subList(size, items.size()).forEach(item -> written.add(EntryJson.write(item)));
        return Utf8.encode(new JsonArray(written).toJson());
    }

    /** Returns whether bytes were written by this class rather than by another kind of document. */
    static boolean wrote(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == '[';
    }

    @Override
    public Ready<List<SignedItem>> read(byte[] bytes) throws ProtocolException {
        List<SignedItem> read = new ArrayList<>();
        for (JsonValue item : JsonCasts.array(JsonValue.parse(Utf8.decode(bytes), SyncJson.LIMITS), "entries")
                .values()) {
            read.add(EntryJson.read(item));
        }
        return () -> add(read, List.of());
    }

    @Override
    public Ready<List<SignedItem>> read(List<EventRun> runs) throws ProtocolException {
        List<List<SignedItem>> read = new ArrayList<>();
        for (EventRun run : runs) {
            read.add(SignedRuns.read(run));
        }
        return () -> {
            List<SignedItem> good = new ArrayList<>();
            List<ProtocolException> refused = new ArrayList<>();
            for (int i = 0; i < runs.size(); i++) {
                for (SignedItem item : read.get(i)) {
                    String wrong = names.contains(SignedRuns.name(item)) ? null : wrong(item);
                    if (wrong == null) {
                        good.add(item);
                    } else {
                        refused.add(new ProtocolException(wrong));
                    }
                }
                others.read(runs.get(i), SignedRuns.names(read.get(i)), offsets);
            }
            return add(good, refused);
        };
    }

    /*
     * Each item is checked by itself: a bad entry that another hub has accepted must not block that hub's other
     * entries.
     */
    private @Nullable String wrong(SignedItem item) {
        return switch (item) {
            case SignedEntry entry -> {
                Alert alert = check.refuse(entry);
                yield alert == null ? null
                        : alert.kind() + ": entry " + alert.digest() + " of " + alert.author() + ", " + alert.detail();
            }
            case EquivocationProof proof ->
                    check.proves(proof) ? null : "invalid proof against " + proof.author();
        };
    }

    private Merged<List<SignedItem>> add(List<SignedItem> read, List<ProtocolException> refused) {
        List<SignedItem> fresh = new ArrayList<>();
        for (SignedItem item : read) {
            String name = SignedRuns.name(item);
            if (names.add(name)) {
                offsets.add(LogOffsets.after(end(), name));
                lengths.add(lengths.get(items.size()) + EntryJson.write(item).toJson().length());
                items.add(item);
                fresh.add(item);
            }
        }
        return new SignedRuns.Merge(fresh, refused);
    }
}
