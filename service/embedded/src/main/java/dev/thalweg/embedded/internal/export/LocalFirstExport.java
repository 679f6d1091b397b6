package dev.thalweg.embedded.internal.export;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.server.auth.internal.SharedJournal;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.DocumentKey;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The file of a local-first document: its snapshot and its later records, each after its length in four bytes. */
/* Snapshots and records have the same format, so one atomic append imports them all. */
final class LocalFirstExport {
    private static final int PAGE = 1000;
    private static final int ATTEMPTS = 10;

    private LocalFirstExport() {}

    /** Returns the file of a document, which is empty if there is no such document. */
    static byte[] write(SharedJournal journal, DocumentKey document) throws IOException {
        String stream = SyncService.stream(document);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<JournalEntry> entries = entries(journal, stream);
            if (entries != null) {
                return encode(stream, entries);
            }
        }
        throw new IOException(stream + " is damaged: some of its records are missing");
    }

    /* Returns null if records are missing, which a snapshot may have replaced meanwhile. */
    private static @Nullable List<JournalEntry> entries(SharedJournal journal, String stream) throws IOException {
        int last = journal.<StreamExtent>ask((open, outcome) -> open.extent(stream, outcome)).version();
        List<JournalEntry> entries = new ArrayList<>(journal.<List<JournalEntry>>ask((open, outcome) -> open
                .snapshot(stream, Outcome.<@Nullable JournalEntry>then(outcome,
                        snapshot -> outcome.succeeded(snapshot == null ? List.of() : List.of(snapshot))))));
        while (version(entries) < last) {
            int after = version(entries);
            List<JournalEntry> page = journal.ask((open, outcome) -> open.read(stream, after, PAGE, outcome));
            if (version(page) != after + page.size() || page.isEmpty()) {
                return null;
            }
            entries.addAll(page);
        }
        return entries;
    }

    private static int version(List<JournalEntry> entries) {
        return entries.isEmpty() ? 0 : entries.getLast().version();
    }

    private static byte[] encode(String stream, List<JournalEntry> entries) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream output = new DataOutputStream(file);
        for (JournalEntry entry : entries) {
            switch (entry) {
                case JournalEntry.Intact intact -> {
                    output.writeInt(intact.bytes().length);
                    output.write(intact.bytes());
                }
                case JournalEntry.Damaged damaged -> throw new IOException(
                        stream + " is damaged: record " + damaged.version() + ": " + damaged.reason());
            }
        }
        return file.toByteArray();
    }

    /**
     * Creates a document, unless it exists with the same file.
     *
     * @throws IllegalArgumentException if there is another document with this name
     */
    static void read(SharedJournal journal, DocumentKey document, byte[] file) throws IOException, ProtocolException {
        List<byte[]> records = new ArrayList<>();
        ByteBuffer input = ByteBuffer.wrap(file);
        do {
            int length = input.remaining() < Integer.BYTES ? -1 : input.getInt();
            if (length < 0 || length > input.remaining() || records.size() == JournalLimits.MAX_RECORDS) {
                throw new ProtocolException("the file is damaged at byte " + input.position());
            }
            records.add(new byte[length]);
            input.get(records.getLast());
        } while (input.hasRemaining());
        byte[] existing = write(journal, document);
        if (existing.length == 0) {
            journal.<StreamExtent>ask(
                    (open, outcome) -> open.append(SyncService.stream(document), 0, records, outcome));
        } else if (!Arrays.equals(existing, file)) {
            throw new IllegalArgumentException("There is a local-first document " + document + " already");
        }
    }
}
