package dev.thalweg.service.internal.cli;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.server.internal.sync.SyncService;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.HubSettings;
import dev.thalweg.sync.SyncHub;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Deletes local-first documents from a journal without a service, in the same way as a service does. */
final class LocalFirstDeletion {
    /* A journal in a folder is rewritten after each group of writes with deletions, so they are made concurrently. */
    private static final int CONCURRENT = 64;

    private final BlockingQueue<Runnable> outcomes = new LinkedBlockingQueue<>();
    private final Set<DocumentKey> deleted = new HashSet<>();
    private final List<String> failures = new ArrayList<>();
    private int running;

    private LocalFirstDeletion() {}

    /**
     * Deletes documents and closes the journal.
     *
     * @return those that existed
     * @throws IOException if some could not be deleted
     */
    static Set<DocumentKey> run(BlockingJournal journal, List<DocumentKey> documents) throws IOException {
        documents.forEach(SyncService::stream);
        LocalFirstDeletion deletion = new LocalFirstDeletion();
        try (QueuedJournal queued = new QueuedJournal(journal, deletion.outcomes::add)) {
            for (DocumentKey document : new LinkedHashSet<>(documents)) {
                deletion.awaitAtMost(CONCURRENT - 1);
                deletion.start(queued, document);
            }
            deletion.awaitAtMost(0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while deleting local-first documents", e);
        }
        if (!deletion.failures.isEmpty()) {
            throw new IOException(String.join("\n", deletion.failures));
        }
        return deletion.deleted;
    }

    private void awaitAtMost(int count) throws InterruptedException {
        while (running > count) {
            outcomes.take().run();
        }
    }

    private void start(Journal journal, DocumentKey document) {
        running++;
        Outcome<Boolean> done = new Outcome<>() {
            @Override
            public void succeeded(Boolean existed) {
                running--;
                if (existed) {
                    deleted.add(document);
                }
            }

            @Override
            public void failed(Failure failure) {
                running--;
                failures.add("cannot delete " + document + ": " + failure.message());
            }
        };
        SyncHub.open(journal, SyncService.stream(document), HubSettings.DEFAULT,
                Outcome.then(done, hub -> hub.delete(done)));
    }
}
