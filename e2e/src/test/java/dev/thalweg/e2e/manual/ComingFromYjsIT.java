package dev.thalweg.e2e.manual;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.DocumentedProgram;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs of docs/editors/yjs.md on a database that Hocuspocus has written. */
@Tag("interop")
@EnabledOnOs(OS.LINUX)
@Tag("deep")
class ComingFromYjsIT {
    private static final List<String> NAMES = List.of("minutes", "team/notes für 2");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir
    Path folder;

    private static DocumentedProgram program(String language) throws IOException {
        return DocumentedProgram.in(language).stream().filter(each -> each.page().equals("editors/yjs.md")).findFirst()
                .orElseThrow();
    }

    private static String node(Path project, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("node", "--preserve-symlinks"));
        List.of(arguments).forEach(argument -> command.add(argument.toString()));
        return ProcessCommand.of(command).folder(project).limit(LIMIT).run();
    }

    @Test
    void editorsShowTheMovedTextsAsTheyWere() throws Exception {
        Path project = Samples.install("e2e/yjs").toAbsolutePath();
        if (!Files.isSymbolicLink(project.resolve("node_modules/thalweg"))) {
            Files.createSymbolicLink(project.resolve("node_modules/thalweg"), Path.of("../../../web/target/module"));
        }
        Path database = folder.resolve("db.sqlite");
        Path texts = folder.resolve("texts.jsonl");
        node(project, "hocuspocus.mjs", database);
        Path export = Files.createDirectories(project.resolve("target")).resolve("export.mjs");
        assertThat(node(project, Files.writeString(export, program("js").text()), database, texts))
                .containsOnlyOnce("left out").contains("minutes: left out the field settings");

        try (ThalwegServer server = ThalwegServer.start(
                ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)), new MemoryStore(),
                outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Bob"))) {
            Path source = Files.writeString(folder.resolve("ImportTexts.java"),
                    program("java").textFor(server.address()));
            ProcessCommand importer = ProcessCommand.java(List.of("-Dstdout.encoding=UTF-8", "-cp",
                    System.getProperty("java.class.path"), source.toString(), texts.toString())).limit(LIMIT);
            assertThat(importer.run()).contains(NAMES.stream().map(name -> name + ": stored").toList())
                    .doesNotContain("left out", "skipped");
            assertThat(importer.run()).contains(NAMES.stream().map(name -> name + ": skipped").toList());

            JsonObject.Builder exports = JsonObject.builder();
            for (String name : NAMES) {
                String json = client.openText(name).get(1, MINUTES)
                        .read(text -> RichTextFormat.JSON.export(text.collaborative()));
                exports.put(name, json);
            }
            node(project, "compare.mjs", server.address(),
                    Files.writeString(folder.resolve("exports.json"), exports.build().toJson()));
        }
    }
}
