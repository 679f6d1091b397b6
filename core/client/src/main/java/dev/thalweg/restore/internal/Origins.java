package dev.thalweg.restore.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.sequence.internal.Survivors.Range;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The characters, rows or columns of an earlier state that still exist or are back, and the names of the others. */
final class Origins {
    /** Those without a log. */
    static final Origins UNKNOWN = new Origins(List.of());

    final Lines kept = new Lines();
    private final TreeMap<Integer, Range> removed = new TreeMap<>();

    Origins(List<Range> ranges) {
        // A copy need not be where its original was. It only counts if it is in order.
        int[] limits = new int[ranges.size()];
        for (int i = ranges.size() - 1, limit = Integer.MAX_VALUE; i >= 0; i--) {
            limits[i] = limit;
            limit = ranges.get(i).copied() || ranges.get(i).present() < 0 ? limit : ranges.get(i).present();
        }
        for (int i = 0, end = 0; i < limits.length; i++) {
            Range range = ranges.get(i);
            if (range.present() >= end && range.present() < limits[i]) {
                kept.add(range.earlier(), range.present(), range.length());
                end = range.present() + range.length();
            } else if (range.name() != null) {
                removed.put(range.earlier(), range);
            }
        }
    }

    /** Returns the name for a copy of the element at an earlier position, or null if it has none. */
    @Nullable
    Original name(int earlier) {
        Map.Entry<Integer, Range> entry = removed.floorEntry(earlier);
        Original first = entry == null ? null : entry.getValue().name();
        return entry == null || first == null || earlier - entry.getKey() >= entry.getValue().length() ? null
                : new Original(first.removal(), first.position() + earlier - entry.getKey(), -1,
                        earlier == entry.getKey() ? first.beside() : null);
    }

    /** Returns the present position at which the element of an earlier position belongs, or 0 if it has no name. */
    int place(int earlier) {
        Map.Entry<Integer, Range> entry = removed.floorEntry(earlier);
        return entry == null || name(earlier) == null ? 0 : entry.getValue().place();
    }

    /** Returns the end of the elements from an earlier position on that one insertion can name, at most a limit. */
    int end(int from, int limit) {
        Original name = name(from);
        int end = from;
        do {
            Integer next = removed.higherKey(end);
            Map.Entry<Integer, Range> entry = removed.floorEntry(end);
            end = name != null && entry != null ? entry.getKey() + entry.getValue().length()
                    : next == null ? limit : next;
        } while (end < limit && name != null && name.isFollowedBy(name(end), end - from));
        return Math.min(end, limit);
    }
}
