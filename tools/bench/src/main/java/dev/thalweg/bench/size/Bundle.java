package dev.thalweg.bench.size;

import com.aayushatharva.brotli4j.Brotli4jLoader;
import com.aayushatharva.brotli4j.encoder.Encoder;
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

    /** All measured programs. */
    static final List<Bundle> ALL = List.of(
            new Bundle("demo page", "JavaScript", List.of("web/target/site/app/thalweg.js"), 223_500),
            new Bundle("demo page", "WebAssembly GC", List.of("web/target/site/app/thalweg.wasm", RUNTIME), 0),
            new Bundle("ES module thalweg", "JavaScript", List.of("web/target/module/thalweg.js"), 212_700),
            new Bundle("ES module thalweg/app", "JavaScript", List.of("web/target/module/thalweg-app.js"), 257_700),
            new Bundle("ES module thalweg/full", "JavaScript", List.of("web/target/module/thalweg-full.js"), 316_300),
            new Bundle("ES module thalweg/local", "JavaScript", List.of("web/target/module/local.js"), 123_800),
            new Bundle("core with five structures", "JavaScript", List.of(PROGRAMS + "five.js"), 94_800),
            new Bundle("core with five structures", "WebAssembly GC", List.of(PROGRAMS + "five.wasm", RUNTIME), 0),
            new Bundle("core with SharedMap alone", "JavaScript", List.of(PROGRAMS + "map.js"), 79_600),
            new Bundle("core with SharedMap alone", "WebAssembly GC", List.of(PROGRAMS + "map.wasm", RUNTIME), 0));

    Bundle {
        files = List.copyOf(files);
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
