package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** The application. Its second release adds comments and a field of cards, its third one a map and a field. */
final class Board {
    static final String TREE = "board";
    static final String MATRIX = "table";
    static final String MAP = "fields";
    static final String COUNTER = "votes";
    static final String COMMENTS = "comments";
    static final String NOTES = "notes";
    /** The fields of a card that hold an item. Each release has one more. */
    static final List<String> FIELDS = List.of("title", "label", "due");
    static final int RELEASES = 3;
    /** The start of the reasons that the application's rule gives. */
    static final String REASON = "The board ";

    /** Its records differ only in their type. */
    sealed interface Status {
        record Open(int hours) implements Status {}

        record Done(int hours) implements Status {}
    }

    interface First {
        record Root(List<Column> columns) {}

        record Column(@Identifier String id, List<Card> cards) {}

        record Card(@Identifier String id, String title, Status status, Handle text) {}
    }

    interface Second {
        record Root(List<Column> columns) {}

        record Column(@Identifier String id, List<Card> cards) {}

        record Card(@Identifier String id, String title, Status status, Handle text, Optional<String> label) {}
    }

    interface Third {
        record Root(List<Column> columns) {}

        record Column(@Identifier String id, List<Card> cards) {}

        record Card(@Identifier String id, String title, Status status, Handle text, Optional<String> label,
                Optional<String> due) {}
    }

    static final TreeType<First.Root> ROOT = TreeTypes.of("board", First.Root.class);
    static final TreeType<First.Column> COLUMN = TreeTypes.of("board", First.Column.class);
    static final TreeType<First.Card> CARD = TreeTypes.of("board", First.Card.class);
    static final TreeType<Status> STATUS = TreeTypes.of("board", Status.class);
    /** A number of hours that the schema of the tree allows, but not the type. */
    static final double INVALID_HOURS = 0.5;

    private static final Pattern FORBIDDEN = Pattern.compile("\\bx\\d{3}\\b");
    private static final DocumentType<Comments> THREADS = DocumentType.of(parts -> Comments.in(parts, COMMENTS));
    private static final List<DocumentType<TypedTree<?>>> TYPES = List.of(declare(1, ROOT),
            declare(2, TreeTypes.of("board", Second.Root.class)), declare(3, TreeTypes.of("board", Third.Root.class)));

    private Board() {}

    private static DocumentType<TypedTree<?>> declare(int release, TreeType<?> root) {
        return DocumentType.<TypedTree<?>>of(parts -> {
            parts.object(MATRIX, SharedMatrix.TYPE);
            parts.object(MAP, SharedMap.TYPE);
            parts.object(COUNTER, SharedCounter.TYPE);
            if (release >= 2) {
                Comments.in(parts, COMMENTS);
            }
            if (release >= 3) {
                parts.object(NOTES, SharedMap.TYPE);
            }
            return parts.tree(TREE, root);
        }).undoAll().release(release);
    }

    /** @param release from 1 */
    static DocumentType<TypedTree<?>> type(int release) {
        return TYPES.get(release - 1);
    }

    /** @param style that of a {@link View.Entry} */
    static boolean isInvalid(JsonValue style) {
        return style != null && View.text(style).contains(String.valueOf(INVALID_HOURS));
    }

    static Comments comments(Container container) {
        return THREADS.in(container);
    }

    /** Returns rules against the items whose names begin with x, and against all but comments while it is closed. */
    static Rules rules(int release, BooleanSupplier closed) {
        EditRule<TypedTree<?>> rule = EditRule.of(type(release), id -> true, edit -> {
            for (Change change : edit.changes()) {
                if (change.after() != null && FORBIDDEN.matcher(change.after().toJson()).find()) {
                    edit.reject(REASON + "forbids this value");
                } else if (closed.getAsBoolean() && !edit.userId().equals(World.BACKEND)
                        && (!change.part().equals(COMMENTS) || change.kind() == Change.Kind.OTHER)) {
                    edit.reject(REASON + "is closed");
                }
            }
        });
        Rules rules = Rules.NONE.and(rule);
        return release >= 2 ? rules.and(Comments.rule(COMMENTS, id -> true)) : rules;
    }
}
