package dev.thalweg.service.internal.console;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.ListDocument;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.copy.DocumentObject;
import dev.thalweg.service.internal.copy.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the local-first documents of a service from its journal, with the same code as replicas. Blocks. */
final class LocalFirstDocuments {
    private static final int RESULTS = 50;
    private static final int NAMES = 10_000;
    /* For sums, for which edits wait, and for searches that take every name. */
    private static final int FEW_NAMES = 256;
    private static final int PAGE = 100;
    private static final int LIMIT_SECONDS = 30;

    /* Thread-safe. Null until the service has opened it. */
    private volatile @Nullable QueuedJournal journal;

    void use(QueuedJournal opened) {
        journal = opened;
    }

    private <T extends @Nullable Object> T ask(Consumer<Outcome<T>> question) throws StoreException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        question.accept(new Outcome<>() {
            @Override
            public void succeeded(T value) {
                answer.complete(value);
            }

            @Override
            public void failed(Failure failure) {
                answer.completeExceptionally(new StoreException(failure.message()));
            }
        });
        try {
            return answer.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new StoreException("the journal cannot be read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while reading the journal", e);
        }
    }

    /**
     * Returns a page of the documents whose ids contain a text, as {@link DocumentSearch} does.
     *
     * @param tenants from {@link DocumentSearch#tenants}
     * @param configured ids of the tenants in the configuration, which may contain slashes
     * @param last the last document of the previous page, or null
     * @param clients the numbers of connected clients
     */
    JsonObject find(List<String> tenants, Set<String> configured, String text, @Nullable DocumentKey last,
            Map<DocumentKey, Integer> clients) throws StoreException {
        QueuedJournal open = journal;
        List<JsonValue> found = new ArrayList<>();
        String wanted = text.toLowerCase(Locale.ROOT);
        for (String tenant : tenants) {
            int order = last == null ? 1 : tenant.isEmpty() ? 0 : tenant.compareTo(last.tenantId());
            String prefix = tenant.isEmpty() ? "" : tenant + "/";
            String after = last != null && order == 0 ? last.tenantId() + "/" + last.documentId() : "";
            for (boolean more = order >= 0; open != null && more;) {
                List<String> page = names(open, prefix, after, wanted.isEmpty() ? FEW_NAMES : NAMES);
                for (String stream : page) {
                    after = stream;
                    DocumentKey key = Streams.isDocument(stream)
                            ? key(stream, tenant.isEmpty() ? configured : Set.of(tenant))
                            : null;
                    if (key != null && key.documentId().toLowerCase(Locale.ROOT).contains(wanted)) {
                        found.add(JsonObject.builder().put("tenant", key.tenantId()).put("id", key.documentId())
                                .put("clients", clients.getOrDefault(key, 0)).build());
                        if (found.size() == RESULTS) {
                            return JsonObject.of("documents", new JsonArray(found), "next", JsonObject.of("in",
                                    JsonValue.of(key.tenantId()), "after", JsonValue.of(key.documentId())));
                        }
                    }
                }
                more = !page.isEmpty();
            }
        }
        return JsonObject.of("documents", new JsonArray(found));
    }

    /* The tenant ends at the first slash, unless it is one of these. */
    private static DocumentKey key(String stream, Set<String> tenants) {
        int end = stream.indexOf('/');
        while (end >= 0 && !tenants.contains(stream.substring(0, end))) {
            end = stream.indexOf('/', end + 1);
        }
        end = end < 0 ? stream.indexOf('/') : end;
        return new DocumentKey(stream.substring(0, end), stream.substring(end + 1));
    }

    private List<String> names(QueuedJournal open, String prefix, String after, int limit) throws StoreException {
        return ask(outcome -> open.streams(prefix, after, limit, outcome));
    }

    /** Returns what a tenant has stored. */
    ManagedStore.Usage usage(String tenant) throws StoreException {
        QueuedJournal open = journal;
        long documents = 0;
        long bytes = 0;
        for (String after = ""; open != null;) {
            List<String> page = names(open, tenant + "/", after, FEW_NAMES);
            if (page.isEmpty()) {
                break;
            }
            documents += page.size();
            bytes += this.<Long>ask(outcome -> open.bytes(page, outcome));
            after = page.getLast();
        }
        return new ManagedStore.Usage(documents, bytes);
    }

    /**
     * Returns the contents of a document.
     *
     * @param known version that the caller has, for which the response has no objects
     * @param whole whether long values are not cut
     * @return null if there is no such document
     */
    @Nullable
    JsonObject contents(DocumentKey document, int known, boolean whole) throws StoreException, ProtocolException {
        QueuedJournal open = journal;
        if (open == null) {
            return null;
        }
        String stream = SyncService.stream(document);
        int version = this.<StreamExtent>ask(outcome -> open.extent(stream, outcome)).version();
        if (version == 0 || version == known) {
            return version == 0 ? null : JsonObject.of("sequenceNumber", JsonValue.of(version));
        }
        List<byte[]> records = new ArrayList<>();
        JournalEntry snapshot = this.<@Nullable JournalEntry>ask(outcome -> open.snapshot(stream, outcome));
        int last = snapshot == null ? 0 : snapshot.version();
        add(snapshot, records);
        List<JournalEntry> page;
        do {
            int after = last;
            page = ask(outcome -> open.read(stream, after, PAGE, outcome));
            for (JournalEntry entry : page) {
                add(entry, records);
                last = entry.version();
            }
        } while (!page.isEmpty());
        return Contents.of(last, objects(records), whole);
    }

    private static void add(@Nullable JournalEntry entry, List<byte[]> records) {
        if (entry instanceof JournalEntry.Intact intact) {
            records.add(intact.bytes());
        }
    }

    private static List<DocumentObject> objects(List<byte[]> records) throws ProtocolException {
        if (records.isEmpty()) {
            return List.of();
        }
        DocumentKind kind = DocumentKind.of(records.get(0));
        return switch (kind) {
            case TEXT -> {
                TextDocument text = new TextDocument("console");
                merge(text, records);
                yield List.of(object("text", kind, JsonValue.of(text.text())));
            }
            case LIST -> {
                ListDocument list = new ListDocument("console");
                merge(list, records);
                yield List.of(object("list", kind, new JsonArray(list.toList())));
            }
            case TABLES -> {
                TableDocument tables = new TableDocument("console");
                merge(tables, records);
                yield tables.tables().stream().map(name -> object(name, kind, JsonObject.of(tables.rows(name))))
                        .toList();
            }
            case SIGNED -> throw new ProtocolException("signed documents are not shown");
        };
    }

    private static void merge(EventDocument<?> document, List<byte[]> records) throws ProtocolException {
        for (byte[] record : records) {
            var _ = document.merge(document.read(record));
        }
    }

    private static DocumentObject object(String name, DocumentKind kind, JsonValue value) {
        return new DocumentObject(name, name, kind.label(), value, true);
    }
}
