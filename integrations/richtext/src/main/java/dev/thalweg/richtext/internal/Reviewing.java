package dev.thalweg.richtext.internal;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.text.CollaborativeText;
import java.util.Set;
import java.util.function.Supplier;

/** What the tools of agents need of the view of {@link Suggestions#by}. */
public interface Reviewing extends CollaborativeText {
    static Reviewing by(Author author, SharedString text) {
        return (Reviewing) Suggestions.by(author, text);
    }

    /**
     * Returns a view in which a replacement of what others have suggested replacing is a counter-offer.
     *
     * @param accepted the ids of the suggestions that it shows as if they were accepted
     * @param ids      returns the id of each new suggestion
     */
    Reviewing countering(Set<String> accepted, Supplier<String> ids);

    /** Exports what this view shows. */
    MarkdownSource source();
}
