package dev.thalweg.loopback.internal;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistorySource;
import dev.thalweg.history.internal.Periods;
import dev.thalweg.history.internal.Points;
import dev.thalweg.history.internal.Replaying;
import dev.thalweg.history.internal.ScannedRange;
import dev.thalweg.history.internal.VersionName;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The history of a document in memory. Nothing of it is deleted, so a named version needs no summary. */
final class LoopbackHistory implements HistorySource<RuntimeException> {
    private final LoopbackService service;
    private final LoopbackDocument document;
    /* The latest point first. */
    private final List<JsonObject> named = new ArrayList<>();

    LoopbackHistory(LoopbackService service, LoopbackDocument document) {
        this.service = service;
        this.document = document;
    }

    void answer(HistoryRequest request, LoopbackLink link, JsonObject arguments, Outcome<JsonObject> outcome) {
        JsonObject user = link.user;
        Replaying replaying = service.replaying;
        try {
            if (replaying != null && (request == HistoryRequest.CHANGES || request.restores())) {
                // A restore is an edit with the scopes of the caller.
                ServiceFactory caller = link.scopes == null || request.reads() ? service
                        : service.link(user, link.scopes);
                replaying.answer(new Replaying.Call(request, document.documentId, this, caller, user, arguments),
                        outcome);
            } else {
                outcome.succeeded(answer(request, user, arguments));
            }
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
        } catch (HistoryException e) {
            outcome.failed(e.failure());
        }
    }

    private JsonObject answer(HistoryRequest request, JsonObject user, JsonObject arguments)
            throws ProtocolException, HistoryException {
        return switch (request) {
            case PERIODS -> Periods.answer(this, ScannedRange.Cache.NONE, arguments);
            case POINT -> Points.answer(this, arguments);
            case VERSIONS -> JsonObject.of("versions", new JsonArray(new ArrayList<JsonValue>(named)));
            case SAVE_VERSION -> save(name(arguments),
                    arguments.has("sequenceNumber") ? Points.read(this, arguments, "sequenceNumber") : head(), user);
            case RENAME_VERSION -> {
                int index = indexOf(arguments);
                named.set(index, named.get(index).with("name", JsonValue.of(name(arguments))));
                yield named.get(index);
            }
            case DELETE_VERSION -> {
                named.remove(indexOf(arguments));
                yield JsonObject.EMPTY;
            }
            case ERASE -> throw new HistoryException(501, "The in-memory service cannot erase a history");
            case CHANGES, CHANGES_HTML, RESTORE, PREVIEW_RESTORE, REVERT, PREVIEW_REVERT ->
                    throw new HistoryException(501,
                            "This in-memory service does not know the data structures of documents");
        };
    }

    private JsonObject save(String name, int point, JsonObject user) throws ProtocolException {
        int index = 0;
        for (; index < named.size() && Points.of(named.get(index)) >= point; index++) {
            if (Points.of(named.get(index)) == point && named.get(index).string("name").equals(name)) {
                return named.get(index);
            }
        }
        double time = point > 0 ? document.log().get(point - 1).timestamp()
                : LoopbackService.require(summaries().get(summaries().size() - 1).timeMillis());
        named.add(index, JsonObject.builder().put("id", service.ids.uuid()).put("name", name)
                .put("sequenceNumber", point).put("time", time).put("user", Authors.user(user)).build());
        return named.get(index);
    }

    /** Returns a named version as a summary with the messages up to its point, or null if there is none. */
    @Nullable
    StoredSummary version(String id) throws ProtocolException {
        for (JsonObject version : named) {
            if (version.string("id").equals(id)) {
                Base base = base(Points.of(version));
                JsonWriter tail = new JsonWriter().beginArray();
                messages(base.point(), Points.of(version)).forEach(message -> message.write(tail));
                Map<String, SummaryNode> entries = new LinkedHashMap<>(summary(base.commit()).tree().entries());
                entries.put(".logTail", new SummaryBuilder().text("logTail", tail.endArray().toString()).build());
                return new StoredSummary(id, new SummaryNode.Tree(entries));
            }
        }
        return null;
    }

    private static String name(JsonObject arguments) throws ProtocolException, HistoryException {
        return VersionName.require(arguments.string("name"));
    }

    private int indexOf(JsonObject arguments) throws ProtocolException, HistoryException {
        String id = arguments.string(HistoryRequest.VERSION);
        for (int i = 0; i < named.size(); i++) {
            if (named.get(i).string("id").equals(id)) {
                return i;
            }
        }
        throw new HistoryException(404, "No such version: " + id);
    }

    private List<SummaryVersion> summaries() {
        return document.versions(Integer.MAX_VALUE);
    }

    @Override
    public int head() {
        return document.log().size();
    }

    @Override
    public int oldest() {
        return 0;
    }

    @Override
    public Base base(int point) {
        for (SummaryVersion summary : summaries()) {
            int last = LoopbackService.require(summary.sequenceNumber());
            if (last <= point) {
                return new Base(summary.id(), last);
            }
        }
        throw new IllegalArgumentException("there is no point " + point);
    }

    @Override
    public List<JsonObject> versions() {
        return named;
    }

    @Override
    public List<SequencedMessage> messages(int after, int last) {
        return document.log().subList(after, last);
    }

    @Override
    public List<SequencedMessage> joins(int after, int last) {
        return messages(after, last);
    }

    @Override
    public GitCommit commit(String id) throws ProtocolException {
        return document.store.commit(id);
    }

    @Override
    public ProtocolState state(String commit) throws ProtocolException {
        return ProtocolState.read(LoopbackService.require(summary(commit).tree().tree(ProtocolState.FOLDER)));
    }

    @Override
    public StoredSummary summary(String commit) throws ProtocolException {
        return new StoredSummary(commit, document.store.readWithoutAttachments(document.store.commit(commit).tree()));
    }
}
