package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.OpenForm;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.refresh.Refresher;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores the edits that have removed markup from the columns of one link, so that an undo or a restore brings it back after
 * the document was unloaded, and their {@link MarkupRemovals}. docs/specifications/linked-documents.md has the format. Its methods block. Thread-safe.
 */
public final class MarkupHistories {
    /** @param key the hash of the export and the value that the edits have led to */
    record History(String key, SortedMap<Integer, JsonValue> edits) {}

    private record Stored(Map<String, History> histories, Map<String, MarkupRemovals> removals) {
        Stored() {
            this(new HashMap<>(), new HashMap<>());
        }
    }

    /** How the histories of one loaded document differ from the stored ones. */
    public static final class State {
        /* The stored histories that no edit has asked for yet. Null before they are read. */
        private @Nullable Map<String, History> unused;
        private boolean stored;
        /* In nanoseconds. */
        private @Nullable Long unsavedSince;
        private final Map<String, MarkupRemovals> removals = new HashMap<>();
        /* Keeps an earlier state from being stored after a later one. */
        private final Object saving = new Object();

        synchronized @Nullable History unused(String text) {
            return unused == null ? null : unused.get(text);
        }

        synchronized MarkupRemovals removals(String text) {
            return removals.getOrDefault(text, MarkupRemovals.NONE);
        }

        /** See {@link MarkupRemovals#with}. */
        synchronized void removed(String text, MarkupRemovals.Batch edit, int remembered) {
            removals.put(text, removals(text).with(edit, remembered));
        }

        synchronized @Nullable History take(String text) {
            return unused == null ? null : unused.remove(text);
        }

        /** @param removedMarkup whether the history of the edited text has any */
        synchronized void edited(boolean removedMarkup) {
            if (unsavedSince == null && (removedMarkup || stored)) {
                unsavedSince = System.nanoTime();
            }
        }

        /** Returns whether the caller must save the histories, because they have changed at least some time ago. */
        public synchronized boolean beginSave(Duration delay) {
            boolean due = unsavedSince != null && System.nanoTime() - unsavedSince >= delay.toNanos();
            unsavedSince = due ? null : unsavedSince;
            return due;
        }

        private synchronized boolean isRead() {
            return unused != null;
        }

        /* A restore reads beside the edits. */
        private synchronized void read(Stored found) {
            if (unused == null) {
                unused = found.histories;
                removals.putAll(found.removals);
                stored = !found.histories.isEmpty() || !found.removals.isEmpty();
            }
        }

        private synchronized boolean isStored() {
            return stored;
        }

        private synchronized void saved() {
            stored = true;
        }
    }

    /** Well below the time for which a document stays loaded without clients. */
    public static final Duration DELAY = Duration.ofSeconds(5);

    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("files", SharedMap.TYPE));
    private static final Pattern KEY = Pattern.compile("(\\S+) markup (?:removals|(\\d{1,9}))");

    private final LinkedTables tables;
    private final Refresher refresher;

    public MarkupHistories(LinkedTables tables, Refresher refresher) {
        this.tables = tables;
        this.refresher = refresher;
    }

    private List<Table.Text> texts() {
        return tables.root.texts.keySet().stream().filter(text -> text.format() instanceof HtmlText).toList();
    }

    /** Reads the stored histories of a document, unless that has been done. */
    public void read(OpenForm form) {
        State state = form.texts().histories;
        DocumentKey document = form.document();
        if (state.isRead() || texts().isEmpty()) {
            return;
        } else if (!refresher
                .canRefresh(new DocumentKey(document.tenantId(), ReservedIds.FILES + document.documentId()))) {
            state.read(new Stored());
            return;
        }
        try (ThalwegClient client = refresher.client(document)) {
            state.read(open(client, document, FileDocuments.Mode.READ).read(MarkupHistories::stored));
        } catch (RuntimeException e) {
            // The words of an edit matter more than markup that it may bring back.
            state.read(new Stored());
            LOG.log(Level.WARNING, "Cannot read the removed markup of " + document, e);
        }
    }

    private static Stored stored(SharedMap map) {
        Stored found = new Stored();
        for (String key : map.keys()) {
            Matcher parts = KEY.matcher(key);
            JsonValue value = map.get(key);
            if (value == null || !parts.matches()) {
                continue;
            }
            String text = parts.group(1);
            if (parts.group(2) != null && map.get(key(text, "state")) instanceof JsonString state) {
                found.histories.computeIfAbsent(text, absent -> new History(state.value(), new TreeMap<>())).edits
                        .put(Integer.valueOf(parts.group(2)), value);
            } else if (value instanceof JsonArray numbers) {
                found.removals.put(text, MarkupRemovals.read(numbers));
            }
        }
        return found;
    }

    private static String key(String text, Object name) {
        return text + " markup " + name;
    }

    /** @param isLoaded whether the form is still that of its document, which an erasure unloads first */
    public void save(OpenForm form, BooleanSupplier isLoaded) {
        synchronized (form.texts().histories.saving) {
            saveInTurn(form, isLoaded);
        }
    }

    private void saveInTurn(OpenForm form, BooleanSupplier isLoaded) {
        DocumentKey document = form.document();
        State state = form.texts().histories;
        try {
            Row shown = form.shown();
            Row stored = tables.load(List.of(document)).get(document);
            if (shown == null || stored == null) {
                return;
            }
            Map<String, History> histories = new HashMap<>();
            for (Table.Text text : texts()) {
                History history = form.texts().history(text, shown.text(text), stored.text(text));
                if (history == null) {
                    // An edit or a refresh is on its way.
                    state.edited(true);
                } else if (state.unused(text.name()) == null) {
                    histories.put(text.name(), history);
                }
            }
            if (state.isStored()
                    || histories.keySet().stream().anyMatch(text -> !state.removals(text).edits().isEmpty())) {
                write(document, state, histories, isLoaded);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Cannot store the removed markup of " + document, e);
        }
    }

    private void write(DocumentKey document, State state, Map<String, History> histories, BooleanSupplier isLoaded) {
        try (ThalwegClient client = refresher.client(document)) {
            // What was read just before an erasure must not create the document again.
            SharedDocument<SharedMap> files = open(client, document,
                    state.isStored() ? FileDocuments.Mode.EDIT : FileDocuments.Mode.CREATE);
            if (isLoaded.getAsBoolean()) {
                files.edit(
                        map -> histories.forEach((text, history) -> update(map, text, history, state.removals(text))));
                var _ = Refresher.waitFor(files.synced().thenApply(done -> true));
                state.saved();
            }
        }
    }

    private static void update(SharedMap map, String text, History history, MarkupRemovals removals) {
        Map<String, JsonValue> wanted = new HashMap<>();
        history.edits.forEach((number, edit) -> wanted.put(key(text, number), edit));
        if (!wanted.isEmpty()) {
            wanted.put(key(text, "state"), JsonValue.of(history.key));
        }
        if (!removals.edits().isEmpty()) {
            wanted.put(key(text, "removals"), removals.toJson());
        }
        map.keys().stream().filter(key -> key.startsWith(key(text, "")) && !wanted.containsKey(key)).toList()
                .forEach(map::delete);
        wanted.forEach((key, value) -> {
            if (!value.equals(map.get(key))) {
                map.set(key, value);
            }
        });
    }

    private static SharedDocument<SharedMap> open(ThalwegClient client, DocumentKey document, FileDocuments.Mode mode) {
        return Refresher.waitFor(FileDocuments.opener().open(client, document.documentId(), TYPE, mode));
    }
}
