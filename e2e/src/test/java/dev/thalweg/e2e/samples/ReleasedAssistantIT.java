package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.support.ThreadList.threadsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The sample "assistant" of release e453ba6a, built with the current libraries, continues with the data that it stored. */
@Tag("interop")
class ReleasedAssistantIT {
    private static final Path RELEASED = Path.of(System.getProperty("thalweg.root"), "e2e/released");
    private static final Path DATA = RELEASED.resolve("data/e453ba6a");
    private static final String PASSWORD = "only-for-this-test";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    @TempDir
    Path folder;

    @Test
    void continuesItsNegotiation() throws Exception {
        copy(DATA.resolve("assistant"), folder.resolve("data"));
        try (ChildProcess sample = buildAndStart()) {
            String address = sample.awaitLine("Open ");
            Page ada = logIn(address);
            ada.evaluate("stored => void Object.assign(sessionStorage, JSON.parse(stored))",
                    Files.readString(DATA.resolve("browser/session-storage.json")));
            ada.locator("#contracts a").click();

            checkText(ada);
            // The margin hides the cards for which it has no room.
            threadsOf(ada).element().evaluate("element => element.removeAttribute('layout')");
            sendUnsentComments(ada);
            checkThreads(ada);
            assertThat(ada.locator("thalweg-status")).hasText("Saved");
            assertThat(readAsAgent(ada, address)).contains("Which barge?", "Ask the owner").doesNotContain("could go");

            Path redline = folder.resolve("redline.docx");
            ada.waitForDownload(() -> ada.locator("#redline").click()).saveAs(redline);
            assertThat(CustomerFile.read(redline)).contains("Form of the owner", "Basel", "Ask the owner")
                    .doesNotContain("could go");
            ada.locator("#file").setInputFiles(redline);
            assertThat(ada.locator("#report")).containsText("New suggestions: 0. New comments: 0.");
            ada.navigate("about:blank");
        }
    }

    private static void checkText(Page page) {
        assertThat(page.locator(".tiptap .thalweg-reference")).hasText(new String[] {"1.1", "1.2(a)"});
        assertThat(page.locator(".tiptap .thalweg-note")).hasText(new String[] {"1", "i"});
        assertThat(page.locator(".tiptap [data-label='2.1']")).containsText("returns to Basel");
        assertThat(page.locator(".tiptap img.thalweg-comment")).hasJSProperty("naturalWidth", 64);
        // These words were edited after their place had been stored, so their quotation does not find them.
        assertThat(page.locator(".tiptap .thalweg-internal")).hasText("after about sixty days");
    }

    private static void sendUnsentComments(Page page) {
        for (int unsent = 3; unsent > 0; unsent--) {
            assertThat(threadsOf(page).input()).hasCount(unsent);
            threadsOf(page).element().getByText("Send ·").first().click();
            page.keyboard().press("Escape");
        }
        assertThat(threadsOf(page).input()).hasCount(0);
        assertThat(card(page, "Not before May")).containsText("InternalStart");
        assertThat(card(page, "Which barge?")).containsText("Ask the owner");
        assertThat(page.locator(".tiptap .thalweg-internal").last()).hasText("tolls");
    }

    private static void checkThreads(Page page) {
        assertThat(card(page, "Nearer to us")).containsText("This suggestion was accepted.");
        assertThat(card(page, "Too seldom")).containsText("This suggestion was declined.");
        assertThat(card(page, "We need at least")).containsText("InternalAnnual fee");
        card(page, "As usual").getByText("Apply").click();
        assertThat(page.getByLabel("Days for payment")).hasValue("30");
    }

    private static Locator card(Page page, String body) {
        return page.locator(".thalweg-thread").filter(new Locator.FilterOptions().setHasText(body));
    }

    private Page logIn(String address) {
        Page page = browser.visit(address, new Browser.NewContextOptions().setViewportSize(1280, 2000));
        page.getByLabel("Username").fill("ada");
        page.getByLabel("Password").fill(PASSWORD);
        page.getByLabel("Password").press("Enter");
        assertThat(page.locator("#logout")).containsText("ada");
        return page;
    }

    private static String readAsAgent(Page page, String address) {
        String login = Base64.getEncoder().encodeToString(("ada:" + PASSWORD).getBytes(UTF_8));
        String call = """
                {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                 "params": {"name": "read_contract", "arguments": {"id": "carl:charter"}}}""";
        return page.request().post(address + "mcp", RequestOptions.create().setHeader("Authorization", "Basic " + login)
                .setHeader("Content-Type", "application/json")
                .setHeader("Accept", "application/json, text/event-stream").setData(call)).text();
    }

    /* The packages and jars are those of the current sample, which saves an installation and a run of Maven. */
    private ChildProcess buildAndStart() throws IOException {
        Path current = Samples.install("samples/assistant");
        copy(RELEASED.resolve("programs/e453ba6a/samples/assistant"), folder);
        Path packages = Files.createSymbolicLink(folder.resolve("node_modules"), current.resolve("node_modules"));
        ProcessCommand.of(packages.resolve(".bin/esbuild").toString(), "page/*.html", "page/list.ts",
                "page/contract.ts", "--bundle", "--format=esm", "--loader:.html=copy", "--preserve-symlinks",
                "--outdir=dist").folder(folder).run();
        Files.delete(packages);

        try (FileSystem jar = FileSystems.newFileSystem(current.resolve("target/assistant.jar"))) {
            copy(jar.getPath("/BOOT-INF/lib"), folder.resolve("lib"));
        }
        compile();
        return ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                String.join(File.pathSeparator, "classes", "src/main/resources", "lib/*"),
                "org.example.assistant.AssistantApplication", "--assistant.password=" + PASSWORD, "--server.port=0"))
                .folder(folder).limit(Duration.ofMinutes(5)).start();
    }

    private void compile() throws IOException {
        Stream<String> options = Stream.of("-proc:none", "-parameters", "-d", folder.resolve("classes").toString(),
                "-cp", String.join(File.pathSeparator, files("lib")));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors,
                Stream.concat(options, files("src/main/java").stream()).toArray(String[]::new));
        assertThat(status).as(errors.toString(UTF_8)).isZero();
    }

    private List<String> files(String path) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(path))) {
            return files.filter(Files::isRegularFile).map(Path::toString).toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
