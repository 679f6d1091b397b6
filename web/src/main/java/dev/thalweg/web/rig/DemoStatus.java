package dev.thalweg.web.rig;

import java.util.ArrayList;
import java.util.List;

/**
 * The status of the demo, which is drawn as a stamp. It is computed from the numbers and digests that the replicas
 * report, not from the actions of the demo.
 */
sealed interface DemoStatus {
    /** Returns the value of {@code data-state}. */
    String state();

    /** Returns the text before the dash. */
    String title();

    /** Returns the text after the dash, or an empty text. */
    String detail();

    /** Returns the whole text. */
    default String text() {
        return detail().isEmpty() ? title() : title() + " — " + detail();
    }

    /** The state of a replica's connection. */
    enum Reach {
        /** Not connected yet. */
        LOADING,
        /** Connected. */
        CONNECTED,
        /** Disconnected and reconnecting. */
        SEARCHING,
        /** Disconnected, and the server did not respond to the last attempt. */
        UNREACHED,
        /** The user cut the link. */
        CUT
    }

    /**
     * The state of one replica.
     *
     * @param name the name of the client
     * @param reach the state of its connection
     * @param unseen the number of sequenced operations that it has not received
     * @param pending the number of its unacknowledged operations
     * @param digest the digest of the state that it shows
     */
    record Replica(String name, Reach reach, int unseen, int pending, String digest) {}

    /** Some replicas are not loaded yet. */
    record Loading() implements DemoStatus {
        @Override
        public String state() {
            return "loading";
        }

        @Override
        public String title() {
            return "Loading";
        }

        @Override
        public String detail() {
            return "";
        }
    }

    /** All replicas are identical and nothing is in flight. */
    record Converged() implements DemoStatus {
        @Override
        public String state() {
            return "converged";
        }

        @Override
        public String title() {
            return "Converged";
        }

        @Override
        public String detail() {
            return "replicas identical, nothing pending";
        }
    }

    /**
     * Operations are in flight or pending.
     *
     * @param inFlight the number of operations in flight
     * @param pending the number of unacknowledged operations
     */
    record Revising(int inFlight, int pending) implements DemoStatus {
        @Override
        public String state() {
            return "revising";
        }

        @Override
        public String title() {
            return "Revising";
        }

        @Override
        public String detail() {
            return inFlight + " in flight, " + pending + " pending";
        }
    }

    /**
     * The links of some clients are cut.
     *
     * @param names the clients
     * @param pending the number of operations that they will resubmit
     */
    record LinkCut(List<String> names, int pending) implements DemoStatus {
        @Override
        public String state() {
            return "cut";
        }

        @Override
        public String title() {
            return "Link cut";
        }

        @Override
        public String detail() {
            return String.join(" and ", names) + ", " + pending + " to resubmit";
        }
    }

    /**
     * The server does not respond.
     *
     * @param names the clients that are affected
     * @param pending the number of unacknowledged operations
     */
    record ServerNotReached(List<String> names, int pending) implements DemoStatus {
        @Override
        public String state() {
            // For scripts, this is one more reason why the replicas have not converged yet. Only the text differs.
            return "revising";
        }

        @Override
        public String title() {
            return "Server not reached";
        }

        @Override
        public String detail() {
            return String.join(" and ", names) + (names.size() == 1 ? " tries" : " try") + " again, " + pending
                    + " pending";
        }
    }

    /** Nothing is in flight, but the replicas differ. */
    record Diverged() implements DemoStatus {
        @Override
        public String state() {
            return "diverged";
        }

        @Override
        public String title() {
            return "Diverged";
        }

        @Override
        public String detail() {
            return "this is a bug";
        }
    }

    /**
     * The replicas have converged, but an edit has come back, and its author has neither repeated nor dismissed it.
     *
     * @param clients the names of such authors
     */
    record WithReturnedWork(List<String> clients) implements DemoStatus {
        @Override
        public String state() {
            return "converged";
        }

        @Override
        public String title() {
            return "Converged";
        }

        @Override
        public String detail() {
            return "replicas identical, but returned work waits in " + String.join(" and ", clients);
        }
    }

    /**
     * Other tabs of the page have work that the service lacks.
     *
     * @param own the status of these replicas
     * @param tabs the names of those tabs
     */
    record WithUnsavedTabs(DemoStatus own, String tabs) implements DemoStatus {
        @Override
        public String state() {
            return own.state().equals("converged") ? "revising" : own.state();
        }

        @Override
        public String title() {
            return own.state().equals("converged") ? "Not saved" : own.title();
        }

        @Override
        public String detail() {
            return own instanceof Converged || own.detail().isEmpty() ? "work waits in " + tabs
                    : own.detail() + "; more in " + tabs;
        }
    }

    /**
     * Computes the status.
     *
     * @param replicas the states of all replicas
     * @param travelling the number of operations that links to the service delay
     */
    static DemoStatus of(List<Replica> replicas, int travelling) {
        List<String> cut = new ArrayList<>();
        int cutPending = 0;
        List<String> unreached = new ArrayList<>();
        int pending = 0;
        int inFlight = travelling;
        boolean loading = replicas.isEmpty();
        boolean searching = false;
        boolean same = true;
        for (Replica replica : replicas) {
            pending += replica.pending();
            same &= replica.digest().equals(replicas.get(0).digest());
            switch (replica.reach()) {
                case LOADING -> loading = true;
                case CONNECTED -> inFlight += replica.unseen();
                case SEARCHING -> searching = true;
                case UNREACHED -> unreached.add(replica.name());
                case CUT -> {
                    cut.add(replica.name());
                    cutPending += replica.pending();
                }
            }
        }
        if (loading) {
            return new Loading();
        }
        if (!cut.isEmpty()) {
            return new LinkCut(List.copyOf(cut), cutPending);
        }
        if (!unreached.isEmpty()) {
            return new ServerNotReached(List.copyOf(unreached), pending);
        }
        if (searching || inFlight > 0 || pending > 0) {
            return new Revising(inFlight, pending);
        }
        return same ? new Converged() : new Diverged();
    }
}
