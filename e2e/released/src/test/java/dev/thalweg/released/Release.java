package dev.thalweg.released;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.journal.FileJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a release stored.
 *
 * @param folder with a manifest that says what must be read from it
 */
record Release(Path folder, JsonObject manifest) {
    private static final Path DATA = Path.of(System.getProperty("thalweg.root"), "e2e", "released", "data");

    /** The folder of a service, with its entries in the manifest. */
    record Service(Release release, String name, List<JsonObject> entries) {
        Path folder() {
            return release.folder.resolve(name);
        }

        @Override
        public String toString() {
            return release + " " + name;
        }
    }

    static List<Release> all() throws IOException, ProtocolException {
        try (Stream<Path> folders = Files.list(DATA)) {
            List<Release> releases = new ArrayList<>();
            for (Path folder : folders.sorted().toList()) {
                releases.add(new Release(folder,
                        (JsonObject) JsonValue.parse(Files.readString(folder.resolve("manifest.json")))));
            }
            return releases;
        }
    }

    /** Copies a file, a folder or the contents of a zip file, because opening one may change it. */
    static Path copy(Path from, Path directory) throws IOException {
        if (from.toString().endsWith(".zip")) {
            try (FileSystem zip = FileSystems.newFileSystem(from)) {
                return copy(zip.getPath("/"), directory);
            }
        }
        Path copy = Files.createTempDirectory(directory, "copy").resolve("data");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(from.relativize(file).toString()));
            }
        }
        return copy;
    }

    /** Opens a journal in files, none of which may be damaged. */
    static FileJournal files(Path folder) {
        try {
            return FileJournal.open(folder, (file, from, length, reason) -> {
                throw new AssertionError(file + ": " + reason);
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns false if the run is limited to other releases. */
    boolean isChosen() {
        return toString().matches(System.getProperty("thalweg.released", ".*"));
    }

    List<JsonObject> entries() throws ProtocolException {
        return manifest.array("entries").values().stream().map(JsonObject.class::cast).toList();
    }

    List<Service> services() throws ProtocolException {
        Map<String, List<JsonObject>> services = new TreeMap<>();
        for (JsonObject entry : entries()) {
            if (entry.has("service")) {
                services.computeIfAbsent(entry.string("service"), name -> new ArrayList<>()).add(entry);
            }
        }
        return services.entrySet().stream().map(service -> new Service(this, service.getKey(), service.getValue()))
                .toList();
    }

    /** The keys of the services' tenants. */
    Map<String, String> tenants() throws ProtocolException {
        JsonObject tenants = manifest.object("tenants");
        Map<String, String> keys = new TreeMap<>();
        for (int i = 0; i < tenants.size(); i++) {
            keys.put(tenants.name(i), tenants.string(tenants.name(i)));
        }
        return keys;
    }

    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
