package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.internal.ThreadContent;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.inbox.DocumentChecks.Hidden;
import dev.thalweg.spring.internal.inbox.DocumentChecks.Visible;
import dev.thalweg.spring.internal.inbox.InboxTable.Row;
import dev.thalweg.spring.internal.inbox.InboxTable.Subject;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import dev.thalweg.spring.internal.inbox.SubjectReader.Found;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What one user may see of their rows now. It serves one request or reminder. */
final class InboxReader {
    /** How many entries a list has at most. */
    static final int MAX_ENTRIES = 20;

    private static final int MAX_EXCERPT = 200;

    /** The rows of one entry, unread ones and then the latest first. The user may read their document. */
    record Group(Inbox.Page page, List<Row> rows) {
        Subject subject() {
            return rows.getFirst().subject();
        }
    }

    private record Key(Source source, String place, @Nullable Reason reason, String notice) {
        static Key of(Row row) {
            Subject subject = row.subject();
            return new Key(subject.source(), subject.place(), subject.isThread() ? null : row.reason(),
                    row.reason() == Reason.NOTICE ? row.eventId() : "");
        }
    }

    final User user;
    private final InboxTable table;
    private final DocumentChecks checks;
    private final SubjectReader documents;
    /* The rows whose page, comment or words are gone. */
    private final Set<Row> obsolete = new HashSet<>();
    /* The notices for whose words the application has thrown. */
    private final Set<Row> postponed = new HashSet<>();

    InboxReader(InboxTable table, DocumentChecks checks, User user, SubjectReader documents) {
        this.table = table;
        this.checks = checks;
        this.user = user;
        this.documents = documents;
    }

    /** Returns the first groups of some rows that the user may read. Rows reach a user only through this method. */
    List<Group> groups(List<Row> rows, int limit) throws Refusal {
        List<Group> groups = new ArrayList<>();
        for (List<Row> group : rows.stream().filter(row -> row.reason() != Reason.NOTICE || checks.hasNotices())
                .collect(Collectors.groupingBy(Key::of, LinkedHashMap::new, Collectors.toList())).values()) {
            if (groups.size() < limit
                    && checks.check(group.getFirst().subject().source()) instanceof Visible(Inbox.Page page)) {
                groups.add(new Group(page, group));
            }
        }
        obsolete.addAll(hidden(rows, Hidden.WITHOUT_PAGE));
        return groups;
    }

    /** Returns those of some rows that {@link #groups} has left out for a reason. */
    List<Row> hidden(List<Row> rows, Hidden reason) {
        return rows.stream().filter(row -> checks.known(row.subject().source()) == reason).toList();
    }

    /** Returns whether {@link #entries} has left out a row that it may show another time. */
    boolean isPostponed(Row row) {
        return postponed.contains(row);
    }

    /** Deletes the rows for which {@link #groups} has found no page, or {@link #entries} no comment or words. */
    void deleteObsolete() {
        table.withdraw(user, obsolete.stream().filter(row -> row.reason() == Reason.NOTICE).toList());
        table.deleteRows(user, obsolete.stream().filter(row -> row.reason() != Reason.NOTICE).toList());
        obsolete.clear();
    }

    /**
     * Returns the entries of some groups with the present words of their comments, except those whose comments are gone.
     *
     * @param patience after which no further document is read, and the remaining entries have no comments and nodes
     */
    List<Notification> entries(List<Group> groups, Duration patience) {
        Map<Subject, Found> subjects = documents.read(groups.stream().map(Group::subject).toList(), patience);
        List<Notification> entries = new ArrayList<>();
        for (Group group : groups) {
            Found found = subjects.getOrDefault(group.subject(), Found.NOTHING);
            ThreadContent thread = found.thread();
            List<Row> rows = new ArrayList<>();
            group.rows().forEach(row -> (thread == null || comment(row, thread) != null ? rows : obsolete).add(row));
            if (!rows.isEmpty()) {
                Inbox.Page page = checks.page(group.subject().source().documentId(), found.nodes())
                        .orElse(group.page());
                if (rows.getFirst().reason() == Reason.NOTICE) {
                    notice(page, rows.getFirst()).ifPresent(entries::add);
                } else {
                    entries.add(entry(page, rows, thread));
                }
            }
        }
        return entries;
    }

    private Optional<Notification> notice(Inbox.Page page, Row row) {
        Subject subject = row.subject();
        String documentId = subject.source().documentId();
        Optional<Optional<String>> answer = checks.words(new Inbox.Notice(user.tenantId(), user.id(), documentId,
                Places.nodeId(subject.place()), subject.commentId()));
        if (answer.isEmpty()) {
            postponed.add(row);
        } else if (answer.get().isEmpty()) {
            obsolete.add(row);
        }
        return answer.flatMap(words -> words)
                .map(words -> new Notification(row.unread() ? List.of(row.eventId()) : List.of(), row.reason().key(),
                        documentId, false, page.title(), page.url(), "", excerpt(words),
                        Instant.ofEpochMilli(row.received())));
    }

    /* Returns null if the thread no longer has what the row is about. */
    private @Nullable Comment comment(Row row, ThreadContent thread) {
        return thread.comments().stream().filter(each -> row.reason() == Reason.RESOLVED ? thread.resolved() != null
                : each.comment().id().equals(row.subject().commentId()) && (row.reason() != Reason.MENTION
                        || each.mentions().stream().anyMatch(mentioned -> mentioned.id().equals(user.id()))))
                .map(ThreadContent.Written::comment).findFirst().orElse(null);
    }

    private Notification entry(Inbox.Page page, List<Row> rows, @Nullable ThreadContent thread) {
        // An unread mention matters more than the replies after it.
        Row row = rows.stream().filter(each -> each.unread() && each.reason() == Reason.MENTION).findFirst()
                .orElse(rows.getFirst());
        Comment comment = thread == null ? null : comment(row, thread);
        String name = "";
        Instant time = Instant.ofEpochMilli(row.received());
        if (thread != null && comment != null) {
            CommentThread.Resolution resolved = row.reason() == Reason.RESOLVED ? thread.resolved() : null;
            name = (resolved != null ? resolved.author() : comment.author()).name();
            Instant written = resolved != null ? resolved.time()
                    : Objects.requireNonNullElse(comment.edited(), comment.created());
            // The clock of an author may be ahead.
            time = written.isBefore(time) ? written : time;
        }
        Subject subject = row.subject();
        return new Notification(rows.stream().filter(Row::unread).map(Row::eventId).toList(), row.reason().key(),
                subject.source().documentId(), subject.source().internal(), page.title(),
                selecting(page.url(), subject), name, comment == null ? "" : excerpt(comment.body()), time);
    }

    private static String selecting(String url, Subject subject) {
        String id = subject.isThread() ? subject.place() : subject.commentId();
        String address = url.split("#", 2)[0];
        return id.isEmpty() ? url : address + (address.contains("?") ? "&" : "?") + "thalweg-thread="
                + URLEncoder.encode(id, StandardCharsets.UTF_8)
                + (subject.source().internal() ? "&thalweg-internal=true" : "") + url.substring(address.length());
    }

    private static String excerpt(String body) {
        return body.codePointCount(0, body.length()) <= MAX_EXCERPT ? body
                : body.substring(0, body.offsetByCodePoints(0, MAX_EXCERPT)) + "…";
    }
}
