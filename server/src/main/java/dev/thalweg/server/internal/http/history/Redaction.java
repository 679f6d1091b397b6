package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBuffer;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.text.internal.SuggestionKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces users, comments and the authors of suggestions in the messages and summaries of one document. Nothing else
 * changes, so it needs no replica. Blocks.
 */
public final class Redaction {
    private final DocumentStore store;
    private final DocumentKey key;
    private final ObjectBuffer objects;
    private final UnaryOperator<JsonObject> users;
    private final UnaryOperator<JsonValue> content;
    /* The replacement of each object that has been read. Summaries share most of theirs. */
    private final Map<String, String> replaced = new HashMap<>();
    private final List<GitObject> added = new ArrayList<>();
    private final PackedEdits packed = new PackedEdits(this::content);

    private Redaction(DocumentStore store, DocumentKey key, UnaryOperator<JsonObject> users,
            UnaryOperator<JsonValue> content) {
        this.store = store;
        this.key = key;
        objects = new ObjectBuffer(store, key);
        this.users = users;
        this.content = content;
    }

    /** Returns one that deletes what comments have stored about the text around their quotations. */
    static Redaction ofSurroundings(DocumentStore store, DocumentKey key) {
        return new Redaction(store, key, user -> user,
                value -> StoredComments.replace(value, StoredComments::withoutSurroundings));
    }

    /**
     * Returns one that gives a user another id and name, and drops the other members of the claim {@code user}.
     *
     * @param suggestions the replacement in suggestions, which can have another new id
     */
    static Redaction ofUser(DocumentStore store, DocumentKey key, ReplacedAuthor author, ReplacedAuthor suggestions) {
        JsonValue wanted = JsonValue.of(author.id());
        JsonObject replacement = JsonObject.of("id", JsonValue.of(author.newId()), "name",
                JsonValue.of(author.newName()));
        return new Redaction(store, key, user -> wanted.equals(Authors.user(user).get("id")) ? replacement : user,
                value -> author.replaceInComments(suggestions.replace(value)));
    }

    /** Passes on each operation and each part of a summary or named version that can name an author. */
    public static void readContent(DocumentStore store, DocumentKey key, Consumer<JsonValue> reader)
            throws StoreException, ProtocolException {
        Redaction reading = new Redaction(store, key, user -> user, value -> {
            reader.accept(value);
            return value;
        });
        var _ = reading.packedMessages();
        LogReader log = new LogReader(store, key, -1, LogReader.END);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            reading.message(message);
        }
        List<Commits.Entry> chain = new ArrayList<>();
        Commits commits = new Commits(store, key, store.ref(key, key.documentId()));
        for (Commits.Entry each = commits.next(); each != null; each = commits.next()) {
            chain.add(each);
        }
        for (int i = 0; i < chain.size(); i++) {
            reading.objects.readAhead(chain, i);
            reading.tree(chain.get(i).commit().tree());
        }
        for (NamedVersion version : NamedVersions.read(store, key).all()) {
            if (store.object(key, version.id()) instanceof GitCommit commit) {
                reading.tree(commit.tree());
            }
        }
    }

    /** Returns the buffer through which it reads summaries. */
    ObjectBuffer objects() {
        return objects;
    }

    JsonObject user(JsonObject claim) {
        return users.apply(claim);
    }

    /** Returns the replacement of a commit. That of the first summary names the creator of the document. */
    GitCommit commit(GitCommit commit) throws StoreException, ProtocolException {
        Creator creator = commit.parents().isEmpty() ? Creator.of(commit.message()) : null;
        return new GitCommit(tree(commit.tree()), commit.parents(), commit.author(), commit.email(), commit.seconds(),
                creator == null ? commit.message() : new Creator(user(creator.user())).message() + "\n");
    }

    /**
     * Returns the replacements of the compressed and chunked messages of the log, in order. This must be the first
     * call, because a summary can contain some chunks of an edit.
     */
    List<LoggedMessage> packedMessages() throws StoreException {
        LogReader log = new LogReader(store, key, -1, LogReader.END);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            packed.add(message.json());
        }
        return new TreeMap<>(packed.replacements()).entrySet().stream()
                .map(message -> new LoggedMessage(message.getKey(), false, message.getValue().toJson())).toList();
    }

    /** Returns the replacement of any other message, or null if it stays. */
    @Nullable
    LoggedMessage message(LoggedMessage message) {
        String json = message.shapesQuorum() || mayNameAuthor(message.json())
                ? edit(message.json(), this::message) : null;
        return json == null ? null : new LoggedMessage(message.sequenceNumber(), message.shapesQuorum(), json);
    }

    private JsonValue message(JsonValue value) {
        if (!(value instanceof JsonObject message)) {
            return value;
        }
        if (JsonValue.of(MessageType.JOIN.wireName()).equals(message.get("type"))) {
            UnaryOperator<JsonValue> join = data -> member(data, "detail", this::client);
            return member(member(message, "data", nested(join)), "contents", nested(join));
        }
        return member(message, "contents", nested(this::content));
    }

    private JsonValue client(JsonValue client) {
        return member(client, "user", user -> user instanceof JsonObject claim ? users.apply(claim) : user);
    }

    private JsonValue content(JsonValue value) {
        return content.apply(value);
    }

    private static boolean mayNameAuthor(String json) {
        return json.contains("author") || json.contains(SuggestionKeys.DELETION);
    }

    /** Returns the id of a summary's tree after the replacements. A part that is missing stays missing. */
    String tree(String id) throws StoreException, ProtocolException {
        return tree(id, "");
    }

    private String tree(String id, String path) throws StoreException, ProtocolException {
        String known = replaced.get(id);
        if (known != null || !(objects.object(key, id) instanceof GitTree tree)) {
            return known == null ? id : known;
        }
        List<GitTree.Entry> entries = new ArrayList<>();
        for (GitTree.Entry entry : tree.entries()) {
            String here = path + entry.name();
            entries.add(new GitTree.Entry(entry.name(), entry.folder(), entry.folder() ? tree(entry.id(), here + "/")
                    : SummaryNode.Attachment.standsAt(here) ? entry.id() : blob(entry.id(), here)));
        }
        return replace(id, entries.equals(tree.entries()) ? null : GitTree.of(entries));
    }

    private String blob(String id, String path) throws StoreException {
        String known = replaced.get(id);
        if (known != null || !(objects.object(key, id) instanceof GitBlob blob)) {
            return known == null ? id : known;
        }
        String text = new String(blob.body(), StandardCharsets.UTF_8);
        String json = switch (path) {
            case ProtocolState.FOLDER + "/quorumMembers" -> edit(text,
                    members -> each(members, pair -> each(pair, part -> member(part, "client", this::client))));
            case ".logTail/logTail" -> edit(text, this::logTail);
            case ".chunks", ".app/.chunks" -> edit(text, clients -> each(clients, packed::ofSummary));
            default -> mayNameAuthor(text) ? edit(text, content) : null;
        };
        return replace(id, json == null ? null : GitBlob.of(json));
    }

    /* The log may no longer have these messages. */
    private JsonValue logTail(JsonValue messages) {
        if (messages instanceof JsonArray array) {
            array.values().forEach(message -> packed.add(message.toJson()));
        }
        return each(messages, value -> {
            JsonValue replacement = value instanceof JsonObject message ? packed.replacement(message) : null;
            return replacement == null ? message(value) : replacement;
        });
    }

    private String replace(String id, @Nullable GitObject replacement) {
        String result = replacement == null ? id : replacement.id();
        if (replacement != null) {
            added.add(replacement);
        }
        replaced.put(id, result);
        return result;
    }

    /** Returns the new objects since the last call, which the caller stores. */
    List<GitObject> takeAdded() {
        List<GitObject> objects = List.copyOf(added);
        added.clear();
        return objects;
    }

    /* Returns null if the text is no JSON, or stays as it is. */
    private static @Nullable String edit(String text, UnaryOperator<JsonValue> change) {
        try {
            JsonValue before = JsonValue.parse(text);
            JsonValue after = change.apply(before);
            return after.equals(before) ? null : after.toJson();
        } catch (ProtocolException e) {
            return null;
        }
    }

    /* The contents of a message can be a string with JSON in it. */
    private static UnaryOperator<JsonValue> nested(UnaryOperator<JsonValue> change) {
        return value -> {
            if (!(value instanceof JsonString text)) {
                return change.apply(value);
            }
            String json = edit(text.value(), change);
            return json == null ? value : JsonValue.of(json);
        };
    }

    private static JsonValue member(JsonValue value, String name, UnaryOperator<JsonValue> change) {
        if (!(value instanceof JsonObject object)) {
            return value;
        }
        JsonValue member = object.get(name);
        return member == null ? value : object.with(name, change.apply(member));
    }

    private static JsonValue each(JsonValue value, UnaryOperator<JsonValue> change) {
        return value instanceof JsonArray array ? new JsonArray(array.values().stream().map(change).toList()) : value;
    }
}
