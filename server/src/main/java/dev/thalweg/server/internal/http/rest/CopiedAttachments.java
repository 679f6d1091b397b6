package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.TenantUsage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CopyingStore;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The attachments that a new document takes from another one. Blocks. */
final class CopiedAttachments {
    private final ServerStore store;
    private final DocumentKey source;
    /* In bytes, by id. */
    private final Map<String, Integer> sizes = new LinkedHashMap<>();

    /** Selects the attachments that exist and that a token with some scopes may read. The copy lacks the others. */
    CopiedAttachments(DocumentStorage documents, DocumentKey source, List<String> scopes, Collection<String> ids)
            throws Refusal, ProtocolException, StoreException {
        this.source = source;
        store = documents.store();
        for (String id : ids) {
            ObjectInfo info = GitObject.isId(id) ? store.objectInfo(source, id) : null;
            if (info != null && info.kind().equals("blob") && documents.limits().permits(source, scopes, id)) {
                sizes.put(id, info.size());
            }
        }
        // At the end, so that a deletion meanwhile does not lead to a copy without attachments.
        documents.requireExisting(source);
    }

    /** Creates the document with them, if all of it fits into the quota. */
    void create(StoreWrite.Create create, Committer committer) throws Refusal, StoreException {
        // An attachment can have the same bytes as a part of the summary.
        create.objects().forEach(object -> sizes.remove(object.id()));
        Writes writes = new Writes(committer);
        CopyingStore copies = store.copies();
        if (copies != null) {
            long bytes = sizes.values().stream().mapToLong(Integer::longValue).sum();
            writes.withinQuota(create.document().tenantId(), TenantUsage.size(create) + bytes, 1,
                    () -> committer.createCopy(copies, create, source, sizes.keySet(), bytes));
            return;
        }
        // In a store in memory, both documents then share the bytes.
        List<GitObject> objects = new ArrayList<>(create.objects());
        for (String id : sizes.keySet()) {
            GitObject object = store.object(source, id);
            if (object == null) {
                throw CopyingStore.deleted(source, id);
            }
            objects.add(object);
        }
        writes.withinQuota(new StoreWrite.Create(create.document(), objects, create.ref(), create.now()));
    }
}
