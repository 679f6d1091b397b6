package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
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
                CommentsAccess.addImported(comments.apply(container), text.apply(container), threads.toArray());
            }
        });
    }
}
