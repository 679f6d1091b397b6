package dev.thalweg.server.http.internal.rest;

import dev.thalweg.bytes.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StagedObjects;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitJson;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SmallBlobs;
import dev.thalweg.storage.SummaryStore;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The routes under {@code /repos/<tenant>/}: blobs, trees, commits, summaries, refs and the list of versions. The token determines
 * the document; objects of one document are not readable with a token for another. Blocks.
 */
final class GitRoutes {
    /* The document for objects that are sent with a token for no document, which Levee permits. */
    private static final String SHARED = "_objects";
    private static final int MAX_REF = 1024;
    /* Levee's full names of refs begin with it, but not the paths of their routes. */
    private static final String FULL = "refs/";
    /* Memory is reserved before larger objects are read. */
    private static final int LARGE = 128 * 1024;
    /* The memory that an object needs per byte: itself, its base64, the JSON around it, and the bytes of that. */
    private static final int FACTOR = 5;

    private final DocumentStore store;
    private final Writes writes;
    private final RestAccess access;
    private final SummaryRoutes summaries;
    private final DocumentStorage documents;

    GitRoutes(DocumentStore store, Writes writes, DocumentStorage documents, RestAccess access) {
        this.store = store;
        this.writes = writes;
        this.access = access;
        this.summaries = new SummaryRoutes(store, documents);
        this.documents = documents;
    }

    /**
     * Returns the response, or null when there is no such route.
     *
     * @param path after the tenant
     * @param reserved bytes of memory for a large object
     * @throws MemoryNeeded if the object needs more
     */
    @Nullable
    RestResponse answer(RestRequest request, String tenantId, List<String> path, long reserved)
            throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        boolean reads = request.method().equals("GET");
        boolean sends = request.method().equals("POST");
        if (path.get(0).equals("commits") && path.size() == 1 && reads) {
            return versions(request, document(request, tenantId, false));
        }
        if (!path.get(0).equals("git") || path.size() < 2) {
            return null;
        }
        if (path.get(1).equals("refs")) {
            return refs(request, tenantId, String.join("/", path.subList(2, path.size())));
        }
        if (path.get(1).equals("summaries")) {
            if (reads && path.size() == 3) {
                return summaries.read(document(request, tenantId, false), path.get(2), reserved);
            }
            return sends && path.size() == 2
                    ? summaries.write(document(request, tenantId, true), request.json())
                    : null;
        }
        if (reads && path.size() == 3) {
            DocumentKey key = document(request, tenantId, false);
            SummaryStore objects = objects(key);
            String id = path.get(2);
            ObjectInfo info = store.objectInfo(key, id);
            requireMemory(info == null ? 0 : info.size(), reserved);
            return switch (path.get(1)) {
                case "blobs" -> RestResponse.immutable(id, GitJson.blob(found(objects, id, GitBlob.class))
                        .with("url", url(key, "blobs", id)));
                case "trees" -> {
                    found(objects, id, GitTree.class);
                    boolean recursive = "1".equals(request.query().get("recursive"));
                    boolean blobs = "1".equals(request.query().get("blobs"));
                    SmallBlobs along = new SmallBlobs();
                    List<SummaryStore.Listed> parts = objects.list(id, recursive, blobs ? along : null);
                    yield RestResponse.immutable(id + (recursive ? "-r" : "") + (blobs ? "-b" : ""),
                            GitJson.tree(id, parts, along));
                }
                case "commits" -> RestResponse.immutable(id,
                        commit(key, id, found(objects, id, GitCommit.class)));
                default -> null;
            };
        }
        if (sends && path.size() == 2) {
            return switch (path.get(1)) {
                case "blobs" -> keepBlob(request, document(request, tenantId, true));
                case "trees" -> keepTree(request, document(request, tenantId, true));
                case "commits" -> keepCommit(request, document(request, tenantId, true));
                default -> null;
            };
        }
        return null;
    }

    /** Requires that memory for a response with large objects is reserved. */
    static void requireMemory(int size, long reserved) throws MemoryNeeded {
        if (size > LARGE && (long) size * FACTOR > reserved) {
            throw new MemoryNeeded((long) size * FACTOR);
        }
    }

    private DocumentKey document(RestRequest request, String tenantId, boolean writes)
            throws Refusal, ProtocolException, StoreException {
        TokenClaims claims = access.forTenant(request, tenantId);
        if (writes && !claims.allows(Scopes.WRITE) && !claims.allows(Scopes.SUMMARY_WRITE)) {
            throw new Refusal(403, "Token missing required scope: " + Scopes.WRITE);
        }
        DocumentKey key = new DocumentKey(tenantId, claims.documentId().isEmpty() ? SHARED : claims.documentId());
        if (writes && claims.documentId().isEmpty()) {
            documents.createIfMissing(key);
        }
        if (store.header(key) == null) {
            throw new Refusal(404, "No such document: " + claims.documentId());
        }
        if (writes) {
            this.writes.requireQuota(tenantId, false);
        }
        return key;
    }

    private RestResponse versions(RestRequest request, DocumentKey key)
            throws Refusal, ProtocolException, StoreException {
        String wanted = request.query().getOrDefault("sha", key.documentId());
        int count = Math.max(1, Math.min(request.number("count", 1), 100));
        SummaryStore objects = objects(key);
        String id = GitObject.isId(wanted) ? wanted : store.ref(key, wanted);
        if (id == null) {
            throw new Refusal(404, "No version of " + wanted);
        }
        List<JsonValue> versions = new ArrayList<>();
        while (versions.size() < count) {
            if (store.objectInfo(key, id) == null) {
                // It was deleted, because it was old.
                break;
            }
            GitCommit commit = found(objects, id, GitCommit.class);
            versions.add(GitJson.commit(id, commit));
            if (commit.parents().isEmpty()) {
                break;
            }
            id = commit.parents().get(0);
        }
        return RestResponse.ok(new JsonArray(versions));
    }

    private RestResponse keepBlob(RestRequest request, DocumentKey key) throws ProtocolException, StoreException {
        GitBlob blob = new GitBlob(GitJson.readBlob(request.json()));
        writes.make(new StoreWrite.Put(key, List.of(blob)));
        return RestResponse
                .created(JsonObject.of("sha", JsonValue.of(blob.id()), "url", url(key, "blobs", blob.id())));
    }

    private RestResponse keepTree(RestRequest request, DocumentKey key) throws ProtocolException, StoreException {
        StagedObjects staged = new StagedObjects(store, key);
        SummaryStore objects = new SummaryStore(staged);
        List<GitTree.Entry> entries = new ArrayList<>();
        for (GitTree.Entry entry : GitJson.readNewTree(request.json())) {
            entries.add(entry.id().startsWith("/") ? taken(objects, key, entry) : entry);
        }
        GitTree tree = objects.putIncompleteTree(entries);
        writes.make(new StoreWrite.Put(key, staged.objects()));
        List<SummaryStore.Listed> parts = new ArrayList<>();
        for (GitTree.Entry entry : tree.entries()) {
            ObjectInfo part = entry.folder() ? null : staged.info(entry.id());
            parts.add(
                    new SummaryStore.Listed(entry.name(), entry.folder(), entry.id(), part == null ? 0 : part.size()));
        }
        return RestResponse.created(GitJson.tree(tree.id(), parts));
    }

    private RestResponse keepCommit(RestRequest request, DocumentKey key)
            throws Refusal, ProtocolException, StoreException {
        JsonObject body = request.json();
        String tree = body.string("tree");
        found(objects(key), tree, GitTree.class);
        JsonObject author = body.optionalObject("author");
        String name = author == null ? null : author.optionalString("name");
        String email = author == null ? null : author.optionalString("email");
        double seconds = author != null && author.get("date") instanceof JsonNumber date ? date.value()
                : documents.now() / 1000;
        GitCommit commit;
        try {
            commit = new GitCommit(tree, body.optionalArray("parents").strings(), name == null ? "" : name,
                    email == null ? "" : email, Math.floor(seconds), body.string("message"));
        } catch (IllegalArgumentException e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
        writes.make(new StoreWrite.Put(key, List.of(commit)));
        return RestResponse.created(commit(key, commit.id(), commit));
    }

    /* Some drivers expect the members of a commit in an object of their own, others beside its id. */
    private static JsonObject commit(DocumentKey key, String id, GitCommit commit) throws ProtocolException {
        JsonObject both = GitJson.commit(id, commit).with("url", url(key, "commits", id));
        JsonObject inner = both.object("commit");
        for (String name : List.of("tree", "message", "author", "committer")) {
            both = both.with(name, inner.require(name));
        }
        return both;
    }

    private static JsonValue url(DocumentKey key, String kind, String id) {
        return JsonValue.of("/repos/" + key.tenantId() + "/git/" + kind + "/" + id);
    }

    /* Resolves an unchanged part, which some drivers identify by its path in the latest summary. */
    private GitTree.Entry taken(SummaryStore objects, DocumentKey key, GitTree.Entry entry)
            throws ProtocolException, StoreException {
        String latest = store.ref(key, key.documentId());
        String tree = latest == null ? null : objects.commit(latest).tree();
        boolean folder = true;
        for (String segment : entry.id().substring(1).split("/", -1)) {
            GitTree.Entry next = tree == null || !folder ? null : named(objects.tree(tree), segment);
            tree = next == null ? null : next.id();
            folder = next != null && next.folder();
        }
        if (tree == null || folder != entry.folder()) {
            throw new ProtocolException("tree entry " + entry.name() + " refers to " + entry.id()
                    + ", which is not in the latest summary");
        }
        return new GitTree.Entry(entry.name(), folder, tree);
    }

    private static GitTree.@Nullable Entry named(GitTree tree, String segment) {
        String wanted = Percent.decode(segment);
        for (GitTree.Entry entry : tree.entries()) {
            if (entry.name().equals(segment) || wanted != null && wanted.equals(Percent.decode(entry.name()))) {
                return entry;
            }
        }
        return null;
    }

    /*
     * A document's own ref changes only when a summary is acknowledged. A request of a driver to set it succeeds, but
     * the value is stored in a separate ref.
     */
    private @Nullable RestResponse refs(RestRequest request, String tenantId, String name)
            throws Refusal, ProtocolException, StoreException {
        return switch (request.method()) {
            case "GET" -> {
                DocumentKey key = document(request, tenantId, false);
                if (name.isEmpty()) {
                    String latest = store.ref(key, key.documentId());
                    yield RestResponse.ok(latest == null ? JsonArray.EMPTY
                            : JsonArray.of(ref("refs/heads/" + key.documentId(), latest)));
                }
                boolean levee = LeveeDialect.of(request);
                String ref = name.startsWith("heads/") ? name.substring("heads/".length()) : name;
                String target = store.ref(key, ref);
                target = target == null ? store.ref(key, wished(name)) : target;
                if (target == null || levee && ref.equals(key.documentId()) && empty(objects(key), target)) {
                    throw new Refusal(404, "No ref " + name);
                }
                yield RestResponse.ok(ref(levee ? FULL + name : name, target));
            }
            case "POST", "PATCH" -> {
                DocumentKey key = document(request, tenantId, true);
                JsonObject body = request.json();
                String full = request.method().equals("POST") ? body.string("ref") : name;
                if (full.length() > MAX_REF) {
                    throw new Refusal(400, "A ref of " + full.length() + " characters, the limit is " + MAX_REF);
                }
                String target = body.string("sha");
                found(objects(key), target, GitCommit.class);
                if (request.method().equals("POST") && LeveeDialect.of(request)
                        && store.ref(key, wished(full)) != null) {
                    throw new Refusal(409, "Reference already exists");
                }
                writes.make(new StoreWrite.SetRef(key, wished(full), target));
                yield request.method().equals("POST")
                        ? RestResponse.created(ref(full, target))
                        : RestResponse.ok(ref(LeveeDialect.of(request) ? FULL + full : full, target));
            }
            default -> null;
        };
    }

    /*
     * Returns whether a document was only created by a connection. Levee's clients then report that it does not exist;
     * they cannot load it.
     */
    private static boolean empty(SummaryStore objects, String commit) throws ProtocolException {
        for (GitTree.Entry entry : objects.tree(objects.commit(commit).tree()).entries()) {
            if (!ProtocolState.ofService(entry.name())) {
                return false;
            }
        }
        return true;
    }

    private static String wished(String name) {
        return "wished/" + (name.startsWith(FULL) ? name.substring(FULL.length()) : name);
    }

    private static JsonObject ref(String name, String target) {
        return JsonObject.builder().put("ref", name).put("url", "")
                .put("object", JsonObject.builder().put("type", "commit").put("sha", target).put("url", "").build())
                .build();
    }

    private SummaryStore objects(DocumentKey key) {
        return new SummaryStore(new StagedObjects(store, key));
    }

    private static <T extends GitObject> T found(SummaryStore objects, String id, Class<T> kind)
            throws Refusal {
        GitObject object = objects.objects().get(id);
        if (!kind.isInstance(object)) {
            throw new Refusal(404, "No such object: " + id);
        }
        return kind.cast(object);
    }
}
