package dev.thalweg.teavm.internal.watch;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The Java files of a page, and their classes in a temporary folder. */
public final class Sources {
    private final List<Path> folders;
    private final Path classes;
    private @Nullable Map<Path, Long> times;

    public Sources(List<Path> folders) throws IOException {
        for (Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                throw new IllegalArgumentException("there is no folder " + folder.toAbsolutePath());
            }
        }
        this.folders = folders;
        classes = Files.createTempDirectory("thalweg-page");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(classes.toFile())));
    }

    public List<Path> folders() {
        return folders;
    }

    /** Returns whether this is the first call, or a file was changed, added or removed since the last one. */
    public boolean changed() {
        Map<Path, Long> before = times;
        times = files().stream().collect(Collectors.toMap(File::toPath, File::lastModified, Math::max));
        return !times.equals(before);
    }

    /** Returns the folder of the classes, or null after printing the errors. */
    public @Nullable Path compile() throws IOException {
        delete(classes.toFile());
        Files.createDirectories(classes);
        Stream<String> options = Stream.of("-g", "-parameters", "-proc:none", "-encoding", "UTF-8", "-d",
                classes.toString(), "-cp", System.getProperty("java.class.path"));
        return ToolProvider.getSystemJavaCompiler().run(null, null, null,
                Stream.concat(options, files().stream().map(File::toString)).toArray(String[]::new)) == 0 ? classes
                        : null;
    }

    private List<File> files() {
        return folders.stream().flatMap(folder -> javaFiles(folder.toFile())).toList();
    }

    /* Unlike Files.walk, this does not fail while an editor replaces a file. Editors hide their own files. */
    private static Stream<File> javaFiles(File start) {
        File[] children = start.listFiles();
        return children != null
                ? Stream.of(children).filter(child -> !child.isHidden()).flatMap(Sources::javaFiles)
                : start.getName().endsWith(".java") ? Stream.of(start) : Stream.empty();
    }

    private static void delete(File file) {
        File[] children = file.listFiles();
        if (children != null) {
            Stream.of(children).forEach(Sources::delete);
        }
        var _ = file.delete();
    }
}
