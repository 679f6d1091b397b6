package dev.thalweg.service.internal.accounts;

import static dev.thalweg.service.internal.accounts.TestService.ADMINISTRATOR;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.schema.Codecs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the rights of a user whose Java client has documents of both kinds open. */
class ClientRightsTest {
    @TempDir
    Path folder;

    private final List<ThalwegClient> clients = new ArrayList<>();
    private TestService service;
    private String bob;
    private TokenProvider bobsTokens;
    private SharedDocument<SharedMap> adasBoard;
    private SharedDocument<RichText> adasNotes;

    @BeforeEach
    void start() throws Exception {
        service = new TestService(folder, AccountOptions.DEFAULT);
        bob = service.user("Bob");
        service.tenant("acme", service.user("Ada"), "member", bob, "member");
        bobsTokens = new SessionTokenProvider(service.address(), service.login("Bob"));
        ThalwegClient ada = client(new SessionTokenProvider(service.address(), service.login("Ada")));
        adasBoard = ada.open("board").get(60, SECONDS);
        adasNotes = ada.openText("notes").get(60, SECONDS);
        adasNotes.edit(text -> text.insert(0, "."));
        adasNotes.synced().get(60, SECONDS);
    }

    @AfterEach
    void stop() throws Exception {
        clients.forEach(ThalwegClient::close);
        service.close();
    }

    private ThalwegClient client(TokenProvider tokens) {
        clients.add(ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"), tokens));
        return clients.getLast();
    }

    private void makeBob(String role) throws Exception {
        service.call("PATCH", "/tenants/acme/members/" + bob, ADMINISTRATOR, "{'role':'" + role + "'}").is(200);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    private static void assertForbidden(CompletableFuture<?> result) {
        assertRefused(403, result);
    }

    private static void assertRefused(int status, CompletableFuture<?> result) {
        assertThatThrownBy(() -> result.get(60, SECONDS)).cause().isInstanceOfSatisfying(ServiceException.class, e -> {
            assertThat(e.failure().code()).as(e.getMessage()).isEqualTo(status);
            assertThat(e.failure().retryable()).isFalse();
        });
    }

    @Test
    void pendingEditsWaitForAPromotionButCallersDoNot() throws Exception {
        ThalwegClient client = client(bobsTokens);
        SharedDocument<SharedMap> board = client.open("board").get(60, SECONDS);
        SharedDocument<RichText> notes = client.openText("notes").get(60, SECONDS);
        List<SharedDocument<?>> both = List.of(board, notes);
        List<Boolean> changes = new CopyOnWriteArrayList<>();
        for (SharedDocument<?> document : both) {
            var unused = document.onReadOnlyChanged(changes::add);
            document.disconnect();
        }
        board.edit(map -> map.set("title", JsonValue.of("Bob's")));
        notes.edit(text -> text.insert(0, "Bob's"));
        List<CompletableFuture<?>> waiting = List.of(board.synced(), notes.synced(), board.ask((map, answer) -> {}));
        makeBob("viewer");
        both.forEach(SharedDocument::connect);
        waiting.forEach(ClientRightsTest::assertForbidden);
        both.forEach(document -> assertForbidden(document.synced()));
        assertThat(both).allMatch(SharedDocument::isReadOnly).allMatch(SharedDocument::isDirty);

        both.forEach(document -> document.presence("cursor", Codecs.STRING).set("here"));
        for (SharedDocument<?> document : List.of(adasBoard, adasNotes)) {
            var cursors = document.presence("cursor", Codecs.STRING);
            await(() -> cursors.others().stream().anyMatch(other -> other.value().equals("here")));
        }

        makeBob("member");
        await(() -> adasBoard.<Boolean>read(map -> map.has("title"))
                && adasNotes.read(RichText::text).equals("Bob's."));
        await(() -> changes.size() == 4);
        assertThat(changes).containsExactly(true, true, false, false);
    }

    @Test
    void aViewerKnowsItWhenDocumentsOpenAlsoFromAStore() throws Exception {
        makeBob("viewer");
        Path store = folder.resolve("store");
        try (ThalwegClient client = client(bobsTokens)) {
            // On the client's thread, before anything else happens.
            assertThat(client.open("board").thenApply(SharedDocument::isReadOnly).get(60, SECONDS)).isTrue();
            assertThat(client.openText("notes", store).thenApply(SharedDocument::isReadOnly).get(60, SECONDS)).isTrue();
        }
        makeBob("member");
        CompletableFuture<Void> online = new CompletableFuture<>();
        SharedDocument<RichText> notes = client((request, outcome) -> {
            if (online.isDone()) {
                bobsTokens.token(request, outcome);
            } else {
                outcome.failed(Failure.temporary(0, "offline"));
            }
        }).openText("notes", store).get(60, SECONDS);
        assertThatThrownBy(() -> notes.edit(text -> text.insert(0, "x"))).isInstanceOf(IllegalStateException.class);
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        var unused = notes.onReadOnlyChanged(changed::complete);
        online.complete(null);
        assertThat(changed.get(60, SECONDS)).isFalse();
    }

    @Test
    @Tag("processes")
    void aDeletedUserKeepsUnsentEdits() throws Exception {
        // His session has ended with him, which the provider cannot tell from an expired one.
        closesWithUnsentEdits(401, bobsTokens);
    }

    /* Only the service refuses here, and the client waits between its attempts. */
    @Test
    @Tag("processes")
    void aProviderThatRepeatsARevokedTokenDoesNotKeepDocumentsOpen() throws Exception {
        Map<String, String> known = new ConcurrentHashMap<>();
        closesWithUnsentEdits(403, (request, outcome) -> {
            if (known.containsKey(request.documentId())) {
                outcome.succeeded(known.get(request.documentId()));
            } else {
                bobsTokens.token(request, Outcome.then(outcome, token -> {
                    known.put(request.documentId(), token);
                    outcome.succeeded(token);
                }));
            }
        });
    }

    private void closesWithUnsentEdits(int status, TokenProvider tokens) throws Exception {
        ThalwegClient client = client(tokens);
        SharedDocument<SharedMap> board = client.open("board").get(60, SECONDS);
        SharedDocument<RichText> notes = client.openText("notes").get(60, SECONDS);
        SharedDocument<SharedMap> connected = client.open("board").get(60, SECONDS);
        board.disconnect();
        notes.disconnect();
        board.edit(map -> map.set("title", JsonValue.of("Bob's")));
        notes.edit(text -> text.insert(0, "Bob's"));
        List<CompletableFuture<?>> waiting = List.of(board.synced(), notes.synced(), board.closed(), notes.closed(),
                connected.closed());
        service.call("DELETE", "/users/" + bob, ADMINISTRATOR, "").is(200);
        board.connect();
        notes.connect();
        waiting.forEach(result -> assertRefused(status, result));
        List<UnsentEdit> unsent = new ArrayList<>();
        board.onUnsentEdit(unsent::add);
        assertThat(unsent).singleElement().asString().contains("title");
        assertThat(board.<Boolean>read(map -> map.has("title"))).isTrue();
        assertThat(notes.<String>read(RichText::text)).isEqualTo("Bob's.");
        assertThat(adasNotes.<String>read(RichText::text)).isEqualTo(".");
    }
}
