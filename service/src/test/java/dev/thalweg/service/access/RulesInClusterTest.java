package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Completes {@link RuleWaysTest}: a node that does not own a document is no way around its rule. */
@Tag("slow")
class RulesInClusterTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final EditRule<SharedMap> RULE = EditRule.of(TYPE, id -> true, edit -> {
        if (edit.after().has("forbidden")) {
            edit.reject(edit.userId() + " may not");
        }
    });

    @Test
    void editsAndNewDocumentsOfEveryNodePassThroughTheRule() throws Exception {
        PostgresSettings database = TestDatabase.create();
        try (EmbeddedService first = node(database); EmbeddedService second = node(database)) {
            // One of the two owns the document.
            for (EmbeddedService node : List.of(first, second)) {
                String user = node == first ? "ada" : "bob";
                ThalwegClient client = node.client(user);
                assertThatThrownBy(() -> get(client.open("new", TYPE, map -> map.set("forbidden", JsonValue.of(1)))))
                        .hasMessageContaining(user + " may not");

                SharedDocument<SharedMap> document = get(client.open("shared", TYPE));
                CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
                document.onRejectedEdit(rejected::complete);
                document.edit(map -> map.set("forbidden", JsonValue.of(1)));
                assertThat(get(rejected).reason()).isEqualTo(user + " may not");
                document.edit(map -> map.set(user, JsonValue.of(1)));
                get(document.synced());
            }
            assertThat(get(first.client("backend").read("shared", TYPE, SharedMap::keys))).containsExactly("ada",
                    "bob");
        }
    }

    private static EmbeddedService node(PostgresSettings database) throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        return EmbeddedService.builder().tenant("acme", "0123456789abcdef0123456789abcdef").port(0)
                .postgres(database.url(), database.user(), database.password()).cluster("127.0.0.1", port).rule(RULE)
                .start();
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(2, TimeUnit.MINUTES).join();
    }
}
