package dev.thalweg.embedded.internal.export;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.sequencing.internal.SequencerCheckpoint;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectNames;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.server.storage.internal.TransactionalStore;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.internal.Blobs;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/** Creates a document from a file that {@link ExportWriter} has written, or from the same JSON in another layout. */
/*
 * Messages and objects are written in groups while the file is read. If its other members come last, as they do after
 * sorting, everything stays in memory until then.
 */
public final class ExportReader {
    private static final int GROUP_CHARACTERS = 4 * 1024 * 1024;
    private static final JsonLimits LIMITS = new JsonLimits(128, JsonStream.MAX_VALUE);
    /* The members that are needed to create the document. */
    private static final Set<String> HEADER = Set.of("format", "version", "tenant", "id", "created", "summary",
            "sequenceNumber");
    /* The others that are used, besides the messages and objects. */
    private static final Set<String> OPTIONAL = Set.of("after", "namedVersions", "sha256", "lockedAt", "lockedExcept");

    private final JsonStream input;
    private final @Nullable DocumentKey name;
    private final LastStep last;
    private final Map<String, JsonValue> members = new HashMap<>();
    private final List<LoggedMessage> messages = new ArrayList<>();
    private final List<GitObject> objects = new ArrayList<>();
    private final ExportChecksum checksum = new ExportChecksum();
    private final ObjectGraph graph = new ObjectGraph();
    private final ObjectNames names = new ObjectNames();
    /* The ids in messages, trees and commits. */
    private final Set<String> named = new HashSet<>();
    private @Nullable DocumentKey created;
    private @Nullable Exception failure;
    /* The sequence numbers of the first and the last message that were read, or 0. */
    private int first;
    private int head;
    private long characters;

    /** Runs when the whole file has been read, before others can see the document. An exception prevents its creation. */
    @FunctionalInterface
    public interface LastStep {
        void run(DocumentKey document) throws IOException;
    }

    private ExportReader(BufferedReader input, @Nullable DocumentKey name, LastStep last) {
        this.last = last;
        this.input = new JsonStream(input);
        this.name = name;
    }

    /**
     * Creates a document. In SQLite and PostgreSQL this is one transaction.
     *
     * @param name of the new document, or null for that in the file
     * @return the name of the new document
     * @throws ProtocolException if the file is damaged; then no document is created
     * @throws IllegalArgumentException if there is a document with this name
     */
    public static DocumentKey read(ManagedStore store, BufferedReader input, @Nullable DocumentKey name)
            throws StoreException, ProtocolException, IOException {
        return read(store, input, name, document -> {});
    }

    /** Does the same, with a further step. */
    public static DocumentKey read(ManagedStore store, BufferedReader input, @Nullable DocumentKey name, LastStep last)
            throws StoreException, ProtocolException, IOException {
        input.mark(1);
        if (input.read() != '\uFEFF') {
            input.reset();
        }
        ExportReader made = new ExportReader(input, name, last);
        try {
            TransactionalStore transactional = ServerStore.of(store).transactions();
            if (transactional != null) {
                transactional.atomically(made::run);
            } else {
                made.runOrDelete(store);
            }
        } catch (StoreException e) {
            if (made.failure instanceof ProtocolException damage) {
                throw damage;
            }
            if (made.failure instanceof IOException unreadable) {
                throw unreadable;
            }
            throw e;
        }
        return Objects.requireNonNull(made.created);
    }

    private void runOrDelete(ManagedStore store) throws StoreException {
        try {
            run(store);
        } catch (StoreException | RuntimeException e) {
            if (created != null) {
                store.delete(created);
            }
            throw e;
        }
    }

    private void run(ManagedStore store) throws StoreException {
        try {
            readMembers(store);
            check(header());
            flush(store);
            String versions = header().optionalString("namedVersions");
            if (versions != null) {
                store.write(
                        List.of(new StoreWrite.SetRef(Objects.requireNonNull(created), NamedVersions.REF, versions)));
            }
            lock(store, StoredLock.read(header(), head));
            last.run(Objects.requireNonNull(created));
        } catch (ProtocolException | IOException e) {
            failure = e;
            throw new StoreException("cannot import", e);
        }
    }

    /* A lock needs a checkpoint. With that of a new document, the service still reads the log from its start. */
    private void lock(ManagedStore store, StoredLock lock) throws StoreException {
        if (lock.locked()) {
            store.write(List.of(new StoreWrite.Append(Objects.requireNonNull(created), List.of(),
                    lock.addTo(new SequencerCheckpoint(0, 0, 0, List.of()).toJson()).toJson(), null)));
        }
    }

    private void readMembers(ManagedStore store) throws StoreException, ProtocolException, IOException {
        if (input.next() != JsonToken.START_OBJECT) {
            throw noExport();
        }
        while (input.next() == JsonToken.PROPERTY_NAME) {
            String member = input.name();
            boolean array = input.next() == JsonToken.START_ARRAY;
            if (!array || !member.equals("messages") && !member.equals("objects")) {
                if (HEADER.contains(member) || OPTIONAL.contains(member)) {
                    members.put(member, JsonValue.parse(input.value(), LIMITS));
                } else {
                    input.skip();
                }
                continue;
            }
            while (input.next() != JsonToken.END_ARRAY) {
                String json = input.value();
                if (member.equals("messages")) {
                    addMessage(json);
                } else {
                    addObject(json);
                }
                characters += json.length();
                if (characters >= GROUP_CHARACTERS && members.keySet().containsAll(HEADER)) {
                    flush(store);
                }
            }
        }
        if (input.next() != null) {
            throw new ProtocolException("the file continues after the end of the document");
        }
    }

    private static ProtocolException noExport() {
        return new ProtocolException("the file was not written by an export, or only has the values of a document");
    }

    private JsonObject header() throws ProtocolException {
        if (!JsonValue.of(ExportWriter.FORMAT).equals(members.get("format"))) {
            throw noExport();
        }
        JsonObject header = JsonObject.of(members);
        header.integer("version", 1, ExportWriter.VERSION);
        return header;
    }

    private void addMessage(String json) throws ProtocolException {
        SequencedMessage message = SequencedMessage.read(new JsonReader(json, LIMITS));
        if (head > 0 && message.sequenceNumber() != head + 1 || message.sequenceNumber() < 1) {
            throw new ProtocolException("the message after " + head + " has the number " + message.sequenceNumber());
        }
        head = message.sequenceNumber();
        first = first == 0 ? head : first;
        messages.add(LoggedMessage.of(message, json));
        checksum.addMessage(json);
        named.addAll(names.all(messages.getLast()));
    }

    private void addObject(String json) throws ProtocolException {
        JsonObject encoded = JsonCasts.object(JsonValue.parse(json, LIMITS), "object");
        GitObject object = GitObject.read(encoded.string("kind"), decode(encoded.string("base64")));
        objects.add(object);
        checksum.addObject(object.id());
        graph.add(object);
        named.addAll(ObjectGraph.parts(object));
        if (object instanceof GitCommit commit) {
            named.addAll(commit.parents());
        }
    }

    private static byte[] decode(String base64) throws ProtocolException {
        try {
            return Blobs.decode(base64);
        } catch (IllegalArgumentException e) {
            throw damaged("an object is no valid Base64: " + e.getMessage());
        }
    }

    private void check(JsonObject header) throws ProtocolException {
        int after = header.optionalInteger("after", 0, Integer.MAX_VALUE, 0);
        int last = header.integer("sequenceNumber", 0, Integer.MAX_VALUE);
        if (head != last || head > 0 && first != after + 1) {
            throw damaged("it must have the messages " + (after + 1) + " to " + last + ", but has "
                    + (head == 0 ? "none" : first + " to " + head));
        }
        String summary = header.string("summary");
        // The document can have lost an attachment. Only the checksum tells that from a file that has lost it.
        String missing = members.containsKey("sha256") ? graph.missingExceptAttachments(summary)
                : graph.missing(summary);
        if (missing != null) {
            throw damaged("the object " + missing + " of the summary is missing or was changed");
        }
        String versions = header.optionalString("namedVersions");
        missing = versions == null ? null : graph.missingExceptAttachments(versions);
        if (missing != null) {
            throw damaged("the object " + missing + " of a named version is missing or was changed");
        }
        // An id is a checksum, and an export has only objects that are named. So this also checks earlier exports.
        for (String id : graph.ids()) {
            if (!named.contains(id) && !id.equals(summary) && !id.equals(versions)) {
                throw damaged("nothing refers to the object " + id + ", so it or a message was changed");
            }
        }
        if (members.containsKey("sha256")
                && !header.string("sha256").equals(checksum.finish(header.number("created"), summary))) {
            throw damaged("its contents do not match the checksum in the member sha256");
        }
    }

    private static ProtocolException damaged(String reason) {
        return new ProtocolException("the file is damaged: " + reason);
    }

    private void flush(ManagedStore store) throws StoreException, ProtocolException {
        DocumentKey document = created == null ? create(store, header()) : created;
        if (!messages.isEmpty()) {
            if (first > 1 && messages.get(0).sequenceNumber() == first) {
                // Earlier messages had been deleted.
                store.replaceLog(document, messages);
            } else {
                store.write(List.of(new StoreWrite.Append(document, messages, null, null)));
            }
            messages.clear();
        }
        if (!objects.isEmpty()) {
            store.write(List.of(new StoreWrite.Put(document, objects)));
            objects.clear();
        }
        characters = 0;
    }

    private DocumentKey create(ManagedStore store, JsonObject header) throws StoreException, ProtocolException {
        DocumentKey document = name == null ? new DocumentKey(header.string("tenant"), header.string("id")) : name;
        Header existing = store.header(document);
        if (existing != null) {
            String message = "There is a document " + document + " already";
            boolean same = existing.created() == header.number("created")
                    && existing.headSequenceNumber() == header.integer("sequenceNumber", 0, Integer.MAX_VALUE)
                    && (existing.checkpoint() == null || StoredLock.of(existing).locked())
                    && header.string("summary").equals(store.ref(document, document.documentId()))
                    && Objects.equals(header.optionalString("namedVersions"), store.ref(document, NamedVersions.REF))
                    && store.messages(document, first - 1, head + 1, Math.max(1, messages.size())).equals(messages);
            throw same ? new AlreadyImportedException(message) : new IllegalArgumentException(message);
        }
        store.write(List.of(
                new StoreWrite.Create(document, List.of(), header.string("summary"), header.number("created"))));
        created = document;
        return document;
    }
}
