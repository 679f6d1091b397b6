package dev.thalweg.service;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The service in a process of its own.
 *
 * @param address the URL that it printed when it was ready
 */
public record ServiceProcess(ChildProcess process, String address) implements AutoCloseable {
    /* A start takes half a minute while other tests start their clusters. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Starts the service and waits until it is ready. */
    public static ServiceProcess start(Map<String, String> environment, String... arguments) throws IOException {
        ChildProcess process = launch(environment, arguments);
        try {
            return new ServiceProcess(process, "http://" + process.awaitLine("http://"));
        } catch (IllegalStateException e) {
            process.close();
            throw e;
        }
    }

    /** Starts the program with any arguments. */
    static ChildProcess launch(Map<String, String> environment, String... arguments) throws IOException {
        return command(environment, arguments).start();
    }

    /** Returns the command that starts the program. */
    static ProcessCommand command(Map<String, String> environment, String... arguments) {
        List<String> all = new ArrayList<>(javaArguments());
        all.addAll(List.of(arguments));
        return ProcessCommand.java(all).environment(environment).limit(LIMIT);
    }

    /** Returns the arguments of {@code java} that start the program. */
    static List<String> javaArguments() {
        return List.of("--enable-native-access=ALL-UNNAMED", "-Xmx256m", "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider", "-cp",
                System.getProperty("java.class.path"), Main.class.getName());
    }

    @Override
    public void close() {
        process.close();
    }
}
