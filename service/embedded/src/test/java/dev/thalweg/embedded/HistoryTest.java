package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.remote;
import static dev.thalweg.embedded.Services.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.HistoryPage;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The history as clients see it: over HTTP, in the process of the service, and in memory. */
class HistoryTest {
    private static final DocumentType<SharedMap> ROOT = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    private static void assertFails(CompletableFuture<?> future, int code, String text) {
        assertThatThrownBy(() -> get(future)).cause().hasMessageContaining(text).isInstanceOfSatisfying(
                ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(code));
    }

    private static ThalwegClient viewer(EmbeddedService service) {
        return ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"), new TokenIssuer("acme", Services.KEY)
                .provider(JsonObject.of("id", JsonValue.of("eve")), List.of(Scopes.READ)));
    }

    private static void showsWhoDidWhat(ThalwegClient ada, ThalwegClient bob, List<ThalwegClient> readers) {
        Instant before = Instant.now().minusSeconds(60);
        SharedDocument<SharedMap> hers = get(ada.open("plan"));
        set(hers, "ropes");
        int ropes = hers.sequenceNumber();
        SharedDocument<SharedMap> his = get(bob.open("plan"));
        his.edit(map -> map.set("ropes", JsonValue.of(2)));
        get(his.synced());
        for (ThalwegClient reader : readers) {
            HistoryPage page = get(reader.history("plan"));
            assertThat(page.next()).isNull();
            assertThat(page.oldest()).isZero();
            assertThat(page.periods()).flatExtracting(EditingPeriod::users).extracting(Author::id)
                    .containsExactly("bob", "ada", "ada");
            EditingPeriod creation = page.periods().getLast();
            assertThat(List.of(creation.from(), creation.sequenceNumber())).containsOnly(0);
            assertThat(creation.time()).isBetween(before, page.periods().getFirst().start());
            EditingPeriod last = page.periods().getFirst();
            assertThat(last.time()).isAfter(before).isAfterOrEqualTo(last.start());
            assertThat(get(reader.changes("plan", 0, last.sequenceNumber())))
                    .flatExtracting(edit -> edit.changes().stream().map(change -> edit.user().id() + " " + change.kind()
                            + " " + change.part() + change.path() + " " + change.before() + " " + change.after())
                            .toList())
                    .containsExactly("ada SET root[ropes] null true", "bob SET root[ropes] true 2");
            try (SharedDocument<SharedMap> then = get(reader.openAt("plan", ropes, ROOT))) {
                assertThat(then.<JsonValue>read(map -> map.get("ropes"))).isEqualTo(JsonValue.of(true));
                assertThat(then.sequenceNumber()).isEqualTo(ropes);
                assertThat(then.isReadOnly()).isTrue();
            }
            try (SharedDocument<SharedMap> first = get(reader.openAt("plan", 0, ROOT))) {
                assertThat(first.<Integer>read(SharedMap::size)).isZero();
            }
            assertThat(get(reader.pointAt("plan", last.time()))).isGreaterThanOrEqualTo(last.sequenceNumber());
            assertFails(reader.pointAt("plan", before), 400, "did not exist at the time " + before.toEpochMilli());
            assertFails(reader.openAt("plan", 1000, ROOT), 400, "There is no point 1000. The latest one is");
            assertFails(reader.openAt("plan", -1, ROOT), 400, "-1");
            assertFails(reader.changes("plan", 2, 1), 400, "were 2 and 1");
            assertFails(reader.history("plan", null, 1001), 400, "1001");
            assertFails(reader.history("other"), 404, "other");
        }
    }

    @Test
    void viewersSeeWhoDidWhat() throws Exception {
        try (EmbeddedService service = builder().inMemory().start();
                ThalwegClient ada = remote(service, "ada");
                ThalwegClient viewer = viewer(service)) {
            showsWhoDidWhat(ada, service.client("bob"), List.of(viewer, service.client("backend")));
            assertFails(viewer.saveVersion("plan", "Draft"), 403, Scopes.WRITE);
            assertFails(viewer.restore("plan", 0), 403, Scopes.WRITE);
            assertFails(ada.renameVersion("plan", "1", "Draft"), 403, Scopes.MANAGE);
            assertFails(ada.deleteVersion("plan", "1"), 403, Scopes.MANAGE);
        }
    }

    @Test
    void theServiceInMemoryHasTheSameHistory() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            ThalwegClient ada = service.client("ada");
            ThalwegClient viewer = service.client(JsonObject.of("id", JsonValue.of("eve")), List.of(Scopes.READ));
            showsWhoDidWhat(ada, service.client("bob"), List.of(viewer));
            assertFails(viewer.saveVersion("plan", "Draft"), 403, "read-only");
            String id = get(ada.saveVersion("plan", "Draft")).id();
            assertThat(get(ada.renameVersion("plan", id, "Final")).user()).isEqualTo(new Author("ada", "ada"));
            assertThat(get(viewer.history("plan")).periods().getFirst().name()).isEqualTo("Final");
            try (SharedDocument<SharedMap> named = get(viewer.openVersion("plan", id, ROOT))) {
                assertThat(named.<JsonValue>read(map -> map.get("ropes"))).isEqualTo(JsonValue.of(2));
            }
            get(ada.deleteVersion("plan", id));
            assertThat(get(viewer.namedVersions("plan"))).isEmpty();
        }
    }

    @Test
    void namesLocalFirstDocuments() throws Exception {
        try (EmbeddedService service = builder().inMemory().start(); ThalwegClient ada = remote(service, "ada")) {
            Services.type(get(ada.openText("notes")), "Soup");
            assertFails(ada.history("notes"), 409, "notes is local-first");
            assertFails(ada.openAt("notes", 0, ROOT), 409, "notes is local-first");
        }
    }
}
