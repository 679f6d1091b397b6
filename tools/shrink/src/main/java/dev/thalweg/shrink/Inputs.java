package dev.thalweg.shrink;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Detects whether a program was compiled from the same classes before, so that a build can reuse it. */
final class Inputs {
    private final String classes;

    private Inputs(String classes) {
        this.classes = classes;
    }

    /** Reads every file on a class path. A module has the same digest as a folder and as a jar. */
    static Inputs of(List<String> classPath) throws IOException {
        MessageDigest digest = sha256();
        for (String entry : classPath) {
            Path path = Path.of(entry);
            if (Files.isDirectory(path)) {
                read(path, digest);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(path)) {
                    read(jar.getPath("/"), digest);
                }
            }
        }
        return new Inputs(HexFormat.of().formatHex(digest.digest()));
    }

    private static void read(Path root, MessageDigest digest) throws IOException {
        Map<String, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            all.filter(Files::isRegularFile).forEach(
                    file -> files.put(root.relativize(file).toString().replace(File.separatorChar, '/'), file));
        }
        for (Map.Entry<String, Path> file : files.entrySet()) {
            // Maven adds these when it packs a folder.
            if (!file.getKey().equals("META-INF/MANIFEST.MF") && !file.getKey().startsWith("META-INF/maven/")) {
                digest.update(file.getKey().getBytes(StandardCharsets.UTF_8));
                digest.update(Files.readAllBytes(file.getValue()));
            }
        }
    }

    /** Returns whether the files of a program exist and were compiled from these inputs. */
    boolean made(BrowserProgram program, Path file, Path mark) throws IOException {
        return Files.exists(file) && Files.exists(mark) && Files.readString(mark).equals(key(program));
    }

    /** Records that a program was compiled from these inputs. */
    void note(BrowserProgram program, Path mark) throws IOException {
        Files.writeString(mark, key(program));
    }

    private String key(BrowserProgram program) {
        byte[] row = program.toString().getBytes(StandardCharsets.UTF_8);
        return classes + " " + HexFormat.of().formatHex(sha256().digest(row));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
