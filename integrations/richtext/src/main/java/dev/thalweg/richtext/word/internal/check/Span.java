package dev.thalweg.richtext.word.internal.check;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent characters of a file or a text that have the same tracked changes.
 *
 * @param position that of the first one in the text that an import reads, or -1
 */
record Span(Kind kind, String words, String clause, int position, Tracked tracked) {
    enum Kind {
        /** Words of the body or of a note, or the end of a paragraph. */
        WORDS,
        /** A reference as a whole, with its computed label. */
        REFERENCE,
        /** What a file shows for the reference before it. */
        RESULT,
        /** What a file may have in place of something that it cannot express. */
        SUBSTITUTE,
        /** What is listed but not compared, such as a picture, a footer or hidden text. */
        OTHER
    }

    /** @param id that of a suggestion; empty in a file */
    record By(String author, String id) {}

    /** Who has inserted, deleted and formatted something. */
    record Tracked(@Nullable By insertion, @Nullable By deletion, @Nullable By format) {
        static final Tracked NONE = new Tracked(null, null, null);

        /** Adds the changes of something around this. */
        Tracked within(Tracked outer) {
            return equals(NONE) ? outer : new Tracked(insertion == null ? outer.insertion : insertion,
                    deletion == null ? outer.deletion : deletion, format == null ? outer.format : format);
        }
    }

    boolean isInserted() {
        return tracked.insertion != null;
    }

    boolean isDeleted() {
        return tracked.deletion != null;
    }

    boolean isOfSuggestion(Predicate<String> ids) {
        return Stream.of(tracked.insertion, tracked.deletion, tracked.format)
                .anyMatch(by -> by != null && ids.test(by.id));
    }
}
