package dev.thalweg.programs.conformance;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.testkit.replication.JournalContract;
import dev.thalweg.web.platform.BrowserJournal;
import java.util.List;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** Tests the browser's journal against the journal contract. */
final class JournalConformance implements JournalContract.Bench {
    private final String database;
    private final List<JournalContract.Case> cases;
    private BrowserJournal journal;
    private int next;
    private String verdict = "";

    private JournalConformance(String database, int seeds, BrowserJournal journal) {
        this.database = database;
        this.journal = journal;
        cases = JournalContract.cases(seeds);
    }

    /** The result of a test, which is empty until it has ended. */
    static final class Run {
        String verdict = "";
    }

    static Run start(String database, int seeds) {
        Run run = new Run();
        BrowserJournal.open(database, new Outcome<>() {
            @Override
            public void succeeded(BrowserJournal opened) {
                new JournalConformance(database, seeds, opened).next(run);
            }

            @Override
            public void failed(Failure failure) {
                run.verdict = failure.message();
            }
        });
        return run;
    }

    private void next(Run run) {
        if (!verdict.isEmpty()) {
            run.verdict = verdict;
            journal.close();
            return;
        }
        if (next == cases.size()) {
            delete(database, () -> goOn(run));
            return;
        }
        cases.get(next++).run(this, said -> {
            verdict = said;
            next(run);
        });
    }

    /* Deleting the database closes the connection, as browsers do to free storage. The journal must then reconnect. */
    private void goOn(Run run) {
        journal.append("after", 0, List.of(new byte[] {1}), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                run.verdict = next + " hold";
                journal.close();
            }

            @Override
            public void failed(Failure failure) {
                run.verdict = "after its connection was closed: " + failure.message();
            }
        });
    }

    @JSFunctor
    private interface Done extends JSObject {
        void accept();
    }

    @JSBody(params = {"name", "done"}, script = """
            indexedDB.deleteDatabase(name).onsuccess = function() { setTimeout(function() { done(); }, 0); };""")
    private static native void delete(String name, Done done);

    @Override
    public Journal journal() {
        return journal;
    }

    @Override
    public void reopen(Runnable then) {
        journal.close();
        BrowserJournal.open(database, new Outcome<>() {
            @Override
            public void succeeded(BrowserJournal opened) {
                journal = opened;
                then.run();
            }

            @Override
            public void failed(Failure failure) {
                verdict = failure.message();
            }
        });
    }
}
