package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.code;
import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.set;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentPage;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.service.CommandResult;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A backend locks, lists and deletes documents. */
class ManagementTest {
    private static final String BLOB = "{\"content\":\"x\",\"encoding\":\"utf-8\"}";

    @TempDir
    Path folder;

    private static int send(EmbeddedService service, String method, String path, String token, String body)
            throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(URI.create(service.address() + path))
                    .header("Authorization", "Basic " + token).method(method, HttpRequest.BodyPublishers.ofString(body))
                    .build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    private static String token(String document, List<String> scopes) {
        return Setting.ISSUER.sign(document, Setting.user("ada"), scopes);
    }

    @ParameterizedTest
    @EnumSource
    void aLockKeepsPendingEditsAndSurvivesARestart(Setting setting) throws Exception {
        var builders = setting.builders(folder);
        int seen;
        int edited;
        try (EmbeddedService service = builders.get().start();
                ThalwegClient backend = setting.backend(service);
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            SharedDocument<SharedMap> plan = get(ada.open("plan"));
            set(plan, "first");
            seen = plan.sequenceNumber();
            set(plan, "second");
            edited = plan.sequenceNumber();
            assertThat(code(backend.lock("plan", seen))).isEqualTo(409);
            assertThat(code(backend.lock("plan", edited + 1000))).isEqualTo(409);
            assertThat(code(backend.lock("other"))).isEqualTo(404);
            assertThat(code(ada.lock("plan"))).isEqualTo(403);

            plan.disconnect();
            plan.edit(map -> map.set("offline", JsonValue.of(false)));
            var submitted = plan.submit(map -> map.set("offline", JsonValue.of(true)));
            int at = get(backend.lock("plan", edited));
            assertThat(get(backend.lock("plan"))).isEqualTo(at).isGreaterThanOrEqualTo(edited);
            plan.connect();
            until(plan::isReadOnly);
            assertThat(code(submitted)).isEqualTo(403);
            assertThat(send(service, "POST", "repos/acme/git/blobs", token("plan", Scopes.ALL), BLOB)).isEqualTo(403);
            assertThat(get(backend.<Integer>read("plan", SharedMap::size))).isEqualTo(2);

            get(backend.unlock("plan"));
            until(() -> !plan.isDirty());
            assertThat(get(backend.<Integer>read("plan", SharedMap::size))).isEqualTo(3);
            get(backend.lock("plan"));
            until(plan::isReadOnly);
        }
        if (setting != Setting.MEMORY_EMBEDDED) {
            try (EmbeddedService service = builders.get().start(); ThalwegClient backend = setting.backend(service)) {
                SharedDocument<SharedMap> plan = get(backend.open("plan"));
                until(plan::isReadOnly);
                assertThat(code(backend.lock("plan", edited))).isEqualTo(409);
                get(backend.unlock("plan"));
                until(() -> !plan.isReadOnly());
                set(plan, "last");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLockCanExemptParts(Setting setting) throws Exception {
        var builders = setting.builders(folder);
        try (EmbeddedService service = builders.get().start();
                ThalwegClient backend = setting.backend(service);
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL);
                ThalwegClient bob = remote(service.address(), "bob", List.of(Scopes.READ, "part:write:notes"));
                ThalwegClient cy = remote(service.address(), "cy", List.of(Scopes.READ, "part:write:root"))) {
            SharedDocument<SharedMap> plan = get(ada.open("plan"));
            List<String> reasons = new CopyOnWriteArrayList<>();
            plan.onRejectedEdit(rejected -> reasons.add(rejected.reason()));
            set(plan, "first");
            int seen = plan.sequenceNumber();
            plan.disconnect();
            plan.edit(map -> map.set("offline", JsonValue.of(true)));
            int at = get(backend.lockExcept("plan", seen, List.of("notes", "votes")));
            assertThat(get(backend.lockExcept("plan", List.of("votes", "notes")))).isEqualTo(at);
            plan.connect();
            until(() -> !reasons.isEmpty());
            assertThat(reasons).containsExactly("The part 'root' is locked");
            assertThat(List.of(plan.isLocked(), plan.isReadOnly(), plan.canEdit("root")))
                    .containsExactly(true, false, false);
            SharedDocument<SharedMap> limited = get(cy.open("plan"));
            until(limited::isReadOnly);

            // Only a user who may write can add the exempt part, and nobody another one.
            SharedDocument<SharedMap> his = get(bob.openExisting("plan", part("notes")));
            assertThat(his.canEdit("notes")).isFalse();
            assertThat(get(ada.openExisting("plan", part("other"))).canEdit("other")).isFalse();
            SharedDocument<SharedMap> hers = get(ada.openExisting("plan", part("notes")));
            set(hers, "hers");
            until(() -> his.canEdit("notes"));
            set(his, "his");
            get(his.uploadBlob(new byte[] {1, 2}));
            assertThat(get(backend.<SharedMap, Integer>read("plan", part("notes"), SharedMap::size))).isEqualTo(2);
            assertThat(get(backend.<Integer>read("plan", SharedMap::size))).isOne();
            if (setting == Setting.MEMORY_EMBEDDED) {
                assertThat(get(backend.lock("plan"))).isGreaterThan(at);
                until(his::isReadOnly);
                return;
            }
        }
        try (EmbeddedService service = builders.get().start(); ThalwegClient backend = setting.backend(service)) {
            SharedDocument<SharedMap> notes = get(backend.openExisting("plan", part("notes")));
            until(notes::isLocked);
            set(notes, "after a restart");
            assertThat(notes.canEdit("root")).isFalse();
        }
    }

    private static DocumentType<SharedMap> part(String key) {
        return DocumentType.of(parts -> {
            parts.object("root", SharedMap.TYPE);
            return parts.object(key, SharedMap.TYPE);
        });
    }

    @Test
    void aMistakenRequestLocksNothing() throws Exception {
        try (EmbeddedService service = Setting.MEMORY_EMBEDDED.builders(folder).get().start()) {
            ThalwegClient backend = service.client("backend");
            get(backend.open("plan")).close();
            String token = token("plan", Setting.MANAGER);
            for (String body : List.of("{\"sequence_number\":0}", "{\"sequenceNumber\":null}", "{\"except\":\"notes\"}",
                    "{\"except\":[1]}", "{\"except\":[\"\"]}", "{\"except\":[],\"parts\":[]}")) {
                assertThat(send(service, "PUT", "documents/acme/plan/lock", token, body)).as(body).isEqualTo(400);
            }
            assertThat(send(service, "PUT", "documents/acme/plan/lock?sequenceNumber=0", token, "")).isEqualTo(400);
            assertThat(code(backend.lockExcept("plan", Collections.nCopies(101, "notes")))).isEqualTo(400);
            set(get(backend.open("plan")), "still editable");
        }
    }

    @Test
    void noEditIsStoredAfterTheSequenceNumberOfALock() throws Exception {
        try (EmbeddedService service = Setting.SQLITE_REMOTE.builders(folder).get().start();
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            ThalwegClient backend = service.client("backend");
            SharedDocument<SharedMap> plan = get(ada.open("plan"));
            int made = 0;
            for (int round = 0; round < 3; round++) {
                until(() -> !plan.isReadOnly() && !plan.isDirty());
                CompletableFuture<Integer> lock = backend.lock("plan");
                for (int count = 0; count < 500 && !lock.isDone(); count++) {
                    String key = "key " + made;
                    made += plan.<Integer>read(map -> {
                        if (plan.isReadOnly()) {
                            return 0;
                        }
                        map.set(key, JsonValue.of(true));
                        return 1;
                    });
                }
                int at = get(lock);
                until(plan::isReadOnly);
                assertThat(get(backend.lock("plan", at))).isEqualTo(at);
                get(backend.unlock("plan"));
            }
            until(() -> !plan.isDirty());
            assertThat(get(backend.<Integer>read("plan", SharedMap::size))).isEqualTo(made);
        }
    }

    @Test
    @Tag("processes")
    void backupsAndExportsHaveTheLock() throws Exception {
        Path data = folder.resolve("data");
        try (EmbeddedService service = Setting.SQLITE_REMOTE.builders(data).get().start()) {
            ThalwegClient backend = service.client("backend");
            set(get(backend.open("plan")), "first");
            get(backend.lock("plan"));
            set(get(backend.open("noted")), "first");
            get(backend.lockExcept("noted", List.of("notes")));
        }
        Path restored = folder.resolve("restored");
        CommandResult.ends(0, "backup", data, folder.resolve("backup"));
        CommandResult.ends(0, "restore", folder.resolve("backup"), restored);
        CommandResult.ends(0, "export", data, "acme/plan", folder.resolve("plan.json"));
        CommandResult.ends(0, "import", restored, folder.resolve("plan.json"), "--as", "acme/copy");
        CommandResult.ends(0, "export", data, "acme/noted", folder.resolve("noted.json"));
        CommandResult.ends(0, "import", restored, folder.resolve("noted.json"), "--as", "acme/noted-copy");
        try (EmbeddedService service = Setting.SQLITE_REMOTE.builders(restored).get().start()) {
            ThalwegClient backend = service.client("backend");
            for (String id : List.of("noted", "noted-copy")) {
                SharedDocument<SharedMap> notes = get(backend.openExisting(id, part("notes")));
                set(notes, "first");
                assertThat(notes.canEdit("root")).isFalse();
            }
            for (String id : List.of("plan", "copy")) {
                SharedDocument<SharedMap> plan = get(backend.open(id));
                until(plan::isReadOnly);
                get(backend.unlock(id));
                until(() -> !plan.isReadOnly());
                set(plan, "second");
                assertThat(plan.<Integer>read(SharedMap::size)).isEqualTo(2);
            }
        }
        try (SqliteStore store = SqliteStore.open(data)) {
            assertThat(store.header(new DocumentKey("acme", "plan")).checkpoint()).contains("lockedAt");
        }
    }

    @ParameterizedTest
    @EnumSource
    void listsAndDeletesDocumentsOfBothKinds(Setting setting) throws Exception {
        try (EmbeddedService service = setting.builders(folder).get().start();
                ThalwegClient backend = setting.backend(service);
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            String earlier = token("b+&", Scopes.ALL);
            SharedDocument<SharedMap> open = get(ada.open("b+&"));
            set(open, "first");
            for (String name : List.of("b+&", "c")) {
                var text = get(backend.openText(name));
                text.edit(words -> words.insert(0, "x"));
                get(text.synced());
                text.close();
            }
            SharedDocument<SharedMap> files = get(backend.open("a"));
            Handle handle = get(files.uploadBlob(new byte[] {1, 2}));
            assertThat(get(files.readBlob(handle))).containsExactly(1, 2);

            DocumentPage first = get(backend.documents(null, 2));
            assertThat(first.documents()).extracting(entry -> entry.id() + " " + entry.service() + entry.localFirst())
                    .containsExactly("a truefalse", "b+& truetrue");
            DocumentPage second = get(backend.documents(first.next(), 2));
            assertThat(second.documents()).extracting(DocumentPage.Entry::id).containsExactly("c");
            assertThat(second.next()).isNull();
            assertThat(code(backend.documents(null, 1001))).isEqualTo(400);

            assertThat(code(ada.delete("b+&"))).isEqualTo(403);
            assertThat(code(service.client(DocumentAccess.writer("acme", "bob")).delete("a"))).isEqualTo(403);
            assertThat(send(service, "GET", "documents/acme", token("a", Setting.MANAGER), "")).isEqualTo(403);
            assertThat(send(service, "DELETE", "documents/acme/c", token("a", Setting.MANAGER), "")).isEqualTo(403);
            get(backend.delete("b+&"));
            assertThat(code(open.closed())).isIn(403, 404);
            assertThat(send(service, "POST", "documents/acme", earlier,
                    "{\"id\":\"b+&\",\"summary\":{\"type\":\"tree\",\"entries\":[]}}")).isEqualTo(403);
            assertThat(get(backend.documents()).documents()).extracting(DocumentPage.Entry::id)
                    .containsExactly("a", "c");
            assertThat(code(backend.delete("b+&"))).isEqualTo(404);
            assertThat(get(backend.open("b+&")).<Integer>read(SharedMap::size)).isZero();
        }
    }
}
