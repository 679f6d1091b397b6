package dev.thalweg.spring.released;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.Notifier;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.released.Nursery.Bell;
import dev.thalweg.spring.released.Nursery.Garden;
import dev.thalweg.spring.released.Nursery.Slip;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import org.springframework.web.client.RestClient;

/** The {@link Nursery} continues with what release 399b4e500 has stored. Each test has its own rows. */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedNurseryTest {
    private static final String RELEASE = "399b4e500";

    private ReleasedApplication application;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        application = ReleasedApplication.start(RELEASE, folder,
                (documents, database) -> Nursery.start(documents, database, Bell.class));
        // A minute after the start, the inbox deletes old rows.
        application.sql().update("update thalweg_inbox set received = ?", System.currentTimeMillis());
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private <T> T bean(Class<T> type) {
        return application.context().getBean(type);
    }

    private List<String> inbox(String user) throws ProtocolException {
        String body = RestClient.create().get()
                .uri("http://127.0.0.1:{port}/thalweg/inbox?entries=true",
                        application.context().getEnvironment().getProperty("local.server.port"))
                .headers(headers -> headers.setBasicAuth(user, Nursery.PASSWORD)).retrieve().body(String.class);
        List<String> lines = new ArrayList<>();
        for (JsonValue value : ((JsonObject) JsonValue.parse(body)).array("entries").values()) {
            JsonObject entry = (JsonObject) value;
            lines.add(String.join("|", entry.string("reason"), entry.string("title"), entry.string("excerpt")));
        }
        return lines;
    }

    @Test
    void theInboxHasItsNoticesAndSkipsACopiedMention() {
        // The release has sent both, and withdrawn the second.
        bean(Notifier.class).send("bob", "garden", "roses", "prune");
        bean(Notifier.class).send("bob", "garden", "tulips", "sow");

        // The climbers are a copy of the roses. Ada has then mentioned Bob at the tulips, so that event comes last.
        soon().untilAsserted(() -> assertThat(inbox("bob")).containsExactlyInAnyOrder("notice|Roses|Please prune",
                "notice|garden|Please lock up", "mention|Roses|", "decision|Tulips|", "mention|Tulips|"));
        assertThat(application.sql().queryForList("select reason from thalweg_inbox", String.class)).hasSize(6)
                .containsOnlyOnce("withdrawn");
        assertThat(result(application.client().<Garden, String>read("garden", Garden.TYPE,
                garden -> garden.care(1).getSegments(0, garden.care(1).getLength()).toString())))
                .contains("Water daily", "copy:bob");
    }

    /* The tables have Ada's "00", which the service has lost. Her store has not got its acknowledgement. */
    @Test
    void aWrittenBatchIsNotWrittenAgainAfterARefresh(@TempDir Path store) throws Exception {
        String notes = "Monday: Bring 100 roses";
        String id = bean(RowLink.class).prepare(1L).orElseThrow();
        FileSystemUtils.copyRecursively(ReleasedApplication.dataOf(RELEASE).resolve("device"), store);

        try (ThalwegClient ada = bean(TestClients.class).of("ada");
                var slip = result(ada.openExisting(id, Slip.TYPE, store))) {
            assertThat(slip.isDirty()).isTrue();
            result(slip.synced());
            assertThat(notesOf(1)).isEqualTo(notes);
            soon().untilAsserted(() -> assertThat(slip.<String>read(now -> now.notes().getText())).isEqualTo(notes));

            save(slip, now -> now.notes().insertText(notes.length(), " today"));
        }
        assertThat(notesOf(1)).isEqualTo(notes + " today");
    }

    private String notesOf(int key) {
        return application.sql().queryForObject("select notes from delivery where id = ?", String.class, key);
    }

    @Test
    void theDocumentsOfALostRowStayApartAndAreDeletedWithTheirId() throws StoreException {
        assertThat(result(application.client().<Slip, String>read("delivery-2", Slip.TYPE,
                slip -> slip.form().root().value().customer() + slip.comments().threads()))).isEqualTo("Lock Farm[]");
        assertThat(lostHistories()).satisfiesExactly(
                shared -> assertThat(shared).contains(" 4417", "They have a dog"),
                internal -> assertThat(internal).contains("They pay late"));

        bean(RowLink.class).deleteDocument(2L);

        assertThat(lostHistories()).isEmpty();
    }

    /* No client can open these documents. */
    private List<String> lostHistories() throws StoreException {
        ManagedStore store = ServerAccess.replicas(bean(EmbeddedService.class).server()).store().managed();
        List<String> histories = new ArrayList<>();
        for (DocumentKey document : store.documents(null, 100)) {
            if (document.documentId().startsWith("thalweg#lost:delivery-2#")) {
                histories.add(store.messages(document, 0, Integer.MAX_VALUE, 100).stream().map(LoggedMessage::json)
                        .collect(Collectors.joining()));
            }
        }
        return histories;
    }
}
