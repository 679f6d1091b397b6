package dev.thalweg.service.internal.cli;

import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.copy.AccountCopy;
import dev.thalweg.service.copy.DocumentComparison;
import dev.thalweg.service.copy.DocumentCopy;
import dev.thalweg.service.copy.JournalCopy;
import dev.thalweg.service.copy.Progress;
import dev.thalweg.service.internal.Storage;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code copy}: migration, backup and restore. */
@Command(name = "copy", mixinStandardHelpOptions = true, sortOptions = false, description = "Copies all documents that the target does not have, or has in an older state. An interrupted copy continues when it is started again. A service can use the source meanwhile, but not the target.")
final class CopyCommand extends AdminCommand {
    @Parameters(index = "0", paramLabel = "SOURCE", description = "Folder of a service, or URL of its database.")
    private String source = "";

    @Parameters(index = "1", paramLabel = "TARGET", description = "The same; it is created if it is missing.")
    private String target = "";

    @Option(names = "--compare", description = "Compares all service documents afterwards. Nothing may change them meanwhile.")
    private boolean compare;

    @Option(names = "--accounts", description = "Also copies users, tenants and members. Those of the target are deleted.")
    private boolean accounts;

    @Override
    int run() throws StoreException, IOException {
        try (Storage from = open(source, true); Storage to = open(target, false)) {
            AuditArguments.record("copy", Map.of("source", source, "target", target, "accounts", "" + accounts));
            Printed documents = new Printed("service documents", "operations");
            new DocumentCopy(from.documents(), to.documents(), documents).run();
            documents.print();
            Printed streams = new Printed("local-first documents", "records");
            new JournalCopy(from.journal(), to.journal(), streams).run();
            streams.print();
            if (accounts) {
                System.out.println(copyAccounts(from, to) + " users");
            }
            boolean complete = documents.skipped + streams.skipped == 0;
            return (!compare || equal(from, to)) && complete ? 0 : 1;
        }
    }

    private static int copyAccounts(Storage from, Storage to) throws StoreException {
        try {
            return AccountCopy.replace(from.tables(), to.tables());
        } catch (SQLException e) {
            throw new StoreException("cannot copy the accounts: " + e.getMessage(), e);
        }
    }

    private static boolean equal(Storage from, Storage to) throws StoreException {
        List<String> differences = new DocumentComparison(from.documents(), to.documents()).differences();
        differences.forEach(System.out::println);
        System.out.println(differences.isEmpty() ? "All service documents are equal"
                : differences.size() + " service documents differ");
        return differences.isEmpty();
    }

    /** Prints the progress about once a second. */
    private static final class Printed implements Progress {
        private static final long INTERVAL_NANOS = 1_000_000_000;

        private final String what;
        private final String parts;
        private long printed = System.nanoTime();
        private int total;
        private int done;
        private long copied;
        private int skipped;

        Printed(String what, String parts) {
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
            done++;
            skipped++;
            System.out.println("Not copied: " + name + ", because " + reason);
        }

        void print() {
            printed = System.nanoTime();
            System.out.println(String.format(Locale.ROOT, "%,d of %,d %s, %,d new %s", done, total, what, copied,
                    parts));
        }
    }
}
