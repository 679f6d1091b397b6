package dev.thalweg.programs.conformance;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.web.platform.BrowserJournal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the contents of a journal database in the format of the manifests of released data. */
final class StoredJournal {
    private static final int LIMIT = 256;

    private final JsonObject.Builder streams = JsonObject.builder();
    /** Empty until everything is read; then JSON, or a message about a failure. */
    String contents = "";

    private abstract class Step<T extends @Nullable Object> implements Outcome<T> {
        @Override
        public void failed(Failure failure) {
            contents = failure.message();
        }
    }

    static StoredJournal open(String database) {
        StoredJournal stored = new StoredJournal();
        BrowserJournal.open(database, stored.new Step<BrowserJournal>() {
            @Override
            public void succeeded(BrowserJournal journal) {
                journal.streams("", stored.new Step<List<String>>() {
                    @Override
                    public void succeeded(List<String> names) {
                        stored.read(journal, names, 0);
                    }
                });
            }
        });
        return stored;
    }

    private void read(Journal journal, List<String> names, int next) {
        if (next == names.size()) {
            contents = JsonObject.of("streams", streams.build()).toJson();
            return;
        }
        String name = names.get(next);
        journal.extent(name, new Step<StreamExtent>() {
            @Override
            public void succeeded(StreamExtent extent) {
                journal.snapshot(name, new Step<@Nullable JournalEntry>() {
                    @Override
                    public void succeeded(@Nullable JournalEntry snapshot) {
                        journal.read(name, extent.truncated(), LIMIT, new Step<List<JournalEntry>>() {
                            @Override
                            public void succeeded(List<JournalEntry> records) {
                                streams.put(name, described(extent, snapshot, records));
                                read(journal, names, next + 1);
                            }
                        });
                    }
                });
            }
        });
    }

    private static JsonValue described(StreamExtent extent, @Nullable JournalEntry snapshot,
            List<JournalEntry> records) {
        JsonObject.Builder all = JsonObject.builder();
        for (JournalEntry record : records) {
            all.put(Integer.toString(record.version()), text(record));
        }
        return JsonObject.builder().put("truncated", extent.truncated()).put("version", extent.version())
                .put("snapshotOf", snapshot == null ? -1 : snapshot.version())
                .put("snapshot", snapshot == null ? JsonNull.NULL : JsonValue.of(text(snapshot)))
                .put("records", all.build()).build();
    }

    private static String text(JournalEntry entry) {
        return switch (entry) {
            case JournalEntry.Intact intact -> intact.bytes().length + " bytes "
                    + Hex.encode(Sha256.digest(intact.bytes()), 0, 8);
            case JournalEntry.Damaged damaged -> "damaged: " + damaged.reason();
        };
    }
}
