package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.thalweg.e2e.support.DocumentedProgram;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.auth.internal.TokenCheck;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in the documentation with a real service, and compares what they print with their comments. */
@Tag("interop")
class DocumentedProgramsIT {
    private static final Path MODULE = Path.of(System.getProperty("thalweg.root"), "web", "target", "module");
    /** Programs that need input or do not end by themselves. Other tests run them. */
    private static final Set<String> INTERACTIVE = Set.of("fluid.md", "java.md", "javascript.md", "tokens.md",
            "webhooks.md", "editors/yjs.md", "install.md");
    private static final String NEXT = "next program: ";

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @TempDir
    Path folder;

    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new MemoryStore(), outcomes -> new MemoryJournal());
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    /** Runs the classes whose names are its arguments, in a JVM of their own. */
    static final class Runner {
        private Runner() {}

        public static void main(String[] classes) throws ReflectiveOperationException {
            for (String name : classes) {
                System.out.println(NEXT + name);
                launch(Class.forName(name));
            }
        }

        /** Calls {@code main} as the command {@code java} does: it need not be static, or have a parameter. */
        private static void launch(Class<?> program) throws ReflectiveOperationException {
            Method main = Stream.of(program.getDeclaredMethods()).filter(method -> method.getName().equals("main"))
                    .findFirst().orElseThrow();
            main.setAccessible(true);
            Object instance = null;
            if (!Modifier.isStatic(main.getModifiers())) {
                Constructor<?> constructor = program.getDeclaredConstructor();
                constructor.setAccessible(true);
                instance = constructor.newInstance();
            }
            main.invoke(instance, main.getParameterCount() == 0 ? new Object[0] : new Object[] {new String[0]});
        }
    }

    @Test
    void javaProgramsPrintWhatTheirCommentsSay() throws IOException {
        List<DocumentedProgram> programs = DocumentedProgram.in("java");
        compile(programs);
        List<DocumentedProgram> run = programs.stream().filter(each -> !INTERACTIVE.contains(each.page())).toList();
        // The class path of the tests has the configuration files of two services, which logback reports otherwise.
        List<String> arguments = new ArrayList<>(
                List.of("-Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener", "-cp",
                        classPath(), Runner.class.getName()));
        run.forEach(program -> arguments.add(program.className()));
        Map<String, List<String>> printed = printed(ProcessCommand.java(arguments).folder(folder).run());
        assertThat(run).hasSizeGreaterThan(15).allSatisfy(program -> {
            assertThat(program.printed()).as("comments in %s", program.page()).isNotEmpty();
            assertThat(printed.get(program.className())).as(program.page()).isEqualTo(program.printed());
        });
    }

    @Test
    void everyJavaBlockIsACompleteProgram() throws IOException {
        assertThat(DocumentedProgram.partsIn("java")).extracting(DocumentedProgram::page).isEmpty();
    }

    @Test
    void javaScriptProgramsPrintWhatTheirCommentsSay() throws IOException {
        installModule();
        List<DocumentedProgram> run = DocumentedProgram.in("js").stream()
                .filter(each -> !INTERACTIVE.contains(each.page())).toList();
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < run.size(); i++) {
            Files.writeString(folder.resolve(i + ".mjs"), run.get(i).textFor(server.address()));
            all.append("console.log('").append(NEXT).append(i).append("');\nawait import('./").append(i)
                    .append(".mjs');\n");
        }
        Files.writeString(folder.resolve("all.mjs"), all);
        Map<String, List<String>> printed = printed(node("all.mjs").run());
        assertThat(run).hasSizeGreaterThan(15);
        for (int i = 0; i < run.size(); i++) {
            assertThat(run.get(i).printed()).as("comments in %s", run.get(i).page()).isNotEmpty();
            assertThat(printed.get(String.valueOf(i))).as(run.get(i).page()).isEqualTo(run.get(i).printed());
        }
    }

    @Test
    void theHierarchyOfTheManualKeepsAllPagesInRandomRuns() throws IOException {
        installModule();
        node(Path.of(System.getProperty("thalweg.root"), "e2e/module/hierarchy.mjs").toString()).run();
    }

    /** Configuration files, and clients of services that do not exist here. */
    @Test
    void partsInJavaScriptAreValid() throws IOException {
        for (DocumentedProgram part : DocumentedProgram.partsIn("js")) {
            Path file = Files.writeString(folder.resolve("part.mjs"), part.text());
            ProcessCommand.of("node", "--check", file.toString()).run();
        }
    }

    @Test
    void theFirstProgramsInJavaAndJavaScriptAndOnAPageEditOneDocument() throws IOException {
        // The page may create the document at the same time as another program.
        browser.expect("409.* at .*/documents/.*");
        DocumentedProgram lunch = programOf("java", "java.md");
        compile(List.of(lunch));
        installModule();
        Files.writeString(folder.resolve("lunch.mjs"), programOf("js", "javascript.md").textFor(server.address()));
        Files.writeString(folder.resolve("lunch.html"), programOf("html", "javascript.md").textFor(server.address()));
        try (ChildProcess ada = ProcessCommand.java(List.of("-cp", classPath(), lunch.className(), "Ada"))
                .folder(folder).start();
                ChildProcess bob = node("lunch.mjs", "Bob").start();
                StaticServer host = StaticServer.of(folder)) {
            Page page = browser.visit(host.address("/lunch.html"), new Browser.NewContextOptions());
            ada.writeLine("soup");
            bob.awaitLine("soup: 1");
            bob.writeLine("soup");
            ada.awaitLine("soup: 2");
            page.getByLabel("Dish").fill("stew");
            page.getByText("Vote").click();
            ada.awaitLine("stew: 1");
            bob.awaitLine("stew: 1");
            PlaywrightAssertions.assertThat(page.locator("pre")).hasText("soup: 2\nstew: 1");
            assertThat(ada.finish()).isZero();
            assertThat(bob.finish()).isZero();
        }
    }

    @Test
    void theTokenServerSignsValidTokens() throws Exception {
        int port = ChildProcess.freePort();
        DocumentedProgram tokens = programOf("java", "tokens.md");
        compile(List.of(new DocumentedProgram(tokens.page(), tokens.number(), "java",
                tokens.text().replace("8080", port + ""))));
        try (ChildProcess process = ProcessCommand.java(List.of("-cp", classPath(), tokens.className())).start();
                HttpClient http = HttpClient.newHttpClient()) {
            process.awaitPort(port);
            String token = http.send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/token/plan"))
                    .build(), HttpResponse.BodyHandlers.ofString()).body();
            TokenCheck check = new TokenCheck(Tenants.of(Map.of("acme", "SECRET")), System::currentTimeMillis);
            assertThat(check.forDocument(token, "acme", "plan")).isInstanceOf(Access.Granted.class);
            assertThat(http.send(HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/token/")).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode()).as("the empty id").isEqualTo(403);
        }
    }

    private static DocumentedProgram programOf(String language, String page) throws IOException {
        return DocumentedProgram.in(language).stream().filter(each -> each.page().equals(page)).findFirst()
                .orElseThrow();
    }

    private void compile(List<DocumentedProgram> programs) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (DocumentedProgram program : programs) {
            Path source = folder.resolve(program.className() + ".java");
            assertThat(source).as("class names are unique, see %s", program.page()).doesNotExist();
            sources.add(Files.writeString(source, program.textFor(server.address())));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            assertThat(compiler.getTask(null, files, null, List.of("-d", folder.toString(), "-cp",
                    System.getProperty("java.class.path"), "-proc:none"), null,
                    files.getJavaFileObjectsFromPaths(sources))
                    .call()).as("the programs compile").isTrue();
        }
    }

    private String classPath() {
        return folder + File.pathSeparator + System.getProperty("java.class.path");
    }

    /** Copies the ES module to where programs in Node.js and the page expect it. */
    private void installModule() throws IOException {
        assertThat(MODULE.resolve("thalweg.js")).as("the ES module (./dev module)").exists();
        for (String place : List.of("node_modules/thalweg", "thalweg")) {
            Path target = Files.createDirectories(folder.resolve(place));
            try (Stream<Path> files = Files.walk(MODULE)) {
                for (Path file : files.skip(1).toList()) {
                    Files.copy(file, target.resolve(MODULE.relativize(file)));
                }
            }
        }
    }

    private ProcessCommand node(String... arguments) {
        List<String> command = new ArrayList<>(List.of("node", "--no-warnings"));
        command.addAll(List.of(arguments));
        return ProcessCommand.of(command).folder(folder);
    }

    /** Returns the lines that each program has printed. */
    private static Map<String, List<String>> printed(String output) {
        Map<String, List<String>> programs = new LinkedHashMap<>();
        List<String> current = new ArrayList<>();
        for (String line : output.lines().filter(line -> !line.isBlank()).toList()) {
            if (line.startsWith(NEXT)) {
                current = new ArrayList<>();
                programs.put(line.substring(NEXT.length()), current);
            } else {
                current.add(line);
            }
        }
        return programs;
    }
}
