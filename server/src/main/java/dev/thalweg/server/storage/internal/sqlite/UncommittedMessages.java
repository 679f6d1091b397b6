package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite.Append;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The acknowledged messages that are in the {@link AppendLog} of a folder, but not yet in its database. */
final class UncommittedMessages {
    /** The file with which an operator accepts that such messages are lost. */
    static final String ACCEPT_LOSS = "accept-lost-edits";
    static final UncommittedMessages NONE = new UncommittedMessages(Map.of());

    /* A service may be creating the file or writing a record at the moment. */
    private static final int ATTEMPTS = 3;

    private final Map<DocumentKey, List<LoggedMessage>> messages;

    private UncommittedMessages(Map<DocumentKey, List<LoggedMessage>> messages) {
        this.messages = messages;
    }

    /**
     * Begins a transaction and returns the messages that it lacks. Both together have everything that was acknowledged
     * before this call, even while a service writes.
     *
     * @throws StoreException if messages may be lost, because the file is missing or damaged
     */
    static UncommittedMessages begin(Path directory, Connection connection)
            throws SQLException, IOException, StoreException {
        Path log = directory.resolve(AppendLog.NAME);
        connection.setAutoCommit(false);
        for (int attempt = 1;; attempt++) {
            AppendLog.Contents contents = AppendLog.read(log);
            if (!SqliteSchema.isInUse(connection)) {
                return NONE;
            }
            if (contents != null && AppendLog.run(log) != contents.run()) {
                // The service has committed these messages, perhaps after the transaction began.
                connection.rollback();
                var _ = SqliteSchema.isInUse(connection);
                return NONE;
            }
            if (contents != null && missing(connection, contents.afterDamage()).isEmpty()) {
                return new UncommittedMessages(missing(connection, contents.appends()));
            }
            if (attempt == ATTEMPTS) {
                throw new StoreException(log + (contents == null ? " is missing or truncated" : " is damaged")
                        + ", and the service was not stopped normally. The file has acknowledged edits of about the"
                        + " last second. Put it back, or create the file " + directory.resolve(ACCEPT_LOSS)
                        + " and start the service to continue without these edits");
            }
            connection.rollback();
        }
    }

    private static Map<DocumentKey, List<LoggedMessage>> missing(Connection connection, List<Append> appends)
            throws SQLException {
        Map<DocumentKey, List<LoggedMessage>> missing = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement("SELECT coalesce((SELECT max(seq) FROM op"
                + " WHERE document = key), 0) FROM document WHERE tenant = ? AND id = ?")) {
            for (Append append : appends) {
                select.setString(1, append.document().tenantId());
                select.setString(2, append.document().documentId());
                try (ResultSet row = select.executeQuery()) {
                    // A document that is missing was deleted afterwards.
                    int head = row.next() ? row.getInt(1) : Integer.MAX_VALUE;
                    for (LoggedMessage message : append.messages()) {
                        if (message.sequenceNumber() > head) {
                            missing.computeIfAbsent(append.document(), absent -> new ArrayList<>()).add(message);
                        }
                    }
                }
            }
        }
        return missing;
    }

    /** Returns the header of a document with these messages. */
    DocumentStore.@Nullable Header addTo(DocumentKey document, DocumentStore.@Nullable Header committed) {
        List<LoggedMessage> own = messages.get(document);
        return committed == null || own == null ? committed
                : new DocumentStore.Header(committed.created(), own.getLast().sequenceNumber(), committed.checkpoint());
    }

    /** Returns the messages of a document in a range, whose ends are exclusive. */
    List<LoggedMessage> between(DocumentKey document, int after, int before) {
        List<LoggedMessage> own = messages.get(document);
        return own == null ? List.of()
                : own.stream().filter(each -> each.sequenceNumber() > after && each.sequenceNumber() < before).toList();
    }
}
