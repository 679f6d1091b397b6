package dev.thalweg.e2e.manual;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the web application of {@code in-process.md} in Tomcat, and redeploys it. */
@Tag("interop")
class WarIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    /* It has Tomcat, the WebJar, and a later Netty than this build, which registers with the Flight Recorder. */
    private static final Path SAMPLE = ROOT.resolve("samples/approval/target/approval.jar");
    private static final Pattern LIBRARIES = Pattern
            .compile("(thalweg-(?!spring)|vertx-|netty-|sqlite-jdbc-|nimbus-|postgresql-|jackson-core-2"
                    + "|commonmark-|autolink-|jsoup-|java-diff-utils-).*");

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @TempDir
    Path folder;

    @Test
    void keepsItsDocumentsAndLeavesNoClassLoaderBehind() throws Exception {
        // The WebJar is empty without these packages.
        Samples.install("integrations/js");
        build();
        int port = ChildProcess.freePort();
        String address = "http://127.0.0.1:" + port + "/shop/";
        browser.expect("net::ERR_|WebSocket|status of (40[34]|503) ");
        // Soft references would delay the collection.
        try (ChildProcess tomcat = ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1",
                "--add-opens=java.base/java.lang=ALL-UNNAMED", "-XX:SoftRefLRUPolicyMSPerMB=0", "-cp",
                jars("tomcat"), ROOT.resolve("e2e/war/Host.java").toString(), String.valueOf(port)))
                .environment(Map.of("THALWEG_KEY", "k".repeat(32), "THALWEG_DATA", folder.resolve("data").toString()))
                .folder(folder).start()) {
            tomcat.awaitLine("Started");
            Page ada = visit(address, "ada");
            assertThat(ada.locator("output")).hasText("1");
            checkRoutes(ada, address);
            visit(address, "bob");
            assertThat(ada.locator("output")).hasText("2");
            for (int round = 1; round <= 2; round++) {
                tomcat.writeLine("redeploy");
                assertThat(tomcat.awaitLine("Class loaders after " + round + ": ")).isEqualTo("0");
                assertThat(visit(address, "bob").locator("output")).hasText(String.valueOf(2 + round));
                assertThat(ada.locator("output")).hasText(String.valueOf(2 + round));
            }
            assertThat(tomcat.log()).doesNotContain("SEVERE", "appears to have started a thread");
        }
    }

    private Page visit(String address, String user) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setHttpCredentials(user, "secret"));
        assertThat(page.locator("output")).not().isEmpty();
        return page;
    }

    private void checkRoutes(Page page, String address) {
        String get = "url => fetch(url).then(({ status, headers }) => `${status} ${headers.get('Cache-Control')}`)";
        assertThat(page.evaluate(get, "thalweg/token?document=visits")).isEqualTo("200 no-store");
        assertThat(page.evaluate(get, "thalweg/token?document=")).isEqualTo("403 no-store");
        assertThat(page.evaluate(get, "thalweg/token")).isEqualTo("403 no-store");
        assertThat(page.evaluate(get, "webjars/thalweg/importmap.js")).isEqualTo("200 no-store");
        Page stranger = browser.blank(new Browser.NewContextOptions());
        assertThat(stranger.request().get(address + "thalweg/token?document=visits").status()).isEqualTo(401);
    }

    private void build() throws IOException {
        Path inside = folder.resolve("shop/WEB-INF");
        try (FileSystem sample = FileSystems.newFileSystem(SAMPLE);
                Stream<Path> jars = Files.list(sample.getPath("BOOT-INF/lib"))) {
            for (Path jar : jars.toList()) {
                String name = jar.getFileName().toString();
                if (name.matches("(tomcat-embed-core|jakarta.annotation)-.*")) {
                    Files.copy(jar, Files.createDirectories(folder.resolve("tomcat")).resolve(name));
                } else if (LIBRARIES.matcher(name).matches()) {
                    Files.copy(jar, Files.createDirectories(inside.resolve("lib")).resolve(name));
                }
            }
        }
        Files.copy(ROOT.resolve("e2e/war/web.xml"), inside.resolve("web.xml"));
        Files.writeString(folder.resolve("shop/index.html"), block("html"));
        Path source = Files.writeString(folder.resolve("Documents.java"),
                block("java servlet").replace("port(7070)", "port(" + ChildProcess.freePort() + ")"));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d",
                inside.resolve("classes").toString(), "-cp",
                jars("tomcat") + File.pathSeparator + jars("shop/WEB-INF/lib"), source.toString())).isZero();
    }

    private String jars(String place) throws IOException {
        try (Stream<Path> jars = Files.list(folder.resolve(place))) {
            return jars.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static String block(String kind) throws IOException {
        Matcher block = Pattern.compile("(?ms)^```" + kind + "\n(.*?)^```$")
                .matcher(Files.readString(ROOT.resolve("docs/in-process.md")));
        assertThat(block.find()).as("a block of %s", kind).isTrue();
        return block.group(1);
    }
}
