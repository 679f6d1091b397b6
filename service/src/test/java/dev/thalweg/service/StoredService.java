package dev.thalweg.service;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A service in this process with a counter and a text. It summarizes and compacts them after a few edits. */
final class StoredService implements AutoCloseable {
    final Storage storage;
    private final ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 10, 60_000));
    private final List<QueuedJournal> queues = new ArrayList<>();
    private final ThalwegServer server;
    private final ThalwegClient client;
    private final SharedDocument<SharedCounter> poll;
    private final SharedDocument<RichText> notes;

    StoredService(Place place) throws Exception {
        storage = Storage.open(place);
        BlockingJournal journal = storage.journal();
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))
                .withLimits(ResourceLimits.DEFAULT.with(Limit.MAX_RECORDS, 5).with(Limit.MESSAGES_PER_CHECKPOINT, 5))
                .withMonitor(summaries), storage.documents(), outcomes -> {
                    queues.add(new QueuedJournal(journal, outcomes));
                    return queues.get(0);
                });
        summaries.start(server, storage.documents());
        client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
        poll = CountedDocument.open(client);
        notes = client.openText("notes").get(60, TimeUnit.SECONDS);
        synced();
    }

    /** Returns a place that nothing has used: the folder, or a database. */
    static Place place(String kind, Path folder) throws Exception {
        return kind.equals("folder") ? new Place.Folder(folder) : new Place.Database(TestDatabase.create());
    }

    /** Stores a number of edits, and a user, a tenant and a webhook. */
    static Place filled(Place place, int edits) throws Exception {
        try (StoredService service = new StoredService(place)) {
            for (int i = 0; i < edits; i++) {
                service.edit();
            }
            Database.open(service.storage.tables()).run(tables -> tables
                    .update("INSERT INTO account_user (id, name, created) VALUES ('u', 'Zoë', 1766500000000)")
                    + tables.update("INSERT INTO account_tenant (id, name, first_key, second_key, created)"
                            + " VALUES ('acme', 'Acme', 'first', 'second', 2)")
                    + tables.update("INSERT INTO account_webhook (id, tenant_id, url, events, secret, created)"
                            + " VALUES ('w', 'acme', 'https://example.org', '', 'signing', 3)"));
        }
        return place;
    }

    /** Increments the counter, adds a character to the text, and waits until both are stored. */
    void edit() throws Exception {
        poll.edit(counter -> counter.increment(1));
        notes.edit(text -> text.insert(0, "x"));
        synced();
    }

    private void synced() throws Exception {
        poll.synced().get(60, TimeUnit.SECONDS);
        notes.synced().get(60, TimeUnit.SECONDS);
    }

    /** Returns the value of the counter and the length of the text. */
    List<Integer> edits() {
        return List.of(poll.<Long>read(SharedCounter::value).intValue(), notes.<Integer>read(RichText::length));
    }

    /** Starts a service, makes another edit, and returns the {@link #edits} before it. */
    static List<Integer> continued(Place place) throws Exception {
        try (StoredService service = new StoredService(place)) {
            service.edit();
            return service.edits().stream().map(count -> count - 1).toList();
        }
    }

    @Override
    @SuppressWarnings("try")
    public void close() throws StoreException, ServerException, IOException {
        try (storage; QueuedJournal queue = queues.get(0); server; summaries) {
            client.close();
        }
    }
}
