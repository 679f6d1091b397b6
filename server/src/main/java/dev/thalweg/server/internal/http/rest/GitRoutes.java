package dev.thalweg.server.internal.http.rest;

import static dev.thalweg.server.internal.http.route.Permission.BLOB_WRITER;
import static dev.thalweg.server.internal.http.route.Permission.OBJECT_READER;
import static dev.thalweg.server.internal.http.route.Permission.OBJECT_WRITER;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.internal.http.rest.RestRoutes.Handler;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.internal.session.WatershedSummaries;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.internal.GitJson;
import dev.thalweg.storage.internal.SmallBlobs;
import dev.thalweg.storage.internal.SummaryPacker;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The routes under {@code /repos/<tenant>/}: blobs, trees, commits, summaries, refs and the list of versions. The token determines
 * the document; objects of one document are not readable with a token for another. Blocks.
 */
public final class GitRoutes {
    private static final String GIT = "/repos/{tenant}/git";

    static final RouteTable<Handler<GitRoutes>> TABLE = new RouteTable<Handler<GitRoutes>>(OBJECT_READER, OBJECT_WRITER,
            BLOB_WRITER)
            .add("GET", "/repos/{tenant}/commits", OBJECT_READER, GitRoutes::versions)
            .add("GET", GIT + "/blobs/{sha}", OBJECT_READER, GitRoutes::readBlob)
            .add("POST", GIT + "/blobs", BLOB_WRITER, GitRoutes::keepBlob)
            .add("GET", GIT + "/trees/{sha}", OBJECT_READER, GitRoutes::readTree)
            .add("POST", GIT + "/trees", OBJECT_WRITER, GitRoutes::keepTree)
            .add("GET", GIT + "/commits/{sha}", OBJECT_READER, GitRoutes::readCommit)
            .add("POST", GIT + "/commits", OBJECT_WRITER, GitRoutes::keepCommit)
            .add("GET", GIT + "/summaries/{commit}", OBJECT_READER, GitRoutes::readSummary)
            .add("POST", GIT + "/summaries", OBJECT_WRITER, GitRoutes::keepSummary)
            .add("GET", GIT + "/refs", OBJECT_READER, GitRoutes::listRefs)
            .add("POST", GIT + "/refs", OBJECT_WRITER, GitRoutes::createRef)
            .add("GET", GIT + "/refs/{ref...}", OBJECT_READER, GitRoutes::readRef)
            .add("POST", GIT + "/refs/{ref...}", OBJECT_WRITER, GitRoutes::createRef)
            .add("PATCH", GIT + "/refs/{ref...}", OBJECT_WRITER, GitRoutes::changeRef);

    /* The document for objects that are sent with a token for no document, which Levee permits. */
    public static final String SHARED = "_objects";
    private static final int MAX_REF = 1024;
    /* Levee's full names of refs begin with it, but not the paths of their routes. */
    private static final String FULL = "refs/";
    /* Memory is reserved before larger objects are read. */
    private static final int LARGE = 128 * 1024;
    /* The memory that an object needs per byte: itself, its base64, the JSON around it, and the bytes of that. */
    private static final int FACTOR = 5;
    /* The same while a blob is read to be sent as bytes: itself, and the hexadecimal text that a database may send. */
    private static final int BINARY_FACTOR = 3;
    /* The maximum length of the messages that are sent with a summary, in characters. */
    private static final int FIRST_MESSAGES = 1024 * 1024;

    private final ServerStore store;
    private final Writes writes;
    private final SummaryRoutes summaries;
    private final DocumentStorage documents;
    private final Openings openings;
    private final int maxAttachment;

    GitRoutes(ServerStore store, Writes writes, DocumentStorage documents, int maxAttachment) {
        this.maxAttachment = maxAttachment;
        this.store = store;
        this.writes = writes;
        this.summaries = new SummaryRoutes(store, documents);
        this.documents = documents;
        openings = new Openings(documents.loads());
    }

    static boolean storesBlob(String method, List<String> path) {
        Match<?> match = TABLE.find(method, path);
        return match != null && match.permission() == BLOB_WRITER;
    }

    private RestResponse readBlob(RestCall call) throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        DocumentKey key = document(call);
        boolean binary = call.request().namesBytes("accept");
        String id = requested(call, key, binary ? BINARY_FACTOR : FACTOR);
        GitBlob blob = found(objects(key), id, GitBlob.class);
        return binary ? RestResponse.binary(blob.body())
                : RestResponse.immutable(id, GitJson.blob(blob).with("url", url(key, "blobs", id)));
    }

    private RestResponse readTree(RestCall call) throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        DocumentKey key = document(call);
        String id = requested(call, key, FACTOR);
        SummaryStore objects = objects(key);
        found(objects, id, GitTree.class);
        boolean recursive = "1".equals(call.request().query().get("recursive"));
        boolean blobs = "1".equals(call.request().query().get("blobs"));
        SmallBlobs along = new SmallBlobs();
        List<SummaryStore.Listed> parts = objects.list(id, recursive, blobs ? along : null);
        return RestResponse.immutable(id + (recursive ? "-r" : "") + (blobs ? "-b" : ""),
                GitJson.tree(id, parts, along));
    }

    private RestResponse readCommit(RestCall call) throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        DocumentKey key = document(call);
        String id = requested(call, key, FACTOR);
        return RestResponse.immutable(id, commit(key, id, found(objects(key), id, GitCommit.class)));
    }

    /* Returns the id of the requested object, if the token may read it and there is memory for it. */
    private String requested(RestCall call, DocumentKey key, int factor)
            throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        String id = call.parameter("sha");
        documents.limits().require(key, call.claims().scopes(), id);
        ObjectInfo info = store.objectInfo(key, id);
        if (info != null && call.reserved() == 0 && store.externalBlobs().isExternal(key, id)) {
            throw new MemoryNeeded((long) info.size() * factor, true);
        }
        requireMemory(info == null ? 0 : info.size(), factor, call.reserved());
        return id;
    }

    private RestResponse readSummary(RestCall call) throws Refusal, ProtocolException, StoreException, MemoryNeeded {
        return summaries.read(document(call), call.claims().scopes(), call.parameter("commit"), call.reserved());
    }

    private RestResponse keepSummary(RestCall call) throws Refusal, ProtocolException, StoreException {
        return summaries.write(document(call), call.claims().scopes(), call.request().json());
    }

    /** Requires that memory for a response with large objects is reserved. */
    static void requireMemory(int size, long reserved) throws MemoryNeeded {
        requireMemory(size, FACTOR, reserved);
    }

    private static void requireMemory(int size, int factor, long reserved) throws MemoryNeeded {
        if (size > LARGE && (long) size * factor > reserved) {
            throw new MemoryNeeded((long) size * factor);
        }
    }

    /* Returns the document of the token, if it exists and permits what a route writes. */
    private DocumentKey document(RestCall call) throws Refusal, ProtocolException, StoreException {
        TokenClaims claims = call.claims();
        String tenantId = call.parameter("tenant");
        boolean writes = call.match().permission() != OBJECT_READER;
        DocumentKey key = new DocumentKey(tenantId, claims.documentId().isEmpty() ? SHARED : claims.documentId());
        if (writes && claims.documentId().isEmpty()) {
            documents.createIfMissing(key);
        }
        documents.requireExisting(key);
        if (writes) {
            documents.requireWritable(key, call.match().permission() == BLOB_WRITER);
        }
        return key;
    }

    private RestResponse versions(RestCall call) throws Refusal, ProtocolException, StoreException {
        boolean packs = "1".equals(call.request().query().get("packed"));
        DocumentKey key;
        try {
            key = document(call);
        } catch (Refusal e) {
            // Thalweg's clients look for a document before they create it, and browsers log each 404 as an error.
            if (packs && e.status() == 404) {
                return RestResponse.ok(new JsonArray(List.of()));
            }
            throw e;
        }
        String wanted = call.request().query().getOrDefault("sha", key.documentId());
        int count = Math.max(1, Math.min(call.request().number("count", 1), 100));
        SummaryStore objects = objects(key);
        // The id of a document can have the form of a commit's, for example if it is a SHA-1 of a path.
        String id = GitObject.isId(wanted) && !wanted.equals(key.documentId()) ? wanted : store.ref(key, wanted);
        List<String> scopes = call.claims().scopes();
        if (id == null) {
            throw new Refusal(404, "No version of " + wanted);
        }
        if ("1".equals(call.request().query().get("contents")) && documents.limits().permits(key, scopes, id)
                && objects.objects().get(id) instanceof GitCommit commit) {
            return withContents(key, id, commit, packs,
                    Math.min(call.request().number("last", Integer.MAX_VALUE), Integer.MAX_VALUE - 1));
        }
        // Other clients could not read watershed's summaries. Fluid's and Thalweg's send no bearer token, and
        // Levee's find no ref in such a document.
        if (LeveeDialect.of(call.request()) && wanted.equals(key.documentId())) {
            List<JsonValue> uploaded = uploadedVersions(key, scopes, id, count);
            if (!uploaded.isEmpty()) {
                return RestResponse.ok(new JsonArray(uploaded));
            }
        }
        List<JsonValue> versions = new ArrayList<>();
        while (versions.size() < count) {
            // One read decides, because retention can delete it at any moment.
            GitObject object = documents.limits().permits(key, scopes, id) ? store.object(key, id) : null;
            if (object == null) {
                // It was deleted, because it was old, or it is too old for this token.
                break;
            }
            GitCommit commit = object instanceof GitCommit read ? read : found(objects, id, GitCommit.class);
            // A client that asks for one wants to load it.
            String listed = count > 1 && UneditedSummary.marks(commit) ? UneditedSummary.skip(store, key, id) : id;
            if (!listed.equals(id)) {
                id = listed;
                continue;
            }
            JsonObject version = GitJson.commit(id, commit);
            versions.add("1".equals(call.request().query().get("limits"))
                    ? version.with("maxAttachment", JsonValue.of(maxAttachment)) : version);
            if (commit.parents().isEmpty()) {
                break;
            }
            id = commit.parents().get(0);
        }
        return RestResponse.ok(new JsonArray(versions));
    }

    /*
     * Returns the summaries of watershed's client in the form of commits. The id of each is that of its tree, which that
     * client reads when it finds no such commit.
     */
    private List<JsonValue> uploadedVersions(DocumentKey key, List<String> scopes, String latest, int count)
            throws Refusal, ProtocolException, StoreException {
        SummaryStore objects = objects(key);
        if (!(objects.objects().get(latest) instanceof GitCommit first) || !first.parents().isEmpty()
                || !WatershedSummaries.isEmpty(objects, latest)) {
            return new ArrayList<>();
        }
        List<WatershedSummaries.Accepted> summaries = WatershedSummaries.latest(store, key, count + 1);
        List<JsonValue> versions = new ArrayList<>();
        for (int i = 0; i < Math.min(count, summaries.size()); i++) {
            WatershedSummaries.Accepted summary = summaries.get(i);
            if (!documents.limits().permits(key, scopes, summary.tree())) {
                break;
            }
            List<String> parents = i + 1 < summaries.size() ? List.of(summaries.get(i + 1).tree()) : List.of();
            String message = summary.proposal().get("message") instanceof JsonString text ? text.value() : "";
            versions.add(GitJson.commit(summary.tree(), new GitCommit(summary.tree(), parents, "", "",
                    Math.floor(summary.message().timestamp() / 1000), message)));
        }
        return versions;
    }

    /* Returns a commit with all that a client needs to open the document: its tree and the messages after it. */
    private RestResponse withContents(DocumentKey key, String id, GitCommit commit, boolean packs, int end)
            throws ProtocolException, StoreException {
        Openings.Beginning beginning = openings.of(key, id, packs ? "packed" : "contents",
                id.equals(store.ref(key, key.documentId())), objects -> beginning(objects, id, commit, packs));
        int last = beginning.sequenceNumber();
        // It is read first: messages that are stored meanwhile can only make the list longer.
        DocumentStore.Header header = store.header(key);
        StringJoiner messages = new StringJoiner(",", ",\"messages\":[", "]");
        for (LoggedMessage message : documents.messages(key, last, end + 1, FIRST_MESSAGES)) {
            messages.add(message.json());
            last = message.sequenceNumber();
        }
        return beginning.followedBy(messages + ",\"complete\":"
                + (header != null && last >= Math.min(end, header.headSequenceNumber())) + "}]");
    }

    private static Openings.Beginning beginning(SummaryStore objects, String id, GitCommit commit, boolean packs)
            throws ProtocolException {
        JsonWriter json = new JsonWriter().beginArray().beginObject();
        JsonObject version = GitJson.commit(id, commit);
        for (String name : List.of("url", "sha", "commit", "parents")) {
            json.name(name).value(version.require(name));
        }
        JsonObject packed = packs ? SummaryPacker.pack(objects, commit.tree()) : null;
        if (packed != null) {
            json.name("packed").value(packed);
        } else {
            SmallBlobs along = new SmallBlobs();
            json.name("contents").value(GitJson.tree(commit.tree(), objects.list(commit.tree(), true, along), along));
        }
        return new Openings.Beginning(null, json.toString(), SummaryRoutes.sequenceNumber(objects, commit.tree()));
    }

    private RestResponse keepBlob(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        byte[] bytes = call.request().bytes();
        String id = documents.keep(key, bytes == null ? decoded(call, key) : new GitBlob(bytes), bytes != null);
        return RestResponse.created(JsonObject.of("sha", JsonValue.of(id), "url", url(key, "blobs", id)));
    }

    private GitBlob decoded(RestCall call, DocumentKey key) throws Refusal, ProtocolException, StoreException {
        JsonObject json = call.request().json();
        GitBlob blob = new GitBlob(GitJson.readBlob(json));
        // The route also takes the texts of summaries. Clients send attachments in Base64.
        if ("base64".equals(json.optionalString("encoding")) || !call.claims().allows(Scopes.SUMMARY_WRITE)) {
            documents.requireSize(key, blob);
        }
        return blob;
    }

    private RestResponse keepTree(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        StagedObjects staged = new StagedObjects(store, key);
        SummaryStore objects = new SummaryStore(staged);
        List<GitTree.Entry> entries = new ArrayList<>();
        for (GitTree.Entry entry : GitJson.readNewTree(call.request().json())) {
            entries.add(entry.id().startsWith("/") ? taken(objects, key, entry) : entry);
        }
        GitTree tree = objects.putIncompleteTree(entries);
        writes.withinQuota(new StoreWrite.Put(key, staged.objects()));
        List<SummaryStore.Listed> parts = new ArrayList<>();
        for (GitTree.Entry entry : tree.entries()) {
            ObjectInfo part = entry.folder() ? null : staged.info(entry.id());
            parts.add(
                    new SummaryStore.Listed(entry.name(), entry.folder(), entry.id(), part == null ? 0 : part.size()));
        }
        return RestResponse.created(GitJson.tree(tree.id(), parts));
    }

    private RestResponse keepCommit(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        JsonObject body = call.request().json();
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
        writes.withinQuota(new StoreWrite.Put(key, List.of(commit)));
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

    private RestResponse listRefs(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        String latest = store.ref(key, key.documentId());
        return RestResponse.ok(latest == null ? JsonArray.EMPTY
                : JsonArray.of(ref("refs/heads/" + key.documentId(), latest)));
    }

    private RestResponse readRef(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        String name = call.parameter("ref");
        boolean levee = LeveeDialect.of(call.request());
        String ref = name.startsWith("heads/") ? name.substring("heads/".length()) : name;
        String target = store.ref(key, ref);
        target = target == null ? store.ref(key, wished(name)) : target;
        // Levee's clients cannot load a document that only a connection has created, and report that it does not exist.
        if (target == null
                || levee && ref.equals(key.documentId()) && WatershedSummaries.isEmpty(objects(key), target)) {
            throw new Refusal(404, "No ref " + name);
        }
        return RestResponse.ok(ref(levee ? FULL + name : name, target));
    }

    /*
     * A document's own ref changes only when a summary is acknowledged. A request of a driver to set it succeeds, but
     * the value is stored in a separate ref.
     */
    private RestResponse createRef(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        JsonObject body = call.request().json();
        String name = body.string("ref");
        String target = target(key, name, body);
        if (LeveeDialect.of(call.request()) && store.ref(key, wished(name)) != null) {
            throw new Refusal(409, "Reference already exists");
        }
        writes.withinQuota(new StoreWrite.SetRef(key, wished(name), target));
        return RestResponse.created(ref(name, target));
    }

    private RestResponse changeRef(RestCall call) throws Refusal, ProtocolException, StoreException {
        DocumentKey key = document(call);
        String name = call.parameter("ref");
        String target = target(key, name, call.request().json());
        writes.withinQuota(new StoreWrite.SetRef(key, wished(name), target));
        return RestResponse.ok(ref(LeveeDialect.of(call.request()) ? FULL + name : name, target));
    }

    /* Returns the commit to which a request sets a ref, if both are valid. */
    private String target(DocumentKey key, String name, JsonObject body) throws Refusal, ProtocolException {
        if (name.length() > MAX_REF) {
            throw new Refusal(400, "A ref of " + name.length() + " characters, the limit is " + MAX_REF);
        }
        if (name.indexOf(0) >= 0) {
            throw new Refusal(400, "The name of a ref must not contain the character NUL");
        }
        String target = body.string("sha");
        found(objects(key), target, GitCommit.class);
        return target;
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
