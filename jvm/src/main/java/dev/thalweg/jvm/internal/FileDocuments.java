package dev.thalweg.jvm.internal;

import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Opens the document that keeps the Word files of a shared one. The methods of a client refuse its reserved id. */
public final class FileDocuments {
    /** How such a document is opened. */
    public enum Mode {
        /** Its stored state, without a connection. */
        READ,
        /** With a connection, if it exists. */
        EDIT,
        /** With a connection. It is created if the shared document exists. */
        CREATE
    }

    /** The part of a client that is not public. */
    public interface Opener {
        /** @param id the id or URL of the shared document */
        <T> CompletableFuture<SharedDocument<T>> open(ThalwegClient client, String id, DocumentType<T> type, Mode mode);
    }

    private static volatile @Nullable Opener opener;

    private FileDocuments() {}

    /** Called before the first client exists. */
    public static void register(Opener given) {
        opener = given;
    }

    /** Returns what opens these documents. */
    public static Opener opener() {
        return Objects.requireNonNull(opener);
    }
}
