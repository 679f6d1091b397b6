package dev.thalweg.spring.internal.rows.transaction;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WriteOrderTest {
    private static final DocumentKey DOCUMENT = new DocumentKey("acme", "order-1");

    private final WriteOrder order = new WriteOrder(600_000);

    /* Returns when the work has begun to wait. */
    private static <T> CompletableFuture<T> waiting(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                done.complete(work.call());
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
        });
        soon().failFast(done::isDone)
                .until(() -> Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING).contains(thread.getState()));
        return done;
    }

    @Test
    void aWriteWaitsForEarlierCommitsButNotForEarlierAttempts() throws InterruptedException {
        WriteOrder.Turn abandoned = order.admit(DOCUMENT, false);
        WriteOrder.Turn first = order.admit(DOCUMENT, false);
        first.commits();
        first.awaitEarlier(() -> false);
        var admitted = waiting(() -> order.admit(DOCUMENT, false));
        abandoned.close();
        WriteOrder.Turn second = result(admitted);
        second.commits();
        var listeners = waiting(() -> second.awaitEarlier(() -> false));
        first.close();
        assertThat(result(listeners)).isTrue();
    }

    @Test
    void onlyAWriteOfTheApplicationPassesAListenerAndItKeepsItsPlace() throws InterruptedException {
        WriteOrder.Turn first = order.admit(DOCUMENT, false);
        WriteOrder.Turn second = order.admit(DOCUMENT, false);
        var page = waiting(() -> order.admit(DOCUMENT, false));
        var application = waiting(() -> order.admit(DOCUMENT, true));
        first.commits();
        second.commits();
        first.awaitEarlier(() -> false);
        WriteOrder.Turn third = result(application);
        third.commits();
        var listeners = waiting(() -> third.awaitEarlier(() -> false));
        first.close();
        assertThat(third.exceedsLimit).isTrue();
        assertThat(third.awaitEarlier(() -> true)).isFalse();
        assertThat(page).isNotDone();
        second.close();
        assertThat(result(listeners)).isTrue();
        assertThat(result(page).exceedsLimit).isFalse();
    }

    @Test
    void aSecondHookThatDoesNotReturnPausesItsDocumentUntilOneReturns() throws InterruptedException {
        WriteOrder.Turn first = order.admit(DOCUMENT, false);
        first.overdue();
        order.admit(DOCUMENT, false).overdue();
        var third = waiting(() -> order.admit(DOCUMENT, false));
        order.admit(new DocumentKey("acme", "order-2"), false).close();
        first.close();
        assertThat(result(third)).isNotNull();
    }
}
