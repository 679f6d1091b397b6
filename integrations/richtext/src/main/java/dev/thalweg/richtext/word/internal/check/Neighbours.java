package dev.thalweg.richtext.word.internal.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Insertions of two suggestions or authors, with nothing but struck characters between them.
 *
 * @param ids     those of their suggestions; empty strings in a file
 * @param replace whether the changes up to the second one also strike characters
 */
record Neighbours(Span first, Span second, List<String> ids, boolean replace) {
    static List<Neighbours> in(List<Span> spans) {
        List<Neighbours> found = new ArrayList<>();
        Span previous = null;
        boolean struck = false;
        for (Span span : spans.stream().filter(each -> !each.words().isEmpty()).toList()) {
            if (span.isDeleted()) {
                struck = true;
                continue;
            }
            Span.By other = span.tracked().insertion();
            if (previous != null) {
                Span.By one = previous.tracked().insertion();
                if (one != null && other != null && !one.equals(other)) {
                    found.add(new Neighbours(previous, span, List.of(one.id(), other.id()), struck));
                }
            }
            previous = span;
            struck &= other != null;
        }
        return found;
    }

    boolean meetIn(IntPredicate characters) {
        return characters.test(first.words().charAt(first.words().length() - 1))
                && characters.test(second.words().charAt(0));
    }

    /** Returns the last word of the first one, followed by the first word of the second. */
    String joined() {
        return Wording.words(first.words()).getLast() + Wording.words(second.words()).getFirst();
    }
}
