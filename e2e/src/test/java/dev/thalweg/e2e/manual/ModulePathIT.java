package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in {@code e2e/modular} on the module path, with the module declarations of the manual. */
@Tag("interop")
class ModulePathIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root")).toAbsolutePath().normalize();
    private static final Map<String, String> CLIENT = Map.of("core/base", "base", "core/crdt", "crdt", "core/protocol",
            "protocol", "core/dds", "dds", "core/client", "client", "core/replication", "replication",
            "core/localfirst", "localfirst", "jvm", "jvm");
    private static final Map<String, String> BACKEND = Map.of("jvm/journals", "journals", "server", "server",
            "service/embedded", "embedded", "integrations/jackson", "jackson");
    /** The jars that the backend's modules depend on. */
    private static final Pattern LIBRARIES = Pattern
            .compile(
                    "(vertx|netty|sqlite-jdbc|nimbus-jose-jwt|postgresql|jackson-(core|databind|annotations))-.*\\.jar");
    private static final String VISITED = "Visit[name=Ada, day=2027-03-01] [Weir]";

    @TempDir
    Path folder;

    @Test
    void aClient() throws Exception {
        try (var server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new MemoryStore())) {
            assertThat(run("example.client", jars(CLIENT), List.of("client/app/Client.java"), "app.Client",
                    server.address(), "tinylicious", "12345")).containsExactly("example.client null []");
        }
    }

    @Test
    void aBackendWithTheServiceAndJackson() throws Exception {
        List<String> path = new ArrayList<>(jars(CLIENT));
        path.addAll(jars(BACKEND));
        classPath().filter(entry -> LIBRARIES.matcher(entry.getFileName().toString()).matches())
                .forEach(entry -> path.add(entry.toString()));
        assertThat(run("example.backend", path, List.of("client/app/Client.java", "backend/app/Backend.java"),
                "app.Backend", folder.resolve("data").toString()))
                .containsExactly("example.backend null []", "example.backend " + VISITED, "{\"a\":[1]}");
    }

    private List<String> run(String module, List<String> jars, List<String> sources, String main, String... arguments)
            throws IOException {
        Matcher declared = Pattern.compile("module " + Pattern.quote(module) + " \\{[^}]*}")
                .matcher(Files.readString(ROOT.resolve("docs/reference/clients.md")));
        assertThat(declared.find()).as("the declaration of %s", module).isTrue();
        String path = String.join(File.pathSeparator, jars);
        Path classes = folder.resolve("classes");
        List<String> javac = new ArrayList<>(List.of("--module-path", path, "-d", classes.toString(),
                Files.writeString(folder.resolve("module-info.java"), declared.group()).toString()));
        sources.forEach(source -> javac.add(ROOT.resolve("e2e/modular").resolve(source).toString()));
        tool("javac", javac);
        List<String> java = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "--module-path",
                classes + File.pathSeparator + path, "--module", module + "/" + main));
        java.addAll(List.of(arguments));
        return ProcessCommand.java(java).run().lines().toList();
    }

    /** Returns the jars of folders of the project, whose module names must end as given. */
    private List<String> jars(Map<String, String> names) throws IOException {
        List<String> jars = new ArrayList<>();
        for (Map.Entry<String, String> name : names.entrySet()) {
            Path project = ROOT.resolve(name.getKey());
            String module = "dev.thalweg." + name.getValue();
            assertThat(project.resolve("pom.xml")).content().contains("<thalweg.module>" + module + "<");
            Path built = classPath().filter(entry -> project.resolve("target").equals(entry.getParent()))
                    .filter(entry -> !entry.endsWith("test-classes")).findFirst().orElseThrow();
            if (Files.isDirectory(built)) {
                // The build has not packaged it. Without a manifest, the name of the file is that of the module.
                Path jar = folder.resolve(module + ".jar");
                tool("jar",
                        List.of("--create", "--no-compress", "--file", jar.toString(), "-C", built.toString(), "."));
                built = jar;
            }
            assertThat(ModuleFinder.of(built).find(module)).as(built.toString()).isPresent();
            jars.add(built.toString());
        }
        return jars;
    }

    private static Stream<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize());
    }

    private static void tool(String name, List<String> arguments) {
        StringWriter messages = new StringWriter();
        PrintWriter out = new PrintWriter(messages, true);
        int status = ToolProvider.findFirst(name).orElseThrow().run(out, out, arguments.toArray(String[]::new));
        assertThat(status).as(messages.toString()).isZero();
    }
}
