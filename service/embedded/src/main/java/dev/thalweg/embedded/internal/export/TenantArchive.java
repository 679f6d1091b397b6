package dev.thalweg.embedded.internal.export;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.internal.http.rest.GitRoutes;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes and reads the ZIP file with all documents of a tenant. Blocks. */
public record TenantArchive(ManagedStore store, DocumentIndex index, String tenant) {
    private static final String MANIFEST = "thalweg-tenant.json";
    private static final String FORMAT = "thalweg-tenant";
    private static final Pattern DOCUMENT = Pattern.compile("documents/[^/]+\\.json|local-first/[^/]+\\.events");
    private static final int PAGE = 500;
    private static final int MAX_MANIFEST = 64 * 1024;
    private static final int MAX_LOCAL_FIRST = 4 * JournalLimits.MAX_RECORD;

    /** Throws a {@link ServiceException} if the tenant has been deleted. */
    @FunctionalInterface
    public interface Check {
        /** Called between two documents. */
        void run() throws IOException;
    }

    /**
     * Writes the file. Its manifest comes last, so that what a failed export has written cannot be imported.
     *
     * @param missing receives the ids of a document and of an attachment that it has lost
     */
    public void write(OutputStream output, Check check, BiConsumer<String, String> missing)
            throws IOException, StoreException {
        // Closing it would close the caller's stream, and make an incomplete file look complete.
        ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(output));
        int count = writeServiceDocuments(zip, missing) + writeLocalFirst(zip);
        check.run();
        zip.putNextEntry(new ZipEntry(MANIFEST));
        zip.write(Utf8.encode(JsonObject.builder().put("format", FORMAT).put("version", 1).put("tenant", tenant)
                .put("documents", count).build().toJson()));
        zip.finish();
        zip.flush();
    }

    private int writeServiceDocuments(ZipOutputStream zip, BiConsumer<String, String> missing)
            throws IOException, StoreException {
        // An entry cannot be taken back if its document is deleted while it is written. The file loses its name when it
        // is opened, or on Windows when the process ends, so nothing remains after a kill.
        try (FileChannel file = FileChannel.open(Files.createTempFile("thalweg-export", ".json"), READ, WRITE,
                DELETE_ON_CLOSE)) {
            int count = 0;
            for (DocumentKey key = next(new DocumentKey(tenant, "")); key != null; key = next(key)) {
                String id = key.documentId();
                Set<String> lost = id.equals(GitRoutes.SHARED) ? null : writeUnlessDeleted(key, file.truncate(0));
                if (lost != null) {
                    zip.putNextEntry(new ZipEntry("documents/" + Percent.encode(id) + ".json"));
                    Channels.newInputStream(file.position(0)).transferTo(zip);
                    lost.forEach(attachment -> missing.accept(id, attachment));
                    count++;
                }
            }
            return count;
        }
    }

    /* Returns the missing attachments, or null if the document has been deleted. */
    private @Nullable Set<String> writeUnlessDeleted(DocumentKey key, FileChannel file)
            throws IOException, StoreException {
        // Closing it would close the file.
        Writer text = new BufferedWriter(Channels.newWriter(file, StandardCharsets.UTF_8));
        try {
            Set<String> missing = ExportWriter.write(store, key, -1, text);
            text.flush();
            return store.header(key) == null ? null : missing;
        } catch (StoreException | ProtocolException | IllegalArgumentException e) {
            if (store.header(key) != null) {
                throw new StoreException(String.valueOf(e.getMessage()), e);
            }
            return null;
        }
    }

    private @Nullable DocumentKey next(DocumentKey after) throws StoreException {
        return store.documents(after, 1).stream().filter(key -> key.tenantId().equals(tenant)).findAny().orElse(null);
    }

    private int writeLocalFirst(ZipOutputStream zip) throws IOException {
        int count = 0;
        List<String> page = index.localFirst(tenant, "", PAGE);
        while (!page.isEmpty()) {
            for (String id : page) {
                byte[] file = LocalFirstExport.write(index.journal(), new DocumentKey(tenant, id));
                if (file.length > 0) {
                    zip.putNextEntry(new ZipEntry("local-first/" + Percent.encode(id) + ".events"));
                    zip.write(file);
                    count++;
                }
            }
            page = index.localFirst(tenant, page.getLast(), PAGE);
        }
        return count;
    }

    /**
     * Creates the documents of a file, except those that an earlier call has created.
     *
     * @throws ProtocolException if the file is damaged
     * @throws IllegalArgumentException if the tenant has another document with the id of one
     */
    public void read(InputStream input, Check check) throws IOException, StoreException, ProtocolException {
        // A slow upload must not keep a transaction open, and only the end of a file shows that it is complete.
        Path copy = Files.createTempFile("thalweg-import", ".zip");
        try {
            try (OutputStream output = Files.newOutputStream(copy)) {
                input.transferTo(output);
            }
            // Windows writes the name of a folder in a code page, which is no valid UTF-8. All other names are ASCII.
            try (ZipFile zip = new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE,
                    StandardCharsets.ISO_8859_1)) {
                ZipEntry manifest = manifest(zip);
                String folder = path(manifest).substring(0, path(manifest).length() - MANIFEST.length());
                for (ZipEntry entry : documents(zip, manifest, folder)) {
                    check.run();
                    try {
                        readDocument(zip, entry, path(entry).substring(folder.length()), check);
                    } catch (ProtocolException e) {
                        throw new ProtocolException(entry.getName() + ": " + e.getMessage());
                    }
                }
            } catch (ZipException | EOFException e) {
                throw new ProtocolException("the file is incomplete, damaged or no ZIP file: " + e.getMessage());
            }
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /* Some programs of Windows separate folders with backslashes. */
    private static String path(ZipEntry entry) {
        return entry.getName().replace('\\', '/');
    }

    /* An export that was unpacked and packed again can be in a folder. */
    private static ZipEntry manifest(ZipFile zip) throws ProtocolException {
        ZipEntry atRoot = zip.getEntry(MANIFEST);
        List<? extends ZipEntry> found = atRoot != null ? List.of(atRoot)
                : zip.stream().filter(entry -> path(entry).endsWith("/" + MANIFEST)
                        && !path(entry).endsWith("documents/" + MANIFEST)).toList();
        if (found.size() != 1) {
            throw new ProtocolException(found.isEmpty()
                    ? "the file is not the export of a tenant: it has no " + MANIFEST
                    : "the file must have one export, but has " + found.size() + " folders with " + MANIFEST);
        }
        return found.getFirst();
    }

    private static List<? extends ZipEntry> documents(ZipFile zip, ZipEntry entry, String folder)
            throws IOException, ProtocolException {
        JsonObject manifest = JsonCasts.object(JsonValue.parse(Utf8.decode(bytes(zip, entry, MAX_MANIFEST))), MANIFEST);
        manifest.integer("version", 1, 1);
        int expected = manifest.integer("documents", 0, Integer.MAX_VALUE);
        List<? extends ZipEntry> found = zip.stream().filter(each -> path(each).startsWith(folder)
                && DOCUMENT.matcher(path(each).substring(folder.length())).matches()).toList();
        if (found.size() > expected) {
            // On drives of other systems, macOS keeps the attributes of a file in "._" and its name. Ids can begin so, too.
            Set<String> attributes = found.stream().map(each -> path(each).replaceFirst("[^/]+$", "._$0"))
                    .collect(Collectors.toSet());
            found = found.stream().filter(each -> !attributes.contains(path(each))).toList();
        }
        if (found.size() != expected) {
            throw new ProtocolException("the file must have " + expected + " documents, but has " + found.size());
        }
        return found;
    }

    private void readDocument(ZipFile zip, ZipEntry entry, String name, Check check)
            throws IOException, StoreException, ProtocolException {
        String id = Percent.decode(name.substring(name.indexOf('/') + 1, name.lastIndexOf('.')));
        if (id == null || id.indexOf(0) >= 0) {
            throw new ProtocolException("the name is not that of a document");
        }
        DocumentKey key = new DocumentKey(tenant, id);
        if (name.endsWith(".events")) {
            LocalFirstExport.read(index.journal(), key, bytes(zip, entry, MAX_LOCAL_FIRST));
            return;
        }
        try (BufferedReader text = new BufferedReader(
                new InputStreamReader(zip.getInputStream(entry), StandardCharsets.UTF_8))) {
            ExportReader.read(store, text, key);
            ServerStore wrapped = ServerStore.of(store);
            wrapped.externalBlobs().moveLater(wrapped, key);
        } catch (AlreadyImportedException e) {
            // An interrupted import is being repeated.
            return;
        }
        try {
            check.run();
        } catch (ServiceException deleted) {
            // A deletion of the tenant cannot have seen the document before its transaction ended.
            store.delete(key);
            throw deleted;
        }
    }

    /* ZipFile does not compare checksums. The files of service documents have their own. */
    private static byte[] bytes(ZipFile zip, ZipEntry entry, int limit) throws IOException, ProtocolException {
        if (entry.getSize() > limit) {
            throw new ProtocolException("the file has " + entry.getSize() + " bytes; the limit is " + limit);
        }
        try (InputStream input = zip.getInputStream(entry)) {
            byte[] bytes = input.readNBytes(limit);
            CRC32 checksum = new CRC32();
            checksum.update(bytes);
            if (checksum.getValue() != entry.getCrc()) {
                throw new ProtocolException("the file is damaged: its contents do not match their checksum");
            }
            return bytes;
        }
    }
}
