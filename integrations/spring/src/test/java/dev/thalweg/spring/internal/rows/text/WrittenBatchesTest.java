package dev.thalweg.spring.internal.rows.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.model.RowKeys;
import dev.thalweg.spring.internal.rows.text.TextBatch.Ids;
import dev.thalweg.spring.internal.rows.transaction.Database;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionOperations;

class WrittenBatchesTest {
    private final SingleConnectionDataSource source = new SingleConnectionDataSource("jdbc:h2:mem:", true);
    private final JdbcClient sql = JdbcClient.create(source);

    @BeforeEach
    void createTable() {
        RowKeys.createTable(sql, TransactionOperations.withoutTransaction(), Database.Product.H2);
    }

    @AfterEach
    void close() {
        source.destroy();
    }

    /* Its author has seen all earlier messages. */
    private WrittenBatches before(String id, int count, String clientId, int number, Map<String, Integer> sequenced) {
        return new WrittenBatches(sql, new DocumentKey("acme", "article-1"),
                new TextBatch(Ids.of(id, count), clientId, number, number - 1, sequenced));
    }

    private boolean write(String id, int count, String clientId, int number, Map<String, Integer> sequenced) {
        WrittenBatches written = before(id, count, clientId, number, sequenced);
        boolean repeated = written.isRepeated();
        written.store();
        return repeated;
    }

    private List<String> entries() {
        return sql.sql("select row_id from thalweg_row_keys order by row_id").query(String.class).list();
    }

    @Test
    void joinedBatchesAreRecognizedOneByOneBetweenTheEditsOfOthers() {
        assertThat(write("ada_[4]", 3, "first", 10, Map.of())).isFalse();
        assertThat(write("bob_[1]", 1, "second", 14, Map.of("ada_[3]", 9))).isFalse();
        assertThat(write("ada_[4]", 1, "third", 16, Map.of("bob_[1]", 14))).isTrue();
        assertThat(write("bob_[2]", 1, "second", 17, Map.of("ada_[4]", 16))).isFalse();
        assertThat(entries()).containsExactly("ada_[5]", "bob_[2]");
        assertThatThrownBy(() -> write("ada_[5]", 3, "third", 18, Map.of()))
                .isInstanceOf(WrittenBatches.PartlyWritten.class);
        assertThat(write("ada_[5]", 2, "fourth", 20, Map.of())).isTrue();
        assertThat(write("ada_[7]", 1, "fourth", 21, Map.of())).isFalse();
    }

    @Test
    void anEntryEndsOnlyWhenTheLogHasAllItsBatches() {
        write("ada_[4]", 3, "first", 10, Map.of());
        write("bob_[1]", 1, "second", 14, Map.of("ada_[4]", 12, "adam_[9]", 13));
        assertThat(entries()).contains("ada_[4]");
        write("bob_[2]", 1, "second", 15, Map.of("ada_[4]", 10));
        assertThat(entries()).containsExactly("bob_[2]");
    }

    @Test
    void anAbandonedAttemptThatCommitsLateRepeatsTheNextOne() {
        WrittenBatches next = before("ada_[1]", 1, "second", 8, Map.of());
        write("ada_[1]", 1, "first", 5, Map.of());
        assertThatThrownBy(next::store).isInstanceOf(ConcurrencyFailureException.class);
    }

    @Test
    void idsThatTheTableCannotHoldAreNotRecorded() {
        assertThat(List.of("", "ada", "a b_[1]", "a_[12345678901]", "a".repeat(201) + "_[1]"))
                .allSatisfy(id -> assertThat(Ids.of(id, 1)).isNull());
    }
}
