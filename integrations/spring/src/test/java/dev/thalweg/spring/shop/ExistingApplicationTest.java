package dev.thalweg.spring.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Starts the {@link Shop} without and with the dependencies of {@code thalweg-spring-boot}; see ArtifactsTest. */
@Tag("slow")
class ExistingApplicationTest {
    private static final Pattern OPTIONAL = Pattern.compile("test-classes|starter-security|flyway|actuator|webflux"
            + "|spring-security-(?!core|crypto)|spring-(ai|test)|spring-boot-(test|health|security|micrometer|thymeleaf)"
            + "|micrometer-(core|jakarta)|reactor|awssdk|pekko|(thalweg-|/)(s3|agents|testkit|fakes)[-/]|service[-/]cluster");
    private static final Pattern ADDED = Pattern
            .compile("/target/|/dev/thalweg/|spring-security|vertx|netty|sqlite|postgres|nimbus|jsoup|commonmark");
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path folder;
    private String address;

    @Test
    void thalwegWorksAndChangesNothingElse() throws Exception {
        // The other classes of the tests come with properties.
        FileSystemUtils.copyRecursively(Path.of(Shop.class.getResource("Shop.class").toURI()).getParent(),
                folder.resolve("classes/dev/thalweg/spring/shop"));
        List<String> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(OPTIONAL.asPredicate().negate()).toList();
        List<String> responses;
        String filters;
        try (ChildProcess shop = start(libraries.stream().filter(ADDED.asPredicate().negate()).toList())) {
            shop.awaitLine("ready");
            responses = responses();
            filters = send("GET", "/admin/filters", "admin").body();
            assertThat(token("ada").statusCode()).isEqualTo(404);
        }
        assertThat(responses).map(response -> response.substring(0, 3))
                .containsExactly("200", "200", "200", "403", "404", "405");

        try (ChildProcess shop = start(libraries, "--spring.main.sources=" + SharedArticles.class.getName(),
                "--thalweg.tenant=acme", "--thalweg.embedded.data=documents", "--thalweg.embedded.shared-port=true")) {
            shop.awaitLine("ready");
            assertThat(responses()).isEqualTo(responses);
            assertThat(send("GET", "/admin/filters", "admin").body().split(" "))
                    .containsExactlyInAnyOrder(
                            (filters + " thalwegLogins thalwegPreloads thalwegSharedPort thalwegStaleCookies")
                                    .split(" "));
            assertThat(List.of(token(null), token(""), token("eve"))).map(HttpResponse::statusCode)
                    .containsExactly(401, 401, 403);
            editsTheRow(((JsonObject) JsonValue.parse(token("ada").body())).string("token"));
        }
    }

    private void editsTheRow(String token) throws Exception {
        try (var ada = ThalwegClient.at(ServiceEndpoint.at(address + "/thalweg", "acme"),
                (request, outcome) -> outcome.succeeded(token))) {
            var article = ada.openExisting("article-1", SharedArticles.TYPE).join();
            article.edit(tree -> tree.root().set("name", "oar"));
            article.synced().join();
            CompletableFuture<String> reason = new CompletableFuture<>();
            article.onRejectedEdit(rejected -> reason.complete(rejected.reason()));
            article.edit(tree -> tree.root().set("name", "gold"));

            assertThat(reason).succeedsWithin(LIMIT).isEqualTo("No gold");
            assertThat(send("GET", "/articles", null).body()).isEqualTo("[\"oar\"]");
        }
    }

    private ChildProcess start(List<String> libraries, String... properties) throws Exception {
        int port = ChildProcess.freePort();
        address = "http://127.0.0.1:" + port;
        List<String> arguments = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-cp",
                "classes" + File.pathSeparator + String.join(File.pathSeparator, libraries), Shop.class.getName(),
                "--server.address=127.0.0.1", "--server.port=" + port));
        arguments.addAll(List.of(properties));
        return ProcessCommand.java(arguments).folder(folder).log(folder.resolve(port + ".log")).limit(LIMIT).start();
    }

    /** Returns the status, the headers and the body of each, without times. */
    private List<String> responses() throws Exception {
        return Stream.of(send("POST", "/articles", "ada"), send("GET", "/articles", null),
                send("GET", "/admin/stack", "admin"), send("GET", "/admin/stack", "ada"), send("GET", "/login", null),
                send("DELETE", "/admin/stack", "admin"))
                .map(response -> (response.statusCode() + " " + response.headers().map() + " " + response.body())
                        .replaceAll("date=\\[.*?]|\"timestamp\":\".*?\"", ""))
                .toList();
    }

    private HttpResponse<String> token(@Nullable String user) throws Exception {
        return send("GET", "/thalweg/token?document=article-1", user);
    }

    private HttpResponse<String> send(String method, String path, @Nullable String user) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(address + path)).timeout(LIMIT)
                .method(method, HttpRequest.BodyPublishers.noBody());
        return HTTP.send((user == null ? request : request.header("X-User", user)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
