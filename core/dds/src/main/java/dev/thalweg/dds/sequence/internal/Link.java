package dev.thalweg.dds.sequence.internal;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An immutable list of stamps, which the parts of a split run share. Null is the empty list. */
final class Link {
    final Stamp stamp;
    final @Nullable Link next;

    Link(Stamp stamp, @Nullable Link next) {
        this.stamp = stamp;
        this.next = next;
    }

    /** Returns the stamps that pass a test, in the same order. */
    static @Nullable Link filter(@Nullable Link list, Predicate<Stamp> keep) {
        Link reversed = null;
        for (Link link = list; link != null; link = link.next) {
            if (keep.test(link.stamp)) {
                reversed = new Link(link.stamp, reversed);
            }
        }
        Link kept = null;
        for (Link link = reversed; link != null; link = link.next) {
            kept = new Link(link.stamp, kept);
        }
        return kept;
    }
}
