package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the commands and configurations of the manual, with the paths and addresses of a test in place of its own. */
final class Operator implements AutoCloseable {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^( *)```\\w+\n(.*?)^ *```$");
    private static final Pattern ELSEWHERE = Pattern.compile("db\\.example|10\\.0\\.0\\.|0\\.0\\.0\\.0|:707\\d\\b");
    private static final Duration LIMIT = Duration.ofMinutes(3);

    final Map<String, String> environment = new LinkedHashMap<>();
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final Deque<ChildProcess> started = new ArrayDeque<>();
    private final Path folder;

    Operator(Path folder) throws IOException {
        this.folder = folder;
        InstalledProgram.find("curl");
        InstalledProgram.find("openssl");
        Path program = Files.writeString(folder.resolve("thalweg"), "#!/bin/sh\nexec "
                + ServiceProcess.javaArguments().stream().map(argument -> "'" + argument + "'").collect(
                        Collectors.joining(" ", "'" + Path.of(System.getProperty("java.home"), "bin/java") + "' ", ""))
                + " \"$@\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        environment.put("PATH", folder + ":" + System.getenv("PATH"));
        replace("java -jar thalweg-service.jar", "exec thalweg");
        for (String path : List.of("/etc/thalweg", "/var/lib/thalweg", "/backup")) {
            replace(path, Files.createDirectories(folder.resolve(path.substring(1))).toString());
        }
    }

    static String page(String name) throws IOException {
        return Files.readString(Path.of("../docs", name));
    }

    /** Returns the first code block of a page that contains a text. */
    static String block(String page, String text) throws IOException {
        return BLOCK.matcher(page(page)).results().filter(block -> block.group(2).contains(text)).findFirst()
                .map(block -> block.group(2).replaceAll("(?m)^" + block.group(1), ""))
                .orElseThrow(() -> new AssertionError(page + " has no code with " + text));
    }

    /** Returns the first line of a page's code blocks that contains a text. */
    static String line(String page, String text) throws IOException {
        return block(page, text).lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    void replace(String text, String replacement) {
        replacements.put(text, replacement);
    }

    private String adapt(String text) {
        String adapted = text;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            adapted = adapted.replace(replacement.getKey(), replacement.getValue());
        }
        assertThat(adapted).as("only addresses of this test").doesNotContainPattern(ELSEWHERE);
        return adapted;
    }

    void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), adapt(text));
    }

    /** Runs a script that must succeed, and returns its output. */
    String run(String script) throws IOException {
        return shell(script).run();
    }

    ChildProcess start(String script) throws IOException {
        started.push(shell(script).start());
        return started.peek();
    }

    private ProcessCommand shell(String script) {
        return ProcessCommand.of("bash", "-ec", adapt(script)).folder(folder).environment(environment).limit(LIMIT);
    }

    /** Creates the certificate and the key that the manual names. */
    void createCertificate() throws IOException {
        run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
                + " -out /etc/thalweg/cert.pem -keyout /etc/thalweg/key.pem");
    }

    /** Starts nginx with the contents of its section {@code http}. */
    void startProxy(String http, int port) throws IOException {
        String nginx = InstalledProgram.find("nginx");
        String temporary = List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi").stream()
                .map(kind -> kind + "_temp_path " + kind + ";\n").collect(Collectors.joining());
        write("nginx.conf", "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}\n"
                + "http {\naccess_log off;\n" + temporary + http + "}\n");
        start("exec " + nginx + " -e stderr -p . -c nginx.conf").awaitPort(port);
    }

    @Override
    public void close() {
        started.forEach(ChildProcess::kill);
    }
}
