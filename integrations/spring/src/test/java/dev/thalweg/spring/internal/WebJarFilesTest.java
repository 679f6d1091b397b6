package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/** The headers of the WebJar's files, behind Spring Security. Each file of the test contains its name. */
class WebJarFilesTest {
    private static final String BROWSER = "gzip, deflate, br, zstd";

    private static Path folder;
    private static URLClassLoader classPath;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        folder = root.resolve("META-INF/resources/webjars/thalweg");
        Files.createDirectories(folder.resolve("0123456789abcdef/chunks"));
        for (String file : List.of("importmap.js", "document.js", "elements.css", "0123456789abcdef/chunks/A.js")) {
            for (String suffix : List.of("", ".br", ".gz")) {
                Files.writeString(folder.resolve(file + suffix), file + suffix);
            }
        }
        classPath = new URLClassLoader(new URL[] {root.toUri().toURL()}, WebJarFilesTest.class.getClassLoader()) {
            /* Before a real WebJar of the tests. */
            @Override
            public URL getResource(String name) {
                URL own = findResource(name);
                return own == null ? super.getResource(name) : own;
            }
        };
        application = new SpringApplicationBuilder(TestApplication.class)
                .resourceLoader(new DefaultResourceLoader(classPath))
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "server.port=0", "thalweg.tenant=acme", "thalweg.embedded.in-memory=true",
                        "thalweg.embedded.port=0")
                .run();
    }

    @AfterAll
    static void stop() throws IOException {
        application.close();
        classPath.close();
    }

    private static HttpResponse<String> get(String file, String... headers) throws Exception {
        int port = application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        HttpRequest.Builder request = TestApplication.request(port, "/webjars/thalweg/" + file).headers(headers)
                .header("Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("ada:secret".getBytes(StandardCharsets.UTF_8)));
        return TestApplication.send(request);
    }

    private static String etagOf(HttpResponse<?> response) {
        return response.headers().firstValue("ETag").orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"importmap.js", "document.js", "elements.css"})
    void aFileWithAFixedAddressIsCompressedAndSentOnce(String file) throws Exception {
        HttpResponse<String> first = get(file, "Accept-Encoding", BROWSER);
        assertThat(first.body()).isEqualTo(file + ".br");
        assertThat(first.headers().map()).containsEntry("content-encoding", List.of("br"))
                .containsEntry("cache-control", List.of("no-cache")).doesNotContainKey("last-modified");
        assertThat(first.headers().allValues("vary")).contains("Accept-Encoding");
        assertThat(first.headers().firstValue("content-type").orElseThrow())
                .contains(file.endsWith("js") ? "javascript" : "css");

        HttpResponse<String> again = get(file, "Accept-Encoding", BROWSER, "If-None-Match", etagOf(first));
        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.headers().allValues("cache-control")).noneMatch(value -> value.contains("no-store"));

        assertThat(get(file, "Accept-Encoding", "gzip", "If-None-Match", etagOf(first)).body()).isEqualTo(file + ".gz");
        assertThat(get(file, "If-None-Match", etagOf(first)).body()).isEqualTo(file);
    }

    @Test
    void aNewReleaseIsSentAlthoughItHasTheSameDateAndLength() throws Exception {
        Path file = folder.resolve("changing.js");
        var date = Files.getLastModifiedTime(Files.writeString(file, "first"));
        String etag = etagOf(get("changing.js", "Accept-Encoding", BROWSER));
        Files.setLastModifiedTime(Files.writeString(file, "later"), date);

        assertThat(get("changing.js", "Accept-Encoding", BROWSER, "If-None-Match", etag).body()).isEqualTo("later");
    }

    @Test
    void aModuleIsKeptForAYear() throws Exception {
        HttpResponse<String> module = get("0123456789abcdef/chunks/A.js", "Accept-Encoding", BROWSER);

        assertThat(module.body()).endsWith("A.js.br");
        assertThat(module.headers().allValues("cache-control")).containsExactly("max-age=31536000, public, immutable");
    }
}
