package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CopyingStore;
import dev.thalweg.service.internal.postgres.AttachmentKeys.Location;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Creates a copy in one transaction, on another connection than that of the other writes. */
/*
 * The document gets its id at the end. Otherwise a creation with the same id would wait for this transaction, and the
 * writes of all documents for that creation.
 */
record PostgresCopies(PostgresDatabase database) implements CopyingStore {
    @Override
    public void createCopy(StoreWrite.Create create, DocumentKey source, Collection<String> ids) throws StoreException {
        DocumentKey document = create.document();
        DocumentKey unnamed = new DocumentKey(document.tenantId(), UUID.randomUUID().toString());
        PostgresAttachments attachments = database.attachments();
        Set<String> rows = new LinkedHashSet<>(ids);
        List<Location> external = attachments.keys().locations(source).stream()
                .filter(location -> rows.contains(location.id())).toList();
        external.forEach(location -> rows.remove(location.id()));
        // Before the transaction, which would keep its connection while the bucket is slow.
        List<Location> copies = new ArrayList<>(attachments.copy(external, document));
        Ownership claims = new Ownership();
        try (SharedTransaction transaction = SharedTransaction.begin(database.pool());
                PostgresWriter writer = new PostgresWriter(transaction.connection(), claims)) {
            writer.write(List.of(new StoreWrite.Create(unnamed, create.objects(), create.ref(), create.now())));
            Ownership.Claim claim = Objects.requireNonNull(claims.get(unnamed));
            for (String id : rows) {
                if (!CopyingStore.copyRow(transaction.connection(), source, id, claim.row())) {
                    Location moved = attachments.keys().location(source, id);
                    if (moved == null) {
                        throw CopyingStore.deleted(source, id);
                    }
                    copies.addAll(attachments.copy(List.of(moved), document));
                }
            }
            for (Location copy : copies) {
                if (!AttachmentKeys.insert(transaction.connection(), claim.row(), copy)) {
                    throw CopyingStore.deleted(source, copy.id());
                }
            }
            for (String sql : List.of("UPDATE ref SET name = ? WHERE document = ?",
                    "UPDATE document SET id = ? WHERE key = ?")) {
                try (PreparedStatement rename = transaction.connection().prepareStatement(sql)) {
                    rename.setString(1, document.documentId());
                    rename.setLong(2, claim.row());
                    rename.executeUpdate();
                }
            }
            transaction.commit();
        } catch (SQLException e) {
            throw new StoreException("cannot create " + document + ": " + e.getMessage(), e);
        }
    }
}
