package dev.thalweg.embedded.internal.tenants;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.embedded.internal.tenants.StoredTenant.State;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.server.auth.TenantKeys;
import dev.thalweg.server.auth.internal.FollowedStream;
import dev.thalweg.server.auth.internal.SharedJournal;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The tenants of all instances, which are stored in the journal and read from memory. Thread-safe. */
public final class TenantRegistry implements TenantKeys, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(TenantRegistry.class);
    private static final String HMAC = "HmacSHA256";

    private final String first;
    private final List<String> secrets;
    private final Map<String, Known> tenants = new ConcurrentHashMap<>();
    private volatile @Nullable FollowedStream stream;
    private volatile Consumer<String> listener = id -> {};

    private record Known(StoredTenant tenant, List<String> keys) {}

    /**
     * @param first the tenant of the builder, which needs no record
     * @param secrets its keys, from which those of the others are derived
     */
    public TenantRegistry(String first, List<String> secrets) {
        this.first = first;
        this.secrets = secrets;
    }

    /** Reads the tenants. Called before the server listens, which would otherwise refuse valid tokens. */
    public void open(SharedJournal journal) {
        stream = new FollowedStream(journal, "tenants", this::apply);
        try {
            refresh();
        } catch (IOException e) {
            // The server cannot be closed yet. If the journal is still unavailable, the next read fails the start.
            LOG.log(System.Logger.Level.WARNING, "The tenants cannot be read: {0}", e.getMessage());
        }
    }

    /**
     * Calls a listener for each tenant, and then for each one that is created, changed or deleted.
     *
     * @param shared whether other processes can change the tenants
     */
    public void watch(Consumer<String> changed, boolean shared) throws IOException {
        refresh();
        listener = changed;
        tenants.keySet().forEach(changed);
        if (shared) {
            Objects.requireNonNull(stream).follow(Thread.ofPlatform().name("thalweg-tenants").daemon().factory());
        }
    }

    /** Reads what other instances have changed. Blocks. */
    public void refresh() throws IOException {
        Objects.requireNonNull(stream).read();
    }

    private void apply(List<JournalEntry> records, boolean all) {
        Map<String, StoredTenant> latest = new HashMap<>();
        if (all) {
            tenants.forEach((id, known) -> latest.put(id, known.tenant.with(State.DELETED)));
            latest.put(first, new StoredTenant(first, "", State.ACTIVE, Map.of()));
        }
        for (JournalEntry record : records) {
            try {
                StoredTenant tenant = StoredTenant.read(FollowedStream.decode(record));
                if (!tenant.id().equals(first) || tenant.state() == State.ACTIVE || tenant.state() == State.SUSPENDED) {
                    latest.put(tenant.id(), tenant);
                }
            } catch (ProtocolException e) {
                LOG.log(System.Logger.Level.ERROR, "Change {0} of the tenants cannot be read, so the application must"
                        + " repeat it: {1}", record.version(), e.getMessage());
            }
        }
        latest.forEach((id, tenant) -> {
            if (!tenant.equals(find(id))) {
                tenants.compute(id,
                        (same, old) -> tenant.state() == State.DELETED ? null : new Known(tenant, keys(tenant)));
                listener.accept(id);
            }
        });
    }

    /** Returns the keys of a tenant in any state, the current one first. */
    public List<String> keys(StoredTenant tenant) {
        return tenant.id().equals(first) ? secrets : secrets.stream().map(secret -> derive(secret, tenant)).toList();
    }

    private static String derive(String secret, StoredTenant tenant) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(Utf8.encode(secret), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(Utf8.encode("tenant/" + tenant.id() + "/" + tenant.salt())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + HMAC, e);
        }
    }

    @Override
    public List<String> of(String tenantId) {
        Known known = tenants.get(tenantId);
        return known != null && known.tenant.state() == State.ACTIVE ? known.keys : List.of();
    }

    /** Returns the id of the builder's tenant. */
    public String first() {
        return first;
    }

    /** Returns a tenant, or null if there is none. */
    public @Nullable StoredTenant find(String id) {
        Known known = tenants.get(id);
        return known == null ? null : known.tenant;
    }

    /** Returns the tenants, sorted by id. */
    public List<StoredTenant> all() {
        return tenants.values().stream().map(Known::tenant).sorted(Comparator.comparing(StoredTenant::id)).toList();
    }

    /**
     * Stores a tenant atomically. Blocks.
     *
     * @param next computes it from what {@link #find} returns, or returns null to store nothing; may be called again
     * @return whether it has changed
     */
    public boolean update(Supplier<@Nullable StoredTenant> next) throws IOException {
        return Objects.requireNonNull(stream).append(() -> {
            StoredTenant tenant = next.get();
            return tenant == null || tenant.equals(find(tenant.id())) ? null : tenant.toJson();
        });
    }

    @Override
    public void close() {
        Objects.requireNonNull(stream).close();
    }
}
