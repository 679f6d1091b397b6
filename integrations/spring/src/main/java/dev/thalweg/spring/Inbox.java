package dev.thalweg.spring;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.spring.internal.inbox.InboxDefinition;
import dev.thalweg.spring.internal.inbox.Notification;
import dev.thalweg.spring.internal.inbox.RunningInbox;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.security.core.Authentication;

/**
 * Notifies users of the mentions, comments and suggestions that concern them, and of {@linkplain #notices your own
 * events}. Immutable. Declare one as a bean, and put the element {@code thalweg-inbox} into the layout of your pages.
 *
 * <pre>
 * &#64;Bean
 * Inbox inbox(Customers customers) {
 *     return Inbox.of("comments", (tenant, id) -&gt; customers.find(id)
 *             .map(each -&gt; new Inbox.Page(each.name(), "/customers/" + each.id())));
 * }
 * </pre>
 *
 * <p>It needs Spring MVC and a {@code DataSource}, in which it creates the table {@code thalweg_inbox} unless that
 * exists. The table has only ids. Words and names are read from the documents, and the {@link DocumentAuthorizer} is
 * asked, whenever a user gets a count, a list or a reminder.
 *
 * <ul>
 * <li><b>Limits.</b> A user sees up to 20 entries, out of their latest 1,000 unread notifications in up to 100
 * documents. Notifications are deleted after 90 days.
 * <li><b>Exceptions.</b> If the authorizer or the function for pages throws, the entries of that document are left out
 * until it succeeds. They stay unread, and their reminder is tried again every five minutes.
 * <li><b>Connections.</b> The inbox's statements and its calls of your functions together use at most a third of
 * the pool's connections. A bell waits four seconds for them, and then keeps its count and asks again later.
 * <li><b>Earlier comments.</b> At the first start, and after an import, those of the last seven days become unread
 * notifications. Only those of the last day cause reminders.
 * <li><b>Erasures and restores.</b> The count can include a comment that is gone, until the user opens the list.
 * <li><b>Tenants.</b> One table serves all. Its statements run on threads without a request, so a data source that
 * routes by tenant needs a default target.
 * <li><b>Monitoring.</b> The projections {@code thalweg-inbox} and {@code thalweg-inbox-internal} fill the table, and
 * have the usual metrics and health.
 * </ul>
 */
public final class Inbox extends InboxDefinition.Owner {
    private final InboxDefinition definition;

    private Inbox(InboxDefinition definition) {
        this.definition = definition;
    }

    /**
     * Returns an inbox without watchers and reminders. The functions of an inbox get the id of a tenant first, and may
     * block. They never get the id of an internal document.
     *
     * @param part  the key of the comments in the documents
     * @param pages returns the page of a document, for a user who may read it. If there is none, the user's
     *              notifications about the document are deleted, so handle each kind of document that has comments.
     *              It is called for up to 20 documents with each count
     */
    public static Inbox of(String part, BiFunction<String, String, Optional<Page>> pages) {
        return new Inbox(new InboxDefinition(Objects.requireNonNull(part, "part"),
                Objects.requireNonNull(pages, "pages"), (tenantId, documentId) -> List.of(), null, null, null));
    }

    /**
     * Returns a copy that notifies some users of all comments and suggestions in a document, such as its owner.
     *
     * @param users returns their ids for a document, on a thread without a login. If it throws, the notifications of
     *              that document wait until it succeeds
     */
    public Inbox watchers(BiFunction<String, String, ? extends Collection<String>> users) {
        return new Inbox(new InboxDefinition(definition.part(), definition.pages(),
                Objects.requireNonNull(users, "users"), definition.reminders(), definition.nodes(),
                definition.notices()));
    }

    /**
     * Returns a copy that passes on what stays unread, for example to send a mail. When a notification has been unread
     * for the delay, one instance of the application gets one call with all the user's unread notifications that were
     * in no earlier reminder. Beyond 20 entries, further calls follow every five minutes.
     *
     * <p>For a reminder, the authorizer and the function for pages have the user's {@code SecurityContext}, and an open
     * entity manager unless {@code spring.jpa.open-in-view} is false.
     *
     * @param logins returns the login of a user id, for the {@link DocumentAuthorizer}. Return none for a disabled
     *               account. The user then gets no reminder, and neither after a {@code UsernameNotFoundException}
     * @param send   is called again after five minutes if it throws, if it has not returned by then, or if the process
     *               has stopped during the call. So catch permanent errors, such as an invalid address. Calls
     *               overlap if one takes more than ten seconds. At most two for a user and 64 in all are open at once,
     *               so give your mail client a timeout
     * @throws IllegalArgumentException if the delay is negative or longer than 30 days
     */
    public Inbox remind(Duration delay, BiFunction<String, String, Optional<Authentication>> logins,
            Consumer<Reminder> send) {
        if (delay.isNegative() || delay.compareTo(Duration.ofDays(30)) > 0) {
            throw new IllegalArgumentException("the delay must be from 0 to 30 days, was " + delay);
        }
        return new Inbox(new InboxDefinition(definition.part(), definition.pages(), definition.watchers(),
                new InboxDefinition.Reminders(delay, Objects.requireNonNull(logins, "logins"),
                        Objects.requireNonNull(send, "send")),
                definition.nodes(), definition.notices()));
    }

    /**
     * Returns a copy whose entries name and open the node that they are about, such as a card. That is the node of a
     * thread's target or of a {@link Notice}, or the one with the handle of the text that has the thread, mention or
     * suggestion. It must be in a tree that is a part of the document.
     *
     * <p>For a list or a reminder, the function gets that node and then those around it, until it returns a page. If it
     * returns none or throws, or if the node is gone, the entry has the page of its document.
     */
    public Inbox nodes(NodePages pages) {
        return new Inbox(new InboxDefinition(definition.part(), definition.pages(), definition.watchers(),
                definition.reminders(), Objects.requireNonNull(pages, "pages"), definition.notices()));
    }

    /**
     * Returns a copy that also shows the notices which the application sends with the bean {@link Notifier}.
     *
     * @param words returns the sentence of a notice as plain text, such as "Ada has assigned you this card". It is
     *              called for each list and reminder, after the authorizer has admitted the user to the document. If it
     *              returns none, the notice is withdrawn for good, and until then it is counted. If it throws, as it
     *              should for a key of a later release of the application, the notice is left out and stays unread
     */
    public Inbox notices(Function<Notice, Optional<String>> words) {
        return new Inbox(new InboxDefinition(definition.part(), definition.pages(), definition.watchers(),
                definition.reminders(), definition.nodes(), Objects.requireNonNull(words, "words")));
    }

    @Override
    protected InboxDefinition definition() {
        return definition;
    }

    /** Finds the pages of nodes. See {@link #nodes}. */
    @FunctionalInterface
    public interface NodePages {
        /** Returns the page of a node for a user who may read its document, or nothing if it has none. */
        Optional<Page> find(String tenantId, String documentId, Node node);
    }

    /**
     * A node of a tree that has an identifier, as it is now. Users choose its id and its values, so encode them in a URL.
     *
     * @param type   its name with the scope, such as {@code board.Card}
     * @param fields those that are no objects, arrays or maps, by their stored keys
     */
    public record Node(String id, String type, JsonObject fields) {
        /** Returns the string in a field, or an empty one if the field has none. */
        public String text(String key) {
            return fields.get(key) instanceof JsonString text ? text.value() : "";
        }
    }

    /**
     * An event of the application that concerns one user. Each value has at most 256 characters.
     *
     * @param nodeId the identifier of the node that the entry {@linkplain #nodes opens}; empty for the whole document
     * @param key    names the event, such as {@code "assigned 1207 ada"}. Notices are the same if all their values are. It
     *               is stored, and no erasure reaches it, so it must have only ids and no words of users
     */
    public record Notice(String tenantId, String userId, String documentId, String nodeId, String key) {
        /**
         * Checks the values.
         *
         * @throws IllegalArgumentException if one is too long, or is empty and not the node, or if the document is an
         *                                  internal one
         */
        public Notice {
            require("tenantId", tenantId, 1);
            require("userId", userId, 1);
            require("documentId", ReservedIds.requireOrdinary(documentId), 1);
            require("nodeId", nodeId, 0);
            require("key", key, 1);
        }

        private static void require(String name, String value, int least) {
            if (Objects.requireNonNull(value, name).length() < least || !RunningInbox.isStorable(value)) {
                throw new IllegalArgumentException(name + " must have " + least + " to 256 characters, without U+0000"
                        + " and unpaired surrogates, had " + value.length() + ": " + SafeLog.value(value));
            }
        }
    }

    /** The page on which users see a document or a node. */
    public static final class Page {
        private final String title;
        private final String url;

        /**
         * Creates a page.
         *
         * @param title plain text
         * @param url   encoded: a path without the application's context path, or a whole URL with HTTP or HTTPS
         * @throws IllegalArgumentException if the URL is neither
         */
        public Page(String title, String url) {
            if (!url.matches("(?is)(/(?![/\\\\\\s])|https?://).*")) {
                throw new IllegalArgumentException(
                        "the URL must begin with one slash, http:// or https://, was " + url);
            }
            this.title = Objects.requireNonNull(title, "title");
            this.url = url;
        }

        /** Returns the title. */
        public String title() {
            return title;
        }

        /** Returns the URL. */
        public String url() {
            return url;
        }
    }

    /** What a user has left unread. */
    public static class Reminder {
        private final String tenantId;
        private final String userId;
        private final List<Entry> entries;

        /** For the starter, which creates reminders. */
        protected Reminder(String tenantId, String userId, Notification[] notifications) {
            this.tenantId = tenantId;
            this.userId = userId;
            entries = List.of(notifications).stream().map(Entry::new).toList();
        }

        /** Returns the id of the tenant that has the documents. */
        public String tenantId() {
            return tenantId;
        }

        /** Returns the id of the user. */
        public String userId() {
            return userId;
        }

        /** Returns 1 to 20 entries, the latest first. The user may read all of them now. */
        public List<Entry> entries() {
            return entries;
        }
    }

    /**
     * One notice, the notifications about one thread, or those of one document that have the same reason and no thread.
     * With {@link #nodes}, the latter are also divided by their texts. Its texts come from users, so escape them in HTML.
     */
    public static final class Entry {
        private final Notification notification;

        private Entry(Notification notification) {
            this.notification = notification;
        }

        /**
         * Returns {@code mention}, {@code comment}, {@code reply}, {@code resolved}, {@code suggestion},
         * {@code decision} or {@code notice}. Later releases can add others. A mention outranks later replies.
         */
        public String reason() {
            return notification.reason();
        }

        /** Returns the id of the document, or for an internal note that of the shared one. */
        public String documentId() {
            return notification.documentId();
        }

        /** Returns whether it is about the internal document. */
        public boolean internal() {
            return notification.internal();
        }

        /** Returns the title of the {@link Page}. */
        public String title() {
            return notification.title();
        }

        /**
         * Returns the URL of the {@link Page}, with the parameter {@code thalweg-thread} if that selects something, and
         * then {@code thalweg-internal} for an internal note.
         */
        public String url() {
            return notification.url();
        }

        /** Returns the name of the user who has written the comment or resolved the thread, or an empty string. */
        public String name() {
            return notification.name();
        }

        /**
         * Returns the first 200 characters of the comment, or of the words of a notice. For other entries without a
         * thread it is empty, and also if the document of a thread cannot be read at the moment.
         */
        public String excerpt() {
            return notification.excerpt();
        }

        /** Returns when it has happened. */
        public Instant time() {
            return notification.time();
        }
    }
}
