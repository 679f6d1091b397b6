package dev.thalweg.programs.conformance;

import dev.thalweg.testkit.scenarios.Scenarios;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;

/** Runs scenarios in a browser and returns their results, to be compared with those on the JVM. */
public final class Conformance {
    private static final int JOURNAL_SEEDS = 30;

    private static JournalConformance.@Nullable Run journal;
    private static TrustConformance.@Nullable Run trust;
    private static @Nullable SyncConformance sync;
    private static @Nullable StoredJournal stored;

    private Conformance() {}

    public static void main(String[] arguments) {}

    /** Returns the digest of a scenario, see {@link Scenarios#run}. */
    @JSExport
    public static String run(String name) {
        return Scenarios.run(name);
    }

    /**
     * Tests the browser's journal against the journal contract. The first call starts the test; later ones return its
     * state.
     *
     * @param database the name of the database to use
     * @return an empty text until the test has ended, then the number of cases or the first failure
     */
    @JSExport
    public static String journal(String database) {
        JournalConformance.Run run = journal;
        if (run == null) {
            run = JournalConformance.start(database, JOURNAL_SEEDS);
            journal = run;
        }
        return run.verdict;
    }

    /**
     * Reads a database of the browser's journal. The first call starts reading; later ones return the state.
     *
     * @return an empty text until everything is read, then the streams as JSON
     */
    @JSExport
    public static String stored(String database) {
        StoredJournal journal = stored;
        if (journal == null) {
            journal = StoredJournal.open(database);
            stored = journal;
        }
        return journal.contents;
    }

    /**
     * Verifies signed entries of another platform and signs one. The first call starts; later ones return the state.
     *
     * @param entries entries of the document {@code doc} as JSON
     * @return an empty text until the result is available, then the result as JSON, or a message about a failure
     */
    @JSExport
    public static String trust(String entries) {
        TrustConformance.Run run = trust;
        if (run == null) {
            run = TrustConformance.start(entries);
            trust = run;
        }
        return run.verdict;
    }

    /**
     * Synchronizes tables and a text with a server. The first call starts; later ones return the state.
     *
     * @param base the address of the server
     * @param tables a token for the tables
     * @param text a token for the text
     * @return the current state as JSON
     */
    @JSExport
    public static String sync(String base, String tables, String text) {
        SyncConformance here = sync;
        if (here == null) {
            here = SyncConformance.start(base, tables, text);
            sync = here;
        }
        return here.state();
    }
}
