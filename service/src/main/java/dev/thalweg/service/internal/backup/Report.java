package dev.thalweg.service.internal.backup;

import dev.thalweg.service.internal.copy.Progress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/** Tells the operator what a command does, and remembers whether anything was damaged or left out. */
public final class Report {
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final Consumer<String> lines;
    private final Set<String> damage = new LinkedHashSet<>();
    private boolean incomplete;

    /** Creates a report that passes on each line. */
    public Report(Consumer<String> lines) {
        this.lines = lines;
    }

    /** Prints a line. */
    public void say(String line) {
        lines.accept(line);
    }

    /** Prints a line about work that was not done. */
    public void failed(String line) {
        incomplete = true;
        say(line);
    }

    /** Prints a description of damage, once. */
    void damaged(String description) {
        if (damage.add(description)) {
            failed("Damaged: " + description);
        }
    }

    /** Returns the descriptions of damage. */
    List<String> damage() {
        return List.copyOf(damage);
    }

    /** Returns the exit status: 1 if anything was damaged or not done, otherwise 0. */
    public int status() {
        return incomplete ? 1 : 0;
    }

    /** Prints the progress of one kind of documents about once a second. */
    final class Counter implements Progress {
        private final String what;
        private final String parts;
        private long printed = System.nanoTime();
        private int total;
        private int done;
        private long copied;

        Counter(String what, String parts) {
            this.what = what;
            this.parts = parts;
        }

        @Override
        public void total(int documents) {
            total = documents;
        }

        @Override
        public void copied(String name, int count) {
            done++;
            copied += count;
            if (System.nanoTime() - printed >= INTERVAL_NANOS) {
                print();
            }
        }

        @Override
        public void skipped(String name, String reason) {
            failed("Not copied: " + name + ", because " + reason);
        }

        @Override
        public void damaged(String name, String description) {
            Report.this.damaged(name + ": " + description);
        }

        void print() {
            printed = System.nanoTime();
            say(String.format(Locale.ROOT, "%,d of %,d %s, %,d new %s", done, total, what, copied, parts));
        }
    }
}
