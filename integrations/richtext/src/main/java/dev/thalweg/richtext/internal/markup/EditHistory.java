package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The latest bursts of one column, from which content gets its markup again when its user brings it back. Immutable.
 *
 * <p>Each burst is a splice of the column and one of the export. So every earlier version can be computed from the
 * present one, and one burst can be reverted without those that have changed other places. {@link Reversals} chooses these.
 */
public final class EditHistory {
    public static final EditHistory EMPTY = new EditHistory(List.of(), 0);

    /* The largest burst does not count, so that "select all" can be undone in a column of any size. */
    private static final int MAX_BYTES = 1_000_000;
    private static final int BURST_OVERHEAD_BYTES = 300;
    private static final String HOOK = "thalweg#hook";

    /**
     * @param user        empty for a burst that was stored, which counts for every user
     * @param lost        the {@link Terms} that the export no longer has there
     * @param removedTags the {@linkplain EscapedTags#fragile fragile} template tags that the column no longer has
     * @param hadMarkup   whether the column has lost markup that the export never had
     */
    record Burst(String user, Splice column, Splice export, int earlierExportHash, List<String> lost,
            Set<String> removedTags, boolean hadMarkup) {
        /** @param wanted null for any user */
        boolean isBy(@Nullable String wanted) {
            return wanted == null || user.isEmpty() || wanted.equals(user);
        }

        long bytes() {
            return BURST_OVERHEAD_BYTES + 2L * (column.removed().length() + column.inserted().length()
                    + export.removed().length() + export.inserted().length()) + 56L * lost.size()
                    + removedTags.stream().mapToLong(tag -> 56 + 2L * tag.length()).sum();
        }
    }

    /** The oldest is first. */
    final List<Burst> bursts;
    /* The number of bursts before these. */
    private final int dropped;

    private EditHistory(List<Burst> bursts, int dropped) {
        this.bursts = bursts;
        this.dropped = dropped;
    }

    /** Returns the history with the result of {@link #toStored}, or an empty one if that is incomplete or malformed. */
    public static EditHistory read(SortedMap<Integer, JsonValue> stored) {
        List<Burst> bursts = new ArrayList<>();
        for (JsonValue value : stored.values()) {
            Burst burst = StoredBursts.read(value);
            if (burst == null) {
                return EMPTY;
            }
            bursts.add(burst);
        }
        return bursts.isEmpty() || stored.lastKey() - stored.firstKey() != bursts.size() - 1 ? EMPTY
                : new EditHistory(List.copyOf(bursts), stored.firstKey());
    }

    /** Returns how many bursts have removed markup that only this history can bring back. */
    public int removals() {
        return (int) bursts.stream().filter(Burst::hadMarkup).count();
    }

    /** Returns whether the latest burst is one of the {@link #removals}. */
    public boolean endsWithRemoval() {
        return !bursts.isEmpty() && bursts.getLast().hadMarkup();
    }

    /** Returns whether a column has markup that its export lacks. */
    public static boolean hidesMarkup(String column, String export) {
        return !EscapedTags.fragile(column).isEmpty() || hasTags(Terms.lost(new Splice(0, column, export)));
    }

    /** Returns whether an edit between two exports adds any words or tags. */
    public static boolean gainsContent(String earlier, String later) {
        // An edit gains what its reverse loses.
        return !Terms.lost(Splice.ofWords(later, earlier)).isEmpty();
    }

    private static boolean hasTags(Collection<String> terms) {
        return terms.stream().anyMatch(term -> term.startsWith("<"));
    }

    /** Returns the bursts without their users, or none if it has no {@link #removals}. Each keeps its number in later histories. */
    public SortedMap<Integer, JsonValue> toStored() {
        SortedMap<Integer, JsonValue> stored = new TreeMap<>();
        if (removals() > 0) {
            for (int i = 0; i < bursts.size(); i++) {
                stored.put(dropped + i, StoredBursts.write(bursts.get(i)));
            }
        }
        return stored;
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
        Splice inColumn = Splice.ofWords(KeptMarkup.lines(column), KeptMarkup.lines(newColumn));
        List<String> lost = Splice.between(before, after).removed().isEmpty() ? List.of() : Terms.lost(export);
        Set<String> hidden = new HashSet<>(Terms.lost(inColumn));
        Terms.lost(export).forEach(hidden::remove);
        return with(new Burst(user, inColumn, export, before.hashCode(), lost, Set.copyOf(removedTags),
                !removedTags.isEmpty() || hasTags(hidden)));
    }

    /**
     * Returns this history after a hook has changed the column, or after the export has got that change. The hook also sees
     * all that the history brings back, so nothing that it would remove can return.
     */
    public EditHistory withHook(String column, String newColumn, String before, String after) {
        return isEmpty() ? this
                : with(new Burst(HOOK, Splice.ofWords(KeptMarkup.lines(column), KeptMarkup.lines(newColumn)),
                        Splice.ofWords(before, after), before.hashCode(), List.of(), Set.of(), false));
    }

    /** Returns whether an earlier column can differ from its export, because a hook has changed only the column. */
    boolean hasHooks() {
        return bursts.stream().anyMatch(burst -> burst.export.removed().equals(burst.export.inserted()));
    }

    private EditHistory with(Burst burst) {
        List<Burst> all = new ArrayList<>(bursts);
        all.add(burst);
        int first = all.size();
        long bytes = 0;
        for (long largest = 0; first > 0; first--) {
            bytes += all.get(first - 1).bytes();
            largest = Math.max(largest, all.get(first - 1).bytes());
            if (bytes - largest > MAX_BYTES) {
                break;
            }
        }
        return new EditHistory(List.copyOf(all.subList(first, all.size())), dropped + first);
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
