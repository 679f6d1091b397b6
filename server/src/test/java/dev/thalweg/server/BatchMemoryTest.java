package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.ReplicaService.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operations that are short, but need much memory when they are decoded. */
class BatchMemoryTest {
    /* It needs about 4 MB. */
    private static final String DENSE = set("list", "[" + "[7],".repeat(40_000) + "0]");

    private ReplicaService service;

    @BeforeEach
    void start() throws Exception {
        service = new ReplicaService(
                ResourceLimits.DEFAULT.with(Limit.BATCH_MEMORY, 1_000_000).with(Limit.CHECK_TIME, 60_000));
    }

    @AfterEach
    void stop() throws Exception {
        service.close();
    }

    private static String compressed(String operation) {
        byte[] frame = Lz4Frame.encode(("[" + operation + "]").getBytes(StandardCharsets.UTF_8));
        return JsonObject.of("packedContents", JsonValue.of(Base64.getEncoder().encodeToString(frame))).toJson();
    }

    @Test
    void oneBatchAtATimeExceedsTheLimitAndSmallOnesDoNotWait() throws Exception {
        String first = service.create();
        String second = service.create();
        CountDownLatch checking = new CountDownLatch(1);
        CountDownLatch checked = new CountDownLatch(1);
        service.server.started().replicas().addCheck(batch -> {
            if (batch.document().documentId().equals(first)) {
                checking.countDown();
                checked.await();
            }
            return Decision.ACCEPT;
        });
        Writer ada = service.writer(first, "ada");
        ada.send(DENSE, "{}");
        checking.await();
        try {
            for (String operation : List.of(DENSE, compressed(DENSE))) {
                assertThat(service.writer(second, "ben").refused(operation)).startsWith("429 Too many large edits");
            }
            service.writer(second, "ben").accepted(set("key", "1"));
        } finally {
            checked.countDown();
        }
        ada.accepted(set("key", "1"));

        service.writer(second, "ben").accepted(compressed(DENSE));
        assertThat(service.keys(first)).containsExactly("key", "list");
        assertThat(service.keys(second)).containsExactly("key", "list");
    }

    @Test
    void anOperationThatCanNeverFitIsNotParsed() throws Exception {
        service.server.started().replicas().maxBytes(3_000_000);
        String operation = set("text", '"' + "x".repeat(1_200_000) + '"');
        Writer limited = service.writer(service.create(), "ada", List.of(Scopes.READ, "part:write:map"));
        assertThat(limited.refused(compressed(operation))).contains("403",
                "about " + 3 * (operation.length() + 2) + " bytes of memory, the limit is 3000000");

        String wide = set("text", "\"\u00e9" + "x".repeat(700_000) + '"');
        assertThat(service.writer(service.create(), "ada", List.of(Scopes.READ, "part:write:map"))
                .refused(compressed(wide))).contains("403", "about " + 5 * (wide.length() + 3) + " bytes");
    }
}
