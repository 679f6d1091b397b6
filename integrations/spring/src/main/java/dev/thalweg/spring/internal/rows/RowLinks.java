package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.internal.ServiceAccess;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.WriteThrough;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.SetupException;
import dev.thalweg.spring.internal.rows.jpa.RequestConnections;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.refresh.SharedPreparations;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.DigestUtils;

/** Connects the application's {@link RowLink} beans to its service. Without such beans, it does nothing. */
public final class RowLinks implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final int POLL_MILLIS = 1000;

    private final ApplicationContext context;
    private final Map<String, LinkDefinition> definitions = new LinkedHashMap<>();
    private final Map<DocumentKey, OpenForm> open = new ConcurrentHashMap<>();
    private final SharedPreparations preparations = new SharedPreparations(Duration.ofMillis(POLL_MILLIS));
    private final LinkThreads threads;
    private final int phase;
    private volatile boolean attached;
    /* Whether no other release runs. */
    private volatile BooleanSupplier alone = () -> false;
    private volatile List<RunningLink> links = List.of();
    private volatile @Nullable Future<?> polling;

    /**
     * @param phase          of the lifecycle in which the polls run
     * @param maxConnections that all links together take from a pool; null for half of it
     */
    public RowLinks(ApplicationContext context, int phase, @Nullable Integer maxConnections) {
        threads = new LinkThreads(maxConnections);
        this.context = context;
        this.phase = phase;
        BeanFactoryUtils.beansOfTypeIncludingAncestors(context, RowLink.class)
                .forEach((name, link) -> definitions.put(name, LinkDefinition.of(link)));
    }

    /** Adds the links to a service. Call it after all customizers, which could replace the monitor. */
    public void customize(EmbeddedService.Builder builder) {
        if (definitions.isEmpty()) {
            return;
        }
        definitions.forEach((name, link) -> builder.rule(name, guard(link.type, link.prefix)));
        ServerMonitor owned = new ServerMonitor() {
            @Override
            public void loaded(DocumentKey document, int sequenceNumber) {
                if (isLinked(document)) {
                    open.put(document, new OpenForm(document));
                }
            }

            @Override
            public void unloaded(DocumentKey document) {
                open.remove(document);
            }

            @Override
            public void failed(@Nullable DocumentKey document, String what, Throwable cause) {
                // The service logs it.
            }
        };
        builder.settings(settings -> settings.withMonitor(settings.monitor().equals(ServerMonitor.NONE) ? owned
                : ServerMonitor.of(List.of(settings.monitor(), owned))));
    }

    /** Called when the service has started, which is before the beans that the links need exist. */
    public void attach(EmbeddedService service) {
        if (!definitions.isEmpty()) {
            ServerAccess.replicas(service.server()).writeThrough(new Writes());
            attached = true;
        }
    }

    private boolean isLinked(DocumentKey document) {
        return definitions.values().stream().anyMatch(link -> document.documentId().startsWith(link.prefix));
    }

    /* A rule also makes the service check the type, and refuse what it cannot read. */
    private <T> EditRule<T> guard(DocumentType<T> type, String prefix) {
        return EditRule.of(type, id -> id.startsWith(prefix), edit -> {
            if (edit.creates()) {
                edit.reject("This document is created from its row: call RowLink.prepare");
            } else if (!attached) {
                throw new IllegalStateException("the link '" + prefix + "' has not started yet");
            }
        });
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (definitions.isEmpty()) {
            return;
        }
        EmbeddedService service = context.getBean(EmbeddedService.class);
        List<RunningLink> started = new ArrayList<>();
        definitions.forEach((name, link) -> {
            try {
                check(name, link, service);
                started.add(new RunningLink(link, context, service, hasTenants(service), open, threads,
                        () -> alone.getAsBoolean()));
            } catch (IllegalArgumentException | IllegalStateException e) {
                throw new SetupException("The RowLink '" + name + "' cannot start: " + e.getMessage() + ".",
                        "Correct the bean, its record or its tables.", e);
            }
            link.started(started.getLast());
        });
        alone = ServiceAccess.announceLinks(service,
                DigestUtils.md5DigestAsHex(started.stream().map(RunningLink::fingerprint).sorted()
                        .collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8)));
        links = List.copyOf(started);
        links.stream().flatMap(link -> link.tables.warnings(service.tenant()).stream()).distinct()
                .forEach(warning -> LOG.log(Level.WARNING, warning));
    }

    private void check(String name, LinkDefinition link, EmbeddedService service) {
        Table.require(ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader()),
                link.prefix, "needs spring-boot-starter-jdbc or spring-boot-starter-data-jpa");
        Table.require(!hasTenants(service) || link.tenantAttribute != null || link.tenantScope != null, link.prefix,
                "needs tenantAttribute or tenantScope, or each tenant could edit the rows of all others");
        Table.require(!ReservedIds.RESERVED.startsWith(link.prefix), link.prefix, "is how reserved ids begin");
        definitions.forEach((otherName, other) -> Table.require(
                otherName.equals(name) || !link.prefix.startsWith(other.prefix), link.prefix,
                "begins with the prefix of '" + otherName + "'"));
    }

    /* A customizer can also enable tenants, without a TenantResolver. */
    private static boolean hasTenants(EmbeddedService service) {
        try {
            var _ = service.tenants();
            return true;
        } catch (IllegalStateException onlyOne) {
            return false;
        }
    }

    public @Nullable RunningLink linkOf(String documentId) {
        for (RunningLink link : links) {
            if (documentId.startsWith(link.prefix)) {
                return link;
            }
        }
        return null;
    }

    /**
     * Creates or refreshes a document if it is linked.
     *
     * @param tenantId    null for the tenant of an application without a resolver
     * @param endsRequest whether the caller's request makes no further queries
     * @return the scopes of a token, without rights for the texts that an edit would damage
     * @throws ServiceException if it cannot be opened
     */
    public List<String> prepare(@Nullable String tenantId, String documentId, List<String> scopes,
            boolean endsRequest) {
        return prepare(tenantId, documentId, scopes, endsRequest ? SharedPreparations.Request.TOKEN : null);
    }

    /** Does the same for the contents that a page requests beside its token. */
    public List<String> prepareContents(@Nullable String tenantId, String documentId, List<String> scopes) {
        return prepare(tenantId, documentId, scopes, SharedPreparations.Request.CONTENTS);
    }

    private List<String> prepare(@Nullable String tenantId, String documentId, List<String> scopes,
            SharedPreparations.@Nullable Request ofPage) {
        RunningLink link = linkOf(documentId);
        if (link == null) {
            return scopes;
        }
        String tenant = tenantId == null ? context.getBean(EmbeddedService.class).tenant() : tenantId;
        List<String> permitted;
        if (ofPage == null) {
            permitted = link.prepare(tenant, documentId, scopes);
        } else {
            // Otherwise such requests can hold all connections while each waits for a second one.
            RequestConnections.release();
            permitted = preparations.run(ofPage, new DocumentKey(tenant, documentId), scopes,
                    () -> link.prepare(tenant, documentId, scopes));
        }
        if (permitted == null) {
            throw new ServiceException(Reason.of("This record does not exist or has been deleted", "linkRecordMissing")
                    .permanent(403));
        }
        return permitted;
    }

    /** Describes the documents that could not be refreshed, and the listeners that hold connections. */
    public List<String> problems() {
        return Stream.concat(links.stream().flatMap(link -> link.problems.list().stream()),
                threads.listeners.problems().stream()).toList();
    }

    @Override
    public void start() {
        if (!links.isEmpty()) {
            polling = threads.timer.scheduleWithFixedDelay(() -> {
                links.forEach(link -> link.polls.start());
                threads.listeners.check();
            }, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void stop() {
        Future<?> running = polling;
        polling = null;
        if (running != null) {
            running.cancel(false);
            links.forEach(link -> link.polls.stop());
            links.forEach(link -> link.newRows.stop());
        }
    }

    @Override
    public boolean isRunning() {
        return polling != null;
    }

    @Override
    public int getPhase() {
        return phase;
    }

    @Override
    public void destroy() {
        threads.close();
    }

    private final class Writes implements WriteThrough {
        @Override
        public boolean applies(DocumentKey document) {
            return isLinked(document);
        }

        @Override
        public Decision admit(Submission submission) {
            RunningLink link = linkOf(submission.document().documentId());
            return link == null ? Decision.ACCEPT : link.writer.admit(submission,
                    Objects.requireNonNull(submission.edit()), WriteThrough.isRefresh(submission.claims().scopes()));
        }

        @Override
        public @Nullable LinkedParts prepareRestore(DocumentKey document) {
            RunningLink link = linkOf(document.documentId());
            return link == null ? null : link.prepareRestore(document);
        }

        @Override
        public List<String> readOnly(DocumentKey document) {
            RunningLink link = linkOf(document.documentId());
            return link == null ? List.of() : link.readOnly();
        }

        @Override
        public Decision check(Submission submission) {
            RunningLink link = linkOf(submission.document().documentId());
            if (link == null) {
                return new Decision.Defer(LinkedTables.UNAVAILABLE, 1);
            }
            return link.writer.write(submission, Objects.requireNonNull(submission.edit()),
                    WriteThrough.isRefresh(submission.claims().scopes()));
        }
    }
}
