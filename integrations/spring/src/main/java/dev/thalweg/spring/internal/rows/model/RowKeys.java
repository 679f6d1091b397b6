package dev.thalweg.spring.internal.rows.model;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.OwnTables;
import dev.thalweg.spring.internal.rows.restore.Deletion;
import dev.thalweg.spring.internal.rows.text.WrittenBatches;
import dev.thalweg.spring.internal.rows.transaction.Database;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/** Relates the identifiers of one document's child rows to their keys, in the table {@code thalweg_row_keys}. */
/*
 * A row that other code has inserted needs no entry: its identifier is its address, such as "pets:7". A row that an edit
 * has added keeps the identifier that its author has chosen, and has an entry with its address. A row that an edit has
 * deleted has an entry with an empty address, which permits an undo to insert it again.
 */
public final class RowKeys {
    private static final String CREATE = """
            create table if not exists thalweg_row_keys (
              tenant_id varchar(256) not null,
              document_id varchar(256) not null,
              row_id varchar(256) not null,
              row_key varchar(256) not null,
              primary key (tenant_id, document_id, row_id)
            )""";
    /* By default, MariaDB compares texts without their case. */
    private static final String MARIADB_OPTIONS = " character set utf8mb4 collate utf8mb4_bin";
    private static final String OF_DOCUMENT = " where tenant_id = ? and document_id = ?";
    private static final String DELETED = "";

    private final DocumentKey document;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> identifiers = new HashMap<>();

    public RowKeys(DocumentKey document) {
        this.document = document;
    }

    /** Creates the table if it is missing. */
    public static void createTable(JdbcClient sql, TransactionOperations transactions, Database.Product product) {
        String statement = CREATE + (product == Database.Product.MARIADB ? MARIADB_OPTIONS : "");
        OwnTables.create(
                () -> transactions.execute(
                        status -> sql.sql("select row_key from thalweg_row_keys where 1 = 0").query().listOfRows()),
                () -> transactions.execute(status -> sql.sql(statement).update()),
                cause -> new IllegalStateException("its table is missing. Create it with: " + statement, cause));
    }

    /** Reads the entries of some documents of one tenant. */
    public static void load(JdbcClient sql, String tenantId, Collection<RowKeys> all) {
        Map<String, RowKeys> byId = all.stream()
                .collect(Collectors.toMap(keys -> keys.document.documentId(), keys -> keys));
        sql.sql("select document_id, row_id, row_key from thalweg_row_keys where tenant_id = :tenant"
                + " and document_id in (:ids)").param("tenant", tenantId).param("ids", byId.keySet()).query(row -> {
                    RowKeys keys = byId.get(row.getString(1));
                    if (keys != null) {
                        keys.addresses.put(row.getString(2), row.getString(3));
                        keys.identifiers.put(row.getString(3), row.getString(2));
                    }
                });
    }

    public static int delete(JdbcClient sql, DocumentKey document) {
        Deletion.forgetAll(sql, document);
        WrittenBatches.forgetAll(sql, document);
        return sql.sql("delete from thalweg_row_keys" + OF_DOCUMENT).params(document.tenantId(), document.documentId())
                .update();
    }

    /** Gives stored rows the identifiers that they have in the document. */
    public Row identify(Row root) {
        root.all().skip(1).forEach(row -> {
            String derived = address(row);
            // Other code has inserted a row with the key of one that an edit has deleted.
            while (addresses.containsKey(derived)) {
                derived = "+" + derived;
            }
            row.id = identifiers.getOrDefault(address(row), derived);
        });
        return root;
    }

    public boolean isDeleted(String id) {
        return DELETED.equals(addresses.get(id));
    }

    /** Returns whether a row with this identifier may be inserted. */
    public boolean isFree(String id) {
        return addresses.containsKey(id) ? isDeleted(id) : !id.contains(":");
    }

    /** Records the rows that were inserted and deleted. */
    public void store(JdbcClient sql, Merge merge) {
        for (Row row : merge.deletes) {
            put(sql, row.id, DELETED);
            merge.deletion(row).store(sql, document, row.id);
        }
        merge.returning.keySet().forEach(row -> Deletion.forget(sql, document, row.id));
        for (Row row : merge.inserts) {
            String earlier = identifiers.put(address(row), row.id);
            if (earlier != null && address(row).equals(addresses.get(earlier))) {
                put(sql, earlier, DELETED);
            }
            put(sql, row.id, address(row));
        }
    }

    /* Both statements fail if an abandoned attempt of the same edit has committed since the entries were read. */
    private void put(JdbcClient sql, String id, String address) {
        String old = addresses.put(id, address);
        int count;
        try {
            count = old == null
                    ? sql.sql("insert into thalweg_row_keys (row_key, tenant_id, document_id, row_id)"
                            + " values (?, ?, ?, ?)").params(address, document.tenantId(), document.documentId(), id)
                            .update()
                    : sql.sql(
                            "update thalweg_row_keys set row_key = ?" + OF_DOCUMENT + " and row_id = ? and row_key = ?")
                            .params(address, document.tenantId(), document.documentId(), id, old).update();
        } catch (DuplicateKeyException e) {
            count = 0;
        }
        if (count == 0) {
            throw new ConcurrencyFailureException("another transaction has written the same row of " + document);
        }
    }

    static String address(Row row) {
        return row.table.path + ":" + row.key();
    }
}
