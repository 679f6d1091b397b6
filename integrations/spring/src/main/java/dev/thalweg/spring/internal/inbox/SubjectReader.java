package dev.thalweg.spring.internal.inbox;

import dev.thalweg.container.Container;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.ThreadContent;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.inbox.InboxTable.Subject;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the present threads and nodes from the documents of one tenant.
 *
 * @param type      has the comments of a shared document
 * @param withNodes whether the application has pages for nodes
 */
record SubjectReader(Supplier<ThalwegClient> client, DocumentType<Comments> type, boolean withNodes) {
    static final String INTERNAL_PART = "comments";

    private static final System.Logger LOG = SafeLog.of(Inbox.class);
    private static final DocumentType<Comments> INTERNAL_TYPE = type(INTERNAL_PART);

    /**
     * What a document has of a subject.
     *
     * @param thread null if it is none, or could not be read
     * @param nodes  those around it in the shared document, the innermost first
     */
    record Found(@Nullable ThreadContent thread, List<Inbox.Node> nodes) {
        static final Found NOTHING = new Found(null, List.of());
    }

    static DocumentType<Comments> type(String part) {
        DocumentType<Comments> type = DocumentType.of(parts -> Comments.in(parts, part));
        return Declarations.get().forAnyDocument(type);
    }

    /**
     * Returns what the documents have of some subjects, without those whose documents could not be read.
     *
     * @param patience after which no further read begins. One read may take three times as long
     */
    Map<Subject, Found> read(List<Subject> subjects, Duration patience) {
        Map<Subject, Found> found = new HashMap<>();
        long end = System.nanoTime() + patience.toNanos();
        // One after another, because reads share the client's thread with the application's edits.
        subjects.stream().filter(subject -> withNodes ? !subject.place().isEmpty() : subject.isThread()).distinct()
                .collect(Collectors.groupingBy(Subject::source, LinkedHashMap::new, Collectors.toList()))
                .forEach((source, own) -> {
                    // A client would take such an id for the address of another service.
                    if (System.nanoTime() - end < 0 && !DocumentUrl.isUrl(source.documentId())) {
                        found.putAll(await(source, read(source, own), patience.multipliedBy(3)));
                    }
                });
        return found;
    }

    private CompletableFuture<Map<Subject, Found>> read(Source source, List<Subject> subjects) {
        ThalwegClient reader = client.get();
        String id = source.documentId();
        DocumentType<Container> whole = DocumentType.of(type.schema());
        if (!source.internal()) {
            return reader.read(id, whole, document -> addNodes(document, threads(type.in(document), subjects)));
        }
        CompletableFuture<Map<Subject, Found>> notes = Internal.read(reader, id, INTERNAL_TYPE,
                comments -> threads(comments, subjects));
        return !withNodes ? notes
                : notes.thenCompose(threads -> reader.read(id, whole, document -> addNodes(document, threads)));
    }

    private static Map<Subject, Found> threads(Comments comments, List<Subject> subjects) {
        return subjects.stream().collect(Collectors.toMap(subject -> subject,
                subject -> new Found(subject.isThread() ? CommentsAccess.content(comments, subject.place()) : null,
                        List.of())));
    }

    private Map<Subject, Found> addNodes(Container document, Map<Subject, Found> found) {
        if (withNodes) {
            Map<Subject, String> places = new HashMap<>();
            found.forEach((subject, each) -> places.put(subject,
                    each.thread() == null ? subject.place() : Places.of(each.thread())));
            Map<String, List<Inbox.Node>> nodes = NodeSearch.find(document, places.values());
            found.replaceAll(
                    (subject, each) -> new Found(each.thread(), nodes.getOrDefault(places.get(subject), List.of())));
        }
        return found;
    }

    private static Map<Subject, Found> await(Source source, CompletableFuture<Map<Subject, Found>> read,
            Duration limit) {
        try {
            return read.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        } catch (ExecutionException | TimeoutException e) {
            // One damaged document must not hide the others. A 404 deletes nothing either, because a proxy can send it.
            LOG.log(System.Logger.Level.WARNING, "The inbox cannot read the comments of the document {0}: {1}",
                    source.storedId(), e.toString());
            return Map.of();
        }
    }
}
