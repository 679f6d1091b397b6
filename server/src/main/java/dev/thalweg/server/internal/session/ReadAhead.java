package dev.thalweg.server.internal.session;

import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads an object of a summary together with all other entries of the folders so far, except attachments. A small summary
 * then takes one request for each of its levels. For one reading of one summary. Blocks.
 */
final class ReadAhead {
    /* The reader may not want all of a large summary, and its load has to count what it holds. */
    private static final long MAX_BYTES = 1024 * 1024;

    private final ObjectBatches batches;
    private final Predicate<String> inMemory;
    private final Map<String, GitObject> objects = new HashMap<>();
    private final Set<String> unread = new LinkedHashSet<>();
    /* For each folder whose entries are not known yet, what precedes their names. */
    private final Map<String, String> prefixes = new HashMap<>();
    private final Set<String> opened = new HashSet<>();
    private long bytes;

    /** @param inMemory whether the caller has an object already */
    ReadAhead(ObjectBatches batches, Predicate<String> inMemory) {
        this.batches = batches;
        this.inMemory = inMemory;
        // Other stores would be asked for each object anyway.
        bytes = batches.areRemote() ? 0 : MAX_BYTES;
    }

    /** Notes the entries of an object if it is a folder. The first one is the root. */
    void expect(String id, GitObject object) {
        if (bytes >= MAX_BYTES || !(object instanceof GitTree folder) || !opened.add(id)) {
            return;
        }
        String prefix = prefixes.getOrDefault(id, "");
        for (GitTree.Entry entry : folder.entries()) {
            String path = prefix + entry.name();
            if (entry.folder()) {
                prefixes.putIfAbsent(entry.id(), path + "/");
            }
            if ((entry.folder() || !SummaryNode.Attachment.standsAt(path)) && !inMemory.test(entry.id())
                    && !objects.containsKey(entry.id())) {
                unread.add(entry.id());
            }
        }
    }

    /** Returns an object, or null if the caller has to ask the store for it. */
    @Nullable
    GitObject get(String id) throws StoreException {
        if (bytes < MAX_BYTES && unread.remove(id)) {
            List<String> ids = new ArrayList<>(List.of(id));
            unread.stream().limit(ObjectBatches.SIZE - 1L).forEach(ids::add);
            for (ObjectBatches.Found found : batches.first(ids)) {
                unread.remove(found.id());
                GitObject object = found.object();
                if (object != null) {
                    objects.put(found.id(), object);
                    bytes += object.body().length;
                    expect(found.id(), object);
                }
            }
        }
        return objects.get(id);
    }

    /** Returns the length of all objects that it holds. */
    long heldBytes() {
        return objects.isEmpty() ? 0 : bytes;
    }
}
