package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.FullQuota;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What an application has chosen in {@code WordFiles}, for documents that are opened as containers. */
public record Settings(DocumentType<Container> type, Function<Container, SharedString> text,
        @Nullable Function<Container, Comments> comments, Function<String, Author> authors, boolean suggestions,
        Template template, boolean originals, boolean internalComments) {
    /** Returns a function that asks the application once for each name. */
    public Function<String, Author> cachedAuthors() {
        Map<String, Author> known = new HashMap<>();
        return name -> known.computeIfAbsent(name, key -> requireId(authors.apply(name)));
    }

    public static Author requireId(Author author) {
        if (author.id().isEmpty()) {
            throw new IllegalArgumentException("the author of a suggestion must have an id, but it was empty");
        }
        return author;
    }

    public List<TextEdit> contents(SharedDocument<Container> document) {
        return document.read(container -> text.apply(container).collaborative().contents());
    }

    /** Returns the threads of the text, or null if the application has no comments. */
    @Nullable
    List<CommentThread> threads(SharedDocument<Container> document) {
        Function<Container, Comments> given = comments;
        return given == null ? null : document.read(container -> given.apply(container).threads(text.apply(container)));
    }

    /** Returns what a file shows of a draft. */
    public Snapshot snapshot(Draft<Container> document) {
        List<CommentThread> threads = threads(document);
        return new Snapshot(document.id(), document.sequenceNumber(), contents(document), suggestions,
                threads == null ? null : ConflictNotes.without(threads));
    }

    public FileContent read(PackageReader file, Function<StyleSheet, FileContent.Purpose> purpose) {
        return BodyReader.read(new FileContent(file, purpose, originals));
    }

    public void edit(Draft<Container> draft, List<TextEdit> edits, NewThreads threads) {
        draft.edit(container -> {
            text.apply(container).collaborative().apply(edits);
            if (comments != null && threads.comments() > 0) {
                comments.apply(container).addImported(text.apply(container), threads.toArray());
            }
        });
    }

    /** Merges without the condition if the service cannot check it. */
    public static void mergeIfUnchanged(Draft<?> draft) {
        try {
            draft.mergeIfUnchanged().join();
        } catch (CompletionException e) {
            if (code(e) != 501) {
                throw e;
            }
            draft.merge().join();
        }
    }

    /** Edits a connected document, and waits until the service has stored that. A full quota fails with the code 429. */
    static <T> void store(SharedDocument<T> document, Consumer<T> change) {
        CompletableFuture<@Nullable Void> refused = new CompletableFuture<>();
        // The client would otherwise send the edit again until there is space.
        var unused = document.onDeferredEdit(edit -> {
            if (edit != null && FullQuota.of(edit).isPresent()) {
                refused.completeExceptionally(new ServiceException(Failure.permanent(429, edit.reason())));
            }
        });
        document.edit(change);
        CompletableFuture.anyOf(document.synced(), refused).join();
    }

    /** Returns no bytes if the attachment is missing. */
    public static byte[] attachment(SharedDocument<?> document, String path) {
        try {
            return document.readBlob(new Handle(path)).join();
        } catch (CompletionException e) {
            if (code(e) != 404) {
                throw e;
            }
            return new byte[0];
        }
    }

    /** Returns the code with which the service has refused a request, or -1 for another failure. */
    public static int code(CompletionException failure) {
        return failure.getCause() instanceof ServiceException refused ? refused.failure().code() : -1;
    }
}
