package dev.thalweg.service.internal.cli;

import dev.thalweg.service.internal.postgres.LoginSource;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresUrl;
import dev.thalweg.service.internal.settings.Punctuation;
import dev.thalweg.service.internal.settings.SettingLine;
import dev.thalweg.service.internal.settings.TextFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The user and the password of the database. They are in the environment or in a file, because everyone on the machine
 * can read command lines.
 */
final class DatabaseLogin {
    static final String USER = "THALWEG_DATABASE_USER";
    static final String PASSWORD = "THALWEG_DATABASE_PASSWORD";
    private static final Set<String> KEYS = Set.of("user", "password");

    @Option(names = "--database-login", paramLabel = "FILE", description = "File with the lines user=… and password=… for the database. Without it, they are read from the variables "
            + USER + " and " + PASSWORD + ", or from ~/.pgpass.")
    private @Nullable Path login;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * Returns how to connect to a database.
     *
     * @throws IllegalArgumentException if the URL or the file is invalid
     */
    PostgresSettings settings(String url) {
        return settings(url, environment(), System.err::println);
    }

    /** Returns what reads the files with the user and the password again. */
    LoginSource source(String url) {
        return () -> {
            Map<String, String> current = new HashMap<>(environment());
            for (String variable : List.of(USER, PASSWORD)) {
                String file = current.getOrDefault(variable + "_FILE", "");
                if (!file.isBlank()) {
                    TextFile.lines(Path.of(file)).stream().map(String::strip).filter(line -> !line.isEmpty())
                            .findFirst().ifPresent(value -> current.put(variable, value));
                }
            }
            return settings(url, current, warning -> {});
        };
    }

    private Map<String, String> environment() {
        return command == null ? System.getenv() : ServiceCommand.environment(command);
    }

    private PostgresSettings settings(String url, Map<String, String> environment, Consumer<String> warnings) {
        Map<String, String> file = login == null ? Map.of() : read(login, warnings);
        PostgresUrl parsed = PostgresUrl.parse(url);
        if (parsed.password() != null && (command == null || ServiceCommand.isVisible(command, url))) {
            throw new IllegalArgumentException("A URL on the command line must not contain the password, because other"
                    + " users of the machine could see it. Put the password into the variable " + PASSWORD + ".");
        }
        String password = file.getOrDefault("password", environment.get(PASSWORD));
        return new PostgresSettings(parsed.jdbc(), file.getOrDefault("user", environment.get(USER)),
                password == null ? parsed.password() : password);
    }

    /* Not a properties file, in which backslashes in a password would have a meaning. */
    private static Map<String, String> read(Path file, Consumer<String> warnings) {
        Map<String, String> values = new HashMap<>();
        for (SettingLine line : SettingLine.read(file, "user=thalweg")) {
            if (!KEYS.contains(line.name())) {
                throw new IllegalArgumentException("The lines of " + file + " must begin with user= or password=");
            }
            values.put(line.name(), line.value());
            String warning = Punctuation.warning(line.source(), line.name(), line.value());
            if (warning != null) {
                warnings.accept(warning);
            }
        }
        return values;
    }
}
