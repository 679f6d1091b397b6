package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The latest bursts of one column, from which content gets its markup again when its user brings it back. Immutable.
 *
 * <p>Each burst is a splice of the column and one of the export. So every earlier version can be computed from the
 * present one, and one burst can be reverted without those that have changed other places. {@link Reversals} chooses these.
 */
public final class EditHistory {
    public static final EditHistory EMPTY = new EditHistory(List.of());

    /* The largest burst does not count, so that "select all" can be undone in a column of any size. */
    private static final int MAX_BYTES = 1_000_000;
    private static final int BURST_OVERHEAD_BYTES = 300;

    /**
     * @param lost        the {@link Terms} that the export no longer has there
     * @param removedTags the {@linkplain EscapedTags#fragile fragile} template tags that the column no longer has
     */
    record Burst(String user, Splice column, Splice export, int earlierExportHash, List<String> lost,
            Set<String> removedTags) {
        /** @param wanted null for any user */
        boolean isBy(@Nullable String wanted) {
            return wanted == null || wanted.equals(user);
        }

        long bytes() {
            return BURST_OVERHEAD_BYTES + 2L * (column.removed().length() + column.inserted().length()
                    + export.removed().length() + export.inserted().length()) + 56L * lost.size()
                    + removedTags.stream().mapToLong(tag -> 56 + 2L * tag.length()).sum();
        }
    }

    /** The oldest is first. */
    final List<Burst> bursts;

    private EditHistory(List<Burst> bursts) {
        this.bursts = bursts;
    }

    public boolean isEmpty() {
        return bursts.isEmpty();
    }

    /** Returns this history with a further burst, which has changed the column and its export. */
    public EditHistory with(String user, String column, String newColumn, String before, String after) {
        Splice export = Splice.ofWords(before, after);
        Set<String> removedTags = new HashSet<>(EscapedTags.fragile(column));
        if (!removedTags.isEmpty()) {
            removedTags.removeAll(EscapedTags.fragile(newColumn));
        }
        List<Burst> all = new ArrayList<>(bursts);
        all.add(new Burst(user, Splice.ofWords(KeptMarkup.lines(column), KeptMarkup.lines(newColumn)), export,
                before.hashCode(), Splice.between(before, after).removed().isEmpty() ? List.of() : Terms.lost(export),
                Set.copyOf(removedTags)));
        int first = all.size();
        long bytes = 0;
        for (long largest = 0; first > 0; first--) {
            bytes += all.get(first - 1).bytes();
            largest = Math.max(largest, all.get(first - 1).bytes());
            if (bytes - largest > MAX_BYTES) {
                break;
            }
        }
        return new EditHistory(List.copyOf(all.subList(first, all.size())));
    }

    /** Returns the fragile template tags that the column has had, and that a paste could bring back. */
    List<String> removedTags() {
        return bursts.stream().flatMap(burst -> burst.removedTags.stream()).toList();
    }

    /** Returns the column from before a burst of a user, if the export is again as it was then. */
    @Nullable
    String columnOf(@Nullable String user, String column, String before, String after) {
        int length = before.length();
        for (int i = bursts.size() - 1; i >= 0; i--) {
            Burst burst = bursts.get(i);
            length -= burst.export.growth();
            if (length == after.length() && burst.earlierExportHash == after.hashCode() && burst.isBy(user)
                    && rewind(before, i, Burst::export).equals(after)) {
                return rewind(column, i, Burst::column);
            }
        }
        return null;
    }

    /** Returns the column or the export before a burst. */
    String rewind(String present, int burst, Function<Burst, Splice> side) {
        StringBuilder html = new StringBuilder(present);
        for (Burst each : bursts.subList(burst, bursts.size()).reversed()) {
            Splice back = side.apply(each).inverse();
            html.replace(back.at(), back.end(), back.inserted());
        }
        return html.toString();
    }
}
