package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.internal.CommentsAccess;
import dev.thalweg.jvm.comments.internal.ImportedThread;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the comments of a file as internal threads. docs/specifications/comments.md has the format. */
public final class InternalComments implements AutoCloseable {
    private record Parts(Comments comments, SharedMap places) {}

    private static final DocumentType<Parts> TYPE = DocumentType
            .of(parts -> new Parts(Comments.in(parts, "comments"), parts.object("places", SharedMap.TYPE)));

    private final Settings settings;
    private final ThalwegClient client;
    private final String id;
    private final SharedDocument<Parts> document;
    /* The ids of the threads and comments that the document had at first. */
    private final Set<String> earlier;
    private List<ImportedThread> added = List.of();
    /* The text in which they have their positions. */
    private List<TextEdit> edited = List.of();

    /** Opens or creates the internal document beside a shared one. */
    public InternalComments(Settings settings, ThalwegClient client, String id) {
        this.settings = settings;
        this.client = client;
        this.id = id;
        document = Internal.open(client, id, TYPE).join();
        earlier = document.read(InternalComments::ids);
    }

    private static Set<String> ids(Parts parts) {
        return parts.comments.threads().stream()
                .flatMap(thread -> Stream.concat(Stream.of(thread.id()), thread.comments().stream().map(Comment::id)))
                .collect(Collectors.toSet());
    }

    /** Returns how many of a file's comments are stored as internal ones. It creates no internal document. */
    public static long count(ThalwegClient client, String id, List<String> commentIds) {
        try {
            Set<String> stored = Internal.read(client, id, TYPE, InternalComments::ids).join();
            return commentIds.stream().map(InternalComments::internalId).filter(stored::contains).count();
        } catch (CompletionException e) {
            if (ServiceCalls.code(e) != 404) {
                throw e;
            }
            return 0;
        }
    }

    /**
     * Adds a comment to some new threads, unless an earlier upload has stored it.
     *
     * @param thread the id that it has, or would have, in the shared document. A page needs another one for this thread
     */
    public void collect(NewThreads threads, String thread, String commentId, FileComment comment) {
        if (!earlier.contains(internalId(commentId))) {
            threads.add(internalId(thread), internalId(commentId), comment, thread.equals(commentId) && comment.done());
        }
    }

    private static String internalId(String shared) {
        return Origin.hashOf("internal", shared);
    }

    /**
     * Stores threads on the text of a draft that is not merged yet, and waits for the service. It can be repeated with
     * another draft.
     *
     * @param edits those of the draft
     */
    public void add(NewThreads threads, Draft<Container> draft, List<TextEdit> edits) {
        if (!document.canEdit("comments") || !document.canEdit("places")) {
            throw new ServiceException(
                    Failure.permanent(403, "the client may not edit the internal document of " + draft.id()));
        }
        // Both documents have the thread of their client, so an edit of one can read the other.
        SharedString text = draft.read(settings.text());
        Handle handle = draft.read(container -> container.handle(text));
        int point = draft.sequenceNumber();
        edited = settings.contents(draft);
        added = Stream.of(threads.toArray()).filter(thread -> !earlier.contains(thread.id())).toList();
        ServiceCalls.store(document, parts -> {
            CommentsAccess.addImported(parts.comments, text,
                    Stream.of(threads.toArray()).map(thread -> thread.beside(handle)).toArray(ImportedThread[]::new));
            place(parts, point, at -> before(edits, at));
        });
    }

    /**
     * Lets the new threads include the words that the merged draft has inserted. If another edit has come between, they
     * keep their places, and those that have none are found by their quotations.
     */
    public void merged() {
        if (added.isEmpty()) {
            return;
        }
        try (Draft<Container> now = client.draft(id, settings.type()).join()) {
            int point = now.sequenceNumber();
            if (settings.contents(now).equals(edited)) {
                ServiceCalls.store(document, parts -> place(parts, point, at -> at));
            }
        }
    }

    private void place(Parts parts, int point, IntUnaryOperator positions) {
        for (ImportedThread thread : added) {
            int from = positions.applyAsInt(thread.from());
            int to = positions.applyAsInt(thread.to());
            if (from < to) {
                parts.places.set(thread.id(),
                        JsonObject.builder().put("point", point).put("from", from).put("to", to).build());
            }
        }
    }

    /* Returns where a position was before some edits. */
    private static int before(List<TextEdit> edits, int position) {
        int old = 0;
        int rest = position;
        for (TextEdit edit : edits) {
            switch (edit) {
                case TextEdit.Insert insert -> rest -= Math.min(rest, insert.text().length());
                case TextEdit.Delete delete -> old += rest > 0 ? delete.length() : 0;
                case TextEdit.Retain retain -> {
                    old += Math.min(rest, retain.length());
                    rest -= Math.min(rest, retain.length());
                }
            }
        }
        return old + rest;
    }

    @Override
    public void close() {
        document.close();
    }
}
