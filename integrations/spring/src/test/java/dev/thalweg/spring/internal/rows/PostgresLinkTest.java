package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.RejectedEdit;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("deep")
class PostgresLinkTest extends JpaLinkTest {
    private DatabaseServer server;

    @Override
    String database() throws IOException {
        server = DatabaseServer.postgres();
        return server.url();
    }

    @Override
    @AfterAll
    void stop() throws IOException {
        try {
            super.stop();
        } finally {
            server.close();
        }
    }

    @Override
    boolean waitsForLock() {
        return !sql.queryForList("select 1 from pg_locks where not granted").isEmpty();
    }

    @Test
    void aDeletionDoesNotCascadeToAChildThatIsCommittedMeanwhile() throws SQLException {
        CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
        ada.onRejectedEdit(rejected::complete);
        try (Connection job = sql.getDataSource().getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("insert into visit (pet_id, code, note) values (" + pets("id").getLast() + ", 'b', 'booked')");
            ada.edit(form -> form.pets().remove(1));
            Edits.soon().until(this::waitsForLock);
            job.commit();
        }
        assertThat(Edits.result(rejected).code()).isEqualTo("row-changed");
        assertThat(visits("note")).contains("booked");
    }
}
