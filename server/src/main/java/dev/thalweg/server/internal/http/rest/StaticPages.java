package dev.thalweg.server.internal.http.rest;

import dev.thalweg.bytes.internal.Hex;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The pages of a site, from a folder or from {@code /site} on the class path. Every file has an entity tag, so that
 * browsers revalidate it and usually get 304. Blocks.
 */
public final class StaticPages {
    /**
     * A file.
     *
     * @param type for example text/html
     * @param tag for example "a1b2" in quotes
     */
    public record Page(String type, String tag, Buffer bytes) {}

    private static final Map<String, String> TYPES = Map.ofEntries(Map.entry("html", "text/html; charset=utf-8"),
            Map.entry("js", "text/javascript; charset=utf-8"), Map.entry("mjs", "text/javascript; charset=utf-8"),
            Map.entry("css", "text/css; charset=utf-8"), Map.entry("wasm", "application/wasm"),
            Map.entry("json", "application/json"), Map.entry("map", "application/json"),
            Map.entry("svg", "image/svg+xml"), Map.entry("png", "image/png"), Map.entry("jpg", "image/jpeg"),
            Map.entry("ico", "image/x-icon"), Map.entry("webp", "image/webp"), Map.entry("woff2", "font/woff2"),
            Map.entry("woff", "font/woff"), Map.entry("ttf", "font/ttf"),
            Map.entry("txt", "text/plain; charset=utf-8"), Map.entry("xml", "application/xml"));

    private static final String ROOT = "/site";

    private final @Nullable Path directory;
    /* Files of the class path, which do not change. */
    private final Map<String, Page> kept = new ConcurrentHashMap<>();
    private final Map<String, Read> read = new ConcurrentHashMap<>();

    /* A file of the folder, as long as there is memory for it. */
    private record Read(String version, SoftReference<Page> page) {}

    /** @param directory null for the class path */
    public StaticPages(@Nullable Path directory) {
        this.directory = directory;
    }

    /**
     * Returns the file at a path, or null. A path that ends with a slash refers to {@code index.html}, and a name without
     * an extension also to the page with that name.
     */
    public @Nullable Page find(List<String> segments, boolean folder) throws IOException {
        for (String segment : segments) {
            // Dots could lead out of the site; the other characters have special meanings in some file systems.
            if (segment.startsWith(".") || segment.indexOf('/') >= 0 || segment.indexOf('\\') >= 0
                    || segment.indexOf(':') >= 0 || segment.indexOf('\0') >= 0) {
                return null;
            }
        }
        String name = String.join("/", segments);
        if (segments.isEmpty() || folder) {
            name = name.isEmpty() ? "index.html" : name + "/index.html";
        }
        Page page = find(name);
        return page == null && name.lastIndexOf('.') <= name.lastIndexOf('/') ? find(name + ".html") : page;
    }

    private @Nullable Page find(String name) throws IOException {
        return directory == null ? fromClassPath(name) : fromDirectory(directory, name);
    }

    private @Nullable Page fromClassPath(String name) throws IOException {
        Page page = kept.get(name);
        if (page != null) {
            return page;
        }
        // When the classes are not in a jar, folders can be opened like files.
        if (name.lastIndexOf('.') < 0) {
            return null;
        }
        try (InputStream stream = StaticPages.class.getResourceAsStream(ROOT + "/" + name)) {
            if (stream == null) {
                return null;
            }
            page = page(name, stream.readAllBytes());
            kept.put(name, page);
            return page;
        }
    }

    /* Concurrent readers share the bytes. */
    private @Nullable Page fromDirectory(Path folder, String name) throws IOException {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return null;
        }
        String version = Files.getLastModifiedTime(file) + " " + Files.size(file);
        Read last = read.get(name);
        Page page = last != null && last.version.equals(version) ? last.page.get() : null;
        if (page == null) {
            page = page(name, Files.readAllBytes(file));
            read.put(name, new Read(version, new SoftReference<>(page)));
        }
        return page;
    }

    private static Page page(String name, byte[] bytes) {
        String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return new Page(TYPES.getOrDefault(extension, "application/octet-stream"), tag(bytes), Buffer.buffer(bytes));
    }

    /** Returns the entity tag of a page, with its quotes. */
    public static String tag(byte[] bytes) {
        try {
            return "\"" + Hex.encode(MessageDigest.getInstance("SHA-256").digest(bytes)).substring(0, 32) + "\"";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
