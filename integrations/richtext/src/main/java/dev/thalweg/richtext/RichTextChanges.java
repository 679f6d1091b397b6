package dev.thalweg.richtext;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.history.internal.TextChanges;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.TrackedText.Piece;
import dev.thalweg.richtext.TrackedText.Stamp;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shows who has changed what in a rich text of a service document. This class needs {@code thalweg-jvm}.
 *
 * <p>The HTML marks changes as follows:
 *
 * <ul>
 * <li>Inserted or deleted text, mentions, images and rules are in {@code <ins>} or {@code <del>}, with the time of the
 *     last edit as {@code datetime}.
 * <li>If an image, a mention or a formula was replaced by another one, the old one is in {@code <del>}, and the new one
 *     in {@code <ins>}.
 * <li>If only the formatting, a size or an alignment differs, the content has its new formatting, and is in
 *     {@code <span data-change="formatted">}. A block image is in such a {@code <div>}.
 * <li>A whole paragraph, list, item, table, row or cell that was inserted or deleted has {@code data-change="inserted"}
 *     or {@code "deleted"}, and its content is marked, too.
 * <li>A paragraph has {@code data-change="formatted"} if it has another type, alignment or list, or if its task was
 *     checked.
 * <li>If paragraphs were split or joined, or an empty one was inserted or deleted, the paragraph ends with
 *     {@code <ins>¶</ins>} or {@code <del>¶</del>}.
 * </ul>
 *
 * <p>Text that was inserted and deleted again between the points is left out. Moved text, and a deletion that was
 * undone, appear as deleted and inserted. A table has the rows and columns of both points, and empty cells where one of
 * them had none.
 */
public class RichTextChanges {
    /** For the route of a service. */
    protected RichTextChanges() {}

    private record Text(Handle handle, List<TextEdit> contents) {}

    /** What one edit has done to the text. */
    private record Step(Stamp by, List<TextChange> changes) {}

    /**
     * A change of the text.
     *
     * @param place   the part and the path that refer to the text
     * @param listed  see {@link Change#listsContent}
     * @param content what was removed, or else what is there now
     */
    private record TextChange(List<?> place, boolean listed, Change.Kind kind, int position, TextEdit.Insert content) {
        static TextChange of(Change change) {
            return new TextChange(List.of(change.part(), change.path()), change.listsContent(), change.kind(),
                    change.position(), insert(change.kind() == Change.Kind.REMOVE ? change.before() : change.after()));
        }

        static TextChange of(JsonObject change) throws ProtocolException {
            Change.Kind kind = HistoryReplicas.kind(change.string("kind"));
            return new TextChange(List.of(change.string("part"), change.array("path")),
                    change.optionalBool("listsContent", false), kind, Attributes.integer(change, "position", -1),
                    insert(change.get(kind == Change.Kind.REMOVE ? "before" : "after")));
        }
    }

    /**
     * Returns a text at a point of the history, together with what was deleted since an earlier one, as an HTML fragment
     * like that of {@link RichTexts#toHtml}. All text and all names are escaped.
     *
     * <p>Content is in {@code <ins>} or {@code <del>}, and in {@code <span data-change="formatted">} if only its
     * formatting differs. Blocks and containers can have {@code data-change}, too. All of these have the name of the
     * user as {@code title}, and the id as {@code data-author}. Pending {@link Suggestions} are left out, and an accepted
     * one counts as a change by the user who has accepted it.
     *
     * @param id   of the document
     * @param from the sequence number of the earlier point
     * @param to   that of the later one
     * @param text finds the text in the document at the later point, also behind a handle. It runs on the client's thread
     * @return fails like {@link ThalwegClient#changes} and {@link ThalwegClient#openAt}, or with what the function throws
     */
    public static <T> CompletableFuture<String> toHtml(ThalwegClient client, String id, int from, int to,
            DocumentType<T> type, Function<? super T, SharedString> text) {
        return client.changes(id, from, to).thenCompose(edits -> read(client, id, to, type.schema(), container -> {
            SharedString string = text.apply(type.in(container));
            return new Text(container.handle(string), string.collaborative().contents());
        }).thenCompose(later -> read(client, id, from, ContainerSchema.builder().build(),
                container -> TextChanges.contents(container.resolve(later.handle)))
                .thenApplyAsync(earlier -> write(earlier, steps(edits, later.handle), later.contents))));
    }

    /** Does the same for the route of a service. */
    protected static String htmlOf(TextChanges changes) throws ProtocolException {
        List<Step> steps = new ArrayList<>();
        for (JsonObject edit : changes.edits()) {
            List<TextChange> own = new ArrayList<>();
            for (JsonValue change : edit.array("changes").values()) {
                own.add(TextChange.of(JsonCasts.object(change, "change")));
            }
            JsonObject user = edit.object("user");
            steps.add(new Step(
                    new Stamp(user.string("id"), user.string("name"), Instant.ofEpochMilli((long) edit.number("time"))),
                    own));
        }
        return write(changes.earlier(), steps, changes.later());
    }

    private static List<Step> steps(List<StoredEdit> edits, Handle text) {
        return edits.stream().map(edit -> new Step(new Stamp(edit.user().id(), edit.user().name(), edit.time()),
                edit.changes().stream().filter(change -> text.equals(change.structure())).map(TextChange::of).toList()))
                .toList();
    }

    private static <R> CompletableFuture<R> read(ThalwegClient client, String id, int point, ContainerSchema schema,
            Function<Container, R> reader) {
        return client.openAt(id, point, DocumentType.of(schema)).thenApply(opened -> {
            try (SharedDocument<Container> document = opened) {
                return document.read(reader);
            }
        });
    }

    private static String write(List<TextEdit> earlier, List<Step> steps, List<TextEdit> later) {
        TrackedBase text = new TrackedBase(earlier);
        for (Step step : steps) {
            atFirstPlace(step.changes, false).forEach(change -> apply(text, change, step.by));
            List<TextChange> listed = atFirstPlace(step.changes, true);
            if (!listed.isEmpty()) {
                text.become(listed.stream().<TextEdit>map(TextChange::content).toList(), step.by);
            }
        }
        // The history does not list the edits of a new string to which nothing refers yet.
        text.become(later, Stamp.UNKNOWN);
        return write(text.base);
    }

    static String write(TrackedText text) {
        List<Piece> pieces = text.pieces();
        List<TextEdit> contents = new ArrayList<>();
        pieces.forEach(piece -> contents.add(piece.content()));
        Traces traces = new Traces(pieces);
        ComputedLabels labels = ComputedLabels.ofChanges(contents,
                (at, attributes) -> traces.is(TrackedText.Kind.INSERTED, at) ? null : attributes,
                (at, attributes) -> traces.is(TrackedText.Kind.DELETED, at) ? null : attributes);
        return HtmlWriter.write(Format.HTML.expressible(BlockReader.read(Schema.STANDARD, contents, labels)), traces);
    }

    /* An edit has the changes of a string once for each place that refers to it. */
    private static List<TextChange> atFirstPlace(List<TextChange> changes, boolean listed) {
        List<TextChange> some = changes.stream().filter(change -> change.listed == listed && change.position >= 0)
                .toList();
        return some.stream().filter(change -> change.place.equals(some.getFirst().place)).toList();
    }

    private static void apply(TrackedBase text, TextChange change, Stamp by) {
        boolean inserts = change.kind() == Change.Kind.INSERT;
        boolean removes = change.kind() == Change.Kind.REMOVE;
        TextEdit.Insert content = change.content();
        int length = content.text().length();
        if (change.position() + (inserts ? 0 : length) > text.length()) {
            // It follows an edit that is not listed.
            return;
        }
        if (inserts) {
            text.insert(change.position(), content, by);
        } else if (removes) {
            text.delete(change.position(), length, by);
        } else {
            text.format(change.position(), content, by);
        }
    }

    private static TextEdit.Insert insert(@Nullable JsonValue value) {
        JsonObject json = value instanceof JsonObject object ? object : JsonObject.EMPTY;
        return new TextEdit.Insert(Attributes.string(json, "text", Schema.MARKER),
                Attributes.object(json, "properties"));
    }
}
