package dev.thalweg.server.auth.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.replication.JournalEntry;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Stores the revocations of a service without accounts in its journal, one JSON object per record. */
public final class JournalAuthority implements Authority, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(JournalAuthority.class);
    private static final String FORGOTTEN = "forgotten";

    private final Revocations revocations;
    private final FollowedStream stream;
    private final LongSupplier clock;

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
            revocations.add(revocation(new Revocation.Target(json.string("user"), json.string("tenant"),
                    json.string("document"), ""), (long) json.number("time")));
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
        revocations.awaitSettled(revocation(target, time.get()));
    }

    private static JsonObject encode(Revocation.Target target, long time) {
        return JsonObject.builder().put("user", target.user()).put("tenant", target.tenant())
                .put("document", target.document()).put("time", time).build();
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
        Map<String, Set<JsonObject>> byTenant = new LinkedHashMap<>();
        boolean found = false;
        for (JournalEntry record : records) {
            try {
                JsonObject json = FollowedStream.decode(record);
                String owner = json.string("tenant");
                if (json.has(FORGOTTEN)) {
                    byTenant.remove(owner);
                } else if (owner.equals(tenant)) {
                    found = true;
                } else {
                    byTenant.computeIfAbsent(owner, absent -> new LinkedHashSet<>()).add(json);
                }
            } catch (ProtocolException e) {
                LOG.log(System.Logger.Level.DEBUG, "Revocation {0} is not copied: {1}", record.version(),
                        e.getMessage());
            }
        }
        JsonObject marker = encode(Revocation.Target.everybody(tenant, "-"), 0).with(FORGOTTEN, JsonValue.of(true));
        return found ? Stream.concat(Stream.of(marker), byTenant.values().stream().flatMap(Set::stream)).toList()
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
