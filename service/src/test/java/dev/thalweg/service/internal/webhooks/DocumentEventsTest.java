package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonWriter;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.storage.GitCommit;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Services that stop at the worst moment, and documents that change places. */
class DocumentEventsTest {
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");
    private static final long HOUR = Duration.ofHours(1).toMillis();

    @TempDir
    Path folder;

    private final MemoryStore store = new MemoryStore();
    private Database database;
    private long now = 1_000_000_000;
    private ReportedStates states;
    private int services;
    /* What happens while the time is read for the next time. */
    private volatile Runnable meanwhile = () -> {
    };

    @BeforeEach
    void open() throws SQLException {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        database = Database.open(source);
        database.run(work -> work.update("INSERT INTO account_tenant (id, name, first_key, second_key, created)"
                + " VALUES ('acme', 'Acme', 'a', 'b', 1)"));
        new WebhookStore(database).add(new Webhook("hook", "acme", "https://hooks.example.org/",
                EventType.ofDocuments(), "whsec_", null, 0, 1, 0, null, Webhook.Details.NONE));
    }

    /** Starts a service. One that was started before has crashed if it has not been seen for an hour. */
    private DocumentEvents start() throws SQLException {
        states = new ReportedStates(database, "service" + services++);
        states.alive(now, now - HOUR);
        DocumentEvents events = new DocumentEvents(store, states, WebhookService.OPTIONS, tenant -> true, () -> {
            Runnable task = meanwhile;
            meanwhile = () -> {
            };
            task.run();
            return now;
        });
        events.adopt();
        return events;
    }

    private List<String> events() throws SQLException {
        return database.run(work -> work.list(row -> row.getString(1).replace("document.", "")
                + row.getString(2).replaceAll(".*\"(?:document|sequenceNumber)\":(\\w*).*", " $1").stripTrailing(),
                "SELECT type, payload FROM account_webhook_delivery ORDER BY rowid"));
    }

    private void create() throws StoreException {
        store.write(List.of(new StoreWrite.Create(PLAN, List.of(), "first", now)));
    }

    private void edit(int sequenceNumber) throws StoreException {
        SequencedMessage message = new SequencedMessage("ada", sequenceNumber, 0, 1, 0, MessageType.OP, null, null,
                null,
                null, now);
        JsonWriter writer = new JsonWriter();
        message.write(writer);
        store.write(List.of(new StoreWrite.Append(PLAN, List.of(LoggedMessage.of(message, writer.toString())), null,
                null)));
    }

    private static void edited(DocumentEvents events, int sequenceNumber) {
        events.broadcast(PLAN, 1, 1);
        events.sequenced(PLAN, sequenceNumber);
    }

    @Test
    void findsADocumentThatWasCreatedBeforeACrash() throws Exception {
        start().creating(PLAN);
        create();
        now += 2 * HOUR;
        assertThat(start().report(false)).isTrue();
        assertThat(events()).containsExactly("created");
    }

    @Test
    void findsADocumentThatIsCreatedDuringAReport() throws Exception {
        DocumentEvents events = start();
        Thread report = new Thread(() -> {
            try {
                events.report(false);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        meanwhile = () -> {
            report.start();
            await().until(() -> report.getState() == Thread.State.BLOCKED);
        };
        events.creating(PLAN);
        report.join();
        create();
        events.loaded(PLAN, 0);
        events.created(PLAN);
        events.report(false);
        assertThat(events()).containsExactly("created");
    }

    @Test
    void ignoresADocumentThatWasNotCreated() throws Exception {
        DocumentEvents events = start();
        events.creating(PLAN);
        assertThat(events.report(false)).isFalse();
        now += HOUR;
        events.report(false);
        events.report(false);
        assertThat(events()).isEmpty();
        assertThat(database.<Integer>run(work -> work.list(row -> 1, "SELECT * FROM account_webhook_document").size()))
                .isZero();
    }

    @Test
    void aSummaryWithoutEditsIsNoEventAfterACrash() throws Exception {
        create();
        GitCommit edited = new GitCommit("0".repeat(40), List.of(), "Thalweg", "", 1, "Summary @1\n");
        summarize(edited);
        start().loaded(PLAN, 0);
        GitCommit viewed = new UneditedSummary(1, 1, 201)
                .addTo(new GitCommit(edited.tree(), List.of(edited.id()), "Thalweg", "", 2, ""));
        summarize(viewed);
        now += 2 * HOUR;
        DocumentEvents crashed = start();
        crashed.loaded(PLAN, 0);
        assertThat(crashed.report(false)).isFalse();

        // One with edits is reported, although another one has followed it.
        GitCommit later = new GitCommit(edited.tree(), List.of(viewed.id()), "Thalweg", "", 3, "Summary @210\n");
        summarize(later);
        summarize(new UneditedSummary(210, 210, 410)
                .addTo(new GitCommit(edited.tree(), List.of(later.id()), "Thalweg", "", 4, "")));
        now += 2 * HOUR;
        start().report(false);
        assertThat(database.<List<String>>run(
                work -> work.list(row -> row.getString(1), "SELECT payload FROM account_webhook_delivery")))
                .singleElement().asString().contains(later.id());
    }

    private void summarize(GitCommit commit) throws StoreException {
        store.write(List.of(new StoreWrite.Put(PLAN, List.of(commit)),
                new StoreWrite.Append(PLAN, List.of(), null, commit.id())));
    }

    @Test
    void findsEditsAndIdleDocumentsAfterACrash() throws Exception {
        create();
        DocumentEvents crashed = start();
        crashed.loaded(PLAN, 0);
        edit(1);
        edit(2);
        now += 2 * HOUR;
        DocumentEvents next = start();
        next.report(false);
        next.report(false);
        assertThat(events()).containsExactly("edited 2", "idle 2");
        now += 2 * HOUR;
        start().report(false);
        assertThat(events()).as("nothing is left").hasSize(2);
    }

    @Test
    void theNextServiceReportsTheEditsOfTheFormerOne() throws Exception {
        create();
        DocumentEvents first = start();
        first.loaded(PLAN, 0);
        edit(1);
        edited(first, 1);
        DocumentEvents second = start();
        second.loaded(PLAN, 1);
        second.report(false);
        assertThat(events()).containsExactly("edited 1");
        // The first service still knows of the edit, which has the same id.
        first.unloaded(PLAN);
        first.report(false);
        edit(2);
        edited(second, 2);
        second.report(true);
        assertThat(events()).containsExactly("edited 1", "edited 2");
    }

    /** For example because its machine was suspended. */
    @Test
    void aServiceThatWasConsideredFailedContinues() throws Exception {
        create();
        DocumentEvents first = start();
        ReportedStates own = states;
        first.loaded(PLAN, 0);
        now += 2 * HOUR;
        start().report(false);
        assertThat(own.alive(now, now - HOUR)).isTrue();
        first.claimAgain();
        edit(1);
        edited(first, 1);
        first.report(false);
        assertThat(events()).containsExactly("edited 1");
        edit(2);
        now += 2 * HOUR;
        start().report(false);
        assertThat(events()).containsExactly("edited 1", "edited 2", "idle 2");
    }

    @Test
    void aNewDocumentWithTheIdOfADeletedOneIsReported() throws Exception {
        DocumentEvents events = start();
        events.creating(PLAN);
        create();
        events.created(PLAN);
        events.report(false);
        store.delete(PLAN);
        now += 5000;
        events.creating(PLAN);
        create();
        events.created(PLAN);
        events.report(false);
        assertThat(events()).containsExactly("created", "created");
    }
}
