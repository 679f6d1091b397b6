package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThalwegClientTest {
    @Test
    void aServiceInMemoryReplacesARealOneInTests() throws Exception {
        try (ThalwegClient client = ThalwegClient.at(platform -> LoopbackService.automatic(platform.timers(),
                platform.ids(), LoopbackOptions.DEFAULT))) {
            SharedDocument<SharedMap> one = client.open("gauges").get(20, TimeUnit.SECONDS);
            SharedDocument<SharedMap> other = client.open("gauges").get(20, TimeUnit.SECONDS);
            one.edit(map -> map.set("mill-race", JsonValue.of(24)));
            one.synced().get(20, TimeUnit.SECONDS);
            await().until(() -> other.read(map -> JsonValue.of(24).equals(map.get("mill-race"))));
            assertThatThrownBy(() -> client.open("thalweg://host/tenant/gauges"))
                    .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("by id");
            assertThatThrownBy(() -> client.openText("minutes")).isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("no texts");
            assertThat(client.versions("gauges").get(20, TimeUnit.SECONDS)).isNotEmpty();
            assertThat(one.id()).isEqualTo("gauges");
        }
    }

    @Test
    void aDocumentThatArrivesWhileItsClientClosesIsNotOpened() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            ThalwegClient client = service.client("Ada");
            var created = client.create(DocumentOpener.ROOT, first -> client.close());
            assertThatThrownBy(() -> created.get(60, TimeUnit.SECONDS)).hasCauseInstanceOf(ServiceException.class)
                    .hasMessageContaining("the client was closed");
        }
    }
}
