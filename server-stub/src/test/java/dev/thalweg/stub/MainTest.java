package dev.thalweg.stub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProgramResult;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the command line. */
class MainTest {
    @TempDir
    Path data;

    private static void fails(int status, String message, String... arguments) throws Exception {
        try (ChildProcess process = ServerProcess.launch(List.of(arguments))) {
            int actual = process.awaitExit();
            assertThat(process.log()).contains(message);
            assertThat(actual).isEqualTo(status);
        }
    }

    private static void rejects(int status, String message, String... arguments) {
        ProgramResult result = ProgramResult.of(() -> new CommandLine(new Main()).execute(arguments));
        assertThat(result.status()).as(result.errors()).isEqualTo(status);
        assertThat(result.errors()).contains(message);
    }

    private static HttpResponse<String> post(ServerProcess process, String path) throws Exception {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(process.address() + path))
                .POST(BodyPublishers.ofString("{\"document\":\"d\"}")).build(), BodyHandlers.ofString());
    }

    @Tag("slow")
    @Test
    void reportsInvalidArguments() throws Exception {
        rejects(2, "--memory and --data cannot be combined", "--memory", "--data", data.toString());
        rejects(2, "--tenant must be ID:KEY", "--tenant", "nokey", "--memory");
        rejects(2, "--tenant can set 2 keys of a tenant, were 3 of 'a'", "--tenant", "a:1", "--tenant", "a:2",
                "--tenant",
                "a:3", "--memory");
        rejects(2, "--rate must be at least 1, was 0", "--rate", "0", "--memory");
        rejects(2, "--max-sockets must be at least 1, was 0", "--max-sockets", "0", "--memory");
        rejects(2, "There is no limit 'speed'; the limits are", "--limit", "speed=1", "--memory");
        rejects(2, "was 'docs.example.org'", "--origin", "docs.example.org", "--memory");
        rejects(2, "--port must be from 0 to 65535, was 99999", "--port", "99999", "--memory");
        Path missing = data.resolve("missing");
        rejects(2, "--pages must be a directory, but " + missing + " does not exist", "--pages", missing.toString(),
                "--memory");
        rejects(2, "--peer must be the URL of a server, for example https://eu.example.org, was 'nonsense'", "--peer",
                "nonsense", "--memory");
        Path file = Files.createFile(data.resolve("file"));
        rejects(1, file + " is a file, not a directory", "--port", "0", "--data", file.toString());
    }

    @Tag("slow")
    @Test
    void reportsAnOccupiedPortOrDataFolder() throws Exception {
        try (ServerProcess process = ServerProcess.start(0, data)) {
            int port = URI.create(process.address()).getPort();
            fails(1, "cannot listen on 127.0.0.1:" + port, "--port", String.valueOf(port), "--memory");
            fails(1, "another process uses the data in", "--port", "0", "--data", data.toString());
        }
    }

    @Tag("slow")
    @Test
    void exitsWhenItIsOutOfMemory() throws Exception {
        try (ServerProcess process = ServerProcess.start(0, data, "--limit", "request-memory=100000000000", "--limit",
                "max-body=1000000000")) {
            URI address = URI.create(process.address());
            String token = new DemoTokens("tinylicious", "12345").provider("Ada").sign("tinylicious", "doc");
            try (Socket socket = new Socket(address.getHost(), address.getPort())) {
                OutputStream output = socket.getOutputStream();
                output.write(
                        ("POST /api/push HTTP/1.1\r\nHost: test\r\nContent-Length: 900000000\r\nAuthorization: Bearer "
                                + token + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                byte[] part = new byte[1 << 20];
                for (int sent = 0; sent < 900; sent++) {
                    output.write(part);
                }
            } catch (SocketException closed) {
                // Expected: the process has ended.
            }
            assertThat(process.process().awaitExit()).isEqualTo(3);
        }
    }

    @Test
    void aTenantCanHaveTwoKeys() throws Exception {
        try (ServerProcess process = ServerProcess.start(0, data, "--tenant", "acme:one", "--tenant", "acme:two")) {
            assertThat(state(process, "one")).isEqualTo(200);
            assertThat(state(process, "two")).isEqualTo(200);
            assertThat(state(process, "three")).isEqualTo(401);
        }
    }

    private static int state(ServerProcess process, String key) throws Exception {
        String token = new InsecureTokenProvider(key, "Ada").sign("acme", "doc");
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(process.address() + "api/state"))
                .header("Authorization", "Bearer " + token).build(), BodyHandlers.ofString()).statusCode();
    }

    @Tag("slow")
    @Test
    void issuesDemoTokensOnlyWithThePublicKeyOrOnRequest() throws Exception {
        try (ServerProcess open = ServerProcess.start(0, data.resolve("a"))) {
            assertThat(post(open, "api/demo/token").body()).contains("\"tenantId\":\"tinylicious\"");
        }
        try (ServerProcess closed = ServerProcess.start(0, data.resolve("b"), "--tenant", "acme:secret")) {
            assertThat(post(closed, "api/demo/token").statusCode()).isEqualTo(404);
            assertThat(post(closed, "api/demo/jvm-client").statusCode()).isEqualTo(404);
        }
        try (ServerProcess demo = ServerProcess.start(0, data.resolve("c"), "--tenant", "acme:secret", "--demo")) {
            assertThat(post(demo, "api/demo/token").body()).contains("\"tenantId\":\"acme\"");
        }
    }
}
