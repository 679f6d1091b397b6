package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.text.TextBatch.Ids;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The batches whose texts the tables have, and which the service may not have stored. For one transaction. */
/*
 * Ada types "00" into "Pay 1 euros". The column gets "Pay 100 euros", and the application is killed before the service has
 * stored her batch. After the restart, a refresh copies her letters into the document, and her client repeats the batch, so
 * the document has "Pay 10000 euros". The texts cannot tell this from a job that has inserted the same letters, but the
 * entry of her batch can, because it was committed with the column. So the repetition is accepted without writing the text,
 * and the next refresh removes the second copy.
 */
public final class WrittenBatches {
    /** A client has joined a written batch with others. After a deferral, it sends its oldest batch alone. */
    public static final class PartlyWritten extends RuntimeException {
        private static final long serialVersionUID = 1L;

        PartlyWritten() {
            super(null, null, false, false);
        }
    }

    private record Entry(Ids ids, int sequenceNumber, String clientId) {}

    private static final String OF_DOCUMENT = " from thalweg_row_keys where tenant_id = :tenant and document_id = :id";

    private final JdbcClient sql;
    private final DocumentKey document;
    private final TextBatch batch;
    private final List<Entry> entries;

    /** Reads the entries of a document, before a batch is written. */
    public WrittenBatches(JdbcClient sql, DocumentKey document, TextBatch batch) {
        this.sql = sql;
        this.document = document;
        this.batch = batch;
        entries = statement(sql, document, "select row_id, row_key" + OF_DOCUMENT).query((row, _) -> {
            String[] words = row.getString(2).split(" ", -1);
            return new Entry(Objects.requireNonNull(Ids.of(row.getString(1), Long.parseLong(words[0]))),
                    Integer.parseInt(words[1]), words[2]);
        }).list();
    }

    /* No document has such an id. So polls do not read these entries, and earlier releases do not see them. */
    private static JdbcClient.StatementSpec statement(JdbcClient sql, DocumentKey document, String text) {
        return sql.sql(text).param("tenant", document.tenantId()).param("id", document.documentId() + "#written");
    }

    public static void forgetAll(JdbcClient sql, DocumentKey document) {
        statement(sql, document, "delete" + OF_DOCUMENT).update();
    }

    /**
     * Returns whether the columns have had the texts of the batch before.
     *
     * @throws PartlyWritten if they have had only a part
     */
    public boolean isRepeated() {
        long written = entries.stream().mapToLong(entry -> entry.ids.shared(batch.ids())).sum();
        if (written > 0 && written < batch.ids().count()) {
            throw new PartlyWritten();
        }
        return written > 0;
    }

    /** Records the batch, in place of its earlier entries and of those that the service has stored. */
    public void store() {
        Ids ids = batch.ids();
        List<Entry> ended = entries.stream().filter(entry -> entry.ids.shared(ids) > 0 || isStored(entry)).toList();
        if (!ended.isEmpty()) {
            statement(sql, document, "delete" + OF_DOCUMENT + " and row_id in (:rows)")
                    .param("rows", ended.stream().map(entry -> entry.ids.firstId()).toList()).update();
        }
        // Batches that were written as one can be repeated one by one.
        Stream<Entry> rest = ended.stream().filter(entry -> entry.ids.shared(ids) > 0 && entry.ids.end() > ids.end())
                .map(entry -> new Entry(new Ids(ids.origin(), ids.end(), entry.ids.end()), entry.sequenceNumber,
                        entry.clientId));
        Stream.concat(rest, Stream.of(new Entry(ids, batch.sequenceNumber(), batch.clientId()))).forEach(this::insert);
    }

    /* The log gives the sequence number of a lost batch to another message, so that number alone proves nothing. */
    private boolean isStored(Entry entry) {
        // A connection ends with its first batch that is written and not accepted.
        return entry.sequenceNumber <= batch.stored() && (entry.clientId.equals(batch.clientId())
                || batch.sequenced().entrySet().stream().anyMatch(last -> includes(last, entry)));
    }

    /* Of joined batches, only the first id is known. */
    private static boolean includes(Map.Entry<String, Integer> lastOfOrigin, Entry entry) {
        Ids last = lastOfOrigin.getKey().startsWith(entry.ids.origin()) ? Ids.of(lastOfOrigin.getKey(), 1) : null;
        return last != null && last.origin().equals(entry.ids.origin()) && (last.end() >= entry.ids.end()
                || (last.first() == entry.ids.first() && lastOfOrigin.getValue() == entry.sequenceNumber));
    }

    private void insert(Entry entry) {
        try {
            statement(sql, document, "insert into thalweg_row_keys (tenant_id, document_id, row_id, row_key)"
                    + " values (:tenant, :id, :row, :key)").param("row", entry.ids.firstId())
                    .param("key", entry.ids.count() + " " + entry.sequenceNumber + " " + entry.clientId).update();
        } catch (DuplicateKeyException e) {
            // An abandoned attempt has committed since the entries were read.
            throw new ConcurrencyFailureException("another transaction has written the same batch of " + document, e);
        }
    }
}
