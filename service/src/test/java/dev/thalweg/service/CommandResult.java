package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ProgramResult;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/** The exit status of a command that ran in this process, and what it printed to both streams. */
public record CommandResult(int status, String output) {
    static final Map<String, String> LOGIN = Map.of("THALWEG_DATABASE_USER", "postgres");

    public static CommandResult of(Map<String, String> environment, Object... arguments) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            ProgramResult result = ProgramResult.of(() -> Main.run(texts(arguments), environment));
            return new CommandResult(result.status(), printed.toString(StandardCharsets.UTF_8) + result.errors());
        } finally {
            System.setOut(before);
        }
    }

    static String[] texts(Object... arguments) {
        return Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    }

    /** Runs a command that must end with a status, and returns its output. */
    public static String ends(int status, Object... arguments) {
        CommandResult result = of(LOGIN, arguments);
        assertThat(result.status()).as(result.output()).isEqualTo(status);
        return result.output();
    }
}
