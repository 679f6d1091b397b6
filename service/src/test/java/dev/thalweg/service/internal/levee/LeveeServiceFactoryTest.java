package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.LeveeServiceFactory;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.async.Futures;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Thalweg's client with a stand-in for Levee. */
class LeveeServiceFactoryTest {
    private static final String ID = "ferry";
    private static final DocumentType<Logbook> TYPE = DocumentType
            .of(parts -> new Logbook(parts.object("cargo", SharedMap.TYPE), parts.object("text", SharedString.TYPE)));

    private final List<ThalwegClient> clients = new ArrayList<>();
    private StandIn levee;

    private record Logbook(SharedMap cargo, SharedString text) {}

    @BeforeEach
    void start() throws Exception {
        levee = new StandIn();
    }

    @AfterEach
    void stop() {
        clients.forEach(ThalwegClient::close);
        levee.close();
    }

    private ThalwegClient client(String user, String... scopes) {
        clients.add(ThalwegClient.at(platform -> new LeveeServiceFactory(platform,
                ServiceEndpoint.at(levee.address(), "fluid"),
                new InsecureTokenProvider(LeveeService.KEY, JsonObject.of("id", JsonValue.of(user)),
                        scopes.length == 0 ? LeveeService.SCOPES : List.of(scopes), InstantSource.system()))));
        return clients.getLast();
    }

    private SharedDocument<Logbook> open(String user, String... scopes) throws Exception {
        SharedDocument<Logbook> document = Futures
                .get(client(user, scopes).open(ID, TYPE, book -> book.text().insertText(0, "Fähre über den Fluss")));
        await().until(() -> document.connectionState() == ConnectionState.CONNECTED);
        return document;
    }

    private static String text(SharedDocument<Logbook> document) {
        return document.read(book -> book.text().getText());
    }

    private static void awaitText(SharedDocument<Logbook> document, String expected) {
        await().untilAsserted(() -> assertThat(text(document)).isEqualTo(expected));
    }

    @Test
    void threeClientsEditConcurrentlyReconnectAndJoinLate() throws Exception {
        List<SharedDocument<Logbook>> writers = List.of(open("Ada"), open("Bob"), open("Eve"));
        String first = text(writers.getLast());
        Random random = new Random(7);
        // More than Levee sends with a connection, or in one page.
        int edits = 2400;
        for (int i = 0; i < edits; i++) {
            String key = "crate " + i;
            double place = random.nextDouble();
            writers.get(i % 3).edit(book -> {
                book.cargo().set(key, JsonValue.of(true));
                book.text().insertText((int) (place * book.text().getLength()), key.substring(key.length() - 1));
            });
            if (i == 500) {
                writers.getLast().disconnect();
            } else if (i == 600) {
                writers.getLast().connect();
            }
        }
        for (SharedDocument<Logbook> writer : writers) {
            Futures.get(writer.synced());
        }
        SharedDocument<Logbook> late = open("Joe");
        assertThat(text(late)).hasSize(first.length() + edits);
        for (SharedDocument<Logbook> writer : writers) {
            awaitText(writer, text(late));
            assertThat(writer.<Integer>read(book -> book.cargo().size())).isEqualTo(edits);
        }
        levee.with(ID, document -> {
            assertThat(document.log).hasSizeGreaterThan(2000);
            assertThat(document.connections).as("no summarizer, and no change of the elected one").isEqualTo(5);
        });
        assertThat(levee.requests).filteredOn(each -> !each.startsWith("GET")).containsExactly("POST /documents/fluid");
    }

    @Test
    void editsThatAreOnTheirWayDuringAJoinAreMerged() throws Exception {
        SharedDocument<Logbook> hers = open("Ada");
        SharedDocument<Logbook> his = open("Bob");
        levee.with(ID, StandInDocument::delay);
        his.edit(book -> book.text().insertText(15, "breiten "));
        await().untilAsserted(() -> levee.with(ID, document -> assertThat(document.delayed).isNotEmpty()));
        // A string frees removed text only after several edits.
        for (int i = 0; i < 6; i++) {
            hers.edit(book -> book.text().removeText(0, 1));
        }
        Futures.get(hers.synced());
        SharedDocument<Logbook> third = open("Eve");
        third.edit(book -> book.text().insertText(0, "Quer "));
        Futures.get(third.synced());
        levee.with(ID, StandInDocument::deliver);
        for (SharedDocument<Logbook> document : List.of(hers, his, third, open("Joe"))) {
            awaitText(document, "Quer über den breiten Fluss");
        }
    }

    @Test
    void aReaderSeesEditsTheirAuthorsAndPresence() throws Exception {
        SharedDocument<Logbook> hers = open("Ada");
        SharedDocument<Logbook> his = open("Bob", "doc:read");
        assertThat(his.isReadOnly()).isTrue();
        CompletableFuture<JsonObject> author = new CompletableFuture<>();
        his.onRemoteEdit(author::complete);
        hers.edit(book -> book.text().removeText(0, 6));
        assertThat(Futures.get(author).string("id")).isEqualTo("Ada");

        PresenceValue<String> deck = his.presence("deck", Codecs.STRING);
        hers.presence("deck", Codecs.STRING).set("upper");
        await().untilAsserted(
                () -> assertThat(deck.others()).extracting(PresenceValue.Other::value).containsExactly("upper"));
    }

    @Test
    void largeEditsAndAttachmentsReachOthersWithEitherStorageOfLevee() throws Exception {
        levee.listsFolders = false;
        SharedDocument<Logbook> hers = Futures.get(client("Ada").create(TYPE, book -> {}));
        byte[] bytes = {0, -1, -128, 7};
        Handle photo = Futures.get(hers.uploadBlob(bytes));
        String large = "tide ".repeat(250_000);
        hers.edit(book -> book.cargo().set("photo", photo.toJson()));
        hers.edit(book -> book.text().insertText(0, large));
        Futures.get(hers.synced());

        SharedDocument<Logbook> his = Futures.get(client("Bob").openExisting(hers.id(), TYPE));
        assertThat(text(his).equals(large)).isTrue();
        assertThat(Futures.get(his.readBlob(photo))).isEqualTo(bytes);
        assertFails(client("Eve").duplicate(hers.id(), "copy", TYPE, book -> {}), 501, "does not support attachments");
    }

    @Test
    void whatLeveeLacksOrRefusesFails() throws Exception {
        SharedDocument<Logbook> hers = open("Ada", "doc:read", "doc:write");
        ThalwegClient client = client("Bob");
        assertFails(client.history(ID), 501, "Levee does not support the history");
        assertFails(client.saveVersion(ID, "noon"), 501, "Levee does not support");
        assertFails(client.restore(ID, 1), 501, "Levee does not support");
        assertFails(client.openAt(ID, 1, TYPE), 501, "Levee does not support");
        assertFails(client.versions(ID), 501, "Levee does not support earlier versions");
        assertFails(client.openExisting("barge", TYPE), 404, "barge");
        assertFails(hers.uploadBlob(new byte[1]), 403, "summary:write");
        assertFails(client.lock(ID), 501, "cannot manage");
        assertFails(client.duplicate(ID, ID, TYPE, book -> {}), 409, "the document exists");
    }

    private static void assertFails(CompletableFuture<?> request, int code, String reason) {
        assertThatThrownBy(request.orTimeout(1, TimeUnit.MINUTES)::join).cause().hasMessageContaining(reason)
                .isInstanceOfSatisfying(ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(code));
    }
}
