package dev.thalweg.embedded;

import static dev.thalweg.embedded.Services.KEY;
import static dev.thalweg.embedded.Services.builder;
import static dev.thalweg.embedded.Services.get;
import static dev.thalweg.embedded.Services.remote;
import static dev.thalweg.embedded.Services.set;
import static dev.thalweg.embedded.Services.text;
import static dev.thalweg.embedded.Services.type;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

class EmbeddedServiceTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    @Test
    void keepsBothKindsOfDocumentsAndUnsentEditsOfItsClients() throws Exception {
        EmbeddedService first = builder().folder(folder).start();
        try (first) {
            ThalwegClient backend = first.client("backend");
            get(backend.open("plan")).edit(map -> map.set("ropes", JsonValue.of(12)));
            get(backend.openText("plan")).edit(text -> text.insert(0, "tide"));
            assertThat(first.health()).isEqualTo(new EmbeddedService.Health(true, "ok"));
            assertThatThrownBy(() -> builder().folder(folder).start()).isInstanceOf(ServerException.class)
                    .hasMessageContaining(folder.toString());
        }
        first.close();
        assertThat(first.health().up()).isFalse();
        assertThatThrownBy(() -> first.client("late")).hasMessage("the service is closed");
        assertThatThrownBy(() -> first.onEdit(edits -> {})).hasMessage("the service is closed");
        try (EmbeddedService second = builder().tenant("acme", KEY + "2").previousKey(KEY).folder(folder).start();
                ThalwegClient ada = remote(second, "ada")) {
            assertThat(get(ada.openExisting("plan", DocumentType.of(parts -> parts.object("root", SharedMap.TYPE))))
                    .<JsonValue>read(map -> map.get("ropes"))).isEqualTo(JsonValue.of(12));
            assertThat(text(get(ada.openText("plan")))).isEqualTo("tide");
        }
    }

    /* Disconnecting the remote client closes the documents, so the application's client must reconnect to send. */
    @Test
    void keepsTheLastEditsOfDocumentsThatRemoteClientsHaveOpen() throws Exception {
        EmbeddedService first = builder().folder(folder).start();
        try (ThalwegClient ada = remote(first, "ada"); first) {
            ThalwegClient backend = first.client("backend");
            SharedDocument<SharedMap> plan = get(backend.open("plan"));
            SharedDocument<RichText> notes = get(backend.openText("notes"));
            set(plan, "pumps");
            SharedDocument<SharedMap> hers = get(ada.open("plan"));
            SharedDocument<RichText> herNotes = get(ada.openText("notes"));
            set(hers, "sails");
            first.onEdit(edits -> {
                if (edits.users().contains("ada")) {
                    await().atMost(MINUTE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1))
                            .until(() -> hers.connectionState() != ConnectionState.CONNECTED
                                    && herNotes.connectionState() != ConnectionState.CONNECTED);
                    plan.edit(map -> map.set("ropes", JsonValue.of(12)));
                    notes.edit(text -> text.insert(0, "low "));
                }
            });
            type(herNotes, "tide");
            await().atMost(MINUTE).until(() -> text(notes).equals("tide"));
        }
        try (EmbeddedService second = builder().folder(folder).start()) {
            ThalwegClient backend = second.client("backend");
            assertThat(get(backend.open("plan")).<Boolean>read(map -> map.has("ropes"))).isTrue();
            assertThat(text(get(backend.openText("notes")))).isEqualTo("low tide");
        }
    }

    @Test
    @Tag("slow")
    void failsIfADocumentClosesBeforeItsEditsAreStored() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        ServerMonitor slowDisk = new ServerMonitor() {
            @Override
            public void editingLocalFirst(DocumentKey document, int events) {
                get(released);
            }
        };
        try (EmbeddedService service = builder().inMemory().closeTime(Duration.ofMillis(20))
                .settings(all -> all.withMonitor(slowDisk)).start()) {
            SharedDocument<RichText> notes = get(service.client("backend").openText("notes"));
            notes.edit(text -> text.insert(0, "tide"));
            try {
                assertThatThrownBy(notes::close).isInstanceOf(ServiceException.class)
                        .hasMessageContaining("document notes was closed with edits");
            } finally {
                released.complete(null);
            }
        }
    }

    @Test
    void closingDoesNotWaitForAPartThatTheServiceDefers() throws Exception {
        DocumentType<SharedMap> first = DocumentType.of(parts -> parts.object("fields", SharedMap.TYPE))
                .release(1);
        DocumentType<SharedMap> next = DocumentType.of(parts -> {
            parts.object("notes", SharedMap.TYPE);
            return parts.object("fields", SharedMap.TYPE);
        }).release(2);
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(SharedDocument.class.getName());
        log.setFilter(record -> !warnings.add(record.getMessage()));
        EditRule<SharedMap> rule = EditRule.of(first, id -> true, edit -> {
            if (edit.changes().stream().anyMatch(change -> !change.part().equals("fields"))) {
                edit.reject("Unknown part");
            }
        });
        try (EmbeddedService service = builder().inMemory().rule(rule).start()) {
            get(service.client("Grace").open("request", first)).close();
            try (SharedDocument<SharedMap> request = get(service.client("Ada").openExisting("request", next))) {
                assertThat(request.isDirty()).isTrue();
            }
        } finally {
            log.setFilter(null);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void logsWhyARuleHasFailedForANewDocument() throws Exception {
        DocumentType<SharedMap> fields = DocumentType.of(parts -> parts.object("fields", SharedMap.TYPE));
        EditRule<SharedMap> rule = EditRule.of(fields, id -> true, edit -> {
            throw new IllegalStateException("no price list");
        });
        List<Throwable> logged = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(ServerMonitor.class.getName());
        log.setFilter(record -> !logged.add(record.getThrown()));
        try (EmbeddedService service = builder().inMemory().rule(rule).start()) {
            assertThatThrownBy(() -> get(service.client("Ada").open("offer", fields)))
                    .hasMessageContaining("could not be checked");
        } finally {
            log.setFilter(null);
        }
        assertThat(logged).singleElement().satisfies(each -> assertThat(each).hasStackTraceContaining("no price list"));
    }

    @Test
    void leavesNothingOpenIfThePortIsTaken() throws Exception {
        try (EmbeddedService other = builder().inMemory().start()) {
            assertThatThrownBy(() -> builder().folder(folder).port(other.port()).start())
                    .isInstanceOf(ServerException.class).hasMessageContaining("127.0.0.1:" + other.port());
        }
        builder().folder(folder).start().close();
    }

    @Test
    void namesWhatIsMissingOrInvalid() {
        assertThatThrownBy(() -> EmbeddedService.builder().inMemory().start()).hasMessageContaining("tenant(id, key)");
        assertThatThrownBy(() -> builder().start()).hasMessageContaining("folder, postgres or inMemory");
        assertThatThrownBy(() -> builder().inMemory().folder(folder)).hasMessageContaining("only one");
        assertThatThrownBy(() -> builder().tenant("acme", "12345")).hasMessageContaining("32 bytes, had 5");
        assertThatThrownBy(() -> builder().port(70_000)).hasMessageContaining("70000");
        assertThatThrownBy(() -> builder().retention(Duration.ZERO)).hasMessageContaining("PT0S");
        assertThatThrownBy(() -> builder().folder(Path.of("postgresql://db/app"))).hasMessageContaining("not the name");
        assertThatThrownBy(() -> builder().postgres("mysql://ada:secret@db/app", null, null))
                .hasMessageContaining("jdbc:postgresql:").hasMessageNotContaining("secret");
        SQLiteDataSource sqlite = new SQLiteDataSource();
        assertThatThrownBy(() -> builder().postgres(sqlite).start()).hasMessageContaining("driver org.postgresql");
    }

    @Test
    void sharesLocalFirstDocumentsWithRemoteClients() throws Exception {
        try (EmbeddedService service = builder().inMemory().start(); ThalwegClient ada = remote(service, "ada")) {
            SharedDocument<RichText> inside = get(service.client("backend").openText("notes"));
            SharedDocument<RichText> outside = get(ada.openText("notes"));
            type(inside, "tide");
            await().atMost(MINUTE).until(() -> text(outside).equals("tide"));
            type(outside, "low ");
            await().atMost(MINUTE).until(() -> text(inside).equals("low tide"));
            inside.presence("task", Codecs.STRING).set("indexing");
            PresenceValue<String> seen = outside.presence("task", Codecs.STRING);
            await().atMost(MINUTE)
                    .until(() -> seen.others().stream().anyMatch(other -> other.name().equals("backend")));

            SharedDocument<RichText> reader = get(
                    service.client(DocumentAccess.reader("acme", "audit")).openText("notes"));
            assertThat(text(reader)).isEqualTo("low tide");
            assertThatThrownBy(() -> reader.edit(words -> words.insert(0, "x")))
                    .isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> get(service.client("backend").openTables("notes"))).cause()
                    .isInstanceOfSatisfying(ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(409));
            assertThatThrownBy(() -> service.client(DocumentAccess.reader("other", "audit")))
                    .hasMessageContaining("other");

            service.revoke("backend", "notes");
            assertThatThrownBy(() -> get(inside.closed())).cause()
                    .isInstanceOfSatisfying(ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(403));
            assertThat(get(service.server().deleteLocalFirst(new DocumentKey("acme", "notes")))).isTrue();
            assertThatThrownBy(() -> get(reader.closed())).cause()
                    .isInstanceOfSatisfying(ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(410));
        }
    }

    @Test
    void aBlockedClientOfATextDelaysNobodyAndCatchesUp() throws Exception {
        try (EmbeddedService service = builder().inMemory()
                .settings(all -> all.withLimits(all.limits().with(Limit.MAX_QUEUED, 100_000))).start()) {
            SharedDocument<RichText> slow = get(service.client("slow").openText("notes"));
            SharedDocument<RichText> fast = get(service.client("fast").openText("notes"));
            CompletableFuture<Void> released = new CompletableFuture<>();
            slow.subscribe(text -> get(released));
            Random random = new Random(1);
            for (int i = 0; i < 8; i++) {
                byte[] noise = new byte[24_000];
                random.nextBytes(noise);
                type(fast, Base64.getEncoder().encodeToString(noise));
            }
            released.complete(null);
            await().atMost(MINUTE).until(() -> text(slow).equals(text(fast)));
        }
    }

    @Test
    void hasMetrics() throws Exception {
        try (EmbeddedService service = builder().inMemory().start()) {
            MeterRegistry registry = new SimpleMeterRegistry();
            new EmbeddedMetrics(service).bindTo(registry);
            set(get(service.client("backend").open("plan")), "ropes");
            await().atMost(MINUTE).until(() -> registry.get("thalweg.operations").counter().count() > 0);
            assertThat(registry.get("thalweg.documents").gauge().value()).isOne();
        }
    }

    @Test
    void forgetsClientsThatWereClosed() throws Exception {
        try (EmbeddedService service = builder().inMemory().start(); OwnClients clients = new OwnClients(MINUTE)) {
            for (int i = 0; i < 20; i++) {
                clients.open("acme", service.server().access(DocumentAccess.reader("acme", "audit"))).close();
            }
            assertThat(clients.count()).isLessThan(16);
        }
    }
}
