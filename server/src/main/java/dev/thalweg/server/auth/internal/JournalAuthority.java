package dev.thalweg.server.auth.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Stores the revocations of a service without accounts in its journal, one JSON object per record. */
public final class JournalAuthority implements Authority, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(JournalAuthority.class);
    /* The streams of documents have a slash in their names. */
    private static final String STREAM = "revocations";
    private static final int PAGE = 1000;
    private static final int POLL_MILLIS = 250;

    private final Revocations revocations;
    private final SharedJournal journal;
    private final LongSupplier clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    /* The last record that was read or written. Guarded by this. */
    private @Nullable JournalEntry last;

    /** @param clock returns milliseconds since 1970 */
    public JournalAuthority(Revocations revocations, SharedJournal journal, LongSupplier clock) {
        this.revocations = revocations;
        this.journal = journal;
        this.clock = clock;
    }

    @Override
    public Revocations revocations() {
        return revocations;
    }

    /** Reads the new records. Returns whether the journal has changed. */
    public synchronized boolean read() throws IOException {
        boolean found = false;
        while (true) {
            JournalEntry known = last;
            int after = known == null ? 0 : known.version() - 1;
            List<JournalEntry> page = journal.ask((open, outcome) -> open.read(STREAM, after, PAGE, outcome));
            if (known != null && (page.isEmpty() || !page.getFirst().equals(known))) {
                // A failover has lost records, and their versions are given out again.
                last = null;
                found = true;
                continue;
            }
            List<JournalEntry> added = known == null ? page : page.subList(1, page.size());
            if (added.isEmpty()) {
                return found;
            }
            added.forEach(this::add);
            last = added.getLast();
            found = true;
        }
    }

    private void add(JournalEntry entry) {
        try {
            if (!(entry instanceof JournalEntry.Intact intact)) {
                throw new ProtocolException("it is damaged");
            }
            JsonObject json = JsonCasts.object(JsonValue.parse(Utf8.decode(intact.bytes())), "revocation");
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
        revocations.awaitSettled(append(target));
    }

    private synchronized Revocation append(Revocation.Target target) throws IOException {
        // The version alone would not show that the last record has been replaced.
        read();
        while (true) {
            Revocation revocation = revocation(target, clock.getAsLong());
            byte[] record = Utf8.encode(JsonObject.builder().put("user", target.user()).put("tenant", target.tenant())
                    .put("document", target.document()).put("time", revocation.time()).build().toJson());
            int expected = last == null ? 0 : last.version();
            try {
                journal.<StreamExtent>ask((open, outcome) -> open.append(STREAM, expected, List.of(record), outcome));
                last = new JournalEntry.Intact(expected + 1, record);
                revocations.add(revocation);
                return revocation;
            } catch (IOException e) {
                // Another node may have been faster.
                if (!read()) {
                    throw e;
                }
            }
        }
    }

    /** Reads the revocations of other nodes until this is closed. */
    public void follow(ThreadFactory threads) {
        threads.newThread(() -> {
            boolean failing = false;
            try {
                while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    try {
                        read();
                        failing = false;
                    } catch (IOException e) {
                        if (!failing && closed.getCount() > 0) {
                            LOG.log(System.Logger.Level.WARNING, "Revocations cannot be read: {0}", e.getMessage());
                        }
                        failing = true;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }).start();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
