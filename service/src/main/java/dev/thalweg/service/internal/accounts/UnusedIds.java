package dev.thalweg.service.internal.accounts;

import dev.thalweg.server.storage.DocumentKey;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** The ids that users have claimed for documents which did not exist yet, for commands that run without a service. */
public final class UnusedIds {
    private UnusedIds() {}

    /** Returns them. Some may have their document by now. */
    public static List<DocumentKey> claimed(Connection accounts) throws SQLException {
        List<DocumentKey> claimed = new ArrayList<>();
        try (Statement statement = accounts.createStatement();
                ResultSet rows = statement.executeQuery("SELECT tenant_id, document_id FROM account_document"
                        + " WHERE creator IS NOT NULL AND incarnation = " + DocumentRights.FUTURE)) {
            while (rows.next()) {
                claimed.add(new DocumentKey(rows.getString(1), rows.getString(2)));
            }
        }
        return claimed;
    }

    /** Takes ids from their users, removes their guests and invitations, and revokes the tokens of these guests. */
    public static void release(DataSource accounts, List<DocumentKey> ids) throws SQLException {
        Database tables = Database.open(accounts);
        DocumentMemberStore members = new DocumentMemberStore(tables,
                new RevocationStore(tables, System::currentTimeMillis));
        for (DocumentKey id : ids) {
            members.remove(id, DocumentRights.FUTURE);
        }
    }
}
