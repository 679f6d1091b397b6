package dev.thalweg.server.auth.internal;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.replication.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Stores the revocations of a service without accounts in its journal, one JSON object per record. */
public final class JournalAuthority implements Authority, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(JournalAuthority.class);
    private static final String FORGOTTEN = "forgotten";
    private static final String SESSION = "session";
    /* Tokens with a session come from the Spring Boot starter, and last up to a day. Clocks can differ. */
    private static final long SESSION_MILLIS = Duration.ofHours(25).toMillis();

    private final Revocations revocations;
    private final FollowedStream stream;
    private final LongSupplier clock;
    /* No stored revocation of a session is older. */
    private final AtomicLong oldestSession = new AtomicLong(Long.MAX_VALUE);

    /** @param clock returns milliseconds since 1970 */
    public JournalAuthority(Revocations revocations, SharedJournal journal, LongSupplier clock) {
        this.revocations = revocations;
        stream = new FollowedStream(journal, "revocations", (records, all) -> records.forEach(this::add));
        this.clock = clock;
    }

    @Override
    public Revocations revocations() {
        return revocations;
    }

    /** Reads the new records. Returns whether the journal has changed. */
    public boolean read() throws IOException {
        return stream.read();
    }

    private void add(JournalEntry entry) {
        try {
            JsonObject json = FollowedStream.decode(entry);
            long time = (long) json.number("time");
            revocations.add(revocation(new Revocation.Target(json.string("user"), json.string("tenant"),
                    json.string("document"), json.has(SESSION) ? json.string(SESSION) : ""), time));
            if (json.has(SESSION)) {
                oldestSession.accumulateAndGet(time, Math::min);
            }
        } catch (ProtocolException e) {
            LOG.log(System.Logger.Level.ERROR, "Revocation {0} cannot be read, so its tokens are valid until they"
                    + " expire: {1}", entry.version(), e.getMessage());
        }
    }

    private static Revocation revocation(Revocation.Target target, long time) {
        return new Revocation(target, Revocation.Cause.REVOKED, time, Credential.NO_REVISION);
    }

    @Override
    public void revoke(Revocation.Target target) throws IOException, InterruptedException {
        AtomicLong time = new AtomicLong();
        stream.append(() -> {
            time.set(clock.getAsLong());
            return encode(target, time.get());
        });
        if (target.session().isEmpty()) {
            revocations.awaitSettled(revocation(target, time.get()));
        } else if (oldestSession.get() < time.get() - 2 * SESSION_MILLIS) {
            forgetSessions(time.get() - SESSION_MILLIS);
        }
    }

    /* Each logout adds a record. This runs about once a day, because it copies all the others. */
    private void forgetSessions(long before) {
        oldestSession.set(before);
        revocations.forgetSessions(before);
        try {
            stream.compact(records -> without(records,
                    json -> json.has(SESSION) && json.get("time") instanceof JsonNumber time && time.value() < before,
                    List.of()));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "The revocations of expired sessions remain: {0}", e.getMessage());
        }
    }

    private static JsonObject encode(Revocation.Target target, long time) {
        return JsonObject.builder().put("user", target.user()).put("tenant", target.tenant())
                .put("document", target.document()).put("time", time)
                .putIfPresent(SESSION, target.session().isEmpty() ? null : target.session()).build();
    }

    /** Removes the stored revocations of a tenant whose keys are gone, because they name its users and documents. */
    public void forget(String tenant) throws IOException {
        stream.compact(records -> without(tenant, records));
    }

    /*
     * The result starts with a marker, so that a concurrent call for another tenant does not copy the forgotten records.
     * Readers take the marker for a revocation from 1970.
     */
    private static List<JsonObject> without(String tenant, List<JournalEntry> records) {
        JsonObject marker = encode(Revocation.Target.everybody(tenant, "-"), 0).with(FORGOTTEN, JsonValue.of(true));
        return without(records, json -> JsonValue.of(tenant).equals(json.get("tenant")), List.of(marker));
    }

    /* Returns some first records and copies of those that remain, or nothing if none is to be removed. */
    private static List<JsonObject> without(List<JournalEntry> records, Predicate<JsonObject> removed,
            List<JsonObject> first) {
        Map<String, Set<JsonObject>> byTenant = new LinkedHashMap<>();
        boolean found = false;
        for (JournalEntry record : records) {
            try {
                JsonObject json = FollowedStream.decode(record);
                String owner = json.string("tenant");
                if (json.has(FORGOTTEN)) {
                    byTenant.remove(owner);
                } else if (removed.test(json)) {
                    found = true;
                } else {
                    byTenant.computeIfAbsent(owner, absent -> new LinkedHashSet<>()).add(json);
                }
            } catch (ProtocolException e) {
                LOG.log(System.Logger.Level.DEBUG, "Revocation {0} is not copied: {1}", record.version(),
                        e.getMessage());
            }
        }
        return found ? Stream.concat(first.stream(), byTenant.values().stream().flatMap(Set::stream)).toList()
                : List.of();
    }

    /** Reads the revocations of other nodes until this is closed. */
    public void follow(ThreadFactory threads) {
        stream.follow(threads);
    }

    @Override
    public void close() {
        stream.close();
    }
}
