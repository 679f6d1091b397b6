package dev.thalweg.sync;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.internal.PersistedDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records of the deleted documents that had the name of a stream, by which a hub recognizes their replicas.
 * {@code docs/specifications/sync-api.md} specifies them.
 */
final class Deletions {
    private static final int PAGE = 100;
    private static final int DIGITS = 16;

    private final Set<String> hashes = new HashSet<>();
    private final List<String> damage = new ArrayList<>();
    private int records;

    private Deletions() {}

    private static String streamOf(String stream) {
        return "deleted:" + sha256(stream);
    }

    private static String sha256(String text) {
        return Hex.encode(Sha256.digest(Utf8.encode(text)));
    }

    /* Names of agents may be those of people, so they are not stored. */
    private static List<String> hashes(Collection<String> names) {
        List<String> all = new ArrayList<>(names.size());
        names.forEach(name -> all.add(sha256(name).substring(0, DIGITS)));
        return all;
    }

    /** Records that the document of a stream is about to be deleted. */
    static void record(Journal journal, String stream, PersistedDocument<?> document, Outcome<StreamExtent> outcome) {
        byte[] record = Utf8.encode(JsonArray.ofStrings(hashes(document.identifiers())).toJson());
        journal.append(streamOf(stream), Journal.ANY, List.of(record), outcome);
    }

    /**
     * Reads the records of a stream.
     *
     * @param current the document that the stream has. If it has a record itself, it was restored or its deletion was
     *                interrupted, and that record is ignored
     */
    static void read(Journal journal, String stream, @Nullable PersistedDocument<?> current,
            Outcome<Deletions> outcome) {
        new Deletions().readMore(journal, stream, current, outcome);
    }

    private void readMore(Journal journal, String stream, @Nullable PersistedDocument<?> current,
            Outcome<Deletions> outcome) {
        journal.read(streamOf(stream), records, PAGE, Outcome.then(outcome, entries -> {
            if (entries.isEmpty()) {
                outcome.succeeded(this);
                return;
            }
            Set<String> existing = new HashSet<>(hashes(current == null ? List.of() : current.identifiers()));
            for (JournalEntry entry : entries) {
                records = entry.version();
                try {
                    add(entry, existing);
                } catch (ProtocolException e) {
                    damage.add(stream + ", record of deletion " + records + ": " + e.getMessage());
                }
            }
            readMore(journal, stream, current, outcome);
        }));
    }

    private void add(JournalEntry entry, Set<String> existing) throws ProtocolException {
        byte[] bytes = switch (entry) {
            case JournalEntry.Intact intact -> intact.bytes();
            case JournalEntry.Damaged damaged -> throw new ProtocolException(damaged.reason());
        };
        List<String> recorded = new ArrayList<>();
        for (JsonValue each : JsonCasts.array(JsonValue.parse(Utf8.decode(bytes)), "hashes").values()) {
            String hash = JsonCasts.string(each, "a hash");
            if (existing.contains(hash)) {
                return;
            }
            recorded.add(hash);
        }
        hashes.addAll(recorded);
    }

    /** Returns the number of records, which changes with each deletion. */
    int records() {
        return records;
    }

    /** Returns descriptions of the records that could not be read. */
    List<String> damage() {
        return damage;
    }

    boolean isEmpty() {
        return hashes.isEmpty();
    }

    /** Returns whether one of some {@linkplain PersistedDocument#identifiers identifiers} is of a deleted document. */
    boolean containsAny(Collection<String> identifiers) {
        for (String hash : hashes(identifiers)) {
            if (hashes.contains(hash)) {
                return true;
            }
        }
        return false;
    }
}
