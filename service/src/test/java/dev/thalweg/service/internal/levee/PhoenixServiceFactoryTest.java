package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.PhoenixServiceFactory;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.Codecs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Thalweg's own client uses the protocol of Levee's clients. */
class PhoenixServiceFactoryTest {
    private static ThalwegClient client(LeveeService service, String user) {
        return ThalwegClient.at(platform -> new PhoenixServiceFactory(platform,
                ServiceEndpoint.at(service.address(), LeveeService.TENANT),
                new InsecureTokenProvider(LeveeService.KEY, user)));
    }

    @Test
    void editsReconnectsAndSharesPresence(@TempDir Path folder) throws Exception {
        try (LeveeService service = new LeveeService(folder);
                ThalwegClient ada = client(service, "Ada");
                ThalwegClient bob = client(service, "Bob")) {
            SharedDocument<SharedMap> hers = ada.open("notes").join();
            hers.edit(map -> map.set("title", JsonValue.of("one")));
            hers.synced().join();
            SharedDocument<SharedMap> his = bob.open("notes").join();
            await().until(() -> JsonValue.of("one").equals(his.read(map -> map.get("title"))));

            PresenceValue<String> looking = hers.presence("looking at", Codecs.STRING);
            his.presence("looking at", Codecs.STRING).set("title");
            await().untilAsserted(() -> assertThat(looking.others()).extracting(PresenceValue.Other::value)
                    .containsExactly("title"));

            his.disconnect();
            his.edit(map -> map.set("title", JsonValue.of("two")));
            hers.edit(map -> map.set("other", JsonValue.of(1)));
            hers.synced().join();
            his.connect();
            his.synced().join();
            await().until(() -> JsonValue.of("two").equals(hers.read(map -> map.get("title"))));
            await().until(() -> his.read(map -> map.get("other")) != null);
        }
    }
}
