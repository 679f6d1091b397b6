package dev.thalweg.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.Codecs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The sync API of {@code thalweg/deno}. */
class SyncApiOnDenoIT extends EdgeSyncApiContract {
    @Override
    SyncProcess start(Path data) throws IOException {
        return SyncProcess.sample("deno", data, "test/server.ts");
    }

    @Test
    void twoProcessesShareEventsAndPresence() throws Exception {
        try (SyncProcess second = start(folder)) {
            SharedDocument<RichText> ada = open("shared", "Ada");
            SharedDocument<RichText> bob = get(client(second, "Bob").openText("shared"));
            for (int i = 0; i < 100; i++) {
                ada.edit(text -> text.insert(0, "a"));
                bob.edit(text -> text.insert(text.length(), "b"));
                get(CompletableFuture.allOf(ada.synced(), bob.synced()));
            }
            await().atMost(SyncWire.LIMIT).until(() -> ada.<Integer>read(RichText::length) == 200);
            String merged = ada.read(RichText::text);
            awaitText(bob, merged);

            bob.presence("place", Codecs.STRING).set("end");
            awaitOthers(ada.presence("place", Codecs.STRING), "end");
            bob.close();
            awaitOthers(ada.presence("place", Codecs.STRING));

            second.kill();
            restart();
            assertThat(open("shared", "Cy").<String>read(RichText::text)).isEqualTo(merged);
        }
    }
}
