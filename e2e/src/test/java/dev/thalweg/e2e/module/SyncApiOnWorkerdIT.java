package dev.thalweg.e2e.module;

import static dev.thalweg.e2e.module.SyncWire.WRITER;
import static dev.thalweg.e2e.module.SyncWire.append;
import static dev.thalweg.e2e.module.SyncWire.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.e2e.support.SyncProcess;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.Codecs;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Override
    String releasedData() {
        return "cloudflare.zip";
    }

    @Test
    void continuesAReleasedDocumentWhoseLastRecordsAreInItsHead(@TempDir Path data) throws Exception {
        // The digits do not compress, so the first records are in a batch.
        continueReleased("58de32c2", "Log 🛶 " + BigInteger.valueOf(7).pow(30_000), data);
    }

    @Test
    void removesAClientThatHasVanishedAndKeepsThoseThatOnlyListen() throws Exception {
        SharedDocument<RichText> listener = open("vanished", "Bob");
        listener.presence("place", Codecs.STRING).set("title");
        SyncWire.Socket earlier = wire.join("earlier&tenant=tinylicious&document=vanished", token("vanished"));
        earlier.next("snapshot");
        // It promises to respond to pings, and never does.
        SyncWire.Socket lost = wire.join("lost&tenant=tinylicious&document=vanished&pings=1", token("vanished"));
        lost.next("snapshot");
        lost.present("lost", "margin", 70);

        // A client that keeps receiving edits sends no pings by itself.
        TextDocument typed = new TextDocument("ada");
        await().pollInterval(Duration.ofSeconds(2)).atMost(Duration.ofMinutes(2)).until(() -> {
            wire.push("vanished", append(typed, "x"));
            return earlier.has("peer_left");
        });
        assertThat(earlier.next("peer_left").string("peer_id")).isEqualTo("lost");
        assertThat(wire.join("new", token("vanished")).next("snapshot").toJson()).contains("title")
                .doesNotContain("\"margin\"");
        assertThat(earlier.has("peer_left")).isFalse();
    }

    @Test
    void aKeystrokeWritesAboutOneRow(@TempDir Path data) throws Exception {
        try (SyncProcess process = start(data); SyncWire alone = new SyncWire(process.url())) {
            TextDocument text = new TextDocument("ada");
            for (int i = 0; i < 500; i++) {
                alone.push("rows", append(text, "x"));
            }
            assertThat(counted(alone, "rowsWritten")).isBetween(500.0, 525.0);
        }
    }

    @Test
    void rejectsATokenForAnotherDocumentThanThatOfTheAddress() throws Exception {
        assertThat(wire.join("ada&tenant=tinylicious&document=one", token("other")).closeCode()).isEqualTo(4403);
    }
}
