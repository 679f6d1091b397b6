package dev.thalweg.embedded;

import dev.thalweg.server.Limit;
import java.util.Map;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * What one tenant may use. Where it has no value, the service's {@linkplain Limit#isQuota limit for all tenants} applies,
 * which by default is none. Immutable; each {@code with} returns a changed copy, and throws an
 * {@link IllegalArgumentException} for a value below 1.
 *
 * <p>An instance measures how much a tenant has stored, and spends at most a tenth of the time on that. If a
 * measurement takes three seconds, freed space can therefore take 30 seconds to count. An upload that waits for space
 * is tried again within 30 seconds at first, and later within five minutes. Reloading the page tries it at once.
 */
public final class TenantQuota {
    /** Has no values of its own. */
    public static final TenantQuota DEFAULT = new TenantQuota(Map.of());

    private final Map<Limit, Long> limits;

    private TenantQuota(Map<Limit, Long> limits) {
        this.limits = Map.copyOf(limits);
    }

    static TenantQuota of(Map<Limit, Long> limits) {
        return new TenantQuota(limits);
    }

    Map<Limit, Long> limits() {
        return limits;
    }

    /** Returns a copy that limits the size of all service documents, with their history and attachments. */
    public TenantQuota withBytes(long bytes) {
        return with(Limit.TENANT_BYTES, bytes);
    }

    /** Returns the value of {@link #withBytes}, if it was set. */
    public OptionalLong bytes() {
        return get(Limit.TENANT_BYTES);
    }

    /** Returns a copy that limits the number of service documents. */
    public TenantQuota withDocuments(long documents) {
        return with(Limit.TENANT_DOCUMENTS, documents);
    }

    /** Returns the value of {@link #withDocuments}, if it was set. */
    public OptionalLong documents() {
        return get(Limit.TENANT_DOCUMENTS);
    }

    /** Returns a copy that limits the WebSockets on each instance; each open document of a page has one. */
    public TenantQuota withSockets(long sockets) {
        return with(Limit.TENANT_SOCKETS, sockets);
    }

    /** Returns the value of {@link #withSockets}, if it was set. */
    public OptionalLong sockets() {
        return get(Limit.TENANT_SOCKETS);
    }

    /** Returns a copy that limits the messages and writing requests per second on each instance. */
    public TenantQuota withMessagesPerSecond(long messagesPerSecond) {
        return with(Limit.TENANT_RATE, messagesPerSecond);
    }

    /** Returns the value of {@link #withMessagesPerSecond}, if it was set. */
    public OptionalLong messagesPerSecond() {
        return get(Limit.TENANT_RATE);
    }

    private TenantQuota with(Limit limit, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(limit.label() + " must be at least 1, was " + value);
        }
        Map<Limit, Long> changed = new TreeMap<>(limits);
        changed.put(limit, value);
        return new TenantQuota(changed);
    }

    private OptionalLong get(Limit limit) {
        Long value = limits.get(limit);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TenantQuota that && limits.equals(that.limits);
    }

    @Override
    public int hashCode() {
        return limits.hashCode();
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ", "TenantQuota[", "]");
        new TreeMap<>(limits).forEach((limit, value) -> text.add(limit.label() + "=" + value));
        return text.toString();
    }
}
