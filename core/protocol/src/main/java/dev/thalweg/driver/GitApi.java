package dev.thalweg.driver;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.RestClient.Authorization;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.PackedSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests to the summary storage for git commits, trees and blobs. */
final class GitApi {
    /**
     * A commit and the id of its tree.
     *
     * @param contents null unless the response included them
     */
    record Commit(String id, String tree, @Nullable Contents contents) {}

    /**
     * What Thalweg's service adds to a commit on request.
     *
     * @param packed   replaces the listing, which is then empty, or is null
     * @param messages the first messages after the summary
     * @param complete whether there were no further ones
     */
    record Contents(Listing listing, @Nullable PackedSummary packed, List<SequencedMessage> messages,
            boolean complete) {}

    /**
     * An entry of a tree.
     *
     * @param path the path from the root, with percent-encoded names
     * @param id   the id of its object
     */
    record Entry(String path, boolean folder, String id) {}

    /**
     * All entries of a tree.
     *
     * @param blobs the content of blobs that the response included, by id
     */
    record Listing(List<Entry> entries, Map<String, byte[]> blobs) {}

    private final ServiceEndpoint endpoint;
    private final RestClient rest;

    GitApi(ServiceEndpoint endpoint, RestClient rest) {
        this.endpoint = endpoint;
        this.rest = rest;
    }

    /**
     * Reads the latest commit of a ref or with an id. The result is null if there is none, for which services return
     * 400, 404 or [].
     *
     * @param query further parameters, which can request its {@link Contents}; other services ignore them
     */
    void latestCommit(String of, String query, Outcome<@Nullable Commit> outcome) {
        String url = endpoint.repository("/commits?count=1&sha=" + Percent.encode(of) + query);
        rest.<@Nullable Commit>get(Authorization.STORAGE, url, GitApi::commit, new Outcome<>() {
            @Override
            public void succeeded(@Nullable Commit commit) {
                outcome.succeeded(commit);
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == 400 || failure.code() == 404) {
                    outcome.succeeded(null);
                } else {
                    outcome.failed(failure);
                }
            }
        });
    }

    /**
     * Reads a commit and those before it, latest first.
     *
     * @param from  the id of the commit, or a ref
     * @param count their maximum number; services may return fewer
     */
    <T extends @Nullable Object> void commits(String from, int count, RestClient.Reader<T> reader,
            Outcome<T> outcome) {
        rest.get(Authorization.STORAGE, endpoint.repository("/commits?count=" + count + "&sha=" + Percent.encode(from)),
                reader, outcome);
    }

    /**
     * Reads the entries of a tree at all levels, each tree before its entries.
     *
     * @param blobs whether to request small blobs in the same response; other services ignore it
     */
    void tree(String id, boolean blobs, Outcome<Listing> outcome) {
        String query = blobs ? "?recursive=1&blobs=1" : "?recursive=1";
        rest.get(Authorization.STORAGE, endpoint.repository("/git/trees/" + Percent.encode(id) + query),
                GitApi::listing, outcome);
    }

    /** Reads a blob. */
    void blob(String id, Outcome<byte[]> outcome) {
        rest.get(Authorization.STORAGE, endpoint.repository("/git/blobs/" + Percent.encode(id)), GitApi::bytes,
                outcome);
    }

    /** Stores a blob and returns its id. */
    void createBlob(SummaryNode.Blob blob, Outcome<String> outcome) {
        JsonObject body = JsonObject.builder().put("content", blob.content())
                .put("encoding", blob.base64() ? "base64" : "utf-8").build();
        rest.post(Authorization.STORAGE, endpoint.repository("/git/blobs"), body, GitApi::id, outcome);
    }

    /** Stores a tree with these direct entries and returns its id. */
    void createTree(List<Entry> entries, Outcome<String> outcome) {
        List<JsonValue> parts = new ArrayList<>();
        for (Entry entry : entries) {
            parts.add(JsonObject.builder().put("mode", entry.folder() ? "40000" : "100644").put("path", entry.path())
                    .put("sha", entry.id()).put("type", entry.folder() ? "tree" : "blob").build());
        }
        rest.post(Authorization.STORAGE, endpoint.repository("/git/trees"),
                JsonObject.of("tree", new JsonArray(parts)), GitApi::id, outcome);
    }

    /** Stores a whole summary and returns the id of its tree. Not all services have this route. */
    void createSummary(JsonObject summary, Outcome<String> outcome) {
        rest.post(Authorization.STORAGE, endpoint.repository("/git/summaries"), summary,
                body -> JsonCasts.object(body.value(), "stored summary").string("id"), outcome);
    }

    private static @Nullable Commit commit(JsonReader body) throws ProtocolException {
        body.beginArray();
        if (!body.nextElement()) {
            return null;
        }
        JsonObject.Builder members = JsonObject.builder();
        Listing listing = null;
        PackedSummary packed = null;
        List<SequencedMessage> messages = List.of();
        body.beginObject();
        for (String name = body.nextName(); name != null; name = body.nextName()) {
            if (name.equals("contents")) {
                listing = listing(body);
            } else if (name.equals("packed")) {
                listing = new Listing(List.of(), Map.of());
                packed = PackedSummary.read(body);
            } else if (name.equals("messages")) {
                messages = SocketIoDocumentService.messages(packed == null ? body : copyOfNext(body), -1,
                        Integer.MAX_VALUE);
            } else {
                members.put(name, copyOfNext(body).value());
            }
        }
        while (body.nextElement()) {
            body.skip();
        }
        JsonObject commit = members.build();
        return new Commit(commit.string("sha"), commit.object("commit").object("tree").string("sha"),
                listing == null ? null
                        : new Contents(listing, packed, messages, commit.optionalBool("complete", false)));
    }

    /* In JavaScript, a part of a string keeps all of it in memory, and a response can have a whole document. */
    private static JsonReader copyOfNext(JsonReader body) throws ProtocolException {
        return new JsonReader(new String(body.raw().text().toCharArray()),
                new JsonLimits(JsonLimits.DEFAULT.maxDepth(), Integer.MAX_VALUE));
    }

    private static Listing listing(JsonReader body) throws ProtocolException {
        List<Entry> entries = new ArrayList<>();
        Map<String, byte[]> blobs = new HashMap<>();
        for (JsonValue value : JsonCasts.object(body.value(), "tree").array("tree").values()) {
            JsonObject entry = JsonCasts.object(value, "tree entry");
            String id = entry.string("sha");
            entries.add(new Entry(entry.string("path"), entry.string("type").equals("tree"), id));
            if (entry.has("content")) {
                blobs.put(id, bytes(entry));
            }
        }
        return new Listing(entries, blobs);
    }

    static byte[] bytes(JsonReader body) throws ProtocolException {
        return bytes(JsonCasts.object(body.value(), "blob"));
    }

    private static byte[] bytes(JsonObject blob) throws ProtocolException {
        String encoding = blob.string("encoding");
        String content = blob.string("content");
        if (encoding.equals("utf-8")) {
            return Utf8.encode(content);
        }
        if (!encoding.equals("base64")) {
            throw new ProtocolException("blob encoding must be base64 or utf-8, was " + encoding);
        }
        try {
            return Blobs.decode(content);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("blob content is not base64: " + e.getMessage());
        }
    }

    static String id(JsonReader body) throws ProtocolException {
        return JsonCasts.object(body.value(), "stored object").string("sha");
    }
}
