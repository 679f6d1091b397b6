package dev.thalweg.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.platform.Subscription;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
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

    @Test
    void requestsForADocumentThatIsClosedWhileItLoadsGetTheReason(@TempDir Path directory) throws Exception {
        try (SqliteStore store = SqliteStore.open(directory)) {
            Committer committer = new Committer(store);
            Queue<Runnable> workers = new ArrayDeque<>();
            Documents documents = new Documents(store, committer, SessionLimits.DEFAULT, workers::add, () -> 0);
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
