package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.http.history.PastReplicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.jpa.BeanValidation;
import dev.thalweg.spring.internal.rows.jpa.Contended;
import dev.thalweg.spring.internal.rows.jpa.JpaStore;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.NormalizedValues;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.RowKeys;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.restore.DeletedRows;
import dev.thalweg.spring.internal.rows.restore.Deletion;
import dev.thalweg.spring.internal.rows.restore.FormHistory;
import dev.thalweg.spring.internal.rows.restore.VersionRow;
import dev.thalweg.spring.internal.rows.text.TextBatch;
import dev.thalweg.spring.internal.rows.text.TextColumns;
import dev.thalweg.spring.internal.rows.text.WrittenBatches;
import dev.thalweg.spring.internal.rows.transaction.Failures;
import dev.thalweg.spring.internal.rows.transaction.H2Settings;
import dev.thalweg.spring.internal.rows.transaction.TimeLimit;
import dev.thalweg.spring.internal.rows.transaction.Transactions;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ClassUtils;

/** The side of a link that is in the application's database. Thread-safe. */
public final class LinkedTables {
    public static final String UNAVAILABLE = "The database is busy or cannot be reached";
    public static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.JpaTransactionManager")
            && isPresent("org.hibernate.Hibernate");

    private static final System.Logger LOG = SafeLog.of(RowLink.class);

    public final Table root;
    public final RowStore store;
    private final LinkDefinition link;
    private final PastReplicas past;
    private final Transactions transactions;
    private final @Nullable BeanValidation validation;

    /**
     * @param millis the time limit of each call
     * @throws IllegalArgumentException if the link does not fit the application
     */
    public LinkedTables(LinkDefinition link, ApplicationContext context, LinkThreads threads, long millis) {
        this.link = link;
        past = new PastReplicas(ServerAccess.replicas(context.getBean(EmbeddedService.class).server()));
        root = Table.of(link);
        validation = isPresent("jakarta.validation.Validator") ? new BeanValidation(context) : null;
        PlatformTransactionManager manager;
        switch (link.source) {
            case LinkDefinition.Entity entity -> {
                Table.require(HAS_JPA, entity.type().getName(), "needs spring-boot-starter-data-jpa");
                manager = JpaStore.managerOf(context, entity.type());
                store = new JpaStore(link, root, entity.type(), manager, validation);
            }
            case LinkDefinition.Custom<?, ?> custom -> {
                Table.require(link.tenantAttribute == null, "tenantAttribute", "needs JPA; use tenantScope");
                Table.require(link.references.isEmpty(), "allowReference", "needs JPA; check it in Rows.write");
                Table.require(link.bypassed.isEmpty(), "allowBypassing", "needs JPA");
                Table.require(link.hooks.isEmpty(), "around", "needs JPA; put its code into Rows.write");
                Table.require(RowStore.isKey(custom.keys()), custom.keys().getName(),
                        "cannot be a key; use Long, Integer, UUID or String");
                manager = context.getBean(PlatformTransactionManager.class);
                store = new CustomStore<>(root, custom);
            }
        }
        DataSource source = manager instanceof DataSourceTransactionManager jdbc ? jdbc.getDataSource()
                : HAS_JPA ? JpaStore.dataSource(manager) : null;
        if (source == null) {
            throw new IllegalArgumentException(manager.getClass().getName() + " has no DataSource");
        }
        transactions = new Transactions(manager, source, link, threads, millis, needsKeys());
    }

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, LinkedTables.class.getClassLoader());
    }

    public TimeLimit limit() {
        return transactions.limit;
    }

    /** Returns what the log of the start must say. The database of a scope is unknown until a tenant uses it. */
    public List<String> warnings(String tenantId) {
        List<String> warnings = new ArrayList<>(store.warnings());
        if (link.tenantScope == null && !transactions.outage.isOngoing()) {
            try {
                warnings.addAll(transactions.inspect(tenantId, H2Settings::warnings));
                warnings.addAll(transactions.inspect(tenantId, store::warnings));
            } catch (RuntimeException e) {
                LOG.log(Level.DEBUG, "Cannot inspect the tables of the link '" + link.prefix + "'", e);
            }
        }
        return warnings;
    }

    /** See {@link RowStore#tenantsOf}. */
    Map<String, String> tenantsOf(String anyTenantId, List<String> keys) {
        return transactions.read(anyTenantId, () -> store.tenantsOf(keys));
    }

    /** Returns the tenant that Hibernate has for the link's transactions of a tenant, or null. */
    @Nullable
    String sessionTenant(String tenantId) {
        return transactions.read(tenantId, () -> Optional.ofNullable(store.sessionTenant())).orElse(null);
    }

    /** Returns the lists whose rows take data with them that the record lacks, as paths of stored keys. */
    List<String> irreversibleLists() {
        return root.all().filter(table -> table.deletable && store.isIrreversible(table)).map(LinkedTables::keysOf)
                .toList();
    }

    private static String keysOf(Table table) {
        return table.parent == null ? "" : Table.join(keysOf(table.parent), table.field);
    }

    private boolean hasLists() {
        return !root.children.isEmpty();
    }

    private boolean needsKeys() {
        return hasLists() || !root.texts.isEmpty();
    }

    private String key(DocumentKey document) {
        return Objects.requireNonNull(link.key(document.documentId()));
    }

    /** Returns whether the id of a document ends with a key in its one valid spelling. */
    public boolean hasKey(DocumentKey document) {
        String key = link.key(document.documentId());
        return key != null && RowStore.parse(store.keyType(), key) != null;
    }

    /** Creates the table of keys if it is missing. If the database is unavailable, the first use does so. */
    void setUp(String tenantId) {
        try {
            boolean _ = transactions.read(tenantId, () -> true);
        } catch (RuntimeException e) {
            if (!Failures.isTransient(e)) {
                throw e;
            }
        }
    }

    /** Returns the rows of those documents of one tenant whose roots exist. */
    public Map<DocumentKey, Row> load(List<DocumentKey> documents) {
        String tenantId = documents.getFirst().tenantId();
        return transactions.read(tenantId, () -> {
            Map<String, Row> roots = store.load(tenantId, documents.stream().map(this::key).toList());
            Map<DocumentKey, Row> found = new HashMap<>();
            keys(documents).forEach((document, keys) -> {
                Row row = roots.get(key(document));
                if (row != null) {
                    found.put(document, keys.identify(row));
                }
            });
            return found;
        });
    }

    private Map<DocumentKey, RowKeys> keys(List<DocumentKey> documents) {
        Map<DocumentKey, RowKeys> keys = documents.stream().collect(Collectors.toMap(each -> each, RowKeys::new));
        if (hasLists()) {
            RowKeys.load(transactions.sql, documents.getFirst().tenantId(), keys.values());
        }
        return keys;
    }

    /**
     * Returns the rows that edits have deleted, for a restore.
     *
     * @param reached the latest point of the document
     */
    public DeletedRows deletedRows(DocumentKey document, int reached, VersionRow.Widened widened,
            LongConsumer loaded) {
        return !hasLists() ? deletedRows(document, new RowKeys(document), false, reached, widened, loaded)
                : transactions.read(document.tenantId(),
                        () -> deletedRows(document, keys(document), true, reached, widened, loaded));
    }

    private DeletedRows deletedRows(DocumentKey document, RowKeys keys, boolean areNeeded, int reached,
            VersionRow.Widened widened, LongConsumer loaded) {
        return new DeletedRows(keys, areNeeded ? Deletion.load(transactions.sql, document) : Map.of(),
                point -> new FormHistory(past, LinkModule.tree(link), root, loaded).at(document, point, reached,
                        widened));
    }

    private RowKeys keys(DocumentKey document) {
        return Objects.requireNonNull(keys(List.of(document)).get(document));
    }

    public void deleteKeys(DocumentKey document) {
        if (needsKeys()) {
            int _ = transactions.read(document.tenantId(), () -> RowKeys.delete(transactions.sql, document));
        }
    }

    /**
     * Writes an edit, and accepts it if the tables have it afterwards.
     *
     * @param batch null unless a repetition of its texts must be recognized
     * @throws TextColumns.Outdated if the document needs a refresh first
     */
    Decision write(OpenForm form, Author author, Difference edit, @Nullable TextBatch batch) {
        DocumentKey document = form.document();
        Contended contended = new Contended();
        try {
            form.committed(transactions.write(document, author, () -> batch == null
                    ? write(form, edit, author, contended) : writeOnce(form, edit, author, contended, batch)));
            return Decision.ACCEPT;
        } catch (RuntimeException e) {
            Failures.cause(e, TextColumns.Outdated.class).ifPresent(outdated -> {
                throw outdated;
            });
            if (Failures.cause(e, WrittenBatches.PartlyWritten.class).isPresent()) {
                return EditWriter.AFTER_REFRESH;
            }
            Optional<Rejected> known = Failures.cause(e, Rejected.class)
                    .or(() -> validation == null ? Optional.empty() : validation.rejection(e, edit, author.locale()))
                    .or(() -> Failures.ofConstraint(e, edit)).or(() -> Failures.ofAccess(e));
            if (known.isEmpty() && Failures.isTransient(e)) {
                LOG.log(!transactions.outage.isOngoing() && form.deferred() ? Level.WARNING : Level.DEBUG,
                        "An edit of " + document + " waits for the database or a hook", e);
                return new Decision.Defer(UNAVAILABLE, 1);
            }
            LOG.log(known.isEmpty() ? Level.WARNING : Level.DEBUG, "An edit of " + document + " was not written", e);
            return known.orElse(new Rejected(null, Rejected.NOT_STORED,
                    Reason.of("This change could not be saved", "linkNotSaved"))).decision(edit.field());
        }
    }

    private NormalizedValues writeOnce(OpenForm form, Difference edit, Author author, Contended contended,
            TextBatch batch) {
        WrittenBatches written = new WrittenBatches(transactions.sql, form.document(), batch);
        NormalizedValues normalized = write(form, written.isRepeated() ? edit.withoutTexts() : edit, author, contended);
        written.store();
        return normalized;
    }

    private NormalizedValues write(OpenForm form, Difference edit, Author author, Contended contended) {
        DocumentKey document = form.document();
        NormalizedValues normalized = form.normalized();
        TextColumns texts = form.texts();
        Locale locale = author.locale();
        if (validation != null) {
            validation.check(edit, locale);
        }
        String key = key(document);
        RowKeys keys = keys(document);
        DeletedRows deleted = deletedRows(document, keys, edit.added.stream().anyMatch(row -> keys.isDeleted(row.id)),
                author.point(), VersionRow.Widened.NONE, _ -> {});
        Merge merge = store.lock(document.tenantId(), key, contended,
                rows -> new Merge(edit, author, keys.identify(existing(rows)), keys, deleted, normalized, texts));
        if (merge.isEmpty()) {
            return normalized;
        }
        try {
            store.write(document.tenantId(), locale, merge);
        } catch (RuntimeException e) {
            // Finding the messages runs the application's validators, which may need its tenant and transaction.
            Optional<Rejected> invalid = validation == null || e instanceof Rejected ? Optional.empty()
                    : validation.rejection(e, edit, locale);
            throw invalid.isPresent() ? invalid.get() : e;
        }
        Row written;
        if (edit.changesLists()) {
            keys.store(transactions.sql, merge);
            written = store.load(document.tenantId(), List.of(key)).get(key);
            merge.verify(keys.identify(existing(written)));
        } else {
            written = store.readBack(document.tenantId(), merge);
        }
        // An edit may hide its own root, for example by archiving it.
        if (written == null) {
            return normalized;
        }
        texts.written(edit, merge, written);
        return normalized.after(edit, merge, keys.identify(written));
    }

    private static Row existing(@Nullable Row stored) {
        if (stored == null) {
            throw new Rejected(null, Rejected.MISSING, Reason.of("This record has been deleted", "linkRecordMissing"));
        }
        return stored;
    }
}
