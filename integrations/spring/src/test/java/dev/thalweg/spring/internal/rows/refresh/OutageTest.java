package dev.thalweg.spring.internal.rows.refresh;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Clinic;
import dev.thalweg.spring.internal.rows.Clinic.Form;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.RowLinks;
import dev.thalweg.spring.test.TestClients;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What the log says while a database is unavailable. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OutageTest {
    private static final String BEGUN = "cannot read the rows";
    private static final String ENDED = "can read its rows again";
    private static final int FORMS = 6;

    static class Links {
        @Bean
        RowLink owners() {
            return Clinic.link("owner-");
        }
    }

    @Test
    void tokensPollsAndEditsOfManyFormsCauseOneWarningAndOneLineAtTheEnd(CapturedOutput log) throws IOException {
        try (DatabaseServer server = DatabaseServer.postgres()) {
            JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(server.url()));
            admin.execute("create database clinic");
            try (var application = Clinic.start(Links.class, server.url().replace("/postgres?", "/clinic?"),
                    "thalweg.embedded.in-memory=true", "spring.datasource.hikari.connection-timeout=250",
                    "logging.level.dev.thalweg.spring.RowLink=info", "logging.pattern.console=%p %c %m%n");
                    ThalwegClient ada = application.getBean(TestClients.class).of("ada")) {
                JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));
                List<SharedDocument<Form>> forms = IntStream.range(0, FORMS).mapToObj(key -> {
                    Clinic.insert(sql, key);
                    return result(ada.openExisting("owner-" + key, Clinic.TYPE));
                }).toList();
                int start = log.length();

                admin.execute("alter database clinic allow_connections false");
                admin.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = 'clinic'");
                for (int key = 0; key < FORMS; key++) {
                    int row = key;
                    assertThatThrownBy(() -> application.getBean(RowLink.class).prepare(row))
                            .hasMessageContaining(LinkedTables.UNAVAILABLE);
                }
                AtomicInteger deferrals = new AtomicInteger();
                forms.getFirst().onDeferredEdit(deferred -> deferrals.addAndGet(deferred == null ? 0 : 1));
                forms.forEach(form -> form.edit(content -> content.owner().set("city", "Newtown")));
                // Otherwise the third deferral in a row is logged.
                soon().until(() -> deferrals.get() > 3);
                assertThat(application.getBean(RowLinks.class).problems()).isNotEmpty();

                admin.execute("alter database clinic allow_connections true");
                forms.forEach(form -> result(form.synced()));
                soon().until(() -> log.toString().contains(ENDED));
                assertThat(sql.queryForList("select city from owner", String.class)).containsOnly("Newtown");
                assertThat(log.toString().substring(start).lines()
                        .filter(line -> line.contains(" dev.thalweg.spring.RowLink ")))
                        .satisfiesExactly(first -> assertThat(first).startsWith("WARN").contains(BEGUN, "'owner-'"),
                                last -> assertThat(last).startsWith("INFO").contains(ENDED));
            }
        }
    }

    @Test
    void theReadsOfAnotherTenantDoNotEndAnOutage() {
        Outage outage = new Outage("owner-");
        fail(outage, "north");
        outage.watch("south", () -> true);
        assertThat(outage.isOngoing()).isTrue();
        outage.watch("north", () -> true);
        assertThat(outage.isOngoing()).isFalse();
    }

    @Test
    void aReadThatOverlapsTheBeginningOrTheEndChangesNothing() {
        Outage outage = new Outage("owner-");
        outage.watch("north", () -> {
            fail(outage, "north");
            return true;
        });
        assertThat(outage.isOngoing()).isTrue();
        assertThatThrownBy(() -> outage.watch("north", () -> {
            outage.watch("north", () -> true);
            throw new QueryTimeoutException("late");
        })).hasMessage("late");
        assertThat(outage.isOngoing()).isFalse();
    }

    @Test
    @SuppressWarnings("try")
    void aFailureOfTheServicesOwnDatabaseIsLoggedForOneDocument(CapturedOutput log) {
        Problems problems = new Problems();
        // The application configures the log.
        try (var _ = Clinic.start(Links.class, "jdbc:h2:mem:outage", "thalweg.embedded.in-memory=true",
                "logging.level.dev.thalweg.spring.RowLink=info")) {
            for (int key = 0; key < 50; key++) {
                ServiceException failure = new ServiceException(Failure.temporary(503, "unavailable"));
                failure.initCause(new StoreException("the database of this test is down"));
                var _ = problems.report("owner-" + key, failure);
            }
        }
        assertThat(log.toString()).containsOnlyOnce("Cannot refresh");
    }

    private static void fail(Outage outage, String tenantId) {
        assertThatThrownBy(() -> outage.watch(tenantId, () -> {
            throw new QueryTimeoutException("no answer");
        })).hasMessage("no answer");
    }
}
