package dev.thalweg.service.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.cli.ServiceOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

class SettingsTest {
    @Command(name = "program")
    private static final class Program implements Runnable {
        @Spec
        private CommandSpec spec;

        @Mixin
        private ServiceOptions service = new ServiceOptions();

        @Option(names = "--config")
        private @Nullable Path config;

        @Option(names = "--login-file")
        private @Nullable String login;

        @Option(names = "--registration")
        private boolean registration;

        @Option(names = "--drain-time", paramLabel = "SECONDS")
        private int drainSeconds;

        private @Nullable String copied;

        @Override
        public void run() {
            try {
                assertThat(service.keys()).isNotEmpty();
                assertThat(service.limits()).isNotNull();
            } catch (IllegalArgumentException e) {
                throw new ParameterException(spec.commandLine(), e.getMessage());
            }
        }

        @Command(name = "copy")
        void copy(@Parameters String source, @Option(names = "--login-file") @Nullable String file) {
            copied = source + " " + file;
        }
    }

    @TempDir
    Path folder;

    private final Program program = new Program();
    private final Map<String, String> secrets = new HashMap<>();
    private final StringWriter errors = new StringWriter();

    private int run(Map<String, String> environment, String... arguments) {
        CommandLine command = new CommandLine(program);
        command.setErr(new PrintWriter(errors, true));
        return new Settings(command, environment).run(arguments, secrets::putAll);
    }

    private String file(String... lines) throws Exception {
        return Files.write(folder.resolve("thalweg.conf"), List.of(lines)).toString();
    }

    private void fails(String message, Map<String, String> environment, String... arguments) {
        errors.getBuffer().setLength(0);
        assertThat(run(environment, arguments)).isEqualTo(2);
        assertThat(errors.toString().lines().findFirst()).contains(message);
    }

    @Test
    void theValueOfAnOptionIsNeverACommand() throws Exception {
        assertThat(run(Map.of(), "--data", "copy")).isZero();
        assertThat(program.service.data()).isEqualTo(Path.of("copy"));
        assertThat(run(Map.of("THALWEG_DATA", "copy"))).isZero();
        assertThat(program.service.data()).isEqualTo(Path.of("copy"));
        assertThat(program.copied).isNull();

        assertThat(run(Map.of("THALWEG_LOGIN_FILE", "copy"), "--data", "copy", "copy", "source")).isZero();
        assertThat(program.copied).isEqualTo("source copy");
    }

    @Test
    void warnsOfAnEmptyDataFolder() throws Exception {
        assertThat(run(Map.of(), "--config", file("data = ."))).isZero();
        assertThat(run(Map.of(), "--config", file("data ="), "--data", "elsewhere")).isZero();
        assertThat(errors.toString()).isEmpty();

        assertThat(run(Map.of(), "--config", file("data ="))).isZero();
        assertThat(program.service.data()).isEqualTo(Path.of(""));
        assertThat(run(Map.of(), "--data=")).isZero();
        assertThat(errors.toString()).contains("thalweg.conf, line 1: data is empty", "--data: data is empty",
                Path.of("").toAbsolutePath().toString());
    }

    @Test
    void combinesAllSources() throws Exception {
        String file = file("\uFEFF# a comment", "", "max-sockets = 1", "max-body=1", "ping-interval = 1", "rate = 1");
        assertThat(run(Map.of(), "--config", file)).isEqualTo(2);
        file = file("\uFEFF# a comment", "", "max-sockets = 1", "max-body=1", "ping-interval = 1", "max-pull = 1",
                "registration = true", "data = C:\\data#1");
        Map<String, String> environment = Map.of("THALWEG_MAX_SOCKETS", "2", "THALWEG_MAX_BODY", "2",
                "THALWEG_PING_INTERVAL", "2", "THALWEG_CONFIG", file, "THALWEG_PORT", "");
        assertThat(run(environment, "--max-sockets", "3", "--max-body", "3")).as(errors.toString()).isZero();
        assertThat(List.of(Limit.MAX_SOCKETS, Limit.MAX_BODY, Limit.PING_INTERVAL, Limit.MAX_PULL))
                .map(program.service.limits()::get).containsExactly(3L, 3L, 2L, 1L);
        assertThat(program.registration).isTrue();
        assertThat(program.service.data()).isEqualTo(Path.of("C:\\data#1"));
    }

    @Test
    void acceptsTheDefaultsAsTheManualPrintsThem() throws Exception {
        List<String> rows = Files.readAllLines(Path.of("../docs/limits.md"));
        List<String> lines = new ArrayList<>();
        for (Limit limit : Limit.values()) {
            lines.add(limit.label() + " = " + rows.stream().filter(row -> row.startsWith("| `" + limit.label() + "` "))
                    .findFirst().orElseThrow().split(" \\| ", -1)[1]);
        }
        assertThat(run(Map.of(), "--config", file(lines.toArray(new String[0])))).as(errors.toString()).isZero();
        for (Limit limit : Limit.values()) {
            assertThat(program.service.limits().get(limit)).as(limit.label())
                    .isEqualTo(ResourceLimits.DEFAULT.get(limit));
        }
    }

    @Test
    void readsUnitsEverywhere() throws Exception {
        assertThat(run(Map.of("THALWEG_ANSWER_TIME", "1.5min"), "--max-body", "2MB", "--limit=max-frame=1KiB",
                "--config", file("drain-time = 2m", "quota = acme:tenant-bytes=1GiB"))).as(errors.toString()).isZero();
        assertThat(List.of(Limit.ANSWER_TIME, Limit.MAX_BODY, Limit.MAX_FRAME)).map(program.service.limits()::get)
                .containsExactly(90_000L, 2_000_000L, 1024L);
        assertThat(program.service.limits().get(Limit.TENANT_BYTES, "acme")).isEqualTo(1L << 30);
        assertThat(program.drainSeconds).isEqualTo(120);
        for (String line : List.of("max-body = 64M", "max-body = 30s", "max-pull = 1.000", "max-pull = 1,5",
                "answer-time = 1.000 s", "drain-time = 500ms", "max-body = 99999999999 TiB")) {
            errors.getBuffer().setLength(0);
            assertThat(run(Map.of(), "--config", file(line))).isEqualTo(2);
            assertThat(errors.toString()).contains("was '" + line.split(" = ", -1)[1] + "'", "line 1");
        }
    }

    @Test
    void removesQuotesAndCommentsFromValuesThatAreInvalidWithThem() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "secret");
        assertThat(run(Map.of("THALWEG_MAX_PUSH", "\"7\""), "--config", file("# max-pull = 1", "  ;max-pull = 2",
                "max-pull = '3' # few", "answer-time = 30s\t# was 1 = 2", "registration = \"on\"",
                "login-file = “a # b”", "pages = \"" + folder + "\"", "database-password-file = " + key + " # new")))
                .isZero();
        assertThat(errors.toString()).isEmpty();
        assertThat(List.of(Limit.MAX_PUSH, Limit.MAX_PULL, Limit.ANSWER_TIME)).map(program.service.limits()::get)
                .containsExactly(7L, 3L, 30_000L);
        assertThat(program.registration).isTrue();
        assertThat(program.login).isEqualTo("a # b");
        assertThat(secrets).containsEntry("THALWEG_DATABASE_PASSWORD", "secret");
    }

    @Test
    void keepsThemInPathsAndSecretsWithAWarning() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk # 2"));
        String file = file("data = " + disk, "tenant = a:hunter2 # old", "database-password = 'hunter2' # new",
                "administrator-key = hunter#2");
        assertThat(run(Map.of(), "--config", file)).isZero();
        assertThat(program.service.data()).isEqualTo(disk);
        assertThat(program.service.keys()).containsEntry("a", List.of("hunter2 # old"));
        assertThat(secrets).containsEntry("THALWEG_DATABASE_PASSWORD", "'hunter2' # new");
        assertThat(errors.toString()).hasLineCount(3).doesNotContain("hunter").contains(
                file + ", line 1: what looks like a comment is part of the value of data",
                "line 2: what looks like a comment is",
                "line 3: the quotes and the comment are");
    }

    @Test
    void refusesANewDataFolderWithQuotesOrAComment() throws Exception {
        for (String value : List.of("\"" + folder + "\"", folder + " # the large disk")) {
            String problem = "data is " + value + ", but there is no folder with these quotes or this comment in its"
                    + " name; write only " + folder;
            String file = file("data = " + value);
            fails(file + ", line 1: " + problem, Map.of(), "--config", file);
            fails("variable THALWEG_DATA: " + problem, Map.of("THALWEG_DATA", value));
        }
    }

    @Test
    void readsSeveralValues() throws Exception {
        assertThat(run(Map.of("THALWEG_TENANT", "a:1 b:2"))).isZero();
        assertThat(program.service.keys()).isEqualTo(Map.of("a", List.of("1"), "b", List.of("2")));
        assertThat(run(Map.of("THALWEG_TENANT_FILE", file("c:3", "c:4")))).isZero();
        assertThat(program.service.keys()).isEqualTo(Map.of("c", List.of("3", "4")));
        assertThat(run(Map.of(), "--config", file("tenant = a:1", "tenant = b:2"))).isZero();
        assertThat(program.service.keys()).containsOnlyKeys("a", "b");
    }

    @Test
    void passesSecretsOnWithoutPrintingThem() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "secret\r\n");
        assertThat(run(Map.of("THALWEG_ADMINISTRATOR_KEY_FILE", key.toString(), "THALWEG_DATABASE_USER", "ada"),
                "--config", file("database-user = bob", "database-password = a=b\\ #", "login-secret-github = x")))
                .isZero();
        assertThat(secrets).containsEntry("THALWEG_ADMINISTRATOR_KEY", "secret")
                .containsEntry("THALWEG_DATABASE_USER", "ada").containsEntry("THALWEG_DATABASE_PASSWORD", "a=b\\ #")
                .containsEntry("THALWEG_LOGIN_SECRET_GITHUB", "x");
        fails("--administrator-key is no option, because everyone on the machine can read command lines; use the"
                + " variable THALWEG_ADMINISTRATOR_KEY or a file", Map.of(), "--administrator-key=secret");
        fails("--tenant must be ID:KEY (variable THALWEG_TENANT)", Map.of("THALWEG_TENANT", "secret"));
        fails(file("secret") + ", line 1: a setting must be like 'max-sockets = 5000'", Map.of(), "--config",
                file("secret"));
    }

    @Test
    void passesOverTheVariablesOfTheSpringBootStarter() throws Exception {
        assertThat(run(Map.of("THALWEG_KEY", "secret", "THALWEG_EMBEDDED_CLUSTER_PORT", "7072"))).isZero();
    }

    @Test
    void reportsUnknownAndInvalidSettings() throws Exception {
        fails("variable THALWEG_MAX_SOKETS: there is no setting 'max-sokets'; did you mean THALWEG_MAX_SOCKETS?",
                Map.of("THALWEG_MAX_SOKETS", "1"));
        String file = file("", "max_body = 1");
        fails(file + ", line 2: there is no setting 'max_body'; did you mean max-body?", Map.of(), "--config", file);
        fails(file("PORT = 1") + ", line 1: there is no setting 'PORT'; did you mean port?", Map.of(), "--config",
                file);
        fails("There is no option '--max-bdy'; did you mean --max-body?", Map.of(), "--max-bdy=1");
        fails("There is no command 'cpoy'; did you mean copy?", Map.of(), "cpoy");
        fails("--max-pull must be a number, was 'x' (variable THALWEG_MAX_PULL)", Map.of("THALWEG_MAX_PULL", "x"));
        fails("max-body must be at least 1, was 0 (variable THALWEG_MAX_BODY)", Map.of("THALWEG_MAX_BODY", "0"));
        fails("Invalid value for option '--port': 'x' is not an int (variable THALWEG_PORT)",
                Map.of("THALWEG_PORT", "x"));
        fails("registration must be true or false, was 'yes' (variable THALWEG_REGISTRATION)",
                Map.of("THALWEG_REGISTRATION", "yes"));
        file = file("port = 1", "port = 2");
        fails(file + ", line 2: port needs exactly one value, but was set before (" + file + ", line 1)", Map.of(),
                "--config", file);
        fails("--max-body needs a value", Map.of(), "--max-body");
    }

    @Test
    void ignoresVariablesOfKubernetes() {
        assertThat(run(Map.of("THALWEG_PORT", "tcp://10.0.0.1:80", "THALWEG_SERVICE_HOST", "10.0.0.1",
                "THALWEG_SERVICE_PORT_HTTP", "80", "THALWEG_PORT_80_TCP_ADDR", "10.0.0.1"))).as(errors.toString())
                .isZero();
    }

    @Test
    void completesCommandsWithCommonOptions() {
        assertThat(run(Map.of("THALWEG_LOGIN_FILE", "x", "THALWEG_MAX_BODY", "1"), "copy", "source")).isZero();
        assertThat(program.copied).isEqualTo("source x");
    }
}
