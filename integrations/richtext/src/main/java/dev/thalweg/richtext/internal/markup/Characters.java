package dev.thalweg.richtext.internal.markup;

import java.util.concurrent.atomic.AtomicReferenceArray;

/** Shares the strings of single characters. A parsed column has several of them for each of its characters. */
final class Characters {
    private static final AtomicReferenceArray<String> SHARED = new AtomicReferenceArray<>(Character.MAX_VALUE + 1);

    private Characters() {}

    static String of(int codePoint) {
        if (codePoint > Character.MAX_VALUE) {
            return Character.toString(codePoint);
        }
        String shared = SHARED.get(codePoint);
        if (shared == null) {
            shared = Character.toString(codePoint);
            SHARED.set(codePoint, shared);
        }
        return shared;
    }
}
