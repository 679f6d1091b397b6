package dev.thalweg.bench.peers;

import dev.thalweg.testkit.CorpusFiles;
import dev.thalweg.testkit.workload.EditScript;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recorded editing histories in a format that all libraries can read. */
final class Histories {
    private static final Path PLACE = Path.of("tools/bench/target/peers/histories");

    private Histories() {}

    /**
     * Writes a history to an uncompressed file with one line. Characters beyond U+FFFF, which the libraries count
     * differently, are replaced.
     */
    static Path plain(Path file) throws IOException {
        Files.createDirectories(PLACE);
        Path plain = PLACE.resolve(name(file) + ".json");
        if (Files.exists(plain) && Files.getLastModifiedTime(plain).compareTo(Files.getLastModifiedTime(file)) > 0) {
            return plain;
        }
        StringBuilder text = new StringBuilder();
        try (BufferedReader reader = CorpusFiles.open(file)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                line.codePoints().map(point -> point > 0xFFFF ? '□' : point).forEach(text::appendCodePoint);
            }
        }
        Files.writeString(plain, text);
        return plain;
    }

    /** Writes a script to a file. */
    static Path write(String name, EditScript script) throws IOException {
        Files.createDirectories(PLACE);
        Path file = PLACE.resolve(name.replaceAll("[^A-Za-z0-9.]+", "-") + ".json");
        Files.writeString(file, script.toJson().toJson());
        return file;
    }

    /** Returns the name of a history. */
    static String name(Path file) {
        return file.getFileName().toString().replaceFirst("\\.json(\\.gz)?$", "").replaceFirst("-sequential$", "");
    }
}
