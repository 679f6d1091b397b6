package dev.thalweg.e2e.module;

import static dev.thalweg.e2e.module.SyncWire.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.e2e.support.SyncProcess;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.Codecs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sync API of {@code thalweg/deno}. */
@Tag("deep")
class SyncApiOnDenoIT extends EdgeSyncApiContract {
    private static final int TEXTS = 4;

    @Override
    SyncProcess start(Path data) throws IOException {
        return SyncProcess.sample("deno", data, "test/server.ts");
    }

    @Override
    String releasedData() {
        return "deno.zip";
    }

    @Test
    void manyDocumentsStayWithinTheChecksOfDenokv() throws Exception {
        ThalwegClient ada = client(service, "Ada");
        List<SharedDocument<RichText>> texts = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            texts.add(get(ada.openText("many-" + i)));
        }
        for (int round = 0; round < 10; round++) {
            texts.forEach(each -> each.edit(text -> text.insert(0, "x")));
            get(CompletableFuture
                    .allOf(texts.stream().map(SharedDocument::synced).toArray(CompletableFuture<?>[]::new)));
        }
        assertThat(counted(wire, "mostChecks")).isBetween(1.0, 10.0);
    }

    @Test
    void anIdleTextIsWatchedInsteadOfPolled(@TempDir Path data) throws Exception {
        try (SyncProcess process = start(data); SyncWire alone = new SyncWire(process.url())) {
            alone.join("ada", token("idle")).next("snapshot");
            // It writes the id of the service and its key, and then renews the key. Polling reads 200 times meanwhile.
            await().atMost(SyncWire.LIMIT).until(() -> counted(alone, "commits") >= 3);
            assertThat(counted(alone, "reads")).isLessThan(30);
        }
    }

    @Test
    void twoProcessesShareEventsAndPresence() throws Exception {
        try (SyncProcess second = start(folder)) {
            // Several texts, so that a process writes their commits together, and some of these conflict.
            List<SharedDocument<RichText>> texts = new ArrayList<>();
            for (SyncProcess process : List.of(service, second)) {
                ThalwegClient client = client(process, "Ada");
                for (int i = 0; i < TEXTS; i++) {
                    texts.add(get(client.openText("shared-" + i)));
                }
            }
            for (int round = 0; round < 30; round++) {
                texts.forEach(each -> each.edit(text -> text.insert(0, "" + texts.indexOf(each))));
                get(CompletableFuture
                        .allOf(texts.stream().map(SharedDocument::synced).toArray(CompletableFuture<?>[]::new)));
            }
            List<String> merged = new ArrayList<>();
            for (SharedDocument<RichText> text : texts.subList(0, TEXTS)) {
                await().atMost(SyncWire.LIMIT).until(() -> text.<Integer>read(RichText::length) == 60);
                merged.add(text.read(RichText::text));
                awaitText(texts.get(TEXTS + merged.size() - 1), merged.getLast());
            }

            SharedDocument<RichText> ada = texts.get(0);
            SharedDocument<RichText> bob = texts.get(TEXTS);
            bob.presence("place", Codecs.STRING).set("end");
            awaitOthers(ada.presence("place", Codecs.STRING), "end");
            bob.close();
            awaitOthers(ada.presence("place", Codecs.STRING));

            second.kill();
            restart();
            for (int i = 0; i < TEXTS; i++) {
                assertThat(open("shared-" + i, "Cy").<String>read(RichText::text)).isEqualTo(merged.get(i));
            }
        }
    }
}
