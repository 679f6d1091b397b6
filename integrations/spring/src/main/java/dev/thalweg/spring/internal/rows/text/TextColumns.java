package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.rules.Change;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells whether the texts of one document stand for the values of their columns, and finds their new values. Thread-safe. */
/*
 * A column can differ from the export of its text: it has other markup, or a hook has trimmed it. Copying that back at
 * once would remove the space that a user has just typed. So this class remembers pairs of an export and a value, by
 * their hashes. A pair is true whenever both occur, so it does no harm if the commit or the refresh fails. Polls and
 * refreshes run beside the writes, and may still see the pairs before the latest. The writer of a pair has the
 * history that has led to it. MarkupHistories keeps that while the document is not loaded.
 */
public final class TextColumns {
    /** Other code has changed the column of an edited text. The edit is deferred until the document has that change. */
    public static final class Outdated extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Outdated() {
            super(null, null, false, false);
        }
    }

    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    /* A hook may change the beginning of a word that it accepts as a whole, so editors see its changes only after this. */
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int MAX_PAIRS = 8;

    /** @param hooked when a hook has made the value, in nanoseconds, unless the text is known to have those changes */
    private record Pair(TextFormat.Writer writer, @Nullable Long hooked) {}

    private static final class Pairs extends LinkedHashMap<String, Pair> {
        private static final long serialVersionUID = 1L;

        Pairs() {
            super(2 * MAX_PAIRS, 1, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Pair> eldest) {
            return size() > MAX_PAIRS;
        }
    }

    private final Map<Table.Text, Map<String, Pair>> pairs = new ConcurrentHashMap<>();
    private final Set<String> oversized = ConcurrentHashMap.newKeySet();
    /* For the edit that is being written, see TextFormat.Edit. */
    private final Map<String, Removal> removals = new ConcurrentHashMap<>();
    /* For the same edit: the deletions that it takes back, and the writers after it if it removes hidden markup. */
    private final Map<String, Set<Integer>> undone = new ConcurrentHashMap<>();
    private final Map<String, TextFormat.Writer> removing = new ConcurrentHashMap<>();
    public final MarkupHistories.State histories = new MarkupHistories.State();
    private final DocumentKey document;

    public TextColumns(DocumentKey document) {
        this.document = document;
    }

    /** Returns whether an export is known to stand for a value, and lacks no changes of a hook. */
    public boolean knows(Table.Text text, String export, String value) {
        Pair pair = known(text, export, value);
        return pair != null && hookChanges(text, export, value, pair) == null;
    }

    /** Returns whether {@link #update} would leave a text as it is. Unlike {@link #knows}, it may parse the value. */
    public boolean agrees(Table.Text text, String export, String value) {
        Pair pair = agreeing(text, export, value);
        return pair != null && hookChanges(text, export, value, pair) == null;
    }

    /** Makes a text stand for a value, and returns its export then. */
    String update(Table.Text text, SharedString string, String value) {
        TextFormat format = text.format();
        String export = format.export(string);
        Pair pair = agreeing(text, export, value);
        String wanted = pair == null ? value : hookChanges(text, export, value, pair);
        if (wanted != null) {
            String earlier = export;
            format.set(string, wanted);
            export = format.export(string);
            // A refresh can see a value that is newer than its draft. The pair of that edit stays.
            Pair latest = pair == null ? known(text, export, value) : null;
            if (latest == null || latest.hooked != null || export.equals(value) && !latest.writer.hasHistory()) {
                note(text, export, value, pair == null ? imported(text, export, value)
                        : new Pair(pair.writer.afterHook(value, value, earlier, export), null));
            }
        }
        return export;
    }

    /* Returns null unless the typing has paused, and a hook has removed or replaced words. */
    private @Nullable String hookChanges(Table.Text text, String export, String value, Pair pair) {
        if (pair.hooked == null || System.nanoTime() - pair.hooked < PAUSE.toNanos()) {
            return null;
        }
        String changed = text.format().withHookChanges(export, value);
        if (changed == null) {
            note(text, export, value, new Pair(pair.writer, null));
        }
        return changed;
    }

    /** Notes what the exports of the next edit do not always tell: where it has deleted something, and what it undoes. */
    public void editing(ReplicaBatch batch, List<Change> changes) {
        Container container = batch.replica().container();
        removals.clear();
        undone.clear();
        removing.clear();
        changes.stream().filter(change -> change.position() >= 0 && change.path().isEmpty())
                .collect(Collectors.groupingBy(Change::part)).forEach((part, ofPart) -> {
                    if (container.initialObjects().get(part) instanceof SharedString string) {
                        removals.put(part, Removal.of(string, ofPart));
                        undone.put(part, MarkupRemovals.undone(batch, container.path(string)));
                    }
                });
    }

    /** Notes that the tables have that edit. Returns whether it has removed hidden markup. */
    public boolean committed(MarkupRemovals.Batch edit) {
        removing.forEach((name, writer) -> histories.removed(name, edit, writer.removals()));
        return !removing.isEmpty();
    }

    /** Returns the edits whose markup cannot return into a value. */
    public MarkupRemovals forgotten(Table.Text text, String export, String value) {
        Pair pair = known(text, export, value);
        MarkupHistories.History stored = histories.unused(text.name());
        TextFormat.Writer writer = stored != null && stored.key().equals(key(export, value))
                ? text.format().writer().withStoredHistory(stored.edits())
                : pair == null ? TextFormat.Writer.EXPORT : pair.writer;
        return histories.removals(text.name()).forgotten(writer.removals());
    }

    /** Returns the history that has led to an export and a value, or null if these are not known to agree. */
    MarkupHistories.@Nullable History history(Table.Text text, String export, String value) {
        Pair pair = known(text, export, value);
        return pair == null ? null : new MarkupHistories.History(key(export, value), pair.writer.storedHistory());
    }

    /**
     * Returns the value to write for an edited text, or null if the column has it, as for an edit that a client repeats.
     *
     * @param user the id of the author, whose undo gets back the markup that they have removed
     * @throws Rejected if that would damage the column
     * @throws Outdated if it would revert a change of other code
     */
    public @Nullable String edited(Table.Text text, String before, String after, String value, String user,
            boolean restores) {
        Pair pair = agreeing(text, before, value);
        if (pair == null) {
            if (agreeing(text, after, value) != null) {
                return null;
            }
            throw new Outdated();
        } else if (pair.writer.exceededLimit() != null) {
            throw readOnly(text, pair.writer.exceededLimit());
        } else if (isDamaged(text, pair)) {
            throw readOnly(text, "it would lose markup that cannot be kept");
        } else if (text.format().hasAttachments(after)) {
            throw new Rejected(text.name(), Rejected.INVALID,
                    Reason.of("This text cannot have attached images", "linkNoImages"));
        }
        TextFormat.Writer writer = pair.writer;
        MarkupHistories.History stored = histories.take(text.name());
        if (stored != null && stored.key().equals(key(before, value))) {
            writer = writer.withStoredHistory(stored.edits());
            // The edit may be rejected.
            note(text, before, value, new Pair(writer, pair.hooked));
        }
        Set<Integer> deletions = restores || text.simplifies() ? Set.of() : undone.getOrDefault(text.name(), Set.of());
        if (!deletions.isEmpty() && forgotten(text, before, value).hasAnyOf(deletions)) {
            throw losesMarkup(text);
        }
        TextFormat.Written written = writer.write(value,
                new TextFormat.Edit(before, after, user, restores, removals.getOrDefault(text.name(), Removal.NONE)));
        if (written == null && text.simplifies()) {
            return after;
        } else if (written == null) {
            throw losesMarkup(text);
        } else if (written.damage() != null && !text.simplifies()) {
            throw written.damage().apply(text.name());
        }
        note(text, after, written.value(), new Pair(written.next(), null));
        histories.edited(written.next().removals() > 0);
        if (written.next().followsRemoval()) {
            removing.put(text.name(), written.next());
        }
        return written.value().equals(value) && !value.equals(after) ? null : written.value();
    }

    private static Rejected losesMarkup(Table.Text text) {
        return new Rejected(text.name(), Rejected.INVALID, Reason.of(
                "This change cannot be saved, because it would also change formatting that this editor does not show",
                "linkMarkup"));
    }

    private static Rejected readOnly(Table.Text text, String why) {
        return new Rejected(text.name(), Rejected.READ_ONLY,
                Reason.of("This text cannot be edited here, because " + why, "linkReadOnly"));
    }

    /** Notes what the hooks of a write have made of the texts that it has changed. */
    public void written(Difference edit, Merge merge, Row readBack) {
        for (Difference.Cell cell : merge.updates) {
            Table.Text text = cell.column().text;
            if (text != null && !cell.row().text(text).equals(readBack.text(text))) {
                String export = Objects.requireNonNull(edit.after.get(cell.row().id)).text(text);
                String value = cell.row().text(text);
                Pair pair = known(text, export, value);
                TextFormat.Writer writer = pair == null ? text.format().writer() : pair.writer;
                note(text, export, readBack.text(text),
                        new Pair(writer.afterHook(value, readBack.text(text), export, export), System.nanoTime()));
            }
        }
    }

    /** Returns the names of the texts that an edit is known to damage. */
    public Set<String> uneditable(Row shown, Row stored) {
        Set<String> names = new HashSet<>();
        for (Table.Text text : shown.table.texts.keySet()) {
            Pair pair = known(text, shown.text(text), stored.text(text));
            if (isDamaged(text, pair)) {
                names.add(text.name());
            }
            if (pair != null && pair.writer.exceededLimit() != null) {
                oversized.add(text.name());
            } else {
                oversized.remove(text.name());
            }
        }
        return Set.copyOf(names);
    }

    /** Returns whether a limit was the reason why {@link #uneditable} has last named a text. */
    boolean isOversized(String name) {
        return oversized.contains(name);
    }

    private static boolean isDamaged(Table.Text text, @Nullable Pair pair) {
        return pair != null
                && (pair.writer.exceededLimit() != null
                        || !text.simplifies() && pair.writer.equals(TextFormat.Writer.LOSSY));
    }

    /* Returns null if the text needs a refresh. */
    private @Nullable Pair agreeing(Table.Text text, String export, String value) {
        Pair pair = known(text, export, value);
        if (pair == null && text.format().standsFor(export, value)) {
            pair = imported(text, export, value);
            note(text, export, value, pair);
        }
        return pair;
    }

    /* Returns the pair for a value that no known edit has written. */
    private Pair imported(Table.Text text, String export, String value) {
        forgetHistory(text);
        TextFormat.Writer writer = export.equals(value) ? text.format().writer() : text.format().writer(export, value);
        if (writer.exceededLimit() != null) {
            LOG.log(Level.WARNING, "The text " + text.name() + " of " + document + " is read-only, because "
                    + writer.exceededLimit());
        }
        return new Pair(writer, null);
    }

    private void forgetHistory(Table.Text text) {
        pairs(text).replaceAll((key, pair) -> new Pair(pair.writer.withoutHistory(), pair.hooked));
    }

    private @Nullable Pair known(Table.Text text, String export, String value) {
        Pair pair = pairs(text).isEmpty() ? null : pairs(text).get(key(export, value));
        return pair == null && export.equals(value) ? new Pair(text.format().writer(), null) : pair;
    }

    private void note(Table.Text text, String export, String value, Pair pair) {
        if (!export.equals(value) || pair.writer.hasHistory()) {
            pairs(text).put(key(export, value), pair);
        }
    }

    private Map<String, Pair> pairs(Table.Text text) {
        return pairs.computeIfAbsent(text, absent -> Collections.synchronizedMap(new Pairs()));
    }

    private static String key(String export, String value) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
                    .digest((export.length() + ":" + export + value).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
