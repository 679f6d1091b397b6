package dev.thalweg.service.postgres;

import dev.thalweg.server.storage.StoreException;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Whether the database can be written. When it cannot, this is logged once, and the database is probed until it accepts
 * data again.
 */
final class Availability implements AutoCloseable {
    /** Succeeds if the database accepts data. */
    @FunctionalInterface
    interface Probe {
        void run() throws SQLException;
    }

    private static final System.Logger LOG = System.getLogger(Availability.class.getName());
    private static final int PROBE_MILLIS = 1000;

    private final Probe probe;
    private volatile @Nullable String problem;
    /* Whether the problem also prevents reading. */
    private volatile boolean lost;
    private @Nullable Thread thread;
    private boolean closed;

    Availability(Probe probe) {
        this.probe = probe;
    }

    /** Returns the reason why the database cannot be written, for clients, or null if it can. */
    @Nullable
    String problem() {
        return problem;
    }

    /**
     * Throws an exception while the database is known to be away, so that callers need not wait for a connection. The
     * probe notices when it is back.
     */
    void requireReachable() throws StoreException {
        String reason = problem;
        if (lost && reason != null) {
            throw StoreException.forClients(reason, null);
        }
    }

    /** Records a failure and returns the exception for the caller. */
    StoreException failed(SQLException error) {
        String reason = SqlErrors.isFull(error) ? "The disk of the service's database is full"
                : "The service's database is not available";
        begin(reason, error);
        return StoreException.forClients(reason, error);
    }

    private synchronized void begin(String reason, SQLException error) {
        if (problem != null || closed) {
            return;
        }
        lost = !SqlErrors.isFull(error);
        problem = reason;
        LOG.log(System.Logger.Level.ERROR, reason + ". Clients keep their edits until it can be written again. Cause: "
                + error.getMessage());
        Thread prober = new Thread(this::awaitRecovery, "thalweg-database-probe");
        prober.setDaemon(true);
        prober.start();
        thread = prober;
    }

    private void awaitRecovery() {
        while (true) {
            try {
                TimeUnit.MILLISECONDS.sleep(PROBE_MILLIS);
                probe.run();
                LOG.log(System.Logger.Level.INFO, "The service's database can be written again");
                problem = null;
                return;
            } catch (InterruptedException e) {
                return;
            } catch (SQLException e) {
                LOG.log(System.Logger.Level.DEBUG, "The service's database still cannot be written", e);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
