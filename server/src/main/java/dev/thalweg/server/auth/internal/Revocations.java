package dev.thalweg.server.auth.internal;

import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.internal.Revocation.Target;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All revocations in memory, so that a token is checked without a query. Thread-safe. */
public final class Revocations {
    /** The response to a revoked token. */
    public static final Access.Denied REVOKED = new Access.Denied(403, Reasons.accessRevoked().sentence(),
            Reasons.accessRevoked().key());
    /** The response to a token whose user has another role by now. */
    public static final Access.Denied CHANGED = new Access.Denied(401, "Permissions have changed");

    private final Map<Target, List<Revocation>> latest = new ConcurrentHashMap<>();
    private final List<Consumer<Target>> listeners = new CopyOnWriteArrayList<>();
    private final LongSupplier clock;

    /** @param clock returns milliseconds since 1970 */
    public Revocations(LongSupplier clock) {
        this.clock = clock;
    }

    /**
     * The end of a credential.
     *
     * @param millis until it is invalid; 0 if it is already
     */
    public record Verdict(Access.Denied denied, long millis) {}

    /** Adds a revocation that has been stored. */
    public void add(Revocation added) {
        latest.merge(added.target(), List.of(added), (known, one) -> Stream.concat(
                known.stream().filter(other -> !replaces(added, other)), one.stream()).toList());
        listeners.forEach(listener -> listener.accept(added.target()));
    }

    private static boolean replaces(Revocation added, Revocation other) {
        return added.cause() == other.cause() && added.time() >= other.time() && added.revision() >= other.revision();
    }

    /** Forgets the sessions that ended before a time, in milliseconds since 1970. */
    public void forgetSessions(long before) {
        latest.values().removeIf(known -> !known.get(0).target().session().isEmpty() && known.get(0).time() < before);
    }

    /** Calls a listener with the target of each later revocation, on the thread that adds it. */
    public Subscription onAdded(Consumer<Target> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Returns the response to a credential that is invalid, or null. */
    public Access.@Nullable Denied denied(Credential credential) {
        Verdict verdict = verdict(credential);
        return verdict != null && verdict.millis() == 0 ? verdict.denied() : null;
    }

    /** Returns when and why a credential ends, or null if no revocation concerns it. */
    @Nullable
    Verdict verdict(Credential credential) {
        if (latest.isEmpty()) {
            return null;
        }
        String user = credential.user();
        String tenant = credential.claims().tenantId();
        String document = credential.claims().documentId();
        String shared = ReservedIds.shared(document);
        long now = clock.getAsLong();
        Verdict first = null;
        for (Target target : List.of(new Target(user, "", "", ""), new Target(user, tenant, "", ""),
                new Target(user, tenant, document, ""), Target.everybody(tenant, document),
                new Target(user, tenant, shared, ""), Target.everybody(tenant, shared),
                new Target(user, "", "", credential.session()), new Target(user, tenant, "", credential.session()))) {
            for (Revocation revocation : latest.getOrDefault(target, List.of())) {
                long from = revocation.invalidates(credential);
                long millis = Math.max(0, from - now);
                boolean revoked = revocation.cause() == Revocation.Cause.REVOKED;
                if (from != Long.MAX_VALUE
                        && (first == null || millis < first.millis() || millis == first.millis() && revoked)) {
                    first = new Verdict(revoked ? REVOKED : CHANGED, millis);
                }
            }
        }
        return first;
    }

    /** Waits until the second of a revocation has passed. */
    public void awaitSettled(Revocation revocation) throws InterruptedException {
        for (long left = revocation.settled() - clock.getAsLong(); left > 0; left = revocation.settled()
                - clock.getAsLong()) {
            Thread.sleep(left);
        }
    }
}
