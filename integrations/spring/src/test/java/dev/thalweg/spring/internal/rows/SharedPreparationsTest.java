package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.storage.DocumentKey;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SharedPreparationsTest {
    private static final DocumentKey ORDER = new DocumentKey("acme", "order-1");

    private final SharedPreparations preparations = new SharedPreparations(Duration.ofHours(1));

    @Test
    void theContentsWaitForTheTokenOfTheSameDocument() throws Exception {
        FutureTask<Boolean> contents = new FutureTask<>(() -> preparations.await(ORDER));
        Thread request = new Thread(contents);
        assertThat(preparations.await(ORDER)).isFalse();
        assertThat(preparations.run(ORDER, () -> {
            request.start();
            await().until(() -> request.getState() == Thread.State.WAITING);
            return "scopes";
        })).isEqualTo("scopes");
        assertThat(contents.get()).isTrue();
        assertThat(preparations.await(new DocumentKey("other", "order-1"))).isFalse();
    }

    @Test
    void onlyTheLatestPreparationCountsAndOnlyIfItHasFoundTheRows() {
        preparations.run(ORDER, () -> "scopes");
        preparations.run(ORDER, () -> null);
        assertThat(preparations.await(ORDER)).isFalse();

        preparations.run(ORDER, () -> "scopes");
        assertThatThrownBy(() -> preparations.run(ORDER, () -> {
            throw new IllegalStateException("no database");
        })).hasMessage("no database");
        assertThat(preparations.await(ORDER)).isFalse();
    }

    @Test
    void aPreparationExpires() {
        SharedPreparations brief = new SharedPreparations(Duration.ofMillis(1));
        brief.run(ORDER, () -> "scopes");
        await().until(() -> !brief.await(ORDER));
    }
}
