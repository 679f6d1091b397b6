package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.next;
import static dev.thalweg.embedded.Services.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.DocumentPage;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.InternalThreads;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.embedded.DocumentAccess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The ways by which a backend could get at an internal document without asking for it. */
@Timeout(180)
class InternalTest {
    private static final String ID = "thalweg#internal:offer";
    private static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final DocumentType<Comments> COMMENTS = DocumentType.of(parts -> Comments.in(parts, "comments"));
    private static final JsonObject ADA = JsonObject.of("id", JsonValue.of("ada"));
    private static final List<String> STAFF = List.of(Scopes.READ, Scopes.WRITE, Scopes.INTERNAL);

    private static SharedDocument<SharedMap> createBoth(ThalwegClient client, String id) {
        set(get(client.open(id)), "price");
        SharedDocument<SharedMap> internal = get(Internal.open(client, id, MAP));
        set(internal, "cost");
        return internal;
    }

    private static ThalwegClient remote(EmbeddedService service, List<String> scopes) {
        return ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"),
                new TokenIssuer("acme", Services.KEY).provider(ADA, scopes));
    }

    @Test
    void noMethodOfAClientTakesItsId() throws Exception {
        try (var service = builder().inMemory().start();
                var remote = remote(service, List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE))) {
            createBoth(service.client("backend"), "offer");
            for (ThalwegClient client : List.of(service.client("backend"), remote)) {
                String version = get(client.versions("offer")).getFirst().id();
                List<Supplier<CompletableFuture<?>>> calls = List.of(() -> client.open(ID),
                        () -> client.openExisting(ID, MAP), () -> client.read(ID, SharedMap::keys),
                        () -> client.draft(ID, MAP), () -> client.openAt(ID, 0, MAP), () -> client.history(ID),
                        () -> client.changes(ID, 0, 1), () -> client.versions(ID), () -> client.restore(ID, 0),
                        () -> client.openVersion(ID, version, MAP), () -> client.copy(ID, version, "copy"),
                        () -> client.copy("offer", version, ID + "2"),
                        () -> client.duplicate(ID, "copy", MAP, map -> {}),
                        () -> client.duplicate("offer", ID + "2", MAP, map -> {}), () -> client.lock(ID),
                        () -> client.delete(ID), () -> client.eraseHistory(ID), () -> client.openText(ID),
                        () -> Internal.open(client, ID, MAP));
                assertThat(calls).allSatisfy(
                        call -> assertThatThrownBy(() -> get(call.get())).hasMessageContaining("must not begin with"));
                assertThat(get(Internal.read(client, "offer", MAP, SharedMap::keys))).containsExactly("cost");
            }
            assertThatThrownBy(() -> remote.open(service.address() + "acme/thalweg%23internal%3Aoffer"))
                    .hasMessageContaining("must not begin with");
        }
    }

    @Test
    void itNeedsItsScopeAndASharedDocument() throws Exception {
        try (var service = builder().inMemory().start();
                var customer = remote(service, Scopes.ALL);
                var staff = remote(service, STAFF)) {
            assertThatThrownBy(() -> get(Internal.open(staff, "offer", MAP))).hasMessageContaining("No such document");
            createBoth(staff, "offer");
            for (ThalwegClient client : List.of(customer, service.client(DocumentAccess.writer("acme", "bob")))) {
                assertThatThrownBy(() -> get(Internal.open(client, "offer", MAP))).hasMessageContaining("doc:internal");
                assertThatThrownBy(() -> get(InternalThreads.read(client, "offer")))
                        .hasMessageContaining("doc:internal");
            }
            createBoth(service.client(new DocumentAccess("acme", ADA, STAFF)), "x".repeat(200));
        }
    }

    @Test
    void listenersRulesProjectionsAndMigrationsSkipItUnlessTheyAsk() throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Set<String> asked = ConcurrentHashMap.newKeySet();
        Predicate<String> internal = Internal.documents("offer"::equals);
        try (var service = builder().inMemory().onEdit(edits -> seen.add("listener " + edits.documentId()))
                .rule(EditRule.of(MAP, id -> true, edit -> seen.add("rule " + edit.documentId())))
                .rule(EditRule.of(MAP, internal, edit -> asked.add("rule " + edit.documentId()))).start()) {
            ThalwegClient client = service.client("backend");
            createBoth(client, "offer");
            set(get(client.open("zone")), "last");
            var all = client.project(
                    Projection.of("all", MAP, id -> true, state -> seen.add("projection " + state.documentId())));
            var own = client.project(
                    Projection.of("own", MAP, internal, state -> asked.add("projection " + state.documentId())));
            get(client.migrate(Migration.of("all", MAP, id -> true, (id, map) -> seen.add("migration " + id))));
            get(client.migrate(Migration.of("own", MAP, internal, (id, map) -> asked.add("migration " + id))));
            await().until(() -> all.backlog() == 0 && own.backlog() == 0 && seen.contains("listener zone"));
        }
        assertThat(seen).hasSize(8).noneMatch(call -> call.contains(ID));
        assertThat(asked).containsExactlyInAnyOrder("rule " + ID, "projection " + ID, "migration " + ID);
    }

    @Test
    void aMentionReachesOnlyAHandlerThatAsksForIt() throws Exception {
        BlockingQueue<ReviewEvent.Mentioned> all = new LinkedBlockingQueue<>();
        BlockingQueue<ReviewEvent.Mentioned> internal = new LinkedBlockingQueue<>();
        try (var service = builder().inMemory().start()) {
            ThalwegClient client = service.client("ada");
            assertThat(get(InternalThreads.read(client, "offer"))).isEmpty();
            mention(get(client.open("offer", COMMENTS)), "Hello @Bob");
            mention(get(Internal.open(client, "offer", COMMENTS)), "Not for @Bob");
            var first = client.project(ReviewEvents.of("all", "comments", id -> true).since(Instant.EPOCH)
                    .onMention(all::add).projection());
            var second = client.project(
                    ReviewEvents.of("internal", "comments", Internal.documents(id -> true)).since(Instant.EPOCH)
                            .onMention(internal::add).projection());

            assertThat(next(all).documentId()).isEqualTo("offer");
            assertThat(Internal.sharedId(next(internal).documentId())).hasValue("offer");
            await().until(() -> first.backlog() == 0 && second.backlog() == 0);
            assertThat(all).isEmpty();
            assertThat(internal).isEmpty();
            assertThat(get(InternalThreads.read(client, "offer"))).singleElement()
                    .satisfies(thread -> assertThat(thread.comments().getFirst().body()).isEqualTo("Not for @Bob"));
        }
    }

    private static void mention(SharedDocument<Comments> document, String body) {
        document.edit(comments -> comments.add(Target.DOCUMENT, "", new Author("ada", "ada"), body,
                List.of(new Author("bob", "Bob"))));
        get(document.synced());
    }

    @Test
    void listingsAndDuplicatesLeaveItOut() throws Exception {
        try (var service = builder().inMemory().start()) {
            ThalwegClient client = service.client("backend");
            List.of("a", "b", "c", "z").forEach(id -> createBoth(client, id));
            get(client.duplicate("a", "d", MAP, map -> {}));

            assertThatThrownBy(() -> get(Internal.read(client, "d", MAP, SharedMap::keys)))
                    .hasMessageContaining("thalweg#internal:d");
            DocumentPage first = get(client.documents("b", 2));
            assertThat(first.documents()).extracting(DocumentPage.Entry::id).containsExactly("c", "d");
            DocumentPage last = get(client.documents(first.next(), 1));
            assertThat(last.documents()).extracting(DocumentPage.Entry::id).containsExactly("z");
            assertThat(last.next()).isNull();
        }
    }

    @Test
    void tenantsExportImportRenameAndDeleteIt() throws Exception {
        try (var service = builder().inMemory().multiTenant().start()) {
            Tenant north = service.tenants().create("north");
            Tenant south = service.tenants().create("south");
            createBoth(north.client(), "offer").close();
            assertThatThrownBy(() -> get(Internal.read(south.client(), "offer", MAP, SharedMap::keys)))
                    .hasMessageContaining(ID);
            ByteArrayOutputStream zip = new ByteArrayOutputStream();
            north.exportTo(zip);
            south.importFrom(new ByteArrayInputStream(zip.toByteArray()));
            assertThat(get(Internal.read(south.client(), "offer", MAP, SharedMap::keys))).containsExactly("cost");

            assertThat(get(south.client().replaceUser("backend", new Author("x", "X")))).containsExactly("offer");
            assertThat(get(Internal.eraseHistory(south.client(), "offer")).oldest()).isPositive();
            get(south.client().delete("offer"));
            set(get(south.client().open("offer")), "another customer");
            assertThat(get(Internal.open(south.client(), "offer", MAP)).read(SharedMap::keys)).isEmpty();
        }
    }
}
