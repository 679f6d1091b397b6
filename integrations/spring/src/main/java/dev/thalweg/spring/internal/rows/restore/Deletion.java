package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.server.storage.DocumentKey;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * What the table of keys has about a row that an edit has deleted, so that it can return as it was. It has no values.
 *
 * @param point the last point in the history of the document that has the row
 * @param exact whether that point has all read-only values of the row. A new row has blank ones until its refresh
 * @param type  the name of its entity if the list permits several; otherwise null
 */
public record Deletion(int point, boolean exact, @Nullable String type) {
    private static final String OF_DOCUMENT = " from thalweg_row_keys where tenant_id = ? and document_id = ?";
    private static final String EXACT = "exact";

    /* No document has such an id. So polls do not read these entries, and earlier releases do not see them. */
    private static String idFor(DocumentKey document) {
        return document.documentId() + "#deleted";
    }

    /** Returns those of a document by the identifiers of their rows. */
    public static Map<String, Deletion> load(JdbcClient sql, DocumentKey document) {
        Map<String, Deletion> found = new HashMap<>();
        sql.sql("select row_id, row_key" + OF_DOCUMENT).params(document.tenantId(), idFor(document)).query(row -> {
            String[] words = row.getString(2).split(" ", -1);
            found.put(row.getString(1), new Deletion(Integer.parseInt(words[0]), words[1].equals(EXACT),
                    words.length > 2 ? words[2] : null));
        });
        return found;
    }

    public void store(JdbcClient sql, DocumentKey document, String rowId) {
        forget(sql, document, rowId);
        sql.sql("insert into thalweg_row_keys (tenant_id, document_id, row_id, row_key) values (?, ?, ?, ?)")
                .params(document.tenantId(), idFor(document), rowId,
                        point + " " + (exact ? EXACT : "outdated") + (type == null ? "" : " " + type))
                .update();
    }

    public static void forget(JdbcClient sql, DocumentKey document, String rowId) {
        sql.sql("delete" + OF_DOCUMENT + " and row_id = ?").params(document.tenantId(), idFor(document), rowId)
                .update();
    }

    public static void forgetAll(JdbcClient sql, DocumentKey document) {
        sql.sql("delete" + OF_DOCUMENT).params(document.tenantId(), idFor(document)).update();
    }
}
