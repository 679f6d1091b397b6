package dev.thalweg.jvm;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.DeferredEdit;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InMemoryServiceTest {
    private static final DocumentType<SharedCounter> VOTES = DocumentType
            .of(parts -> parts.object("votes", SharedCounter.TYPE));
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient ada = service.client("Ada");
    private final ThalwegClient bob = service.client("Bob");

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void settledIncludesTheEditsOfListeners() throws Exception {
        var hers = get(ada.open("poll", VOTES));
        var his = get(bob.open("poll", VOTES));
        his.subscribe(counter -> {
            if (counter.value() == 1) {
                his.edit(same -> same.increment(10));
            }
        });
        hers.edit(counter -> counter.increment(1));
        CompletableFuture<Void> first = service.settled();
        get(service.settled());
        get(first);
        assertThat(List.of(votes(hers), votes(his))).containsExactly(11, 11);
    }

    @Test
    void aHistoryIsNeitherLimitedNorErased() throws Exception {
        get(ada.open("poll", VOTES));
        ThalwegClient guest = service.client(JsonObject.builder().put("id", "guest").build(),
                List.of(Scopes.READ, Scopes.historySince(9)));
        for (CompletableFuture<?> request : List.of(guest.open("poll", VOTES), guest.history("poll"),
                guest.openAt("poll", 0, VOTES), guest.namedVersions("poll"))) {
            assertThatThrownBy(() -> get(request)).hasMessageContainingAll("cannot limit a history", "history:since:9");
        }
        assertThatThrownBy(() -> get(ada.eraseHistory("poll"))).hasMessageContaining("cannot erase a history");
        assertThatThrownBy(() -> get(ada.replaceUser("Bob", new Author("gone", "Gone"))))
                .hasMessageContaining("cannot manage documents");
    }

    @Test
    void aPauseMakesEditsConcurrent() throws Exception {
        var hers = get(ada.open("poll", VOTES));
        var his = get(bob.open("poll", VOTES));
        var herText = get(ada.openText("minutes"));
        var hisText = get(bob.openText("minutes"));
        herText.edit(text -> text.insert(0, "-"));
        get(service.settled());
        service.pause(bob);
        hers.edit(counter -> counter.increment(1));
        his.edit(counter -> counter.increment(2));
        herText.edit(text -> text.insert(0, "a"));
        hisText.edit(text -> text.insert(1, "b"));
        get(service.settled());
        assertThat(List.of(votes(hers), votes(his))).containsExactly(1, 2);
        assertThat(List.of(text(herText), text(hisText))).containsExactly("a-", "-b");
        service.resume(bob);
        get(CompletableFuture.allOf(his.synced(), hisText.synced()));
        get(service.settled());
        assertThat(List.of(votes(hers), votes(his))).containsExactly(3, 3);
        assertThat(List.of(text(herText), text(hisText))).containsExactly("a-b", "a-b");
    }

    @Test
    void documentsOutliveTheirClients() throws Exception {
        get(ada.open("poll", VOTES)).edit(counter -> counter.increment(4));
        // So large that it is sent in requests instead of on the socket.
        String large = "0123456789".repeat(150_000);
        var text = get(ada.openText("minutes"));
        text.edit(now -> now.insert(0, large));
        get(text.synced());
        ada.close();
        assertThatIllegalStateException().isThrownBy(() -> ada.open("poll", VOTES));
        assertThat(votes(get(bob.openExisting("poll", VOTES)))).isEqualTo(4);
        assertThat(text(get(bob.openText("minutes"))).equals(large)).isTrue();
    }

    @Test
    void othersSeeTheUser() throws Exception {
        for (List<? extends SharedDocument<?>> pair : List.of(
                List.of(get(ada.open("poll", VOTES)), get(bob.open("poll", VOTES))),
                List.of(get(ada.openText("minutes")), get(bob.openText("minutes"))))) {
            pair.get(0).presence("mood", Codecs.STRING).set("calm");
            PresenceValue<String> seen = pair.get(1).presence("mood", Codecs.STRING);
            await().atMost(LIMIT).untilAsserted(
                    () -> assertThat(seen.others()).extracting(PresenceValue.Other::name).containsExactly("Ada"));
        }
    }

    @Test
    void everyKindOfDocumentKnowsWhetherItCanUndoAndRedo() throws Exception {
        undoAndRedo(get(ada.open("poll", VOTES)), counter -> counter.increment(1));
        undoAndRedo(get(ada.openText("minutes")), text -> text.insert(0, "a"));
        undoAndRedo(get(ada.openList("names", Codecs.STRING)), names -> names.insert(0, "Ada"));
    }

    private static <T> void undoAndRedo(SharedDocument<T> document, Consumer<T> edit) {
        Supplier<List<Boolean>> possible = () -> List.of(document.canUndo(), document.canRedo());
        assertThat(possible.get()).containsExactly(false, false);
        document.edit(edit);
        assertThat(possible.get()).containsExactly(true, false);
        document.undo();
        assertThat(possible.get()).containsExactly(false, true);
        document.edit(edit);
        assertThat(possible.get()).containsExactly(true, false);
    }

    @Test
    void aReaderNeitherEditsNorCreates() throws Exception {
        get(ada.open("poll", VOTES));
        ThalwegClient reader = service.client(JsonObject.builder().put("id", "cy").build(), List.of(Scopes.READ));
        var poll = get(reader.open("poll", VOTES));
        var text = get(reader.openText("minutes"));
        assertThatIllegalStateException().isThrownBy(() -> poll.edit(counter -> counter.increment(1)));
        assertThatIllegalStateException().isThrownBy(() -> text.edit(now -> now.insert(0, "a")));
        assertThatThrownBy(() -> get(reader.open("missing", VOTES))).hasCauseInstanceOf(ServiceException.class);
    }

    @Test
    void aClientThatIsLimitedToAPartChangesOnlyThatPart() throws Exception {
        record Form(SharedCounter votes, SharedCounter notes) {}
        var type = DocumentType.of(parts -> new Form(parts.object("votes", SharedCounter.TYPE),
                parts.object("notes", SharedCounter.TYPE)));
        var hers = get(ada.open("form", type));
        hers.edit(form -> form.votes().increment(5));
        get(hers.synced());
        ThalwegClient limited = service.client(JsonObject.builder().put("id", "cy").build(),
                List.of(Scopes.READ, "part:write:notes"));
        var his = get(limited.open("form", type));
        var rejected = new CompletableFuture<String>();
        his.onRejectedEdit(edit -> rejected.complete(edit.reason()));
        his.edit(form -> form.notes().increment(2));
        get(his.synced());
        his.edit(form -> form.votes().increment(1));
        assertThat(get(rejected)).isEqualTo("You may not edit the part 'votes'");
        assertThatThrownBy(() -> get(limited.restore("form", 0))).hasMessageContaining("votes");
        assertThatThrownBy(() -> get(limited.create(type, form -> {}))).hasMessageContaining(Scopes.WRITE);
        assertThatThrownBy(() -> get(limited.saveVersion("form", "Mine"))).hasMessageContaining(Scopes.WRITE);
        get(service.settled());
        assertThat(hers.<List<Integer>>read(form -> List.of((int) form.votes().value(), (int) form.notes().value())))
                .containsExactly(5, 2);
    }

    @Test
    void anotherThreadDiscardsAnEditThatARuleCannotCheck() throws Exception {
        var poll = get(ada.open("poll", VOTES));
        service.rule(EditRule.of(VOTES, id -> true, edit -> {
            throw new IllegalStateException("the voters are unknown");
        }));
        var deferred = new CompletableFuture<DeferredEdit>();
        poll.onDeferredEdit(deferred::complete);
        poll.edit(counter -> counter.increment(1));
        CompletableFuture<Void> synced = poll.synced();
        get(deferred).discard();
        assertThatThrownBy(() -> get(synced)).hasMessageEndingWith("The edit could not be checked");
        assertThat(votes(poll)).isZero();
    }

    @Test
    void theNameOfAVersionMustNotBeBlank() throws Exception {
        get(ada.open("poll", VOTES));
        assertThatThrownBy(() -> get(ada.saveVersion("poll", " \t"))).hasMessageContaining("must not be blank");
    }

    @Test
    void versionsCanBeOpenedAndCopied() throws Exception {
        var poll = get(ada.open("poll", VOTES, counter -> counter.increment(5)));
        poll.edit(counter -> counter.increment(1));
        String first = get(ada.versions("poll")).getLast().id();
        assertThat(votes(get(ada.openVersion("poll", first, VOTES)))).isEqualTo(5);
        assertThat(votes(get(bob.openExisting(get(ada.copy("poll", first)), VOTES)))).isEqualTo(5);
        assertThatThrownBy(() -> get(ada.openVersion("poll", "0".repeat(40), VOTES)))
                .hasCauseInstanceOf(ServiceException.class);
    }

    @Test
    void aStoreKeepsEditsForALaterClient(@TempDir Path folder) throws Exception {
        var poll = get(ada.open("poll", VOTES, folder));
        var text = get(ada.openText("minutes", folder));
        poll.disconnect();
        text.disconnect();
        poll.edit(counter -> counter.increment(1));
        text.edit(now -> now.insert(0, "offline"));
        ada.close();
        try (ThalwegClient again = service.client("Ada")) {
            get(get(again.open("poll", VOTES, folder)).synced());
            get(get(again.openText("minutes", folder)).synced());
        }
        assertThat(votes(get(bob.open("poll", VOTES)))).isEqualTo(1);
        assertThat(text(get(bob.openText("minutes")))).isEqualTo("offline");
    }

    @Test
    void servicesAreSeparate() throws Exception {
        get(ada.open("poll", VOTES));
        try (InMemoryService other = ThalwegClient.inMemory()) {
            assertThatThrownBy(() -> get(other.client("Ada").openExisting("poll", VOTES)))
                    .hasCauseInstanceOf(ServiceException.class);
            assertThatIllegalArgumentException().isThrownBy(() -> other.pause(ada));
        }
    }

    @Test
    void closingEndsPausedClients() throws Exception {
        var poll = get(ada.open("poll", VOTES));
        service.pause(ada);
        poll.edit(counter -> counter.increment(1));
        service.close();
        assertThat(poll.connectionState()).isEqualTo(ConnectionState.CLOSED);
        assertThatIllegalStateException().isThrownBy(() -> service.client("Cy")).withMessageContaining("closed");
    }

    private static int votes(SharedDocument<SharedCounter> poll) {
        return poll.read(counter -> (int) counter.value());
    }

    private static String text(SharedDocument<RichText> document) {
        return document.read(RichText::text);
    }
}
