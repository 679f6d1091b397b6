package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.internal.ThreadContent;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.inbox.InboxTable.Row;
import dev.thalweg.spring.internal.inbox.InboxTable.Subject;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/** What one user may see of their rows now. It serves one request or reminder. */
final class InboxReader {
    /** How many entries a list has at most. */
    static final int MAX_ENTRIES = 20;

    private static final int MAX_SOURCES = 100;
    private static final int MAX_EXCERPT = 200;

    /** The rows of one entry, unread ones and then the latest first. The user may read their document. */
    record Group(Inbox.Page page, List<Row> rows) {
        Subject subject() {
            return rows.getFirst().subject();
        }
    }

    private record Key(Source source, String threadId, @Nullable Reason reason) {
        static Key of(Row row) {
            Subject subject = row.subject();
            return new Key(subject.source(), subject.threadId(), subject.threadId().isEmpty() ? row.reason() : null);
        }
    }

    final User user;
    private final InboxDefinition inbox;
    private final InboxTable table;
    private final DocumentTokens tokens;
    private final Authentication login;
    private final ThreadReader documents;
    private final Map<Source, Boolean> access = new HashMap<>();
    private final Map<String, Optional<Inbox.Page>> pages = new HashMap<>();

    InboxReader(InboxDefinition inbox, InboxTable table, DocumentTokens tokens, Authentication login, User user,
            ThreadReader documents) {
        this.inbox = inbox;
        this.table = table;
        this.tokens = tokens;
        this.login = login;
        this.user = user;
        this.documents = documents;
    }

    /** Returns the first groups of some rows that the user may read. Rows reach a user only through this method. */
    List<Group> groups(List<Row> rows, int limit) throws Refusal {
        List<Group> groups = new ArrayList<>();
        List<Row> gone = new ArrayList<>();
        for (List<Row> group : rows.stream()
                .collect(Collectors.groupingBy(Key::of, LinkedHashMap::new, Collectors.toList())).values()) {
            Source source = group.getFirst().subject().source();
            if (groups.size() < limit && permits(source)) {
                pages.computeIfAbsent(source.documentId(), id -> inbox.pages().apply(user.tenantId(), id))
                        .ifPresentOrElse(page -> groups.add(new Group(page, group)), () -> gone.addAll(group));
            }
        }
        table.delete(user, gone);
        return groups;
    }

    /* A user with a token for a document could read all this there. */
    private boolean permits(Source source) throws Refusal {
        if (!access.containsKey(source) && access.size() < MAX_SOURCES) {
            try {
                var unused = tokens.decide(login, user.tenantId(), source.storedId());
                access.put(source, true);
            } catch (Refusal refusal) {
                if (refusal.failure().code() != 403) {
                    throw refusal;
                }
                access.put(source, false);
            }
        }
        return access.getOrDefault(source, false);
    }

    /**
     * Returns the entries of some groups with the present words of their comments, and deletes the rows whose subject
     * is gone.
     *
     * @param patience after which no further document is read, and the remaining entries have no words
     */
    List<Notification> entries(List<Group> groups, Duration patience) {
        Map<Subject, ThreadContent> threads = documents.read(groups.stream().map(Group::subject)
                .filter(subject -> !subject.threadId().isEmpty()).toList(), patience);
        List<Notification> entries = new ArrayList<>();
        List<Row> gone = new ArrayList<>();
        for (Group group : groups) {
            ThreadContent thread = threads.get(group.subject());
            List<Row> rows = new ArrayList<>();
            group.rows().forEach(row -> (thread == null || comment(row, thread) != null ? rows : gone).add(row));
            if (!rows.isEmpty()) {
                entries.add(entry(group.page(), rows, thread));
            }
        }
        table.delete(user, gone);
        return entries;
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
                selecting(page.url(), subject.threadId().isEmpty() ? subject.commentId() : subject.threadId()), name,
                comment == null ? "" : excerpt(comment.body()), time);
    }

    private static String selecting(String url, String id) {
        String address = url.split("#", 2)[0];
        return id.isEmpty() ? url : address + (address.contains("?") ? "&" : "?") + "thalweg-thread="
                + URLEncoder.encode(id, StandardCharsets.UTF_8) + url.substring(address.length());
    }

    private static String excerpt(String body) {
        return body.codePointCount(0, body.length()) <= MAX_EXCERPT ? body
                : body.substring(0, body.offsetByCodePoints(0, MAX_EXCERPT)) + "…";
    }
}
