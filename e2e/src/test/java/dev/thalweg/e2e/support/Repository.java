package dev.thalweg.e2e.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The sources of this build. */
public final class Repository {
    public static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    /** The version in Maven. */
    public static final String VERSION = System.getProperty("thalweg.version");

    /** Build output, installed packages, released data, and a VitePress site, which checks its own links. */
    private static final Set<String> SKIPPED = Set.of("target", "node_modules", "dist", "e2e/released/data",
            "e2e/handbook");
    private static final List<Path> FILES = files();

    private Repository() {}

    public static List<Path> filesEndingWith(String... endings) {
        return FILES.stream().filter(file -> {
            for (String ending : endings) {
                if (file.toString().endsWith(ending)) {
                    return true;
                }
            }
            return false;
        }).toList();
    }

    private static List<Path> files() {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    String name = folder.getFileName().toString();
                    boolean skipped = !folder.equals(ROOT) && (name.startsWith(".") || SKIPPED.contains(name)
                            || SKIPPED.contains(ROOT.relativize(folder).toString()));
                    return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    files.add(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }
}
