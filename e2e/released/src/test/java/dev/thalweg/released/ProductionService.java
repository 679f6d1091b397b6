package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.service.Main;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The production service of this build in a process of its own, with the file {@code thalweg.conf} of its folder. */
final class ProductionService implements AutoCloseable {
    private static final long LIMIT_SECONDS = 120;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder;
    private final Process process;
    private final String address;

    /** @param folder the working directory */
    ProductionService(Path folder, String... arguments) throws IOException {
        this.folder = folder;
        ProcessBuilder command = command(folder, arguments);
        command.environment().put("THALWEG_CONFIG", "thalweg.conf");
        process = command.start();
        process.onExit().orTimeout(10, TimeUnit.MINUTES).exceptionally(late -> process.destroyForcibly());
        address = process.inputReader().lines().filter(line -> line.startsWith("http://")).findFirst().orElse("");
        assertThat(address).as(Files.readString(folder.resolve("service.log"))).isNotEmpty();
    }

    /** Runs a command such as {@code import}, expects it to succeed, and returns its output. */
    static String run(Path folder, String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve("command.out");
        ProcessBuilder command = command(folder, arguments).redirectOutput(output.toFile());
        command.environment().put("THALWEG_DATABASE_USER", "postgres");
        Process process = command.start();
        try {
            assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(folder.resolve("service.log"))).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Expects that the service does not start with some arguments, and returns its log. */
    static String refusal(Path folder, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = command(folder, arguments).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        command.environment().put("THALWEG_CONFIG", "thalweg.conf");
        Process process = command.start();
        try {
            assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)).as("it has ended").isTrue();
            assertThat(process.exitValue()).isNotZero();
            return Files.readString(folder.resolve("service.log"));
        } finally {
            process.destroyForcibly();
        }
    }

    private static ProcessBuilder command(Path folder, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx1g", "-cp",
                System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(folder.toFile())
                .redirectError(folder.resolve("service.log").toFile());
    }

    Path folder() {
        return folder;
    }

    String address() {
        return address;
    }

    /** Sends the request of a manifest's entry, and returns the {@code status} and {@code body} of the response. */
    JsonObject request(JsonObject entry) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address).resolve(entry.string("path")))
                .timeout(Duration.ofSeconds(LIMIT_SECONDS)).header("Content-Type", "application/json")
                .method(entry.string("method"), entry.has("body")
                        ? HttpRequest.BodyPublishers.ofString(entry.require("body").toString())
                        : HttpRequest.BodyPublishers.noBody());
        if (entry.has("key") || entry.has("bearer")) {
            request.header("Authorization",
                    "Bearer " + (entry.has("key") ? ServiceDocuments.token(entry) : entry.string("bearer")));
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return JsonObject.of("status", JsonValue.of(response.statusCode()), "body",
                JsonValue.parse(response.body().isEmpty() ? "null" : response.body()));
    }

    @Override
    public void close() {
        http.shutdownNow();
        process.destroy();
        process.onExit().join();
    }
}
