package dev.thalweg.bench.size;

import com.aayushatharva.brotli4j.Brotli4jLoader;
import com.aayushatharva.brotli4j.encoder.Encoder;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * A browser program with all files that it loads.
 *
 * @param name for the report
 * @param target {@code JavaScript} or {@code WebAssembly GC}
 * @param files relative to the project
 * @param limit maximum size with gzip in bytes, 0 for none
 */
record Bundle(String name, String target, List<String> files, int limit) {
    private static final String RUNTIME = "web/target/site/app/thalweg.wasm-runtime.js";
    private static final String PROGRAMS = "tools/programs/target/size/";

    Bundle {
        files = List.copyOf(files);
    }

    /**
     * Returns all measured programs.
     *
     * @param project its root folder
     */
    static List<Bundle> all(Path project) throws IOException, ProtocolException {
        JsonObject gzip = ((JsonObject) JsonValue.parse(Files.readString(project.resolve("tools/size-limits.json"))))
                .object("gzip");
        return List.of(script("demo page", "web/target/site/app/thalweg.js", gzip),
                wasm("demo page", "web/target/site/app/thalweg.wasm"),
                script("ES module thalweg", "web/target/module/thalweg.js", gzip),
                script("ES module thalweg/app", "web/target/module/thalweg-app.js", gzip),
                script("ES module thalweg/full", "web/target/module/thalweg-full.js", gzip),
                script("ES module thalweg/local", "web/target/module/local.js", gzip),
                script("core with five structures", PROGRAMS + "five.js", gzip),
                wasm("core with five structures", PROGRAMS + "five.wasm"),
                script("core with SharedMap alone", PROGRAMS + "map.js", gzip),
                wasm("core with SharedMap alone", PROGRAMS + "map.wasm"));
    }

    private static Bundle script(String name, String file, JsonObject limits) throws ProtocolException {
        return new Bundle(name, "JavaScript", List.of(file), limits.integer(name, 1, Integer.MAX_VALUE));
    }

    private static Bundle wasm(String name, String file) {
        return new Bundle(name, "WebAssembly GC", List.of(file, RUNTIME), 0);
    }

    /**
     * Sizes in bytes.
     *
     * @param raw without compression
     * @param gzip at its best level, each file by itself
     * @param brotli at its best level, each file by itself
     */
    record Weight(Bundle bundle, int raw, int gzip, int brotli) {
        /** Returns whether the size is within the limit. */
        boolean holds() {
            return bundle.limit == 0 || gzip <= bundle.limit;
        }
    }

    /**
     * Measures the program.
     *
     * @param project its root folder
     */
    Weight weigh(Path project) throws IOException {
        int raw = 0;
        int gzip = 0;
        int brotli = 0;
        for (String file : files) {
            byte[] bytes = Files.readAllBytes(project.resolve(file));
            raw += bytes.length;
            gzip += gzip(bytes);
            brotli += brotli(bytes);
        }
        return new Weight(this, raw, gzip, brotli);
    }

    private static int gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (OutputStream gzip = new BestGzip(out)) {
            gzip.write(bytes);
        }
        return out.size();
    }

    private static int brotli(byte[] bytes) throws IOException {
        Brotli4jLoader.ensureAvailability();
        return Encoder.compress(bytes, new Encoder.Parameters().setQuality(11)).length;
    }

    private static final class BestGzip extends GZIPOutputStream {
        BestGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
