package dev.thalweg.testkit.cli;

import dev.thalweg.testkit.CorpusFiles;
import dev.thalweg.testkit.RandomRunner;
import dev.thalweg.testkit.Subject;
import dev.thalweg.testkit.Subjects;
import dev.thalweg.testkit.laws.LatticeModel;
import dev.thalweg.testkit.laws.LatticeModels;
import dev.thalweg.testkit.schema.SchemaFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command line behind {@code ./dev fuzz}, {@code laws}, {@code replay}, {@code corpus},
 * {@code trace} and {@code schema}. Exits
 * with 0 on success, 1 when a check fails, and 2 when the arguments are wrong or a file cannot be read.
 */
public final class Dev {
    private static final int DEFAULT_CASES = 1000;
    private static final double PROGRESS_EVERY_MILLIS = 2000;

    private final PrintStream out;
    private final PrintStream err;
    private double lastProgress = millis();

    Dev(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new Dev(out, err).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        String command = arguments.isEmpty() ? "--help" : arguments.get(0);
        List<String> rest = arguments.isEmpty() ? List.of() : arguments.subList(1, arguments.size());
        if (command.equals("--help") || command.equals("-h") || rest.contains("--help") || rest.contains("-h")) {
            out.print(usage());
            return 0;
        }
        try {
            return switch (command) {
                case "fuzz" -> fuzz(rest);
                case "laws" -> laws(rest);
                case "replay" -> replay(rest);
                case "corpus" -> corpus(rest);
                case "trace" -> trace(rest);
                case "schema" -> schema(rest);
                default -> throw new Misuse("unknown command " + command);
            };
        } catch (Misuse e) {
            err.println(e.getMessage() + "\n" + usage().stripTrailing());
            return 2;
        } catch (IOException e) {
            err.println(e.getMessage());
            return 2;
        }
    }

    private int schema(List<String> arguments) throws IOException, Misuse {
        if (!arguments.isEmpty()) {
            throw new Misuse("schema has no arguments, but got " + arguments.get(0));
        }
        SchemaFiles.write().forEach(out::println);
        return 0;
    }

    private static String usage() {
        return """
            usage: ./dev fuzz STRUCTURE [--seed S] [--cases N]
                     runs N (1000) random scripts with the seeds S, S+1, ...; S is random by default.
                     STRUCTURE is one of %s (a document with all
                     structures), or all.
                     A failing script is minimized and saved in %s.
                   ./dev laws [LATTICE] [--seed S] [--cases N]
                     checks the laws of lattices for one of them or all, each with N (1000) random
                     cases, and prints a table. LATTICE is one of %s.
                     A failing case is minimized and saved in %s.
                   ./dev replay FILE
                     runs a saved script or case again; for a trace saved by the demo page, replays the
                     log and prints the clients whose state differs
                   ./dev corpus FILE...
                     plays recorded scripts, one per line, plain or gzip, and compares every outcome
                   ./dev trace [--orders] FILE...
                     replays editing histories of texts (exports of diamond-types, editing traces; one
                     per file or per line, plain or gzip) and compares the final text; with --orders
                     also in other orders, in portions and one event at a time
                   ./dev trace --make N [--seed S]
                     generates N histories with their final text, one per line
                   ./dev schema
                     writes the JSON Schema, TypeScript declarations and OpenAPI document of the service
            """.formatted(Subjects.names(), Replays.FOLDER, LatticeModels.names(), LawTable.FOLDER);
    }

    /** The subject to run, the first seed, and the number of cases. */
    private record Runs(@Nullable String what, int seed, int cases) {
        static Runs read(String command, List<String> arguments) throws Misuse {
            String what = null;
            int cases = DEFAULT_CASES;
            int seed = (int) (System.currentTimeMillis() % 1_000_000_000L);
            for (int i = 0; i < arguments.size(); i++) {
                String argument = arguments.get(i);
                switch (argument) {
                    case "--seed" -> seed = number(argument, i + 1 < arguments.size() ? arguments.get(++i) : null);
                    case "--cases" -> cases = number(argument, i + 1 < arguments.size() ? arguments.get(++i) : null);
                    default -> {
                        if (argument.startsWith("-") || what != null) {
                            throw new Misuse(command + ": unexpected argument " + argument);
                        }
                        what = argument;
                    }
                }
            }
            return new Runs(what, seed, cases);
        }
    }

    private int fuzz(List<String> arguments) throws Misuse, IOException {
        Runs runs = Runs.read("fuzz", arguments);
        String structure = runs.what();
        if (structure == null) {
            throw new Misuse("fuzz needs the name of a structure");
        }
        boolean failed = false;
        for (Subject subject : subjects(structure)) {
            failed |= !fuzz(subject, runs.seed(), runs.cases());
        }
        return failed ? 1 : 0;
    }

    private int laws(List<String> arguments) throws Misuse, IOException {
        Runs runs = Runs.read("laws", arguments);
        String name = runs.what();
        List<LatticeModel<?>> models = LatticeModels.all();
        if (name != null) {
            LatticeModel<?> model = LatticeModels.find(name);
            if (model == null) {
                throw new Misuse("unknown lattice " + name + "; known are " + LatticeModels.names());
            }
            models = List.of(model);
        }
        return LawTable.print(models, runs.seed(), runs.cases(), out::println, this::progress) ? 0 : 1;
    }

    private boolean fuzz(Subject subject, int seed, int cases) throws IOException {
        for (int i = 0; i < cases; i++) {
            RandomRunner.Run run = subject.generate(seed + i);
            if (run.failure() != null) {
                out.println(subject.name() + ", seed " + (seed + i) + ": " + run.failure());
                Path file = Replays.keep(subject, run, Replays.FOLDER);
                out.println("saved as " + file + "; run it with ./dev replay " + file);
                return false;
            }
            progress(subject.name() + ": " + (i + 1) + " of " + cases);
        }
        out.println(subject.name() + ": " + cases + " cases from seed " + seed + " hold");
        return true;
    }

    private int replay(List<String> arguments) throws Misuse, IOException {
        if (arguments.size() != 1) {
            throw new Misuse("replay takes one file");
        }
        Path file = Path.of(arguments.get(0));
        if (LawTable.isLaw(file)) {
            String broken = LawTable.replay(file);
            out.println(broken == null ? "holds" : broken);
            return broken == null ? 0 : 1;
        }
        if (PageTraces.isTrace(file)) {
            PageTraces.Report report = PageTraces.replay(file);
            report.lines().forEach(out::println);
            return report.same() ? 0 : 1;
        }
        RandomRunner.Run run = Replays.run(file);
        String failure = run.failure();
        out.println(failure == null ? "holds, digest " + run.digest() : failure);
        return failure == null ? 0 : 1;
    }

    private int corpus(List<String> arguments) throws Misuse, IOException {
        if (arguments.isEmpty()) {
            throw new Misuse("corpus takes at least one file");
        }
        CorpusFiles.Tally tally = new CorpusFiles.Tally(0, 0);
        for (String argument : arguments) {
            if (argument.startsWith("-")) {
                throw new Misuse("corpus: unexpected argument " + argument);
            }
            tally = tally.plus(CorpusFiles.play(Path.of(argument), out::println,
                    played -> progress(argument + ": " + played + " scripts")));
        }
        out.println(tally.holding() + " of " + tally.scripts() + " scripts hold");
        return tally.holding() == tally.scripts() ? 0 : 1;
    }

    private int trace(List<String> arguments) throws Misuse, IOException {
        List<String> files = new ArrayList<>();
        int make = -1;
        int seed = 1;
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            String next = i + 1 < arguments.size() ? arguments.get(i + 1) : null;
            switch (argument) {
                case "--orders" -> {
                }
                case "--make" -> {
                    make = number(argument, next);
                    i++;
                }
                case "--seed" -> {
                    seed = number(argument, next);
                    i++;
                }
                default -> {
                    if (argument.startsWith("-")) {
                        throw new Misuse("trace: unexpected argument " + argument);
                    }
                    files.add(argument);
                }
            }
        }
        if (make >= 0 != files.isEmpty()) {
            throw new Misuse("trace takes at least one file, or --make");
        }
        if (make >= 0) {
            Traces.make(out, make, seed);
            return 0;
        }
        Traces traces = new Traces(out, arguments.contains("--orders"));
        for (String file : files) {
            traces.play(Path.of(file));
        }
        return traces.conclude() ? 0 : 1;
    }

    private static List<Subject> subjects(String name) throws Misuse {
        if (name.equals("all")) {
            return Subjects.all();
        }
        Subject subject = Subjects.find(name);
        if (subject == null) {
            throw new Misuse("unknown structure " + name + "; known are " + Subjects.names());
        }
        return List.of(subject);
    }

    private static int number(String option, @Nullable String text) throws Misuse {
        if (text == null) {
            throw new Misuse(option + " needs a number");
        }
        try {
            int number = Integer.parseInt(text);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new Misuse(option + " must be an integer of at least 0, was " + text);
        }
        throw new Misuse(option + " must be an integer of at least 0, was " + text);
    }

    private void progress(String text) {
        double now = millis();
        if (now - lastProgress > PROGRESS_EVERY_MILLIS) {
            lastProgress = now;
            err.println(text);
        }
    }

    private static double millis() {
        return System.nanoTime() / 1e6;
    }

    /** Thrown when the arguments are wrong. */
    private static final class Misuse extends Exception {
        private static final long serialVersionUID = 1L;

        Misuse(String message) {
            super(message);
        }
    }
}
