package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.http.rest.LockCall;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DocumentsTest {
    private static final class DirectLoop implements Loop {
        @Override
        public boolean inside() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Subscription after(long millis, Runnable task) {
            return () -> {};
        }
    }

    /** Runs its tasks on the thread of the test. */
    private static final class QueuedLoop implements Loop {
        final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        private final Thread thread = Thread.currentThread();

        @Override
        public boolean inside() {
            return thread.equals(Thread.currentThread());
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public Subscription after(long millis, Runnable task) {
            return () -> {};
        }
    }

    @Test
    @Timeout(60)
    void aRepetitionGetsTheResultOfTheRunningErasure() throws Exception {
        MemoryStore store = new MemoryStore();
        DocumentKey key = new DocumentKey("t", "a");
        StagedObjects staged = new StagedObjects(store, key);
        String first = Scribe.create(new SummaryStore(staged), "a", new SummaryNode.Tree(Map.of()),
                ProtocolState.initial(), 0).latest();
        store.write(List.of(new StoreWrite.Create(key, staged.objects(), first, 0)));
        Committer committer = new Committer(ServerStore.of(store));
        QueuedLoop loop = new QueuedLoop();
        Documents documents = new Documents(ServerStore.of(store), committer, ResourceLimits.DEFAULT, loop::execute,
                () -> 0);
        AtomicInteger runs = new AtomicInteger();
        documents.rewriteWith(
                (document, arguments) -> new ConnectError(RewriteRequest.DONE, "run " + runs.incrementAndGet()));

        List<LockCall> calls = Stream.of(5, 7, 5).map(point -> new LockCall(
                new RewriteRequest(JsonObject.of("sequenceNumber", JsonValue.of(point.intValue()))).claims(key), loop,
                new CompletableFuture<>())).toList();
        calls.forEach(call -> documents.connect(key, call));
        while (!calls.stream().allMatch(call -> call.response().isDone())) {
            loop.tasks.take().run();
        }
        assertThat(calls).extracting(call -> call.response().join().message()).containsExactly("run 1", "run 2",
                "run 1");
        assertThat(committer.stop(20_000)).isTrue();
    }

    @Test
    void requestsForADocumentThatIsClosedWhileItLoadsGetTheReason(@TempDir Path directory) throws Exception {
        try (SqliteStore store = SqliteStore.open(directory)) {
            Committer committer = new Committer(ServerStore.of(store));
            Queue<Runnable> workers = new ArrayDeque<>();
            Documents documents = new Documents(ServerStore.of(store), committer, ResourceLimits.DEFAULT, workers::add,
                    () -> 0);
            DocumentKey key = new DocumentKey("t", "a");

            CompletableFuture<String> before = documents.run(key, new DirectLoop(), document -> "ran");
            CompletableFuture<Void> closed = documents.close(key, "The document is being deleted");
            CompletableFuture<String> after = documents.run(key, new DirectLoop(), document -> "ran");
            workers.remove().run();

            assertThat(closed).isCompleted();
            assertThat(List.of(before, after)).allSatisfy(result -> assertThat(result).failsWithin(Duration.ZERO)
                    .withThrowableOfType(ExecutionException.class).withMessageContaining("is being deleted"));
            assertThat(committer.stop(20_000)).isTrue();
        }
    }
}
