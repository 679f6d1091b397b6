package dev.thalweg.embedded.internal.export;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectNames;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.server.storage.internal.Versions;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.internal.Blobs;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes a document as JSON, in its state after any of its operations. {@link ExportReader} creates a document from
 * it.
 */
/*
 * The file has an object or a message in each line, so that neither side needs the whole document in memory. It contains
 * the objects of the summary that was the latest at that time, those that messages name, such as attached blobs, and
 * those of the named versions up to that time.
 */
public final class ExportWriter {
    static final String FORMAT = "thalweg-document";
    /*
     * Version 2 has the member "after": the number of messages that had been deleted from the beginning of the log.
     * Version 3 has "namedVersions": the commit that lists them. A file has the lowest version that is sufficient.
     */
    static final int VERSION = 3;

    private static final int PAGE = 2000;
    private static final int PAGE_CHARACTERS = 4 * 1024 * 1024;

    private final DocumentStore store;
    private final DocumentKey document;
    private final Writer output;
    private final Set<String> queued = new HashSet<>();
    private final ExportChecksum checksum = new ExportChecksum();
    private final ObjectGraph graph = new ObjectGraph();
    /* Objects that need not be in the store. */
    private final Map<String, GitObject> built = new HashMap<>();

    private ExportWriter(DocumentStore store, DocumentKey document, Writer output) {
        this.store = store;
        this.document = document;
        this.output = output;
    }

    /**
     * Writes a document.
     *
     * @param sequenceNumber of the last operation to include, or -1 for the newest one
     * @return the ids of the attachments of that state and its named versions that the store lacks, and so the file
     * @throws IllegalArgumentException if there is no such document or operation
     */
    public static Set<String> write(DocumentStore store, DocumentKey document, int sequenceNumber, Writer output)
            throws StoreException, ProtocolException, IOException {
        Position position = position(store, document, sequenceNumber);
        StoredLock lock = StoredLock.of(store.header(document));
        // An earlier state was not locked.
        return new ExportWriter(store, document, output).write(position,
                lock.at() <= position.last() ? lock : StoredLock.NONE);
    }

    /**
     * A state of a document.
     *
     * @param created when the document was created, in milliseconds since 1970
     * @param deleted number of messages that are not stored any more
     * @param last sequence number of the last message
     * @param summary the latest summary that does not contain later messages
     * @param summarized the sequence number of that summary
     */
    public record Position(double created, int deleted, int last, String summary, int summarized) {}

    /**
     * Returns the state after a message, or the newest one for -1.
     *
     * @throws IllegalArgumentException if there is no such document or message
     */
    public static Position position(DocumentStore store, DocumentKey document, int sequenceNumber)
            throws StoreException, ProtocolException {
        Version latest = Version.latest(store, document);
        DocumentStore.Header header = store.header(document);
        if (header == null || latest == null) {
            throw new IllegalArgumentException("There is no document " + document);
        }
        int head = header.headSequenceNumber();
        int last = sequenceNumber < 0 ? head : sequenceNumber;
        List<LoggedMessage> oldest = store.messages(document, -1, Integer.MAX_VALUE, 1);
        int deleted = oldest.isEmpty() ? 0 : oldest.get(0).sequenceNumber() - 1;
        // The latest summary of an earlier state. It needs all later operations.
        Version summary = latest;
        Versions summaries = new Versions(store, document, latest);
        while (summary.sequenceNumber() > last) {
            Version previous = summaries.next();
            if (previous == null || previous.sequenceNumber() < deleted) {
                break;
            }
            summary = previous;
        }
        if (sequenceNumber < -1 || sequenceNumber > head || summary.sequenceNumber() > last) {
            throw new IllegalArgumentException("The sequence number must be from " + earliest(store, document, deleted)
                    + " to " + head + ", the last one of " + document + ", was " + sequenceNumber);
        }
        return new Position(header.created(), deleted, last, summary.id(), summary.sequenceNumber());
    }

    private static int earliest(DocumentStore store, DocumentKey document, int deleted)
            throws StoreException, ProtocolException {
        int earliest = 0;
        Versions summaries = Versions.of(store, document);
        for (Version version = summaries.next(); version != null
                && version.sequenceNumber() >= deleted; version = summaries.next()) {
            earliest = version.sequenceNumber();
        }
        return earliest;
    }

    private Set<String> write(Position position, StoredLock lock)
            throws StoreException, ProtocolException, IOException {
        int deleted = position.deleted();
        int last = position.last();
        String summary = position.summary();
        String named = namedVersions(last);
        String members = lock.addTo(JsonObject.EMPTY).toJson();
        output.write("{\"format\":\"" + FORMAT + "\",\"version\":"
                + (named != null ? VERSION : deleted > 0 ? 2 : 1) + (deleted == 0 ? "" : ",\"after\":" + deleted)
                + (named == null ? "" : ",\"namedVersions\":\"" + named + "\"") + ",\"tenant\":"
                + JsonValue.of(document.tenantId()).toJson() + ",\"id\":" + JsonValue.of(document.documentId()).toJson()
                + ",\"created\":" + JsonValue.of(position.created()).toJson() + ",\"sequenceNumber\":" + last
                + (lock.locked() ? "," + members.substring(1, members.length() - 1) : "") + ",\"summary\":\""
                + summary + "\",\"messages\":[\n");
        Deque<String> ids = new ArrayDeque<>(List.of(summary));
        if (named != null) {
            ids.add(named);
        }
        ObjectNames names = new ObjectNames();
        ObjectNames later = new ObjectNames();
        Set<String> lost = new TreeSet<>();
        int at = deleted;
        while (at < last) {
            List<LoggedMessage> page = store.page(document, at, last + 1, PAGE, PAGE_CHARACTERS);
            if (page.isEmpty() || page.getLast().sequenceNumber() != at + page.size()) {
                throw new StoreException("the log of " + document + " has a gap after " + at);
            }
            for (LoggedMessage message : page) {
                // Line breaks between the parts of a message have no meaning.
                output.write(message.json().replace('\n', ' ').replace('\r', ' '));
                output.write(message.sequenceNumber() < last ? ",\n" : "\n");
                // As an import sees it: an escape sequence before an id can hide it, or look like its beginning.
                ids.addAll(names.all(new LoggedMessage(message.sequenceNumber(), message.shapesQuorum(),
                        JsonStream.compact(message.json()))));
                if (message.sequenceNumber() > position.summarized()) {
                    lost.addAll(later.attachments(message));
                }
                checksum.addMessage(message.json());
                at = message.sequenceNumber();
            }
        }
        output.write("],\"objects\":[\n");
        // Otherwise each summary that no message names would be found only after its successor.
        Commits earlier = new Commits(store, document, summary);
        for (Commits.Entry entry = earlier.next(); entry != null; entry = earlier.next()) {
            ids.add(entry.id());
        }
        writeObjects(ids);
        String missing = graph.missingExceptAttachments(summary);
        if (missing != null) {
            throw new StoreException(document + " is damaged: its summary lacks the object " + missing);
        }
        missing = named == null ? null : graph.missingExceptAttachments(named);
        if (missing != null) {
            throw new StoreException(document + " is damaged: a named version lacks the object " + missing);
        }
        lost.removeAll(graph.ids());
        lost.addAll(graph.allMissing(summary));
        lost.addAll(named == null ? List.of() : graph.allMissing(named));
        for (String id : lost) {
            SafeLog.of(ExportWriter.class).log(System.Logger.Level.WARNING,
                    document + " and its export lack the attachment " + id);
        }
        output.write("],\"sha256\":\"" + checksum.finish(position.created(), summary) + "\"}\n");
        return lost;
    }

    /* Returns a commit that lists the named versions up to a sequence number, or null if there are none. */
    private @Nullable String namedVersions(int last) throws StoreException, ProtocolException {
        NamedVersions versions;
        try {
            versions = NamedVersions.read(store, document);
        } catch (ProtocolException e) {
            throw new StoreException(document + " is damaged: its named versions cannot be read: " + e.getMessage(), e);
        }
        List<NamedVersion> earlier = versions.all().stream().filter(each -> each.sequenceNumber() <= last).toList();
        if (earlier.isEmpty()) {
            return null;
        }
        List<GitObject> list = NamedVersions.NONE.next(earlier);
        list.forEach(object -> built.put(object.id(), object));
        return list.getFirst().id();
    }

    private void writeObjects(Deque<String> roots) throws StoreException, IOException {
        Deque<String> ids = new ArrayDeque<>();
        enqueue(roots, ids);
        String separator = "";
        while (!ids.isEmpty()) {
            for (ObjectBatches.Found found : new ObjectBatches(store, document).take(ids)) {
                GitObject object = built.containsKey(found.id()) ? built.get(found.id()) : found.object();
                if (object == null) {
                    continue;
                }
                output.write(separator);
                separator = ",\n";
                writeObject(found.id(), object);
                enqueue(ObjectGraph.parts(object), ids);
                if (object instanceof GitCommit commit) {
                    enqueue(commit.parents(), ids);
                }
            }
        }
        output.write("\n");
    }

    private void enqueue(Collection<String> ids, Deque<String> queue) {
        ids.stream().filter(queued::add).forEach(queue::add);
    }

    private void writeObject(String id, GitObject object) throws StoreException, IOException {
        if (!object.id().equals(id)) {
            throw new StoreException(document + " is damaged: the object " + id + " does not match its checksum");
        }
        graph.add(object);
        checksum.addObject(id);
        output.write(new JsonWriter().beginObject().name("kind").string(object.kind()).name("base64")
                .string(Blobs.encode(object.body())).endObject().toString());
    }
}
