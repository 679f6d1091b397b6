package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Reads many objects of a document in one statement. */
/*
 * Each object is found by a subquery with LIMIT, which the planner cannot turn into a join. It expects a document of
 * average size, and would scan all objects of an old one for each batch.
 */
record PostgresBatches(PostgresReaders readers, PostgresAttachments attachments, DocumentKey document)
        implements
            ObjectBatches.Queries {
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    private static final String OWNER = "owner AS (SELECT key FROM document WHERE tenant = ? AND id = ?)";
    private static final String WANTED = " FROM unnest(?::text[]) WITH ORDINALITY AS wanted (id, place) LEFT JOIN "
            + object("wanted.id") + " ON true";
    /* The driver receives all rows of a result, so the database has to limit their size. */
    private static final String FIRST = "WITH " + OWNER + " SELECT kind, bytes, id FROM (SELECT kind, bytes, wanted.id,"
            + " place, sum(coalesce(" + ObjectRow.SIZE + ", 0)) OVER (ORDER BY place) AS total" + WANTED
            + ") AS sums WHERE total <= " + MAX_BYTES + " OR place = 1 ORDER BY place";
    private static final String BLOBS = "WITH " + OWNER + " SELECT wanted.id" + WANTED + " WHERE kind LIKE 'blob%'";
    /* Commits are never compressed. They begin with the line "tree ID", which has 46 bytes, and then "parent ID". */
    private static final String COMMITS = "WITH RECURSIVE " + OWNER + ", chain AS ("
            + "SELECT found.*, 1 AS place, octet_length(bytes) AS total FROM " + object("?") + " WHERE kind = 'commit'"
            + " UNION ALL SELECT found.*, place + 1, total + octet_length(found.bytes) FROM chain, "
            + object("encode(substr(chain.bytes, 54, 40), 'escape')")
            + " WHERE found.kind = 'commit' AND substr(chain.bytes, 47, 7) = 'parent '::bytea AND place < ?"
            + " AND total < " + MAX_BYTES + ") SELECT kind, bytes, id FROM chain ORDER BY place";

    private static String object(String id) {
        return "LATERAL (SELECT kind, bytes, id FROM object WHERE document = (SELECT key FROM owner) AND id = " + id
                + " LIMIT 1) AS found";
    }

    @Override
    public List<ObjectBatches.Found> first(List<String> ids) throws StoreException {
        List<ObjectBatches.Found> found = new ArrayList<>();
        for (StoredObject stored : readers.all(FIRST, statement -> bind(statement, ids),
                row -> StoredObject.read(row, document, row.getString(3)))) {
            found.add(new ObjectBatches.Found(stored.id(), stored.fetch(attachments, document)));
        }
        if (found.isEmpty()) {
            throw new StoreException(document + " is damaged: the id of an object contains the character NUL");
        }
        return found;
    }

    @Override
    public List<String> blobs(List<String> ids) throws StoreException {
        return readers.all(BLOBS, statement -> bind(statement, ids), row -> row.getString(1));
    }

    @Override
    public List<Commits.Entry> commits(String latest, int limit) throws StoreException {
        return readers.all(COMMITS, statement -> {
            PostgresWriter.named(statement, document);
            statement.setString(3, latest);
            statement.setInt(4, limit);
        }, row -> new Commits.Entry(row.getString(3), (GitCommit) read(row)));
    }

    private void bind(PreparedStatement statement, List<String> ids) throws SQLException {
        PostgresWriter.named(statement, document);
        statement.setObject(3, ids.toArray(String[]::new));
    }

    private GitObject read(ResultSet row) throws SQLException {
        return ObjectRow.read(row, document, row.getString(3));
    }
}
