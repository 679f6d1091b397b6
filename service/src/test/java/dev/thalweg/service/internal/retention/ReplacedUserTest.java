package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.Dossier.edit;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.text.internal.SuggestionKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replacement of a user while documents are open, stored on devices or damaged. */
class ReplacedUserTest {
    private static final String CEM = "cem-4417";
    private static final Author FORMER = new Author("former", "Former user");

    private static void suggestDeletion(SharedDocument<Dossier> document, String author) {
        edit(document, dossier -> dossier.text().annotateRange(0, 4, JsonObject.of("$deletion:" + author,
                JsonObject.builder().put("id", "s" + author.length()).put("author", author).build())));
    }

    private static String segments(Dossier dossier) {
        return dossier.text().snapshot().toJson();
    }

    private static String stored(VersionedPlan plan) {
        return get(plan.backend.read("plan", Dossier.TYPE, ReplacedUserTest::segments));
    }

    @Test
    void anOpenDocumentGetsTheNewNameInComments() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            edit(ada, dossier -> dossier.addOldComment("thread/first", CEM, ": "));
            get(plan.backend.replaceUser(CEM, FORMER));
            until(() -> ada.read(dossier -> dossier.threads().snapshot().toJson().contains(FORMER.name())));
        }
    }

    @Test
    void aDeviceSendsItsEditsAndThenLoadsTheDocumentAgain(@TempDir Path store) throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            suggestDeletion(ada, CEM);
            try (ThalwegClient device = plan.service.client("ben")) {
                SharedDocument<Dossier> ben = get(device.open("plan", Dossier.TYPE, store));
                get(ben.synced());
                ben.disconnect();
                ben.edit(dossier -> dossier.text().insertText(11, "ask Ben"));
            }
            get(plan.backend.replaceUser(CEM, FORMER));

            SharedDocument<Dossier> ben = get(plan.service.client("ben").open("plan", Dossier.TYPE, store));
            for (SharedDocument<Dossier> open : List.of(ada, ben)) {
                until(() -> open.read(ReplacedUserTest::segments).equals(stored(plan)) && !ben.isDirty());
            }
            assertThat(stored(plan)).contains("ask Ben", "$deletion:former").doesNotContain(CEM);
        }
    }

    @Test
    void aDecisionThatNamesTheFormerIdIsRejected() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            SharedDocument<Dossier> ada = Dossier.open(plan.ada);
            List<String> rejected = new CopyOnWriteArrayList<>();
            ada.onRejectedEdit(edit -> rejected.add(edit.reason()));
            suggestDeletion(ada, CEM);
            ada.disconnect();
            ada.edit(dossier -> {
                dossier.text().annotateRange(0, 4, JsonObject.of("$decided", SuggestionKeys.decided("s8", 4)));
                dossier.text().annotateRange(0, 4,
                        JsonObject.of("$decided", JsonNull.NULL, "$deletion:" + CEM, JsonNull.NULL));
            });
            get(plan.backend.replaceUser(CEM, FORMER));
            ada.connect();

            until(() -> ada.read(ReplacedUserTest::segments).contains("$deletion:former"));
            assertThat(rejected).hasSize(1);
            assertThat(plan.store.messages(PLAN, 0, 1000, 1000)).extracting(LoggedMessage::json)
                    .noneMatch(json -> json.contains(CEM));
        }
    }

    @Test
    void usersWhoGetTheSameIdKeepTheirDeletions() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            List<String> users = List.of(CEM, "dan-17", "fay-1");
            try (SharedDocument<Dossier> ada = Dossier.open(plan.ada)) {
                users.forEach(user -> suggestDeletion(ada, user));
            }
            users.forEach(user -> get(plan.backend.replaceUser(user, FORMER)));
            get(plan.backend.replaceUser("former", new Author("former", "Somebody")));

            JsonObject attributes = get(plan.backend.<Dossier, JsonObject>read("plan", Dossier.TYPE,
                    dossier -> dossier.text().getSegments(0, 1).getFirst().properties()));
            assertThat(List.of("former", "former#2", "former#3"))
                    .map(id -> SuggestionKeys.tag(attributes, "$deletion:" + id).get("id"))
                    .containsExactly(JsonValue.of("s8"), JsonValue.of("s6"), JsonValue.of("s5"));
        }
    }

    @Test
    void aDamagedDocumentDoesNotStopTheOthers() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            for (String id : List.of("first", "lost", "third")) {
                get(plan.ada.open(id)).close();
            }
            DocumentKey lost = new DocumentKey("acme", "lost");
            GitBlob other = GitBlob.of("no summary");
            plan.store.write(List.of(new StoreWrite.Put(lost, List.of(other)),
                    new StoreWrite.SetRef(lost, "lost", other.id())));

            assertFails(plan.backend.replaceUser("ada", FORMER), 422, "except [lost]");

            for (String id : List.of("first", "third")) {
                assertThat(get(plan.backend.history(id)).periods().getLast().users()).containsExactly(FORMER);
            }
        }
    }
}
