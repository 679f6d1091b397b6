package dev.thalweg.e2e;

import static dev.thalweg.e2e.SyncWire.WRITER;
import static dev.thalweg.e2e.SyncWire.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The sync API of {@code thalweg/cloudflare} on Cloudflare's runtime. */
class SyncApiOnWorkerdIT extends EdgeSyncApiContract {
    @Override
    SyncProcess start(Path data) throws IOException {
        return SyncProcess.sample("cloudflare", data, "test/worker.ts");
    }

    /*
     * The runtime evicts an object after ten idle seconds, although its clients send pings. An alarm wakes it to ask for
     * a new token, and its first binary message then shows that it has lost its memory.
     */
    @Override
    boolean evict(String document) throws Exception {
        String address = "watcher&tenant=tinylicious&document=" + document;
        SyncWire.Socket watcher = wire.open(address)
                .send("{\"type\":\"join\",\"kind\":\"text\",\"binary\":1,\"token\":\"" + token(document) + "\"}");
        watcher.next("snapshot");
        SyncWire.Socket expiring = wire.join(address, token("tinylicious", "12345", document, WRITER, 46));
        expiring.next("token_expiring");
        expiring.send("{\"type\":\"join\",\"renews\":true,\"token\":\"" + token(document) + "\"}");
        // On a busy machine, the object may not have been idle for long enough. Each request starts that time again.
        for (int attempt = 0; attempt < 5 && !hasHibernated(watcher); attempt++) {
            await().pollDelay(Duration.ofSeconds(15)).atMost(SyncWire.LIMIT)
                    .until(() -> wire.send("GET", "/api/state", token(document), "").statusCode() == 200);
        }
        assertThat(watcher.has("binary")).as("the object has hibernated").isTrue();
        return true;
    }

    private static boolean hasHibernated(SyncWire.Socket watcher) throws InterruptedException {
        for (int i = 0; i < 100 && !watcher.has("binary"); i++) {
            Thread.sleep(20);
        }
        return watcher.has("binary");
    }

    @Test
    void rejectsATokenForAnotherDocumentThanThatOfTheAddress() throws Exception {
        assertThat(wire.join("ada&tenant=tinylicious&document=one", token("other")).closeCode()).isEqualTo(4403);
    }
}
