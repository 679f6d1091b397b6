package dev.thalweg.teavm;

import dev.thalweg.teavm.internal.watch.PageCompiler;
import dev.thalweg.teavm.internal.watch.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rebuilds the JavaScript of a page whenever one of its sources changes. Start it with the page's class path:
 *
 * <pre>java -cp CLASS_PATH dev.thalweg.teavm.Watch MAIN_CLASS OUTPUT_FOLDER SOURCE_FOLDER...</pre>
 *
 * <p>It writes {@code classes.js}, its source map and the loader {@code thalweg-page.js}, and deletes {@code classes.wasm}.
 * The program keeps its Java names and is not optimized, so publish only what the {@code teavm-maven-plugin} builds. After an
 * error, the last program stays.
 */
public final class Watch {
    private static final Duration POLL = Duration.ofMillis(200);

    private Watch() {}

    /**
     * Runs until the process is stopped.
     *
     * @param arguments the page's main class, the folder that the browser loads, and at least one folder of Java sources
     * @throws IllegalArgumentException if an argument or a folder of sources is missing
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length < 3) {
            throw new IllegalArgumentException(
                    "expected MAIN_CLASS OUTPUT_FOLDER SOURCE_FOLDER..., was " + List.of(arguments));
        }
        Path output = Path.of(arguments[1]);
        Sources sources = new Sources(Stream.of(arguments).skip(2).map(Path::of).toList());
        PageCompiler page = new PageCompiler(arguments[0], sources.folders(), output);
        IO.println("Watching " + sources.folders() + ". The first build takes longer than the later ones.");
        while (true) {
            if (sources.changed()) {
                long started = System.nanoTime();
                Path classes = sources.compile();
                boolean built = classes != null && page.compile(classes);
                IO.println(built ? "Built " + output.resolve(PageCompiler.FILE) + " in "
                        + Duration.ofNanos(System.nanoTime() - started).toMillis() + " ms. Reload the page."
                        : "The page was not built.");
            }
            Thread.sleep(POLL);
        }
    }
}
