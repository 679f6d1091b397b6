package dev.thalweg.service.internal.backup;

import dev.thalweg.embedded.internal.DataFolder;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.FolderLock;
import dev.thalweg.server.storage.internal.PrivateFolder;
import dev.thalweg.service.internal.copy.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes all data of a service to a folder, which has the previous backup until the new one is complete. */
/*
 * The data is copied to a new folder in the format of a service, which then gets the next number. Replacing the manifest
 * makes it the backup. Other numbered folders are deleted afterwards.
 */
public final class Backup {
    private static final String UNFINISHED = DataFolder.GENERATION + "part";
    private static final Pattern GENERATION = Pattern.compile(DataFolder.GENERATION + "\\d{1,9}");
    /* What an interrupted first backup leaves, and what the root of a file system has. */
    private static final Set<String> HARMLESS = Set.of(UNFINISHED, DataFolder.MANIFEST + ".part", FolderLock.NAME,
            "lost+found");

    private final Place source;
    private final Path folder;
    private final Path unfinished;
    private final Report report;

    private Backup(Place source, Path folder, Report report) {
        this.source = source;
        this.folder = folder;
        this.report = report;
        unfinished = folder.resolve(UNFINISHED);
    }

    /**
     * Writes a backup. If the source is damaged, its intact parts are saved, unless that would replace a better backup.
     *
     * @param folder missing, empty, or an earlier backup of the same service
     */
    public static void write(Place source, Path folder, Report report)
            throws StoreException, IOException, SQLException {
        new Backup(source, folder, report).write();
    }

    private void write() throws StoreException, IOException, SQLException {
        requireSuitable();
        String created = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        try (Snapshot snapshot = Snapshot.open(source, report)) {
            PrivateFolder.requireOwned(folder);
            PrivateFolder.prepare(folder);
            FolderLock lock = DataFolder.lock(folder);
            try (lock) {
                DataFolder.delete(unfinished);
                try {
                    replace(snapshot, created);
                } finally {
                    DataFolder.delete(unfinished);
                }
            }
        }
    }

    private void replace(Snapshot snapshot, String created) throws StoreException, IOException, SQLException {
        Manifest manifest;
        // Its temporary files are in the unfinished folder.
        try (snapshot) {
            manifest = copy(snapshot, created);
        }
        DataFolder.publish(unfinished.resolve("data"), manifest.folder(folder));
        manifest.write(folder);
        deleteGenerationsExcept(manifest);
        report.say("The backup in " + folder + " has " + manifest.contents()
                + (manifest.damage().isEmpty() ? "" : ", but not what is damaged"));
    }

    private void requireSuitable() throws IOException, StoreException {
        if (!Files.isDirectory(folder) || hasManifest()) {
            return;
        }
        for (String name : names()) {
            if (!HARMLESS.contains(name) && !GENERATION.matcher(name).matches()) {
                throw new StoreException(folder + " is neither empty nor a backup: it has " + name
                        + ". Name another folder; the first argument is the source");
            }
        }
    }

    private boolean hasManifest() {
        return DataFolder.isBackup(folder) && Files.exists(folder.resolve(DataFolder.MANIFEST));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private Manifest copy(Snapshot snapshot, String created) throws StoreException, IOException, SQLException {
        Manifest previous = previous();
        // The copy of a backup is as old as its data.
        Manifest original = snapshot.manifest();
        if (original != null && previous != null && original.created().compareTo(previous.created()) < 0) {
            throw kept(previous, "the source is an earlier backup");
        }
        Path data = unfinished.resolve("data");
        PrivateFolder.prepare(data);
        ServiceData from = snapshot.source(unfinished);
        String serviceId = Objects.requireNonNullElse(Streams.serviceId(from.journal()), "");
        if (previous != null && report.damage().isEmpty()) {
            requireSameService(previous, from, serviceId);
        }
        Contents contents;
        try (Storage to = Storage.folder(data)) {
            if (from.accounts() != null) {
                var _ = Copy.accounts(from.accounts(), to);
            }
            snapshot.checkStructure();
            from.copyDocuments(to.documents(), to.journal(), report);
            try (var accounts = from.accounts() == null ? null : to.tables().getConnection()) {
                contents = new ServiceData(to.documents(), to.journal(), accounts).contents();
            }
        }
        snapshot.requireUnchanged();
        if (previous != null) {
            if (!previous.damage().containsAll(report.damage())) {
                throw kept(previous, "the source is damaged");
            }
            requireSameService(previous, from, serviceId);
        }
        Files.delete(data.resolve(FolderLock.NAME));
        Files.deleteIfExists(data.resolve(DataFolder.LOCAL_FIRST).resolve("lock"));
        int last = names().stream().filter(GENERATION.asMatchPredicate())
                .mapToInt(name -> Integer.parseInt(name.substring(DataFolder.GENERATION.length()))).max().orElse(0);
        return new Manifest(original == null ? created : original.created(),
                original == null ? source.toString() : original.source(), serviceId, last + 1, contents,
                report.damage(), Manifest.checksums(data));
    }

    private @Nullable Manifest previous() throws IOException, StoreException {
        try {
            return hasManifest() ? Manifest.read(folder) : null;
        } catch (StoreException e) {
            throw new StoreException(e.getMessage() + ". Name another folder for the new backup, or delete this one",
                    e);
        }
    }

    /* A nightly job must not replace the only backup when its source is the wrong one, or has lost its data. */
    private void requireSameService(Manifest previous, ServiceData from, String serviceId)
            throws StoreException, IOException, SQLException {
        if (previous.contents().isEmpty()) {
            return;
        }
        if (!previous.serviceId().isEmpty() && !previous.serviceId().equals(serviceId)) {
            throw kept(previous, "it belongs to another service, with the data in " + previous.source());
        }
        Contents contents = from.contents();
        if (previous.serviceId().isEmpty() && contents.isEmpty()) {
            throw kept(previous, "the source is empty");
        }
        if (previous.contents().hasAccounts() && !contents.hasAccounts()) {
            throw kept(previous, "it has users or tenants, and the source has none");
        }
    }

    private StoreException kept(Manifest previous, String reason) {
        return new StoreException(
                "The backup of " + previous.created() + " in " + folder + " was not replaced, because "
                        + reason + ". Name another folder to back up " + source + " as it is");
    }

    private void deleteGenerationsExcept(Manifest current) throws IOException {
        for (String name : names()) {
            if (GENERATION.matcher(name).matches() && !folder.resolve(name).equals(current.folder(folder))) {
                DataFolder.delete(folder.resolve(name));
            }
        }
    }
}
