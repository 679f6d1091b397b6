package dev.thalweg.shrink;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.teavm.tooling.builder.BuildException;

/**
 * Compiles the browser programs of a table, one per processor at a time: {@code Programs TABLE OUTPUT CLASSPATH PROJECT
 * GROUPS TARGETS}. Sources for debuggers are read from the modules below the folder {@code PROJECT}. {@code GROUPS} and
 * {@code TARGETS} are comma-separated lists that select rows; {@code all} selects everything. Programs whose classes
 * have not changed are not compiled again. With the system property {@code thalweg.shrink.skip}, JavaScript stays as
 * TeaVM writes it. With {@code thalweg.shrink.readable}, it is shrunk, but functions keep their names.
 */
public final class Programs {
    /** The memory that TeaVM needs for the largest program, in bytes. */
    private static final long MEMORY = 1L << 30;

    private final boolean shrinks = !Boolean.getBoolean("thalweg.shrink.skip");
    private final boolean readable = Boolean.getBoolean("thalweg.shrink.readable");
    private final Path output;
    private final Path work;
    private final Teavm teavm;
    private final Inputs inputs;

    private Programs(Path output, List<String> classPath, List<String> sources)
            throws IOException, URISyntaxException {
        this.output = output;
        work = output.resolve("programs");
        teavm = new Teavm(work.resolve("cache"), classPath, sources);
        // Programs also depend on the classes of this module.
        List<String> all = new ArrayList<>(classPath);
        all.add(Path.of(Programs.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
        inputs = Inputs.of(all);
    }

    /**
     * Compiles the selected programs.
     *
     * @param arguments see the description of this class
     * @throws Exception if a program cannot be compiled
     */
    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 6) {
            throw new IllegalArgumentException("usage: Programs TABLE OUTPUT CLASSPATH PROJECT GROUPS TARGETS");
        }
        List<BrowserProgram> selected = new ArrayList<>();
        for (BrowserProgram program : BrowserProgram.read(Path.of(arguments[0]))) {
            if (selects(arguments[4], program.group()) && selects(arguments[5], program.target().word())) {
                selected.add(program);
            }
        }
        // The longest first, so that no processor is idle while another compiles the last one.
        selected.sort(Comparator.comparingInt(BrowserProgram::weight).reversed());
        new Programs(Path.of(arguments[1]), paths(arguments[2]), sources(Path.of(arguments[3]))).compile(selected);
    }

    private static List<String> paths(String joined) {
        return List.of(joined.split(File.pathSeparator, -1));
    }

    /** Finds the folders {@code src/main/java} of modules, which are at most two levels below the project. */
    private static List<String> sources(Path project) throws IOException {
        Path ending = Path.of("src", "main", "java");
        try (Stream<Path> folders = Files.find(project, 5,
                (path, attributes) -> attributes.isDirectory() && path.endsWith(ending))) {
            return folders.sorted().map(Path::toString).toList();
        }
    }

    private static boolean selects(String words, String row) {
        return words.equals("all") || Stream.of(row.split(",", -1)).anyMatch(Set.of(words.split(",", -1))::contains);
    }

    private void compile(List<BrowserProgram> programs) throws Exception {
        Runtime machine = Runtime.getRuntime();
        long atOnce = Math.max(1, Math.min(machine.availableProcessors(), machine.maxMemory() / MEMORY));
        ExecutorService threads = Executors.newFixedThreadPool((int) atOnce);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (BrowserProgram program : programs) {
                all.add(threads.submit(() -> {
                    compile(program);
                    return null;
                }));
            }
            for (Future<?> each : all) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } finally {
            threads.shutdownNow();
        }
    }

    private void compile(BrowserProgram program) throws IOException, BuildException {
        Path file = output.resolve(program.file());
        // Each program is compiled in a folder of its own, so that pages never load partially written files.
        Path folder = work.resolve(program.file());
        Path mark = work.resolve(program.file() + ".inputs");
        boolean reusable = shrinks && !readable;
        if (reusable && inputs.made(program, file, mark)) {
            return;
        }
        Files.deleteIfExists(mark);
        long started = System.nanoTime();
        Path fresh = Files.createDirectories(folder).resolve(file.getFileName());
        teavm.compile(program, fresh);
        if (program.target() == BrowserProgram.Target.JS) {
            if (shrinks) {
                Shrink.shrink(fresh, program.published(), readable ? Shrink.Names.READABLE : Shrink.Names.SHORT);
            } else {
                Files.writeString(fresh, ImportHook.call(Files.readString(fresh)));
            }
        }
        if (!program.runtime().isEmpty()) {
            Path runtime = folder.resolve(program.runtime() + "-runtime.js");
            copy("org/teavm/backend/wasm/wasm-gc-module-runtime.min.js", runtime);
            Files.writeString(runtime, ImportHook.hideImports(Files.readString(runtime)));
        }
        if (!program.runtime().isEmpty() && program.debug()) {
            copy("org/teavm/backend/wasm/deobfuscator.wasm", folder.resolve(program.runtime() + "-deobfuscator.wasm"));
        }
        publish(folder, file.resolveSibling(""));
        if (reusable) {
            inputs.note(program, mark);
        }
        System.out.printf("  %s: %d kB, %.1f s%n", program.file(), Files.size(file) / 1000,
                (System.nanoTime() - started) / 1e9);
    }

    /** Moves the files of a folder into another one, each atomically. */
    private static void publish(Path from, Path to) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(from)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
            Path target = to.resolve(from.relativize(file).toString());
            Files.createDirectories(target.resolveSibling(""));
            Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void copy(String resource, Path file) throws IOException {
        try (InputStream in = Programs.class.getClassLoader().getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("TeaVM lacks " + resource);
            }
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
