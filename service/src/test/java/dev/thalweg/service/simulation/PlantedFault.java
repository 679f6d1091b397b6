package dev.thalweg.service.simulation;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/** An entry of {@code faults.txt}: a replacement in one source file of the product. */
record PlantedFault(String name, Path source, String original, String replacement) {
    private static final Path LIST = Path.of("src/test/resources/simulation/faults.txt");

    static List<PlantedFault> all() throws IOException {
        List<String> lines = Files.readAllLines(LIST).stream().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
        List<PlantedFault> faults = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 4) {
            String[] place = lines.get(i + 1).split(" ");
            faults.add(new PlantedFault(lines.get(i).replaceAll(":.*", ""),
                    Path.of("..", place[0], "src/main/java/dev/thalweg", place[1].replace('.', '/') + ".java"),
                    lines.get(i + 2).substring(1), lines.get(i + 3).substring(1)));
        }
        return faults;
    }

    /** Returns the source with the fault, or throws an {@link IllegalStateException} if the entry is outdated. */
    String plant() throws IOException {
        String text = Files.readString(source);
        List<MatchResult> found = Pattern.compile(Arrays.stream(original.replace(" ", "").split(""))
                .map(Pattern::quote).collect(Collectors.joining("\\s*"))).matcher(text).results().toList();
        if (found.size() != 1) {
            throw new IllegalStateException(name + ": " + source + " has " + found.size() + " times" + original);
        }
        return text.substring(0, found.getFirst().start()) + replacement + text.substring(found.getFirst().end());
    }

    /** Compiles the source with the fault into an empty folder. */
    void compile(Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve(source.getFileName()), plant());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, "-proc:none", "-parameters", "-nowarn",
                "-encoding", "UTF-8", "-d", folder.toString(), file.toString()) != 0) {
            throw new IllegalStateException(name + " does not compile: " + errors);
        }
    }

    /** Calls {@link Simulation#firstFailure} in a second copy of all classes, in which those of a folder come first. */
    static long firstFailure(Path folder, long first, int seeds) throws IOException, ReflectiveOperationException {
        List<URL> path = new ArrayList<>(List.of(folder.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(path.toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            Method search = loader.loadClass(Simulation.class.getName()).getDeclaredMethod("firstFailure", long.class,
                    int.class);
            search.setAccessible(true);
            return (long) search.invoke(null, first, seeds);
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }
}
