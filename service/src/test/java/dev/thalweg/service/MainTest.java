package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import dev.thalweg.testkit.process.ProgramResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the command line. */
class MainTest {
    @TempDir
    Path folder;

    private static void ends(int status, String message, String... arguments) {
        ProgramResult result = ProgramResult.of(() -> Main.run(arguments, System.getenv()));
        assertThat(result.status()).as(result.errors()).isEqualTo(status);
        assertThat(result.errors()).contains(message);
    }

    @Tag("slow")
    @Test
    @Tag("deep")
    void movesFromAFolderToADatabase() throws Exception {
        PostgresSettings database = TestDatabase.create();
        Map<String, String> login = Map.of("THALWEG_DATABASE_USER", "postgres", "THALWEG_DATABASE_PASSWORD", "secret");
        String data = folder.resolve("data").toString();
        try (ServiceProcess service = ServiceProcess.start(Map.of(), "--port", "0", "--data", data)) {
            CountedDocument.increment(service, 1);
            ends(1, "another process uses the data in", "delete", data, "tinylicious/poll");
            // A backup while the service runs.
            ends(0, "", "copy", data, folder.resolve("backup").toString(), "--compare");
        }
        try (ChildProcess copy = ServiceProcess.launch(login, "copy", data, database.url(), "--compare")) {
            assertThat(copy.awaitExit()).as(copy.log()).isZero();
            assertThat(copy.log()).contains("1 of 1 service documents", "All service documents are equal");
        }
        String hosted = database.url().replace("jdbc:postgresql://", "postgres://postgres:secret@");
        try (ServiceProcess service = ServiceProcess.start(Map.of("THALWEG_DATABASE", hosted), "--port", "0")) {
            CountedDocument.increment(service, 2);
            assertThat(service.process().log()).doesNotContain("secret");
        }
        Map<String, String> key = Map.of("THALWEG_DATABASE_USER", "postgres", "THALWEG_ADMINISTRATOR_KEY",
                "0123456789abcdef0123456789abcdef");
        try (ServiceProcess service = ServiceProcess.start(key, "--port", "0", "--database", database.url())) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(service.address() + "api/accounts/tenants"))
                    .header("Authorization", "Bearer " + key.get("THALWEG_ADMINISTRATOR_KEY")).build();
            assertThat(HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
            HttpRequest nul = HttpRequest.newBuilder(request, (name, value) -> true)
                    .uri(URI.create(request.uri() + "/a%00")).build();
            assertThat(HttpClient.newHttpClient().send(nul, BodyHandlers.ofString()).statusCode()).isEqualTo(404);
        }
    }

    @Tag("slow")
    @Test
    void namesTheUsualFolderBesideAnEmptyDatabase() throws Exception {
        Storage.folder(folder.resolve("thalweg-data")).close();
        ProcessCommand command = ServiceProcess.command(CommandResult.LOGIN, "--port", "0", "--metrics", "off",
                "--no-console", "--database", TestDatabase.create().url()).folder(folder);
        try (ChildProcess first = command.start()) {
            CountedDocument.increment(new ServiceProcess(first, "http://" + first.awaitLine("http://")), 1);
            assertThat(first.log()).containsOnlyOnce("The database has no service documents")
                    .contains("copy thalweg-data");
        }
        try (ChildProcess second = command.start()) {
            second.awaitLine("http://");
            assertThat(second.log()).doesNotContain("no service documents");
        }
    }

    @Test
    void refusesANewFolderThatAShellShouldHaveExpanded() {
        ends(2, "The folder ~/documents begins with ~", "--data", "~/documents");
        assertThat(CommandResult.of(Map.of("THALWEG_DATA", "$HOME/documents")).output()).contains("begins with $");
    }

    @Test
    void reportsInvalidArguments() throws Exception {
        String url = "jdbc:postgresql://127.0.0.1/none";
        ends(2, "--database cannot be combined with --data or --memory", "--database", url, "--memory");
        ends(2, "missing cannot be read", "--database", url, "--database-login", "missing");
        ends(2, "must not contain the password", "--database", url + "?password=secret");
        ends(2, "must not contain the password", "--database", "postgres://ada:secret@127.0.0.1/none");
        ends(2, "--cluster-stable-time must be from 1000 to 600000 milliseconds, was 7", "--database", url,
                "--cluster", "127.0.0.1:7072", "--cluster-stable-time", "7");
        ends(2, "Accounts cannot be combined with --memory", "--registration", "--memory");
        ends(2, "--port must be from 0 to 65535, was 99999", "--port", "99999");
        ends(1, "it has no documents.sqlite", "copy", folder.toString(), url);
        ends(2, "must be TENANT/ID, was 'poll'", "delete", folder.toString(), "poll");
    }

    @Tag("slow")
    @Test
    void rejectsTheFolderOfAnotherUser() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        assumeTrue(System.getProperty("user.name").equals("root"), "Only root can give a folder to another user");
        Files.setAttribute(data, "unix:uid", 65_534);
        ends(1, data + " belongs to the user ", "--port", "0", "--metrics", "off", "--data", data.toString());
        ends(1, data + " belongs to the user ", "delete", data.toString(), "acme/plan");
    }

    @Tag("slow")
    @Test
    void reportsADatabaseThatDoesNotAnswer() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread closing = new Thread(() -> {
                try {
                    while (true) {
                        socket.accept().close();
                    }
                } catch (IOException e) {
                    // The test has ended.
                }
            });
            closing.start();
            String url = "jdbc:postgresql://127.0.0.1:" + socket.getLocalPort() + "/none";
            ends(1, "cannot connect to " + url, "--port", "0", "--database", url);
        }
    }
}
