package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.GitJson;
import dev.thalweg.storage.internal.SummaryStore;
import dev.thalweg.storage.internal.WholeSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Whole summaries in one request, in the format of Fluid's production service: {@code /repos/<tenant>/git/summaries}.
 * There, the parts that clients write are in a folder {@code .app}; here they are in the root of the stored tree. Blocks.
 */
final class SummaryRoutes {
    private static final String LATEST = "latest";
    /* Any writer can upload a tree with such a blob, which has two numbers. */
    private static final JsonLimits ATTRIBUTES = new JsonLimits(8, 65_536);
    /* Blobs up to this total size in bytes are part of a response. Drivers request others one by one. */
    private static final int MAX_BLOBS = 16 * 1024 * 1024;

    private final ServerStore store;
    private final DocumentStorage documents;

    SummaryRoutes(ServerStore store, DocumentStorage documents) {
        this.store = store;
        this.documents = documents;
    }

    /**
     * Returns a summary with its blobs, but without attachments.
     *
     * @param version a commit or {@code latest}
     * @param reserved bytes of memory for the response
     * @throws MemoryNeeded if it needs more
     */
    RestResponse read(DocumentKey key, List<String> scopes, String version, long reserved)
            throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        SummaryStore objects = new SummaryStore(new StagedObjects(store, key));
        String id = version.equals(LATEST) ? store.ref(key, key.documentId()) : version;
        if (id == null || !documents.limits().permits(key, scopes, id)
                || !(objects.objects().get(id) instanceof GitCommit commit)) {
            throw new Refusal(404, "No summary " + version);
        }
        List<SummaryStore.Listed> parts = objects.list(commit.tree(), true);
        Set<String> included = included(parts, reserved);
        List<JsonValue> entries = new ArrayList<>(parts.size() + 1);
        entries.add(entry(WholeSummary.CLIENT_FOLDER, true).build());
        for (SummaryStore.Listed part : parts) {
            String path = part.path();
            JsonObject.Builder entry = entry(ofService(path) ? path : WholeSummary.CLIENT_FOLDER + "/" + path,
                    part.folder());
            entries.add(part.folder() ? entry.build() : entry.put("id", part.id()).build());
        }
        List<JsonValue> blobs = new ArrayList<>(included.size());
        for (String each : included) {
            GitBlob blob = objects.blob(each);
            blobs.add(GitJson.newBlob(blob.leaf()).with("id", JsonValue.of(each))
                    .with("size", JsonValue.of(blob.body().length)));
        }
        JsonObject tree = JsonObject.builder().put("id", commit.tree())
                .put("sequenceNumber", sequenceNumber(objects, parts)).put("entries", new JsonArray(entries)).build();
        JsonObject summary = JsonObject.builder().put("id", id).put("trees", JsonArray.of(tree))
                .put("blobs", new JsonArray(blobs)).build();
        return version.equals(LATEST) ? RestResponse.ok(summary) : RestResponse.immutable(id + "-s", summary);
    }

    /** Returns the sequence number of the last message in a summary, or 0 if it has no protocol state. */
    static int sequenceNumber(SummaryStore objects, List<SummaryStore.Listed> parts) throws ProtocolException {
        for (SummaryStore.Listed part : parts) {
            if (part.path().equals(ProtocolState.FOLDER + "/attributes")) {
                return JsonCasts.object(JsonValue.parse(objects.blob(part.id()).leaf().text(), ATTRIBUTES), part.path())
                        .integer("sequenceNumber", 0, Integer.MAX_VALUE);
            }
        }
        return 0;
    }

    /** Returns the same for a tree that has not been listed. */
    static int sequenceNumber(SummaryStore objects, String tree) throws ProtocolException {
        GitTree.Entry folder = objects.tree(tree).entry(ProtocolState.FOLDER);
        return folder == null || !folder.folder() ? 0
                : sequenceNumber(objects, objects.list(folder.id(), false).stream().map(part -> new SummaryStore.Listed(
                        ProtocolState.FOLDER + "/" + part.path(), part.folder(), part.id(), part.size())).toList());
    }

    private static Set<String> included(List<SummaryStore.Listed> parts, long reserved) throws MemoryNeeded {
        Set<String> included = new HashSet<>();
        int size = 0;
        for (SummaryStore.Listed part : parts) {
            if (!part.folder() && !SummaryNode.Attachment.standsAt(part.path()) && part.size() <= MAX_BLOBS - size
                    && included.add(part.id())) {
                size += part.size();
            }
        }
        GitRoutes.requireMemory(size, reserved);
        return included;
    }

    private static boolean ofService(String path) {
        int slash = path.indexOf('/');
        return ProtocolState.ofService(slash < 0 ? path : path.substring(0, slash));
    }

    private static JsonObject.Builder entry(String path, boolean folder) {
        return JsonObject.builder().put("path", path).put("type", folder ? "tree" : "blob");
    }

    /** Stores the tree of a summary, which becomes the latest when the service accepts a summarize message with it. */
    RestResponse write(DocumentKey key, List<String> scopes, JsonObject body)
            throws Refusal, ProtocolException, StoreException {
        String type = body.string("type");
        if (!type.equals("channel")) {
            throw new ProtocolException("type must be channel, because only the service writes others, was '" + type
                    + "'");
        }
        WholeSummary.Upload upload = WholeSummary.readUpload(body);
        if (upload.parent() != null) {
            // Its handles would copy parts of that summary.
            documents.limits().require(key, scopes, upload.parent());
        }
        String tree = documents.upload(key, upload.tree(), upload.parent());
        return RestResponse.created(JsonObject.of("id", JsonValue.of(tree)));
    }
}
