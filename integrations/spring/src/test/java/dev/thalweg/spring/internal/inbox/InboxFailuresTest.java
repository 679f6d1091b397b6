package dev.thalweg.spring.internal.inbox;

import static dev.thalweg.spring.internal.inbox.Office.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** An inbox in PostgreSQL, whose application throws, hangs or has a locked table. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class InboxFailuresTest {
    private final Office.Settings settings = new Office.Settings();
    private final AtomicInteger received = new AtomicInteger();
    private DatabaseServer server;
    private Office office;

    @Entity(name = "Project")
    static class Project {
        @Id
        String id;
        @ElementCollection
        Set<String> members;
    }

    static class Projects {
        @Bean
        PersistenceManagedTypes entities() {
            return PersistenceManagedTypes.of(Project.class.getName());
        }

        /** It reads a lazy collection, and throws if the row is missing. */
        @Bean
        DocumentAuthorizer access(EntityManager entities) {
            return (user, id) -> entities.find(Project.class, id).members.contains(user.getName())
                    ? Optional.of(DocumentRole.EDITOR)
                    : Optional.empty();
        }
    }

    @BeforeAll
    void start() throws IOException {
        server = DatabaseServer.postgres();
        office = new Office(settings, Projects.class, server.url(), "spring.jpa.hibernate.ddl-auto=create",
                "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0");
    }

    @AfterAll
    void stop() throws IOException {
        try (DatabaseServer closed = server) {
            office.close();
        }
    }

    @BeforeEach
    void clear() {
        office.update("delete from thalweg_inbox; delete from project_members; delete from project");
        settings.reminders.clear();
        settings.failingPages.clear();
        settings.beforeSending = reminder -> {};
    }

    private void create(String project) {
        office.update("insert into project values ('%1$s'); insert into project_members (project_id, members)"
                .formatted(project) + " values ('%1$s', 'bo'), ('%1$s', 'cem')".formatted(project));
    }

    /* Its reminder is due after the test. */
    private void notify(String user, String project) {
        office.update(
                "insert into thalweg_inbox values ('acme', '%s', '%s', '%s', false, '', '', 'decision', %d, true, %d, false)"
                        .formatted(user, UUID.randomUUID(), project,
                                System.currentTimeMillis() + received.incrementAndGet(),
                                Long.MAX_VALUE));
    }

    private List<List<String>> reminded() {
        return settings.reminders.stream()
                .map(reminder -> reminder.entries().stream().map(Inbox.Entry::documentId).toList()).toList();
    }

    @Test
    void anExceptionHidesOnlyItsDocumentAndLosesNothing() throws Exception {
        List.of("bridge", "road").forEach(this::create);
        settings.failingPages.add("road");
        List.of("tunnel", "road", "bridge").forEach(project -> notify("bo", project));

        assertThat(office.state("bo", "entries=true&document=tunnel&document=road").toJson())
                .contains("Title of bridge", "\"unread\":1", "\"marks\":[]").doesNotContain("tunnel", "road");
        office.remindNow();
        assertThat(reminded()).containsExactly(List.of("bridge"));
        assertThat(office.markRead("bo", "upTo=9999999999999")).isEqualTo(204);
        assertThat(office.count("bo")).isZero();

        notify("bo", "bridge");
        office.update("update thalweg_inbox set remind_at = 1 where claimed");
        office.tasks().remind();
        assertThat(reminded()).as("a repetition takes nothing along that is not due").hasSize(1);

        create("tunnel");
        settings.failingPages.clear();
        assertThat(office.count("bo")).isEqualTo(3);
        office.remindNow();
        assertThat(reminded()).containsExactly(List.of("bridge"), List.of("bridge", "road", "tunnel"));
    }

    @Test
    void entriesBeyondTwentyFollowInFurtherReminders() {
        List<String> projects = IntStream.range(0, 45).mapToObj(number -> "project-" + number).toList();
        projects.forEach(this::create);
        projects.forEach(project -> notify("bo", project));
        notify("dan", "project-1");

        for (int claims = 0; claims < 4; claims++) {
            office.remindNow();
        }

        assertThat(reminded()).map(List::size).containsExactly(20, 20, 5);
        assertThat(reminded().stream().flatMap(List::stream)).containsExactlyElementsOf(projects.reversed());
        assertThat(office.rows("remind_at is not null")).isZero();
    }

    @Test
    void aMailThatHangsIsRepeatedOnceAndStopsNoOther() {
        CompletableFuture<Void> mailServer = new CompletableFuture<>();
        AtomicInteger hanging = new AtomicInteger();
        settings.beforeSending = reminder -> {
            if (reminder.userId().equals("bo")) {
                hanging.incrementAndGet();
                mailServer.join();
            }
        };
        create("bridge");
        notify("bo", "bridge");
        try {
            office.remindNow();
            office.remindNow();
            notify("cem", "bridge");
            office.remindNow();

            assertThat(settings.reminders).extracting(Inbox.Reminder::userId).containsExactly("cem");
            assertThat(hanging).hasValue(2);
            assertThat(pool().getHikariPoolMXBean().getActiveConnections()).isZero();
        } finally {
            mailServer.complete(null);
        }
        until(() -> settings.reminders.size() == 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"thalweg_inbox", "project"})
    void bellsLeaveMostThreadsAndConnectionsFreeWhileATableIsLocked(String table) throws Exception {
        create("bridge");
        notify("bo", "bridge");
        assertThat(office.count("bo")).isOne();
        int permits = pool().getMaximumPoolSize() / 3;

        try (ExecutorService pages = Executors.newVirtualThreadPerTaskExecutor();
                Connection job = DriverManager.getConnection(server.url())) {
            job.setAutoCommit(false);
            job.createStatement().execute("lock table " + table);
            List<Future<Integer>> bells = IntStream.range(0, 500)
                    .mapToObj(page -> pages.submit(() -> office.get("bo", "/inbox").statusCode())).toList();
            until(() -> bells.stream().filter(Future::isDone).count() >= bells.size() - permits);

            assertThat(bells.stream().filter(Future::isDone).map(Future::resultNow)).containsOnly(503);
            assertThat(pool().getHikariPoolMXBean().getActiveConnections()).isBetween(1, permits);
        }
        until(() -> office.get("bo", "/inbox").body().contains("\"unread\":1"));
    }

    private HikariDataSource pool() {
        return office.context.getBean(HikariDataSource.class);
    }
}
