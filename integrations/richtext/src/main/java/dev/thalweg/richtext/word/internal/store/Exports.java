package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.write.BodyWriter;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Makes earlier exports of a document again, from its history. */
public record Exports(Settings settings, ThalwegClient client, String id) {
    /** @param point replaces the one that the file names */
    public Snapshot find(@Nullable Origin origin, @Nullable Integer point) {
        return point == null ? verified(origin)
                : snapshot(point, settings.suggestions(), settings.comments() != null, origin);
    }

    /** Returns the text at a point that the backend has stored. */
    public Snapshot at(int point, boolean withSuggestions, boolean withComments) {
        return snapshot(point, withSuggestions, withComments, null);
    }

    public void requireDocument(Origin origin) {
        if (!origin.document().equals(id) && !id.contains("://")) {
            throw new IllegalArgumentException("the file was exported from another document");
        }
    }

    /** Returns the sent text, read in the same way as a returned file. */
    public FileContent readBack(Snapshot snapshot, FileContent returned) {
        if (returned.pictures.isEmpty()) {
            return BodyWriter.readBack(snapshot, settings.template(), path -> new byte[0], returned.purpose,
                    returned.live.enabled);
        }
        try (SharedDocument<Container> document = client.openAt(id, snapshot.origin.point(), settings.type()).join()) {
            return BodyWriter.readBack(snapshot, settings.template(), path -> ServiceCalls.attachment(document, path),
                    returned.purpose, returned.live.enabled);
        }
    }

    private Snapshot verified(@Nullable Origin origin) {
        if (origin == null) {
            throw new IllegalArgumentException(
                    "the file is no export of this document, or its properties were removed");
        }
        requireDocument(origin);
        if (origin.comments() && settings.comments() == null) {
            throw new IllegalArgumentException("the file was exported with comments, so its review needs withComments");
        }
        try {
            Snapshot snapshot = snapshot(origin.point(), origin.suggestions(), origin.comments(), origin);
            if (snapshot.origin.equals(origin)) {
                return snapshot;
            }
        } catch (CompletionException e) {
            if (ServiceCalls.code(e) != 400) {
                throw e;
            }
        }
        throw new IllegalArgumentException(
                "the properties of the file do not match the document at the point " + origin.point());
    }

    private Snapshot snapshot(int point, boolean withSuggestions, boolean withComments, @Nullable Origin origin) {
        try (SharedDocument<Container> document = client.openAt(id, point, settings.type()).join()) {
            List<TextEdit> contents = settings.contents(document);
            List<CommentThread> threads = withComments ? settings.threads(document) : null;
            List<CommentThread> exported = threads == null ? null : ConflictNotes.without(threads);
            Snapshot snapshot = new Snapshot(document.id(), point, contents, withSuggestions, exported);
            // The files of earlier releases also have the notes about conflicts.
            return (origin == null && settings.originals()) || snapshot.origin.equals(origin)
                    || Objects.equals(threads, exported) ? snapshot
                            : new Snapshot(document.id(), point, contents, withSuggestions, threads);
        } catch (CompletionException e) {
            throw ServiceCalls.code(e) != 410 ? e
                    : new ServiceException(Failure.permanent(410, "the file was exported at the point "
                            + point + ", which retention or an erasure has removed from the history"));
        }
    }
}
