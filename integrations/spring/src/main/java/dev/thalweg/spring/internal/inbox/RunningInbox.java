package dev.thalweg.spring.internal.inbox;

import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.PageFeature;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.security.core.Authentication;

/** Connects the parts of an inbox: its table, the projections that fill it, its routes and its reminders. */
public final class RunningInbox implements PageFeature, SmartInitializingSingleton, SmartLifecycle, AutoCloseable {
    /**
     * What an inbox needs of the starter.
     *
     * @param tenantId that of an application without a resolver
     * @param backend  the id of the application's own user
     * @param clients  returns the backend's client for the id of a tenant
     * @param phase    of the lifecycle in which reminders run
     * @param openInView gives its thread the entity manager that a request would have, and returns how to close that
     */
    public record Starter(DocumentTokens tokens, String tenantId, String backend,
            Function<String, ThalwegClient> clients, int phase, Supplier<Runnable> openInView) {}

    final InboxTable table;
    final InboxTasks tasks;
    private final InboxDefinition inbox;
    private final Starter starter;
    private final InboxWriter writer;
    private final DocumentType<Comments> type;
    private final DocumentChecks.Application application;

    /** Connects the parts, and starts none. */
    public RunningInbox(InboxDefinition inbox, DataSource source, Starter starter, InstantSource clock) {
        this.inbox = inbox;
        this.starter = starter;
        table = new InboxTable(new InboxDatabase(source));
        writer = new InboxWriter(inbox, table, starter.backend(), clock);
        type = SubjectReader.type(inbox.part());
        application = new DocumentChecks.Application(starter.tokens(), inbox, new FailureLog());
        InboxDefinition.Reminders reminders = inbox.reminders();
        tasks = new InboxTasks(
                reminders == null ? null : new ReminderSender(reminders, table, this::reader, starter.openInView()),
                table, clock);
    }

    /* By now, the application's own migrations have run. */
    @Override
    public void afterSingletonsInstantiated() {
        table.database().createTable();
    }

    /** Returns the projection for shared documents. */
    public Projection<?> shared() {
        return writer.projection("thalweg-inbox", inbox.part(), id -> true);
    }

    /** Returns the projection for internal documents. */
    public Projection<?> internal() {
        return writer.projection("thalweg-inbox-internal", SubjectReader.INTERNAL_PART, Internal.documents(id -> true));
    }

    @Override
    public List<Route> routes() {
        return new InboxRoutes(table, this::reader, new FailureLog()).list();
    }

    /** Returns whether an id fits into the table. */
    public static boolean isStorable(String id) {
        return InboxTable.isStorable(id);
    }

    String onlyTenant() {
        if (starter.tokens().hasTenants()) {
            throw new IllegalStateException(
                    "the application has a TenantResolver, so send an Inbox.Notice with a tenant");
        }
        return starter.tenantId();
    }

    /** Returns the writer, or throws if no user could ever see a notice. */
    InboxWriter writerFor(Inbox.Notice notice) {
        if (inbox.notices() == null) {
            throw new IllegalStateException("the Inbox bean has no words for notices; add them with Inbox.notices");
        }
        if (starter.tokens().hasTenants()) {
            // It throws for an unknown tenant.
            ThalwegClient _ = starter.clients().apply(notice.tenantId());
        } else if (!notice.tenantId().equals(starter.tenantId())) {
            throw new IllegalArgumentException(
                    "the tenant must be " + starter.tenantId() + ", was " + notice.tenantId());
        }
        return writer;
    }

    /** Admits users to their inboxes. */
    interface Readers {
        /**
         * @param table    its caller also waits for the application's functions
         * @param tenantId null for that of the user
         */
        InboxReader of(InboxTable table, Authentication login, @Nullable String tenantId) throws Refusal;
    }

    private InboxReader reader(InboxTable rows, Authentication login, @Nullable String requested) throws Refusal {
        User user = rows.caller().call(() -> user(login, requested));
        return new InboxReader(rows, new DocumentChecks(application, rows.caller(), login, user.tenantId()), user,
                new SubjectReader(() -> starter.clients().apply(user.tenantId()), type, inbox.nodes() != null));
    }

    private User user(Authentication login, @Nullable String requested) throws Refusal {
        DocumentTokens tokens = starter.tokens();
        String selected = tokens.tenant(login, requested);
        if (!(tokens.user(login, selected).get("id") instanceof JsonString id) || !InboxTable.isStorable(id.value())) {
            throw new Refusal(403, "DocumentAuthorizer.user must return an id of 1 to 256 characters");
        }
        return new User(Objects.requireNonNullElse(selected, starter.tenantId()), id.value());
    }

    @Override
    public void start() {
        tasks.start();
    }

    @Override
    public void stop() {
        tasks.stop();
    }

    @Override
    public boolean isRunning() {
        return tasks.isRunning();
    }

    @Override
    public int getPhase() {
        return starter.phase();
    }

    @Override
    public void close() {
        table.database().close();
    }
}
