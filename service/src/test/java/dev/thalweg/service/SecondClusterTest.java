package dev.thalweg.service;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An instance creates a second cluster while the first one cannot use the database. */
@Tag("processes")
class SecondClusterTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static EmbeddedService start(String url) throws Exception {
        return EmbeddedService.builder().port(0).tenant("acme", "k".repeat(32)).postgres(url, "postgres", null)
                .cluster("127.0.0.1", ChildProcess.freePort()).start();
    }

    @Test
    void idleClientsReceiveTheEditsThatTheOtherClusterHasStored() throws Exception {
        PostgresSettings database = TestDatabase.create();
        URI address = URI.create(database.url().substring("jdbc:".length()));
        try (DatabaseRelay relay = new DatabaseRelay(address::getPort);
                EmbeddedService first = start(relay.url().replace("/postgres?", address.getPath() + "?"))) {
            join(first.client("Ada").open("lunch")).close();
            SharedDocument<SharedMap> lunch = join(first.client("Ada").open("lunch"));
            SharedDocument<RichText> notes = join(first.client("Ada").openText("notes"));
            notes.edit(text -> text.insert(0, "bread"));
            join(notes.synced());
            join(lunch.synced());

            relay.cut();
            await().atMost(LIMIT).until(() -> !first.health().up());
            TestDatabase.query(TestDatabase.plain(database), "DELETE FROM thalweg.cluster_node");
            try (EmbeddedService second = start(database.url())) {
                SharedDocument<SharedMap> hisLunch = join(second.client("Bob").open("lunch"));
                hisLunch.edit(map -> map.set("dish", JsonValue.of("soup")));
                join(hisLunch.synced());
                SharedDocument<RichText> hisNotes = join(second.client("Bob").openText("notes"));
                await().atMost(LIMIT).until(() -> hisNotes.<String>read(RichText::text).equals("bread"));
                hisNotes.edit(text -> text.insert(5, " and salt"));
                join(hisNotes.synced());
            }
            assertThat(lunch.<Boolean>read(map -> map.has("dish"))).isFalse();
            relay.repair();

            await().atMost(LIMIT).until(() -> lunch.<Boolean>read(map -> map.has("dish")));
            await().atMost(LIMIT).until(() -> notes.<String>read(RichText::text).equals("bread and salt"));
        }
    }
}
