package dev.thalweg.embedded.internal.export;

import dev.thalweg.bytes.Percent;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.http.internal.rest.GitRoutes;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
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

    /** Writes the file. Its manifest comes last, so that what a failed export has written cannot be imported. */
    public void write(OutputStream output, Check check) throws IOException, StoreException {
        // Closing it would close the caller's stream, and make an incomplete file look complete.
        ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(output));
        int count = writeServiceDocuments(zip) + writeLocalFirst(zip);
        check.run();
        zip.putNextEntry(new ZipEntry(MANIFEST));
        zip.write(Utf8.encode(JsonObject.builder().put("format", FORMAT).put("version", 1).put("tenant", tenant)
                .put("documents", count).build().toJson()));
        zip.finish();
        zip.flush();
    }

    private int writeServiceDocuments(ZipOutputStream zip) throws IOException, StoreException {
        // An entry cannot be taken back if its document is deleted while it is written.
        Path file = Files.createTempFile("thalweg-export", ".json");
        try {
            int count = 0;
            for (DocumentKey key = next(new DocumentKey(tenant, "")); key != null; key = next(key)) {
                if (!key.documentId().equals(GitRoutes.SHARED) && writeUnlessDeleted(key, file)) {
                    zip.putNextEntry(new ZipEntry("documents/" + Percent.encode(key.documentId()) + ".json"));
                    Files.copy(file, zip);
                    count++;
                }
            }
            return count;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private boolean writeUnlessDeleted(DocumentKey key, Path file) throws IOException, StoreException {
        try (Writer text = Files.newBufferedWriter(file)) {
            ExportWriter.write(store, key, -1, text);
        } catch (StoreException | ProtocolException | IllegalArgumentException e) {
            if (store.header(key) != null) {
                throw new StoreException(String.valueOf(e.getMessage()), e);
            }
            return false;
        }
        return store.header(key) != null;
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
            try (ZipFile zip = new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE)) {
                for (ZipEntry entry : documents(zip)) {
                    check.run();
                    try {
                        readDocument(zip, entry, check);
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

    private static List<? extends ZipEntry> documents(ZipFile zip) throws IOException, ProtocolException {
        ZipEntry entry = zip.getEntry(MANIFEST);
        if (entry == null) {
            throw new ProtocolException("the file is not the export of a tenant: it has no " + MANIFEST);
        }
        JsonObject manifest = JsonCasts.object(JsonValue.parse(Utf8.decode(bytes(zip, entry, MAX_MANIFEST))), MANIFEST);
        manifest.integer("version", 1, 1);
        int expected = manifest.integer("documents", 0, Integer.MAX_VALUE);
        List<? extends ZipEntry> found = zip.stream().filter(each -> DOCUMENT.matcher(each.getName()).matches())
                .toList();
        if (found.size() != expected) {
            throw new ProtocolException("the file must have " + expected + " documents, but has " + found.size());
        }
        return found;
    }

    private void readDocument(ZipFile zip, ZipEntry entry, Check check)
            throws IOException, StoreException, ProtocolException {
        String name = entry.getName();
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
            ExternalBlobs.of(store).moveLater(store, key);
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
