package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.internal.DocumentLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Plain texts or JSON that can never be sent as edits, which a store keeps until the application discards them. */
final class UnsentTexts {
    private final Journal journal;
    private final String stream;
    private final Consumer<String> damage;
    private final List<String> texts = new ArrayList<>();
    private final List<String> unwritten = new ArrayList<>();
    /* The last record that is in the list. */
    private int version;

    UnsentTexts(Journal journal, String stream, Consumer<String> damage) {
        this.journal = journal;
        this.stream = stream;
        this.damage = damage;
    }

    /** Returns the texts, oldest first. */
    List<String> all() {
        return List.copyOf(texts);
    }

    /** Adds a text, which {@link #write} stores. */
    void add(String text) {
        if (addNew(text)) {
            unwritten.add(text);
        }
    }

    private boolean addNew(String text) {
        return !text.isEmpty() && !texts.contains(text) && texts.add(text);
    }

    /** Reads the stored texts. */
    void read(Outcome<Boolean> outcome) {
        DocumentLog.readRecords(journal, stream, 0, new ArrayList<>(), Outcome.then(outcome, entries -> {
            for (JournalEntry entry : entries) {
                version = entry.version();
                if (entry instanceof JournalEntry.Intact intact) {
                    addNew(Utf8.decode(intact.bytes()));
                } else {
                    damage.accept("record " + version + " of " + stream + " is damaged");
                }
            }
            outcome.succeeded(true);
        }));
    }

    /** Stores the texts that were added. */
    void write(Outcome<Boolean> outcome) {
        if (unwritten.isEmpty()) {
            outcome.succeeded(true);
            return;
        }
        String text = unwritten.get(0);
        journal.append(stream, Journal.ANY, List.of(Utf8.encode(text)), Outcome.then(outcome, extent -> {
            unwritten.remove(text);
            read(Outcome.then(outcome, done -> write(outcome)));
        }));
    }

    /** Deletes the texts of {@link #all}. Those that other clients have added since remain. */
    void discard(Outcome<Boolean> outcome) {
        List<String> seen = all();
        int upTo = version;
        journal.extent(stream, Outcome.then(outcome, extent -> journal.truncate(stream,
                Math.min(upTo, extent.version()), Outcome.then(outcome, truncated -> {
                    seen.forEach(texts::remove);
                    seen.forEach(unwritten::remove);
                    outcome.succeeded(true);
                }))));
    }
}
