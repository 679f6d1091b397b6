package dev.thalweg.spring.internal.inbox;

import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads the present threads from the documents of one tenant.
 *
 * @param type has the comments of a shared document
 */
record ThreadReader(Supplier<ThalwegClient> client, DocumentType<Comments> type) {
    static final String INTERNAL_PART = "comments";

    private static final System.Logger LOG = SafeLog.of(Inbox.class);
    private static final DocumentType<Comments> INTERNAL_TYPE = type(INTERNAL_PART);

    static DocumentType<Comments> type(String part) {
        DocumentType<Comments> type = DocumentType.of(parts -> Comments.in(parts, part));
        return Declarations.get().forAnyDocument(type);
    }

    /**
     * Returns the threads of some subjects, without those whose documents could not be read.
     *
     * @param patience after which no further read begins. One read may take three times as long
     */
    Map<Subject, ThreadContent> read(List<Subject> subjects, Duration patience) {
        Map<Subject, ThreadContent> threads = new HashMap<>();
        long end = System.nanoTime() + patience.toNanos();
        // One after another, because reads share the client's thread with the application's edits.
        subjects.stream().collect(Collectors.groupingBy(Subject::source, LinkedHashMap::new, Collectors.toList()))
                .forEach((source, own) -> {
                    // A client would take such an id for the address of another service.
                    if (System.nanoTime() - end < 0 && !DocumentUrl.isUrl(source.documentId())) {
                        threads.putAll(read(source, own, patience.multipliedBy(3)));
                    }
                });
        return threads;
    }

    private Map<Subject, ThreadContent> read(Source source, List<Subject> subjects, Duration limit) {
        Function<Comments, Map<Subject, ThreadContent>> reader = comments -> subjects.stream()
                .collect(Collectors.toMap(subject -> subject, subject -> comments.content(subject.threadId())));
        try {
            return (source.internal() ? Internal.read(client.get(), source.documentId(), INTERNAL_TYPE, reader)
                    : client.get().read(source.documentId(), type, reader)).get(limit.toNanos(), TimeUnit.NANOSECONDS);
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
