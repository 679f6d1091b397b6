package dev.thalweg.bench.micro;

import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ./dev bench micro}: the JMH benchmarks of this package. */
@Command(name = "micro", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Runs the JMH benchmarks of structures, sequencer and JSON.",
    "Other options are passed to JMH, for example -f 1 -i 3."})
public final class MicroBenchmarks implements Callable<Integer> {
    @Parameters(arity = "0..*", paramLabel = "NAME", description = "Only benchmarks whose name contains this: Map, Sequencer.ticket, Json …")
    private List<String> arguments = List.of();

    @Override
    public Integer call() throws CommandLineOptionException, RunnerException {
        new Runner(new CommandLineOptions(arguments.toArray(new String[0]))).run();
        return 0;
    }
}
