package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Decides which one of a database and its copies may delete below a prefix of the bucket. Thread-safe; blocks. */
/*
 * A copy cannot be told from a restored backup or a promoted standby, except that its original is still in use. So each
 * new instance of the database puts a claim into the bucket: an empty object with a random key. The owner deletes all
 * claims but its own once a period. A claim that lasts for three periods makes its database the owner, and one that
 * disappears blocks it. While nothing changes, the bucket is only read, so it collects no versions.
 *
 * A service that keeps running through a restart or failover is the owner that others would wait for. So it need not wait
 * while its previous claim exists.
 *
 * The services and commands of one database share the claim. It is recorded before it is written, and the database is read
 * after the bucket has been listed, so none of them takes the claim of another for a foreign one.
 */
final class PrefixOwner {
    private static final System.Logger LOG = SafeLog.of(PrefixOwner.class);
    private static final String REFUSAL = "Attachments are not deleted from the bucket, because a copy or the original"
            + " of this database uses the same prefix. Give the copy a prefix of its own, or stop the other"
            + " installation. Then run the command attachments claim-prefix, or call claimPrefix()";
    private static final String ACTION = "confirm the owner of";
    private static final int PERIODS = 3;
    private static final int POLLS_IN_PERIOD = 10;

    private enum State {
        NEW, WAITING, OWNER, BLOCKED
    }

    /**
     * @param current whether this instance of the database has made it
     * @param due whether it has had its state for three periods
     */
    private record Claim(String key, State state, boolean current, boolean due) {}

    private final DataSource pool;
    private final AttachmentKeys keys;
    private final Bucket bucket;
    /* The property is for tests. */
    private final Duration period = Duration.ofMillis(Long.getLong("thalweg.internal.claimPeriodMillis", 20_000));
    private final Duration patience = period.multipliedBy(PERIODS);
    /* The owner may have had the same outage, and needs its time after that. */
    private volatile long failedNanos = System.nanoTime() - patience.toNanos();
    private volatile State reported = State.OWNER;
    /* The last claim with which this process has been the owner. */
    private volatile String owned = "";

    PrefixOwner(DataSource pool, AttachmentKeys keys, Bucket bucket) {
        this.pool = pool;
        this.keys = keys;
        this.bucket = bucket;
    }

    /** Returns how often a service has to call {@link #check}. */
    Duration period() {
        return period;
    }

    /** Makes or advances the claim of this database. The owner refuses the claims of others. */
    void check() {
        try {
            var _ = step();
        } catch (StoreException | RuntimeException e) {
            // The bucket and the store report their outages.
            LOG.log(System.Logger.Level.DEBUG, "The owner of the prefix cannot be determined now", e);
        }
    }

    /** Returns whether this database may delete now, without waiting for a decision. */
    boolean isOwner() throws StoreException {
        return step() == State.OWNER;
    }

    /** Waits for the decision, and throws unless this database may delete. */
    void require() throws StoreException {
        for (State state = step(); state != State.OWNER; state = step()) {
            if (state == State.BLOCKED) {
                throw ExternalBlobs.Unavailable.because(REFUSAL);
            }
            try {
                Thread.sleep(period.dividedBy(POLLS_IN_PERIOD));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StoreException("interrupted while waiting for the right to delete from the bucket", e);
            }
        }
    }

    /** Replaces a refused claim by a new one, and does the same. */
    void claimAgain() throws StoreException {
        update("claim_instance = '', claim_state = 'new' WHERE claim_state = 'blocked'");
        require();
    }

    /** Returns why this database must not delete, or null. Does not block. */
    @Nullable
    String problem() {
        return reported == State.BLOCKED ? REFUSAL : null;
    }

    private State step() throws StoreException {
        try {
            // Databases that were created separately have other markers, and never know the same keys.
            String prefix = "owner-" + keys.marker() + "-";
            List<String> others = list(prefix);
            Claim claim = read();
            if (!claim.current() && claim.state() != State.BLOCKED) {
                update("claim = ?, claim_instance = database_instance(), claim_state = 'new'"
                        + " WHERE claim_instance <> database_instance() AND claim_state <> 'blocked'",
                        prefix + UUID.randomUUID());
                claim = read();
            }
            others.remove(claim.key());
            State state = next(claim, others);
            if (state != claim.state() && !update("claim_state = ?, claim_since = clock_timestamp()"
                    + " WHERE claim = ? AND claim_state = ? AND claim_instance = database_instance()", text(state),
                    claim.key(), text(claim.state()))) {
                // Another service was faster.
                return step();
            }
            report(state);
            if (state == State.OWNER) {
                owned = claim.key();
            }
            for (String other : state == State.OWNER ? others : List.<String>of()) {
                var _ = bucket.call(ACTION, store -> {
                    store.delete(other);
                    return other;
                });
            }
            return state;
        } catch (StoreException e) {
            failedNanos = System.nanoTime();
            throw e;
        }
    }

    private State next(Claim claim, List<String> others) throws StoreException {
        if (claim.state() == State.BLOCKED) {
            return State.BLOCKED;
        }
        if (!claim.current()) {
            return State.NEW;
        }
        // An owner always has a claim, so a prefix without any has no owner.
        boolean contested = !others.isEmpty() && !others.contains(owned);
        if (claim.state() != State.NEW && exists(claim.key())) {
            boolean waited = claim.due() && System.nanoTime() - failedNanos >= patience.toNanos();
            return waited || others.contains(owned) ? State.OWNER : claim.state();
        }
        if (claim.state() != State.NEW && contested) {
            return State.BLOCKED;
        }
        return bucket.call(ACTION, store -> {
            store.put(claim.key(), new byte[0]);
            return contested ? State.WAITING : State.OWNER;
        });
    }

    private synchronized void report(State state) {
        if (state == reported) {
            return;
        }
        reported = state;
        switch (state) {
            case NEW, WAITING -> LOG.log(System.Logger.Level.INFO, "The database has been restarted, restored or"
                    + " copied. Deletions from the bucket wait {0} s for another installation with the same prefix",
                    patience.toSeconds());
            case OWNER -> LOG.log(System.Logger.Level.INFO, "This installation deletes below the prefix of the bucket");
            case BLOCKED -> LOG.log(System.Logger.Level.ERROR, REFUSAL);
        }
    }

    private List<String> list(String prefix) throws StoreException {
        return bucket.call(ACTION, store -> {
            List<String> claims = new ArrayList<>();
            List<String> page;
            do {
                String after = claims.isEmpty() ? prefix : claims.getLast();
                page = store.list(after).stream().filter(key -> key.startsWith(prefix) && key.compareTo(after) > 0)
                        .toList();
            } while (claims.addAll(page));
            return claims;
        });
    }

    private boolean exists(String key) throws StoreException {
        return bucket.call(ACTION, store -> {
            try (InputStream found = store.open(key)) {
                return found != null;
            }
        });
    }

    /* The lock fails on a server that has become read-only, whose services must not refuse the claim of its successor. */
    private Claim read() throws StoreException {
        try (Connection connection = pool.getConnection();
                PreparedStatement select = connection.prepareStatement("SELECT claim, claim_state,"
                        + " claim_instance = database_instance(),"
                        + " claim_since < clock_timestamp() - ? * interval '1 millisecond'"
                        + " FROM attachment_bucket FOR SHARE")) {
            select.setLong(1, patience.toMillis());
            try (ResultSet row = select.executeQuery()) {
                row.next();
                return new Claim(row.getString(1), State.valueOf(row.getString(2).toUpperCase(Locale.ROOT)),
                        row.getBoolean(3), row.getBoolean(4));
            }
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private boolean update(String change, String... values) throws StoreException {
        try (Connection connection = pool.getConnection();
                PreparedStatement update = connection.prepareStatement("UPDATE attachment_bucket SET " + change)) {
            for (int i = 0; i < values.length; i++) {
                update.setString(i + 1, values[i]);
            }
            return update.executeUpdate() > 0;
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private static String text(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static StoreException failed(SQLException cause) {
        return new StoreException("cannot access the claim to the prefix of the bucket: " + cause.getMessage(), cause);
    }
}
