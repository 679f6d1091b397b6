package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.StoreWrite.Put;
import dev.thalweg.server.storage.StoreWrite.SetRef;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.storage.GitObject;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** Writes groups of changes through one connection, each in one transaction. */
/*
 * A group of operations, which is the most frequent one, is a single statement and needs one round trip. An exception
 * that is an SQLException comes from the database; a StoreException means that the group is not allowed.
 */
final class PostgresWriter implements AutoCloseable {
    private final Connection connection;
    private final PGConnection postgres;
    private final Ownership ownership;
    private final PreparedStatement append;
    private final PreparedStatement appendOne;
    private final PreparedStatement create;
    private final PreparedStatement find;
    private final PreparedStatement touch;
    private final PreparedStatement share;
    private final PreparedStatement put;
    private final PreparedStatement setRef;
    private final PreparedStatement upload;

    PostgresWriter(Connection connection, Ownership ownership) throws SQLException {
        this.connection = connection;
        this.ownership = ownership;
        postgres = connection.unwrap(PGConnection.class);
        append = connection.prepareStatement(AppendRows.SQL);
        appendOne = connection.prepareStatement(AppendRows.SQL_ONE);
        create = connection
                .prepareStatement(
                        "INSERT INTO document (tenant, id, created, epoch) VALUES (?, ?, ?, ?) RETURNING key");
        find = connection
                .prepareStatement("SELECT created, key, epoch, head FROM document WHERE tenant = ? AND id = ?");
        touch = connection.prepareStatement(
                "UPDATE document SET checkpoint = coalesce(?, checkpoint) WHERE " + Ownership.Claim.CONDITION);
        share = connection.prepareStatement("SELECT key FROM document WHERE tenant = ? AND id = ? FOR KEY SHARE");
        put = connection.prepareStatement(
                "INSERT INTO object (document, id, kind, bytes) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING");
        setRef = connection.prepareStatement("INSERT INTO ref (document, name, target) VALUES (?, ?, ?)"
                + " ON CONFLICT (document, name) DO UPDATE SET target = excluded.target");
        upload = connection.prepareStatement("INSERT INTO upload (document, id, time) VALUES (?, ?, ?)"
                + " ON CONFLICT (document, id) DO UPDATE SET time = excluded.time");
    }

    /** The epoch or sequence number of a document is not as expected, so nothing was written. */
    private static final class NotOwnedException extends SQLException {
        private static final long serialVersionUID = 1L;
    }

    /** Makes all changes, or none of them and throws. */
    void write(List<StoreWrite> group) throws SQLException, StoreException {
        AppendRows rows = new AppendRows();
        boolean single = isSingle(group);
        connection.setAutoCommit(single);
        try {
            for (StoreWrite write : group) {
                switch (write) {
                    case Create created -> create(created);
                    case Append appended -> rows = append(appended, rows);
                    case Put objects -> {
                        // An object that exists already locks nothing, and could be deleted before its time is stored.
                        long row = share(objects.document());
                        put(row, objects.objects());
                        uploaded(row, objects.objects());
                    }
                    case SetRef ref -> setRef(share(ref.document()), ref.name(), ref.commit());
                }
            }
            execute(rows);
            if (!single) {
                connection.commit();
            }
        } catch (SQLException e) {
            undo(group, e);
            if (e instanceof NotOwnedException || SqlErrors.isNull(e) || SqlErrors.isOrphan(e)) {
                throw explain(group, e);
            }
            throw e;
        } catch (StoreException e) {
            undo(group, e);
            throw e;
        }
    }

    /* Whether a group is one statement, which needs no transaction around it. */
    private static boolean isSingle(List<StoreWrite> group) {
        long messages = 0;
        for (StoreWrite write : group) {
            if (!(write instanceof Append append) || append.ref() != null || append.messages().isEmpty()) {
                return false;
            }
            for (LoggedMessage message : append.messages()) {
                messages += message.json().length();
            }
        }
        return messages < AppendRows.MAX_CHARACTERS / 2;
    }

    private void undo(List<StoreWrite> group, Exception cause) {
        for (StoreWrite write : group) {
            if (write instanceof Create) {
                // Its row was rolled back, too.
                ownership.forget(write.document());
            }
        }
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    private void create(Create write) throws SQLException, StoreException {
        named(create, write.document());
        create.setDouble(3, write.now());
        long epoch = Ownership.newEpoch();
        create.setLong(4, epoch);
        long row;
        try (ResultSet key = create.executeQuery()) {
            key.next();
            row = key.getLong(1);
        } catch (SQLException e) {
            if (SqlErrors.isDuplicate(e)) {
                throw new StoreException("document " + write.document() + " exists already", e);
            }
            throw e;
        }
        ownership.put(new Ownership.Claim(write.document(), write.now(), row, epoch));
        put(row, write.objects());
        setRef(row, write.document().documentId(), write.ref());
    }

    private AppendRows append(Append write, AppendRows rows) throws SQLException, StoreException {
        Ownership.Claim claim = claim(write.document());
        AppendRows next = rows;
        if (write.messages().isEmpty()) {
            touch.setString(1, write.checkpoint());
            claim.bind(touch, 2);
            if (touch.executeUpdate() == 0) {
                throw taken(write.document());
            }
        } else {
            next.add(claim, write);
            if (next.isFull()) {
                execute(next);
                next = new AppendRows();
            }
        }
        if (write.ref() != null) {
            // The claim is checked before the transaction is committed.
            setRef(share(write.document()), write.document().documentId(), write.ref());
        }
        return next;
    }

    /* Returns the key of a document, which stays valid until the transaction ends. */
    private long share(DocumentKey document) throws SQLException, StoreException {
        named(share, document);
        try (ResultSet row = share.executeQuery()) {
            if (!row.next()) {
                throw missing(document);
            }
            return row.getLong(1);
        }
    }

    private void execute(AppendRows rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        if (rows.isOneDocument()) {
            rows.bindOne(postgres, appendOne);
            if (appendOne.executeUpdate() != rows.count()) {
                throw new NotOwnedException();
            }
        } else {
            rows.bind(postgres, append);
            append.executeUpdate();
        }
    }

    private void put(long row, List<GitObject> objects) throws SQLException {
        for (GitObject object : objects) {
            put.setLong(1, row);
            put.setString(2, object.id());
            ObjectRow.bind(put, 3, object);
            put.addBatch();
        }
        try {
            put.executeBatch();
        } catch (BatchUpdateException e) {
            // Its own message quotes the statement with the content of the object.
            throw Objects.requireNonNullElse(e.getNextException(), e);
        }
    }

    private void uploaded(long row, List<GitObject> objects) throws SQLException {
        double now = System.currentTimeMillis();
        for (GitObject object : objects) {
            upload.setLong(1, row);
            upload.setString(2, object.id());
            upload.setDouble(3, now);
            upload.addBatch();
        }
        upload.executeBatch();
    }

    private void setRef(long row, String name, String target) throws SQLException {
        setRef.setLong(1, row);
        setRef.setString(2, name);
        setRef.setString(3, target);
        setRef.executeUpdate();
    }

    private Ownership.Claim claim(DocumentKey document) throws SQLException, StoreException {
        Ownership.Claim known = ownership.get(document);
        if (known != null) {
            return known;
        }
        Found found = find(document);
        if (found == null) {
            throw missing(document);
        }
        ownership.put(found.claim);
        return found.claim;
    }

    private record Found(Ownership.Claim claim, int head) {}

    private @Nullable Found find(DocumentKey document) throws SQLException {
        named(find, document);
        try (ResultSet row = find.executeQuery()) {
            return !row.next() ? null : new Found(
                    new Ownership.Claim(document, row.getDouble(1), row.getLong(2), row.getLong(3)), row.getInt(4));
        }
    }

    /* Finds the document because of which the database rejected a group. */
    private StoreException explain(List<StoreWrite> group, SQLException rejection) throws SQLException {
        for (StoreWrite write : group) {
            DocumentKey document = write.document();
            Ownership.Claim claim = write instanceof Append ? ownership.get(document) : null;
            Found found = find(document);
            if (found == null || claim != null
                    && (claim.row() != found.claim.row() || claim.created() != found.claim.created())) {
                // The claim stays, or the next attempt would append to a new document with the same name.
                return missing(document);
            }
            if (write instanceof Append append && !append.messages().isEmpty()) {
                if (claim != null && claim.epoch() != found.claim.epoch()) {
                    return taken(document);
                }
                int first = append.messages().get(0).sequenceNumber();
                if (found.head != first - 1) {
                    return wrongNumber(document, found.head, first);
                }
            }
        }
        return new StoreException("cannot write: " + rejection.getMessage(), rejection);
    }

    private static StoreException missing(DocumentKey document) {
        return StoreException.forClients("The document " + document + " does not exist", null);
    }

    private static StoreException taken(DocumentKey document) {
        return StoreException.forClients("Another service has taken over the document " + document, null);
    }

    static StoreException wrongNumber(DocumentKey document, int head, int number) {
        return new StoreException(
                "document " + document + " has the sequence number " + head + ", cannot append " + number);
    }

    /** Returns whether a group is stored already, because an earlier attempt succeeded without a response. */
    boolean contains(List<StoreWrite> group) throws SQLException {
        connection.setAutoCommit(true);
        for (StoreWrite write : group) {
            switch (write) {
                case Append append when !append.messages().isEmpty() -> {
                    return isLast(append.document(), append.messages().get(append.messages().size() - 1));
                }
                case Create created -> {
                    return isCreated(created);
                }
                case Append append -> {
                }
                case Put put -> {
                }
                case SetRef ref -> {
                }
            }
        }
        // The other changes can be repeated.
        return false;
    }

    private boolean isLast(DocumentKey document, LoggedMessage message) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT 1 FROM op WHERE document ="
                + " (SELECT key FROM document WHERE tenant = ? AND id = ?) AND seq = ? AND message = ?")) {
            named(select, document);
            select.setInt(3, message.sequenceNumber());
            select.setString(4, message.json());
            return exists(select);
        }
    }

    private boolean isCreated(Create write) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT 1 FROM document d JOIN ref r"
                + " ON r.document = d.key AND r.name = d.id WHERE tenant = ? AND id = ? AND created = ?"
                + " AND target = ?")) {
            named(select, write.document());
            select.setDouble(3, write.now());
            select.setString(4, write.ref());
            return exists(select);
        }
    }

    private static boolean exists(PreparedStatement select) throws SQLException {
        try (ResultSet row = select.executeQuery()) {
            return row.next();
        }
    }

    static void named(PreparedStatement statement, DocumentKey document) throws SQLException {
        statement.setString(1, document.tenantId());
        statement.setString(2, document.documentId());
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
