package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    private static final String SAMPLES = "SELECT count(*) FROM pg_stats WHERE schemaname = 'thalweg'"
            + " AND concat(histogram_bounds, most_common_vals) LIKE '%heron%'";

    @Test
    void keepsNoSamplesOfMessagesAndDeletesThoseOfEarlierReleases() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        DataSource source = plain(settings);
        DocumentKey key = new DocumentKey("t", "a");
        try (PostgresDatabase database = PostgresDatabase.open(settings);
                PostgresStore store = new PostgresStore(database)) {
            store.write(List.of(new Create(key, List.of(), "ref", 1), new Append(key,
                    List.of(new LoggedMessage(1, false, "heron 1"), new LoggedMessage(2, false, "heron 2")), null,
                    null)));
            query(source, "ANALYZE thalweg.op");
            assertThat(query(source, SAMPLES)).isEqualTo("0");

            query(source, "ALTER TABLE thalweg.op ALTER message SET STATISTICS -1; ANALYZE thalweg.op");
            assertThat(query(source, SAMPLES)).isEqualTo("1");
            String file = query(source, "SELECT pg_relation_filenode('thalweg.op')");
            PostgresDatabase.open(settings).close();
            assertThat(query(source, SAMPLES)).isEqualTo("0");
            query(source, "ANALYZE thalweg.op");
            assertThat(query(source, SAMPLES)).isEqualTo("0");
            assertThat(query(source, "SELECT pg_relation_filenode('thalweg.op')")).as("not rewritten").isEqualTo(file);
            assertThat(store.messages(key, 0, 9, 9)).hasSize(2);
        }
    }
}
