package dev.thalweg.driver;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.driver.RestClient.Authorization;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The HTTP requests to Levee for one document. */
final class LeveeApi {
    /* Levee accepts only the form "Bearer", which Thalweg's accounts use, too. */
    private static final Authorization BEARER = Authorization.ACCOUNTS;
    /* The types of Fluid's ISummaryTree. */
    private static final int TREE = 1;
    private static final int BLOB = 2;

    private final ServiceEndpoint endpoint;
    private final RestClient rest;

    LeveeApi(Http http, ServiceEndpoint endpoint, Tokens tokens) {
        this.endpoint = endpoint;
        rest = new RestClient((request, outcome) -> http.send(request,
                Outcome.then(outcome, response -> outcome.succeeded(withCode(response)))), endpoint.tenant(), tokens);
    }

    /** Returns the failure of a request for something that Levee cannot do. */
    static Failure unsupported(String what) {
        return Failure.permanent(501, "Levee does not support " + what);
    }

    /** Creates a document and returns its id, which Levee chooses if the given one is empty. */
    void create(String documentId, SummaryNode.Tree content, Outcome<String> outcome) {
        JsonObject summary;
        try {
            summary = folder(JsonObject.of(".app", toJson(content, ""), ProtocolState.FOLDER,
                    toJson(ProtocolState.initial().toSummary(), "")));
        } catch (ProtocolException e) {
            outcome.failed(unsupported(e.getMessage() + " in a new document"));
            return;
        }
        JsonObject body = JsonObject.builder().putIfPresent("id", documentId.isEmpty() ? null : documentId)
                .put("summary", summary).build();
        rest.post(BEARER, endpoint.documents(), body, answer -> JsonCasts.string(answer.value(), "document id"),
                outcome);
    }

    /** Reads the first messages of a range; both ends are exclusive. */
    void deltas(String documentId, int from, int to, Outcome<List<SequencedMessage>> outcome) {
        rest.get(BEARER, endpoint.deltas(documentId, from, to - 1), body -> {
            List<SequencedMessage> messages = null;
            body.beginObject();
            for (String name = body.nextName(); name != null; name = body.nextName()) {
                if (name.equals("value")) {
                    messages = SocketIoDocumentService.messages(body, from, to);
                } else {
                    body.skip();
                }
            }
            if (messages == null) {
                throw new ProtocolException("missing value");
            }
            return messages;
        }, outcome);
    }

    /** Reads the id of a document's latest commit; the result is null if there is no such document. */
    void head(String documentId, Outcome<@Nullable String> outcome) {
        rest.get(BEARER, git("refs/heads", documentId), body -> object(body).object("object").string("sha"),
                new Outcome<String>() {
                    @Override
                    public void succeeded(String commit) {
                        outcome.succeeded(commit);
                    }

                    @Override
                    public void failed(Failure failure) {
                        // A 404 from a proxy is no statement about the document.
                        if (failure.code() == 404 && !failure.retryable()) {
                            outcome.succeeded(null);
                        } else {
                            outcome.failed(failure);
                        }
                    }
                });
    }

    /** Reads the entries of a commit's tree at all levels. Their names are not encoded. */
    void entries(String commit, Outcome<List<GitApi.Entry>> outcome) {
        rest.get(BEARER, git("commits", commit), body -> object(body).object("tree").string("sha"),
                Outcome.<String>then(outcome,
                        tree -> rest.get(BEARER, git("trees", tree) + "?recursive=1", LeveeApi::listing, outcome)));
    }

    /** Reads a blob, and checks it against its id. */
    void blob(String id, Outcome<byte[]> outcome) {
        rest.get(BEARER, git("blobs", id), GitApi::bytes, Outcome.<byte[]>then(outcome, bytes -> {
            String actual = Hex.encode(Sha256.digest(bytes));
            if (actual.equals(id)) {
                outcome.succeeded(bytes);
            } else {
                outcome.failed(
                        Failure.temporary(0, "blob " + id + " is damaged: the received bytes have the id " + actual));
            }
        }));
    }

    /** Stores a blob and returns its id. */
    void createBlob(byte[] bytes, Outcome<String> outcome) {
        rest.post(BEARER, endpoint.repository("/git/blobs"),
                JsonObject.builder().put("content", Blobs.encode(bytes)).put("encoding", "base64").build(), GitApi::id,
                outcome);
    }

    private String git(String kind, String name) {
        return endpoint.repository("/git/" + kind + "/" + Percent.encode(name));
    }

    private static JsonObject object(JsonReader body) throws ProtocolException {
        return JsonCasts.object(body.value(), "response");
    }

    private static List<GitApi.Entry> listing(JsonReader body) throws ProtocolException {
        List<GitApi.Entry> entries = new ArrayList<>();
        for (JsonValue value : object(body).array("tree").values()) {
            JsonObject entry = JsonCasts.object(value, "tree entry");
            entries.add(
                    new GitApi.Entry(entry.string("path"), entry.string("type").equals("tree"), entry.string("sha")));
        }
        return entries;
    }

    /* Throws for what Levee would accept, but not return unchanged. */
    private static JsonObject toJson(SummaryNode node, String path) throws ProtocolException {
        if (node instanceof SummaryNode.Tree tree) {
            JsonObject.Builder parts = JsonObject.builder();
            for (Map.Entry<String, SummaryNode> entry : tree.entries().entrySet()) {
                String name = entry.getKey();
                if (name.contains("/")) {
                    throw new ProtocolException("a name with a slash (" + name + ")");
                }
                parts.put(name, toJson(entry.getValue(), path + "/" + name));
            }
            return folder(parts.build());
        }
        String text = node instanceof SummaryNode.Blob blob ? Utf8.decodeStrictly(blob.bytes()) : null;
        if (text == null || SummaryNode.Attachment.standsAt(path)) {
            throw new ProtocolException("attachments or other binary content (" + path + ")");
        }
        return JsonObject.builder().put("type", BLOB).put("content", text).build();
    }

    private static JsonObject folder(JsonObject parts) {
        return JsonObject.builder().put("type", TREE).put("tree", parts).build();
    }

    /* Without the member "code", RetryPolicy would take an error of Levee for a proxy's, and repeat the request. */
    private static Http.Response withCode(Http.Response response) {
        try {
            if (!response.ok() && JsonValue.parse(response.body()) instanceof JsonObject body) {
                // The first form is that of Phoenix, for an unknown route or a body that is too large.
                JsonValue reason = body.get("errors") instanceof JsonObject errors ? errors.get("detail")
                        : body.get("error");
                if (reason instanceof JsonString text) {
                    return new Http.Response(response.status(),
                            JsonObject.of("code", JsonValue.of(response.status()), "message", text).toJson(),
                            response.retryAfterSeconds());
                }
            }
            return response;
        } catch (ProtocolException e) {
            return response;
        }
    }
}
