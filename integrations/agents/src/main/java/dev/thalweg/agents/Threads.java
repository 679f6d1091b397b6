package dev.thalweg.agents;

import static java.util.stream.Collectors.joining;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Target;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects and describes threads. One map has those of all parts, also of parts that agents must not see. */
final class Threads {
    private Threads() {}

    /** Returns the ids of the threads on the document, and on the targets and texts of declared parts. */
    static Set<String> visible(Call call, Container document) {
        Set<Handle> texts = new HashSet<>();
        call.layout().parts().forEach(part -> collect(Place.of(document, part), texts));
        return call.comments(document).threads().stream()
                .filter(thread -> texts.contains(thread.text()) || isDeclared(call.layout(), thread.target()))
                .map(CommentThread::id).collect(Collectors.toSet());
    }

    private static void collect(Place place, Set<Handle> texts) {
        SharedString text = place.text();
        if (text != null) {
            texts.add(place.document().handle(text));
        }
        place.children().forEach(child -> collect(child, texts));
    }

    static boolean isDeclared(Layout layout, @Nullable Target target) {
        return target != null && (target.equals(Target.DOCUMENT) || Objects
                .requireNonNull(Layout.TYPES.parts(layout.type())).stream()
                .anyMatch(part -> part.key().equals(target.part())));
    }

    /** @param subject what it is about */
    static String line(CommentThread thread, String subject) {
        return "thread " + (thread.id().matches("[\\w.~%:-]+") ? thread.id() : Errors.json(thread.id())) + " on "
                + subject + (thread.orphaned() ? " (gone)" : "") + ": " + thread.comments().stream()
                        .map(comment -> Errors.name(comment.author()) + ": " + Errors.json(comment.body()))
                        .collect(joining(", "));
    }
}
