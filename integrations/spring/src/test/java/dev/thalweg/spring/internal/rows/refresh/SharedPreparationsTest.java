package dev.thalweg.spring.internal.rows.refresh;

import static dev.thalweg.spring.internal.rows.refresh.SharedPreparations.Request.CONTENTS;
import static dev.thalweg.spring.internal.rows.refresh.SharedPreparations.Request.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.refresh.SharedPreparations.Request;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedPreparationsTest {
    private static final DocumentKey ORDER = new DocumentKey("acme", "order-1");
    private static final List<String> READ = List.of("doc:read");

    private SharedPreparations preparations = new SharedPreparations(Duration.ofHours(1));
    private int runs;

    /* Returns the number of the preparation whose result the request gets. */
    private String request(Request request, DocumentKey document, List<String> scopes) {
        return preparations.run(request, document, scopes, () -> List.of(String.valueOf(++runs))).getFirst();
    }

    private String request(Request request) {
        return request(request, ORDER, READ);
    }

    @Test
    void onlyTheTokenThatFollowsTheContentsUsesTheirPreparation() {
        assertThat(Stream.of(CONTENTS, TOKEN, TOKEN, CONTENTS, TOKEN).map(this::request))
                .containsExactly("1", "1", "2", "3", "4");
    }

    @Test
    void otherRequestsShareNothing() {
        assertThat(Stream.of(CONTENTS, CONTENTS).map(this::request)).containsExactly("1", "2");
        assertThat(request(TOKEN, new DocumentKey("other", "order-1"), READ)).isEqualTo("3");
        assertThat(request(TOKEN, ORDER, List.of("doc:write"))).isEqualTo("4");
    }

    @Test
    void theLaterRequestWaitsForTheEarlierOne() throws Exception {
        FutureTask<String> contents = new FutureTask<>(() -> request(CONTENTS));
        Thread thread = new Thread(contents);
        preparations.run(TOKEN, ORDER, READ, () -> {
            thread.start();
            await().until(() -> thread.getState() == Thread.State.WAITING);
            return List.of("shared");
        });
        assertThat(contents.get()).isEqualTo("shared");
    }

    @Test
    void missingRowsAndFailuresAreNotShared() {
        assertThat(preparations.run(CONTENTS, ORDER, READ, () -> null)).isNull();
        assertThat(request(TOKEN)).isEqualTo("1");

        assertThatThrownBy(() -> preparations.run(CONTENTS, ORDER, READ, () -> {
            throw new IllegalStateException("no database");
        })).hasMessage("no database");
        assertThat(request(TOKEN)).isEqualTo("2");
    }

    @Test
    void aPreparationExpires() {
        preparations = new SharedPreparations(Duration.ofMillis(1));
        await().until(() -> {
            String earlier = request(CONTENTS);
            Thread.sleep(20);
            return !request(TOKEN).equals(earlier);
        });
    }
}
