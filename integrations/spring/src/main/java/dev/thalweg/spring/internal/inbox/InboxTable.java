package dev.thalweg.spring.internal.inbox;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The statements on {@code thalweg_inbox}, which {@code specifications/inbox.md} describes. */
record InboxTable(InboxDatabase database, InboxPermits.Caller caller) {
    /** How many rows a query returns at most. */
    static final int WINDOW = 1000;

    private static final int MAX_ID = 256;
    private static final int MAX_PLACE = 1000;
    private static final String OF_USER = " where tenant_id = :tenant and user_id = :user";
    private static final String REMINDED = "update thalweg_inbox set claimed = false, remind_at = null" + OF_USER
            + " and claimed = true and remind_at = :until";
    /* Follows the reason of a row whose place is a text. */
    private static final String IN_TEXT = "-in-text";
    /* A later release may write other reasons while this one still runs. */
    private static final String SELECT = "select event_id, document_id, internal, thread_id, comment_id, reason,"
            + " received, unread from thalweg_inbox" + OF_USER + Arrays.stream(Reason.values())
                    .flatMap(reason -> Stream.of(reason.key(), reason.key() + IN_TEXT))
                    .collect(Collectors.joining("', '", " and reason in ('", "')"));

    /** Creates a thread-safe one, whose statements wait as long as it takes. */
    InboxTable(InboxDatabase database) {
        this(database, database.permits.background());
    }

    /** Returns one for a single request, whose statements can throw {@link InboxPermits.Busy}. */
    InboxTable forRequest() {
        return new InboxTable(database, database.permits.request());
    }

    record User(String tenantId, String id) {}

    /**
     * What a notification is about.
     *
     * @param place     one of the {@link Places}
     * @param commentId or the id of a new suggestion, or the key of a notice; otherwise empty
     */
    record Subject(Source source, String place, String commentId) {
        boolean isThread() {
            return Places.isThread(place);
        }

        /** Returns the id of its thread, or an empty string. */
        String threadId() {
            return isThread() ? place : "";
        }

        /* Clients choose the ids. A statement that fails for one would block all later events of the document. */
        boolean fits() {
            return isStorable(source.documentId(), MAX_ID) && isStorable(place, MAX_PLACE)
                    && isStorable(commentId, MAX_ID);
        }
    }

    /** A notification of one user. Its time is in milliseconds since 1970. */
    record Row(String eventId, Subject subject, Reason reason, long received, boolean unread) {}

    static boolean isStorable(String id) {
        return isStorable(id, MAX_ID);
    }

    private static boolean isStorable(String id, int limit) {
        return id.length() <= limit && id.indexOf(0) < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(id);
    }

    /** Inserts a row, unless the user has one for its event. */
    void add(User user, Row row, @Nullable Long remindAt) {
        Subject subject = row.subject();
        if (!subject.fits() || !isStorable(user.id())) {
            return;
        }
        try {
            int _ = database.run(caller, sql -> of(sql, user, """
                    insert into thalweg_inbox (tenant_id, user_id, event_id, document_id, internal, thread_id,
                      comment_id, reason, received, unread, remind_at, claimed)
                    values (:tenant, :user, :event, :document, :internal, :thread, :comment, :reason, :received, true,
                      :remindAt, false)""").params(parameters(subject)).param("event", row.eventId())
                    .param("reason", stored(row.reason(), subject)).param("received", row.received())
                    .param("remindAt", remindAt, Types.BIGINT).update());
        } catch (DuplicateKeyException repeated) {
            // An event can arrive again.
        }
    }

    /** Deletes the rows of all users about a comment. */
    void deleteComment(String tenantId, Subject comment) {
        deleteWhere(tenantId, comment, "comment_id = :comment", Map.of());
    }

    void deleteThread(String tenantId, Subject thread) {
        deleteWhere(tenantId, thread, "true", Map.of());
    }

    /** Deletes the rows with a subject and a reason, except those of some users. */
    void deleteReason(String tenantId, Subject subject, Reason reason, Collection<String> except) {
        List<String> users = except.stream().filter(InboxTable::isStorable).toList();
        deleteWhere(tenantId, subject,
                "comment_id = :comment and reason = :reason" + (users.isEmpty() ? "" : " and user_id not in (:users)"),
                Map.of("reason", stored(reason, subject), "users", users));
    }

    private void deleteWhere(String tenantId, Subject subject, String condition, Map<String, ?> values) {
        if (subject.fits()) {
            int _ = database.run(caller, sql -> sql.sql("delete from thalweg_inbox where tenant_id = :tenant"
                    + " and document_id = :document and internal = :internal and thread_id = :thread and " + condition)
                    .param("tenant", tenantId).params(parameters(subject)).params(values).update());
        }
    }

    /** Deletes the rows of all users about a document. A shared one takes its internal one along. */
    void deleteDocument(String tenantId, Source source) {
        if (isStorable(source.documentId())) {
            int _ = database.run(caller,
                    sql -> sql.sql("delete from thalweg_inbox where tenant_id = ? and document_id = ?"
                            + (source.internal() ? " and internal = true" : "")).params(tenantId, source.documentId())
                            .update());
        }
    }

    void deleteRows(User user, Collection<Row> rows) {
        if (!rows.isEmpty()) {
            update(user, "delete from thalweg_inbox" + OF_USER + " and event_id in (:ids)",
                    Map.of("ids", ids(rows)));
        }
    }

    /** Hides notices for good. Their rows stay, so that sending them again has no effect. */
    void withdraw(User user, Collection<Row> rows) {
        if (!rows.isEmpty()) {
            update(user,
                    "update thalweg_inbox set reason = 'withdrawn', thread_id = '', comment_id = '', unread = false,"
                            + " remind_at = null, claimed = false" + OF_USER + " and event_id in (:ids)",
                    Map.of("ids", ids(rows)));
        }
    }

    void deleteBefore(long time) {
        int _ = database.run(caller,
                sql -> sql.sql("delete from thalweg_inbox where received < ?").param(time).update());
    }

    List<Row> latest(User user, boolean unread) {
        return select(user, "unread = " + unread, Map.of());
    }

    List<Row> unreadIn(User user, List<String> documentIds) {
        List<String> ids = documentIds.stream().filter(InboxTable::isStorable).toList();
        return ids.isEmpty() ? List.of() : select(user, "unread = true and document_id in (:ids)", Map.of("ids", ids));
    }

    void markRead(User user, List<String> eventIds) {
        markRead(user, "event_id in (:ids)", Map.of("ids", eventIds));
    }

    void markReadUpTo(User user, long received, List<Row> except) {
        markRead(user, "received <= :received" + (except.isEmpty() ? "" : " and event_id not in (:ids)"),
                Map.of("received", received, "ids", ids(except)));
    }

    private void markRead(User user, String condition, Map<String, ?> values) {
        update(user, "update thalweg_inbox set unread = false, remind_at = null, claimed = false" + OF_USER
                + " and unread = true and " + condition, values);
    }

    /** Returns the users who have a row whose reminder is due, or whose claim has expired. */
    List<User> due(long now) {
        return database.run(caller,
                sql -> sql.sql("select distinct tenant_id, user_id from thalweg_inbox where remind_at <= ?")
                        .param(now).query((row, index) -> new User(row.getString(1), row.getString(2))).list());
    }

    /**
     * Claims the rows of a user that are due. Only one of several instances succeeds. A row that is due for the first time
     * takes those along that are not yet due. A repeated one does not, since it can be repeated for months.
     */
    boolean claim(User user, long now, long until) {
        String claim = "update thalweg_inbox set claimed = true, remind_at = :until" + OF_USER + " and ";
        return database.run(caller, sql -> {
            Predicate<String> claims = condition -> of(sql, user, claim + condition).param("now", now)
                    .param("until", until).update() > 0;
            boolean first = claims.test("claimed = false and remind_at <= :now");
            boolean repeated = claims.test("claimed = true and remind_at <= :now");
            if (first) {
                boolean _ = claims.test("claimed = false and remind_at is not null");
            }
            return first || repeated;
        });
    }

    List<Row> claimed(User user, long until) {
        return select(user, "unread = true and claimed = true and remind_at = :until", Map.of("until", until));
    }

    /** Ends a claim for all its rows. */
    void reminded(User user, long until) {
        update(user, REMINDED, Map.of("until", until));
    }

    /** Ends a claim for some of its rows. */
    void reminded(User user, long until, List<Row> rows) {
        if (!rows.isEmpty()) {
            update(user, REMINDED + " and event_id in (:ids)", Map.of("until", until, "ids", ids(rows)));
        }
    }

    private static List<String> ids(Collection<Row> rows) {
        return rows.stream().map(Row::eventId).toList();
    }

    /* The latest first. */
    private List<Row> select(User user, String condition, Map<String, ?> values) {
        return database.run(caller, sql -> of(sql, user,
                SELECT + " and " + condition + " order by received desc limit " + WINDOW).params(values)
                .query((row, index) -> row(row)).list());
    }

    private void update(User user, String statement, Map<String, ?> values) {
        int _ = database.run(caller, sql -> of(sql, user, statement).params(values).update());
    }

    private static JdbcClient.StatementSpec of(JdbcClient sql, User user, String statement) {
        return sql.sql(statement).param("tenant", user.tenantId()).param("user", user.id());
    }

    private static Map<String, ?> parameters(Subject subject) {
        return Map.of("document", subject.source().documentId(), "internal", subject.source().internal(), "thread",
                subject.place(), "comment", subject.commentId());
    }

    private static String stored(Reason reason, Subject subject) {
        return reason.key() + (Places.isText(subject.place()) ? IN_TEXT : "");
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(row.getString(1),
                new Subject(new Source(row.getString(2), row.getBoolean(3)), row.getString(4), row.getString(5)),
                Reason.valueOf(row.getString(6).replace(IN_TEXT, "").toUpperCase(Locale.ROOT)), row.getLong(7),
                row.getBoolean(8));
    }
}
