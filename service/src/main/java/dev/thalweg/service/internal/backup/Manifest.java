package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file that describes a backup. The manual's page about storage specifies it.
 *
 * @param created when the source was read, in ISO 8601
 * @param serviceId empty if the source has none
 * @param generation the number of the folder that has the files
 * @param damage what was damaged in the source
 * @param files the SHA-256 of each file, by its path in that folder
 */
record Manifest(String created, String source, String serviceId, int generation, Contents contents,
        List<String> damage, Map<String, String> files) {

    private static final String FORMAT = "thalweg-backup";
    private static final int VERSION = 1;
    private static final Pattern FILE = Pattern.compile("(documents|accounts)\\.sqlite|local-first/[a-z][\\w.]*");

    /** Reads the manifest of a backup. */
    static Manifest read(Path backup) throws StoreException, IOException {
        Path file = backup.resolve(DataFolder.MANIFEST);
        if (Files.notExists(file) || Files.isRegularFile(backup)) {
            throw new StoreException(backup + " is not a complete backup: " + (Files.notExists(backup)
                    ? "it does not exist"
                    : "it has no " + DataFolder.MANIFEST + (Files.exists(backup.resolve(DataFolder.DOCUMENTS))
                            ? ". It is the folder of a service, which the command copy can read"
                            : "")));
        }
        try {
            JsonObject json = JsonCasts.object(
                    JsonValue.parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)), "manifest");
            JsonObject backupJson = json.object("backup");
            if (!CanonicalJson.digest(backupJson).equals(json.string("sha256"))) {
                throw new ProtocolException("it does not match its checksum");
            }
            if (!backupJson.string("format").equals(FORMAT) || backupJson.number("version") != VERSION) {
                throw new StoreException(file + " has the version " + backupJson.get("version")
                        + "; this release reads version " + VERSION);
            }
            return of(backupJson);
        } catch (ProtocolException e) {
            throw new StoreException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    private static Manifest of(JsonObject json) throws ProtocolException {
        List<String> damage = new ArrayList<>();
        for (JsonValue description : json.array("damage").values()) {
            damage.add(JsonCasts.string(description, "damage"));
        }
        Map<String, String> files = new TreeMap<>();
        JsonObject listed = json.object("files");
        for (int i = 0; i < listed.size(); i++) {
            if (!FILE.matcher(listed.name(i)).matches()) {
                throw new ProtocolException("a backup has no file " + listed.name(i));
            }
            files.put(listed.name(i), listed.string(listed.name(i)));
        }
        return new Manifest(json.string("created"), json.string("source"), json.string("serviceId"),
                json.integer("generation", 1, Integer.MAX_VALUE), Contents.read(json.object("contents")), damage,
                files);
    }

    /** Replaces the manifest of a backup in one step. */
    void write(Path backup) throws IOException {
        JsonObject.Builder listed = JsonObject.builder();
        files.forEach(listed::put);
        JsonObject json = JsonObject.builder().put("format", FORMAT).put("version", VERSION).put("created", created)
                .put("source", source).put("serviceId", serviceId).put("generation", generation)
                .put("contents", contents.json()).put("damage", JsonArray.ofStrings(damage))
                .put("files", listed.build()).build();
        Path unfinished = backup.resolve(DataFolder.MANIFEST + ".part");
        Files.writeString(unfinished,
                JsonObject.of("backup", json, "sha256", JsonValue.of(CanonicalJson.digest(json))).toJson() + "\n");
        DataFolder.publish(unfinished, backup.resolve(DataFolder.MANIFEST));
    }

    /** Returns the folder that has the files of a backup. */
    Path folder(Path backup) {
        return backup.resolve(DataFolder.GENERATION + generation);
    }

    /** Returns the checksums of all files in a folder, by their paths in it. */
    static Map<String, String> checksums(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                if (!FILE.matcher(name).matches()) {
                    throw new IOException("another program has created " + file);
                }
                files.put(name, sha256(file));
            }
        }
        return files;
    }

    /** Describes the files in a folder that are missing or do not match their checksums. */
    List<String> check(Path folder) throws IOException {
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, String> listed : files.entrySet()) {
            Path file = folder.resolve(listed.getKey());
            if (Files.notExists(file)) {
                problems.add(file + " is missing");
            } else if (!sha256(file).equals(listed.getValue())) {
                problems.add(file + " does not match its checksum");
            }
        }
        return problems;
    }

    private static String sha256(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new DigestInputStream(bytes, digest).transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
