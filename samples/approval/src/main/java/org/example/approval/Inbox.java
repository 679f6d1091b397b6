package org.example.approval;

import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/** Tells users about the comments that concern them, in a SQL table. */
@Service
class Inbox {
    record Entry(String request, String title, String sender, String action, String quote, String body) {}

    private final JdbcClient sql;
    private final Requests requests;

    Inbox(JdbcClient sql, Requests requests) {
        this.sql = sql;
        this.requests = requests;
    }

    /** The handlers are called a second after an edit, and after a restart for what they have missed. */
    @Bean
    Projection<?> notifications() {
        return ReviewEvents.of("inbox", "comments", id -> true).onComment(this::commented)
                .onMention(this::mentioned).onResolved(this::resolved).projection();
    }

    /** The requester and those who have written in the thread learn of a comment, unless it mentions them anyway. */
    private void commented(ReviewEvent.Commented event) {
        Set<String> recipients = new HashSet<>();
        requests.find(event.documentId()).ifPresent(row -> recipients.add(row.requester()));
        event.thread().comments().stream().takeWhile(comment -> !comment.equals(event.comment()))
                .forEach(comment -> recipients.add(comment.author().id()));
        event.mentions().forEach(user -> recipients.remove(user.id()));
        recipients.forEach(user -> add(event, user, "commented on", event.thread(), event.comment().body()));
    }

    /** Every user may open every request. Where that is not so, check the access of the recipient. */
    private void mentioned(ReviewEvent.Mentioned event) {
        if (event.comment() != null) {
            add(event, event.mentioned().id(), "mentioned you on", event.thread(), event.comment().body());
        }
    }

    private void resolved(ReviewEvent.Resolved event) {
        var first = event.thread().comments().getFirst();
        add(event, first.author().id(), "resolved your thread on", event.thread(), first.body());
    }

    private void add(ReviewEvent event, String recipient, String action, CommentThread thread, String body) {
        if (recipient.equals(event.user().id())) {
            return;
        }
        try {
            sql.sql("insert into inbox values (?, ?, ?, ?, ?, ?, ?, ?)").params(recipient, event.id(), event.time(),
                    event.documentId(), event.user().id(), action, thread.quote(), body).update();
        } catch (DuplicateKeyException repeated) {
            // An event can arrive again, with the same id.
        }
    }

    /** Returns the latest 50 entries of a user. */
    List<Entry> of(String user) {
        return sql.sql("""
                select request, title, sender, action, quote, body from inbox join requests on requests.id = request
                where recipient = ? order by received desc limit 50""").param(user).query(Entry.class).list();
    }
}
