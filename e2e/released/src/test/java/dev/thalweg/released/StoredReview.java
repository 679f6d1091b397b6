package dev.thalweg.released;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Reads what a service has stored about documents with comments, named versions, locks, removed parts and projections. */
final class StoredReview {
    private static final long LIMIT_SECONDS = 60;

    /** @param notes has a `count`, and may have the handle of an `attachment` */
    record Review(SharedMap notes, SharedString text, Comments comments, DocumentObjects objects) {
        static final DocumentType<Review> TYPE = DocumentType.of(parts -> new Review(
                parts.object("notes", SharedMap.TYPE), parts.object("text", SharedString.TYPE),
                Comments.in(parts, "comments"), parts.objects()));
    }

    private StoredReview() {}

    /** Returns the contents of a document and of its named versions, its lock, and the number of edits in its log. */
    static JsonValue read(String address, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (ThalwegClient client = client(address, entry);
                SharedDocument<Review> document = get(client.openExisting(id, Review.TYPE))) {
            get(document.synced());
            List<JsonValue> versions = new ArrayList<>();
            for (NamedVersion version : get(client.namedVersions(id))) {
                try (SharedDocument<Review> then = get(client.openVersion(id, version.id(), Review.TYPE))) {
                    versions.add(contents(then).with("name", JsonValue.of(version.name()))
                            .with("about", JsonValue.of(version.sequenceNumber() + " " + version.time() + " "
                                    + version.user().id())));
                }
            }
            return contents(document).with("locked", JsonValue.of(document.isLocked()))
                    .with("edits", JsonValue.of(get(client.changes(id, 0, document.sequenceNumber())).size()))
                    .with("versions", new JsonArray(versions));
        }
    }

    private static JsonObject contents(SharedDocument<Review> document) throws Exception {
        Handle attachment = document.read(review -> Handle.read(review.notes().get("attachment")));
        String attached = attachment == null ? null
                : new String(get(document.readBlob(attachment)), StandardCharsets.UTF_8);
        return document.read(review -> JsonObject.builder().put("count", review.notes().get("count"))
                .put("html", RichTexts.toHtml(review.text().collaborative())).putIfPresent("attachment", attached)
                .put("threads", new JsonArray(review.comments().threads().stream().map(StoredReview::thread).toList()))
                .build());
    }

    private static JsonValue thread(CommentThread thread) {
        CommentThread.Resolution resolved = thread.resolved();
        return JsonObject.builder().put("quote", thread.quote())
                .put("place", thread.orphaned() ? "orphaned" : thread.from() + " to " + thread.to())
                .putIfPresent("resolved", resolved == null ? null : resolved.author().name() + " " + resolved.time())
                .put("comments", JsonArray.ofStrings(thread.comments().stream().map(StoredReview::comment).toList()))
                .build();
    }

    private static String comment(Comment comment) {
        return comment.author().id() + " (" + comment.author().name() + ") " + comment.created()
                + (comment.edited() == null ? "" : ", edited " + comment.edited()) + ": " + comment.body();
    }

    /** Continues a projection until it has had the expected number of documents and has no backlog. Returns its calls. */
    static JsonValue project(String address, JsonObject entry) throws Exception {
        BlockingQueue<Map.Entry<String, JsonValue>> calls = new LinkedBlockingQueue<>();
        List<String> documents = entry.array("documents").strings();
        Projection<Review> projection = Projection.of(entry.string("name"), Review.TYPE, documents::contains,
                state -> calls.add(Map.entry(state.documentId(), state.deleted() ? JsonValue.of("deleted")
                        : JsonObject.of("count", state.read(review -> review.notes().get("count")), "users",
                                JsonArray.ofStrings(state.users().stream().sorted().toList())))));
        Map<String, JsonValue> received = new TreeMap<>();
        try (ThalwegClient client = client(address, entry); RunningProjection running = client.project(projection)) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
            while (System.nanoTime() < end
                    && (received.size() < entry.object("is").size() || running.backlog() > 0 || !calls.isEmpty())) {
                Map.Entry<String, JsonValue> call = calls.poll(50, TimeUnit.MILLISECONDS);
                if (call != null) {
                    received.put(call.getKey(), call.getValue());
                }
            }
        }
        return JsonObject.of(received);
    }

    /**
     * Returns which of the entry's `strings` the document has, how many parts are removed two days after it was `written`
     * if they are kept for a day, and why an edit that stores the handle of the `removed` string is rejected.
     */
    static JsonValue garbage(Path folder, JsonObject entry) throws Exception {
        String id = entry.string("id");
        JsonObject strings = entry.object("strings");
        JsonObject.Builder read = JsonObject.builder();
        try (EmbeddedService service = EmbeddedService.builder().folder(folder)
                .tenant(entry.string("tenant"), "k".repeat(40)).port(0).start()) {
            double day = (double) Duration.ofDays(1).toMillis();
            read.put("due", ServerAccess.replicas(service.server()).read(new DocumentKey(service.tenant(), id))
                    .collect(Long.parseLong(entry.string("written")) + 2 * day, day));
            SharedDocument<Review> document = get(service.client("reader").openExisting(id, Review.TYPE));
            for (int i = 0; i < strings.size(); i++) {
                Handle handle = new Handle(strings.string(strings.name(i)));
                read.put(strings.name(i), document.<String>read(review -> review.objects()
                        .find(handle, SharedString.TYPE).map(SharedString::getText).orElse("missing")));
            }
            CompletableFuture<String> reason = new CompletableFuture<>();
            document.onRejectedEdit(rejected -> reason.complete(rejected.reason()));
            Handle removed = new Handle(strings.string("removed"));
            document.edit(review -> review.notes().set("again", removed.toJson()));
            read.put("rejected", get(reason).contains(removed.path()));
        }
        return read.build();
    }

    private static ThalwegClient client(String address, JsonObject entry) throws ProtocolException {
        String tenant = entry.string("tenant");
        return ThalwegClient.at(ServiceEndpoint.at(address, tenant), new TokenIssuer(tenant, entry.string("key"))
                .provider(JsonObject.of("id", JsonValue.of("reader")),
                        List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE)));
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }
}
