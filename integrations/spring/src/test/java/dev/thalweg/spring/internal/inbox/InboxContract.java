package dev.thalweg.spring.internal.inbox;

import static dev.thalweg.spring.internal.inbox.Office.author;
import static dev.thalweg.spring.internal.inbox.Office.change;
import static dev.thalweg.spring.internal.inbox.Office.edit;
import static dev.thalweg.spring.internal.inbox.Office.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.ImportedThread;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.inbox.Office.Plan;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an inbox does in every database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
abstract class InboxContract {
    final Office.Settings settings = new Office.Settings();
    Office office;
    ThalwegClient backend;
    String id;
    SharedDocument<Plan> plan;
    private DatabaseServer server;

    /** Returns null for H2. */
    abstract DatabaseServer startServer(Path folder) throws IOException;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = startServer(folder);
        office = new Office(settings, Office.OneTenant.class, server == null ? "jdbc:h2:mem:inbox" : server.url(),
                "thalweg.embedded.data=" + folder.resolve("documents"), "thalweg.embedded.shared-port=true");
        backend = office.context.getBean(ThalwegClient.class);
    }

    @AfterAll
    void stop() throws IOException {
        try (DatabaseServer closed = server) {
            office.close();
        }
    }

    @BeforeEach
    void open() {
        office.update("delete from thalweg_inbox");
        settings.reminders.clear();
        settings.beforeSending = reminder -> {};
        id = UUID.randomUUID().toString();
        plan = backend.open(id, Plan.TYPE, first -> first.text().insertText(0, "Deliver within 60 days")).join();
    }

    SharedDocument<Plan> as(String user) {
        return office.context.getBean(EmbeddedService.class).client(user).openExisting(id, Plan.TYPE).join();
    }

    @Test
    void aThreadNotifiesItsAuthorsThoseWhomItMentionsAndWatchers() throws Exception {
        settings.watchers.put(id, List.of("wim", "ada"));
        String thread = edit(plan, now -> now.start("ada", "@bo Is that enough?"));
        edit(plan, now -> now.reply(thread, "cem", "Hardly"));
        office.settle(plan);

        assertThat(office.list("ada")).containsExactly("* reply Cem Hardly");
        assertThat(office.list("wim")).containsExactly("* reply Cem Hardly");
        assertThat(office.list("bo")).as("a mention outranks replies")
                .containsExactly("* mention Ada @bo Is that enough?");
        assertThat(office.count("bo")).isOne();
        assertThat(office.list("dan")).isEmpty();
        assertThat(office.rows("user_id = 'backend'")).isZero();
        JsonObject entry = office.entries("bo").getFirst();
        assertThat(entry.string("title")).isEqualTo("Title of " + id);
        assertThat(entry.string("url"))
                .isEqualTo("/app/plans/" + id + "?tenant=acme&thalweg-thread=" + thread + "#top");
        assertThat(office.state("bo", "document=" + id).array("marks").size()).isEqualTo(2);
        assertThat(office.sql.queryForList("select * from thalweg_inbox").toString())
                .doesNotContain("enough", "Hardly", "Ada", "Title");

        assertThat(office.markRead("bo", "ids=" + String.join(",", entry.array("ids").strings()))).isEqualTo(204);
        assertThat(office.list("bo")).containsExactly("reply Cem Hardly");
        assertThat(office.count("wim")).as("who has a row for the same event").isOne();
    }

    @Test
    void editsDeletionsAndReopeningsTakeNotificationsBack() throws Exception {
        String thread = edit(plan, now -> now.start("ada", "@bo @cem Look"));
        office.settle(plan);
        String reply = edit(plan, now -> now.reply(thread, "dan", "@eva Secret"));
        String other = edit(plan, now -> now.start("fay", "Done?"));
        change(plan, now -> now.comments().resolve(other, author("bo")));
        office.settle(plan);
        assertThat(office.list("fay")).containsExactly("* resolved Bo Done?");

        change(plan, now -> {
            now.comments().edit(thread, now.comments().thread(thread).orElseThrow().comments().getFirst().id(),
                    "@bo See");
            now.comments().delete(thread, reply);
            now.comments().reopen(other);
        });
        office.settle(plan);
        assertThat(office.sql.queryForList("select user_id from thalweg_inbox", String.class)).containsExactly("bo");
        assertThat(office.list("bo")).containsExactly("* mention Ada @bo See");

        change(plan, now -> now.comments().delete(thread));
        until(() -> office.rows("true") == 0);
    }

    @Test
    void nothingRevealsADocumentOrAnInternalNoteThatTheUserMayNotReadNow() throws Exception {
        SharedDocument<Plan> notes = Internal.open(backend, id, Plan.TYPE).join();
        edit(plan, now -> now.start("ada", "@bo @cem Shared"));
        office.settle(plan);
        JsonObject before = office.state("cem", "entries=true&document=" + id);
        edit(notes, now -> now.start("ada", "@bo @cem @dan Our lowest price"));
        office.settle(notes);
        settings.refused.addAll(List.of("bo " + id, "cem beside " + id));

        assertThat(office.state("bo", "entries=true&document=" + id))
                .isEqualTo(office.state("eva", "entries=true&document=" + id));
        assertThat(office.state("cem", "entries=true&document=" + id)).isEqualTo(before);
        assertThat(office.list("dan")).containsExactly("* mention internal Ada @bo @cem @dan Our lowest price");
        assertThat(office.entries("dan").getFirst().string("url")).endsWith("&thalweg-internal=true#top");
        office.remindNow();
        assertThat(settings.reminded()).containsExactlyInAnyOrder("cem[@bo @cem Shared]",
                "dan[@bo @cem @dan Our lowest price]");

        settings.refused.clear();
        assertThat(office.count("bo")).as("access can be granted after a mention").isEqualTo(2);
    }

    @Test
    void markingAllLeavesLaterNotificationsUnread() throws Exception {
        edit(plan, now -> now.start("ada", "@bo First"));
        office.settle(plan);
        long upTo = (long) office.state("bo", "").number("upTo");
        edit(plan, now -> now.start("ada", "@bo Second"));
        office.settle(plan);

        assertThat(office.markRead("bo", "upTo=" + upTo)).isEqualTo(204);
        assertThat(office.list("bo")).containsExactly("* mention Ada @bo Second", "mention Ada @bo First");
    }

    @Test
    void idsThatDoNotFitTheTableOrDifferSlightlyHarmNoOtherUser() throws Exception {
        List<Author> users = Stream.of("x".repeat(257), "a\0b", "BO", "bo ", "nobody", "😀", "cem")
                .map(user -> new Author(user, "all")).toList();
        edit(plan, now -> now.comments().add(Target.DOCUMENT, "", author("ada"), "@all " + "😀".repeat(300), users));
        settings.watchers.put(id, List.of("dan"));
        for (String thread : List.of("t".repeat(1001), "t\0", "a&b=c d")) {
            change(plan, now -> CommentsAccess.addImported(now.comments(), now.text(),
                    new ImportedThread(thread, 0, 0, false,
                            List.of(new Comment("1", author("ada"), "Imported", Instant.now(), null)))));
        }
        office.settle(plan);
        change(plan, now -> now.comments().delete("t\0"));
        office.settle(plan);

        assertThat(office.list("bo")).isEmpty();
        assertThat(office.list("cem")).containsExactly("* mention Ada @all " + "😀".repeat(195) + "…");
        assertThat(office.entries("dan").getFirst().string("url")).endsWith("&thalweg-thread=a%26b%3Dc+d#top");
        assertThat(office.state("cem", "document=%00").array("marks").size()).isZero();
        office.remindNow();
        assertThat(settings.reminders).extracting(Inbox.Reminder::userId).contains("cem", "😀").doesNotContain("BO",
                "nobody");
        assertThat(office.rows("remind_at is not null")).isZero();
    }

    @Test
    void aReminderHasWhatStaysUnreadOnceAndIsRepeatedAfterAFailure() throws Exception {
        edit(plan, now -> now.start("ada", "@bo @cem First"));
        edit(plan, now -> now.start("ada", "@bo Second"));
        office.settle(plan);
        office.tasks().remind();
        assertThat(settings.reminders).as("before the delay").isEmpty();
        office.markRead("cem", "upTo=" + (long) office.state("cem", "").number("upTo"));

        settings.beforeSending = reminder -> {
            throw new IllegalStateException("the mail server of the test is down");
        };
        office.remindNow();
        settings.beforeSending = reminder -> {};
        office.tasks().remind();
        assertThat(settings.reminders).as("while the claim lasts").isEmpty();
        office.update("update thalweg_inbox set remind_at = 1 where remind_at is not null");
        Stream.generate(() -> CompletableFuture.runAsync(office.tasks()::remind, Thread::startVirtualThread)).limit(4)
                .toList().forEach(CompletableFuture::join);
        office.remindNow();

        assertThat(settings.reminded()).containsExactly("bo[@bo Second, @bo @cem First]");
        Inbox.Entry entry = settings.reminders.getFirst().entries().getFirst();
        assertThat(List.of(entry.reason(), entry.name(), entry.documentId(), entry.title()))
                .containsExactly("mention", "Ada", id, "Title of " + id);
        assertThat(entry.url()).startsWith("/plans/" + id + "?tenant=acme&thalweg-thread=");
        assertThat(office.count("bo")).isEqualTo(2);
    }

    @Test
    void aSecondInstanceLeavesTheRowsOfAReminderThatIsBeingSent() {
        edit(plan, now -> now.start("ada", "@bo First"));
        office.settle(plan);
        settings.beforeSending = reminder -> {
            settings.beforeSending = next -> {};
            edit(plan, now -> now.start("ada", "@bo Second"));
            office.settle(plan);
            office.update("update thalweg_inbox set remind_at = 1 where claimed = false");
            office.tasks().remind();
        };
        office.remindNow();

        until(() -> settings.reminders.size() >= 2);
        assertThat(settings.reminded()).containsExactlyInAnyOrder("bo[@bo First]", "bo[@bo Second]");
    }

    @Test
    void rowsEndWithTheirDocumentTheirPageOrAfterNinetyDays() throws Exception {
        SharedDocument<Plan> notes = Internal.open(backend, id, Plan.TYPE).join();
        edit(notes, now -> now.start("ada", "@dan Note"));
        edit(plan, now -> now.start("ada", "@bo @cem @dan Look"));
        until(() -> office.rows("true") == 4);

        settings.withoutPage.add(id);
        assertThat(office.count("bo")).isZero();
        assertThat(office.rows("user_id = 'bo'")).isZero();
        office.update("update thalweg_inbox set received = " + Instant.now().minus(Duration.ofDays(91)).toEpochMilli()
                + " where user_id = 'cem'");
        office.tasks().expire();
        assertThat(office.rows("true")).isEqualTo(2);
        backend.delete(id).join();
        until(() -> office.rows("true") == 0);
    }
}
