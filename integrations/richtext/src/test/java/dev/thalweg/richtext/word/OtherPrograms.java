package dev.thalweg.richtext.word;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.Attributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads files with pandoc, and saves them with LibreOffice. */
final class OtherPrograms {
    /** The text of a file with all its changes accepted, and with all rejected. */
    record Readings(String accepted, String rejected) {}

    private static final Set<String> INLINE = Set.of("Span", "Strong", "Emph", "Underline", "SmallCaps", "Link",
            "Strikeout", "Superscript", "Subscript");

    /* LibreOffice 7.4 displaces the changes that follow a field in a note. */
    private static final Pattern IN_WORD = Pattern.compile("\\w\\[[-+]|\\w]\\w");

    private OtherPrograms() {}

    static Readings read(Path file) throws IOException, InterruptedException, ProtocolException {
        // One run gives both texts, but moves spaces out of changes. That matters if a change covers a part of a word.
        byte[] bytes = Files.readAllBytes(file);
        boolean exact = IN_WORD.matcher(TrackedFiles.shown(bytes, "footnotes")).find();
        JsonValue tree = tree(file, exact ? "accept" : "all");
        return new Readings(append(tree, "deletion", new StringBuilder()).toString(),
                append(exact ? tree(file, "reject") : tree, "insertion", new StringBuilder()).toString());
    }

    private static JsonValue tree(Path file, String changes)
            throws IOException, InterruptedException, ProtocolException {
        Path json = Path.of(file + ".json");
        run(List.of(InstalledProgram.find("pandoc"), "--track-changes=" + changes, "-o", json.toString(),
                file.toString()),
                file.resolveSibling("log"));
        JsonValue tree = JsonValue.parse(Files.readString(json));
        Files.delete(json);
        return tree;
    }

    private static StringBuilder append(@Nullable JsonValue node, String skipped, StringBuilder text) {
        if (node instanceof JsonArray array) {
            IntStream.range(0, array.size()).forEach(i -> append(array.get(i), skipped, text));
        } else if (node instanceof JsonObject object) {
            String type = Attributes.string(object, "t", "");
            String classes = type.equals("Span") && object.get("c") instanceof JsonArray span ? span.get(0).toJson()
                    : "";
            if (type.equals("Str")) {
                text.append(Attributes.string(object, "c", ""));
            } else if (!classes.contains('"' + skipped + '"') && !classes.contains("comment-start")) {
                String space = INLINE.contains(type) ? ""
                        : " ";
                text.append(space);
                IntStream.range(0, object.size()).forEach(i -> append(object.value(i), skipped, text));
                text.append(space);
            }
        }
        return text;
    }

    /** Replaces files of one folder by what LibreOffice saves. One process does that, because its start takes seconds. */
    static void save(List<Path> files) throws IOException, InterruptedException {
        if (files.isEmpty()) {
            return;
        }
        Path saved = files.getFirst().resolveSibling("saved");
        run(Stream
                .concat(Stream.of(InstalledProgram.find("lowriter"), "--headless",
                        "-env:UserInstallation=" + saved.resolveSibling("profile").toUri(),
                        "--convert-to", "docx", "--outdir", saved.toString()), files.stream().map(Path::toString))
                .toList(), saved.resolveSibling("log"));
        for (Path file : files) {
            Files.move(saved.resolve(file.getFileName()), file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void run(List<String> command, Path log) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            boolean done = process.waitFor(20, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(done).as("%s: %s", command, Files.readString(log)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
