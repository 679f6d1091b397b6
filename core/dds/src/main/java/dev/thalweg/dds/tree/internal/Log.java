package dev.thalweg.dds.tree.internal;

import org.jspecify.annotations.Nullable;

/** The previous values of what a commit has changed in the {@link Forest}: a subject and two values per entry. */
final class Log {
    private static final @Nullable Object[] NONE = new Object[0];

    @Nullable
    Object[] entries = NONE;
    int size;

    void add(Object subject, @Nullable Object first, @Nullable Object second) {
        if (size == entries.length) {
            @Nullable
            Object[] larger = new Object[Math.max(15, 2 * size)];
            System.arraycopy(entries, 0, larger, 0, size);
            entries = larger;
        }
        entries[size] = subject;
        entries[size + 1] = first;
        entries[size + 2] = second;
        size += 3;
    }
}
