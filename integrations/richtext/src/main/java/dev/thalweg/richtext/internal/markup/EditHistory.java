package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The latest bursts of one column, from which content gets its markup again when its user brings it back. Immutable.
 *
 * <p>Each burst is a splice of the column and one of the export. So every earlier version can be computed from the
 * present one, and one burst can be reverted without those that have changed other places.
 */
public final class EditHistory {
    public static final EditHistory EMPTY = new EditHistory(List.of());

    /* The largest burst does not count, so that "select all" can be undone in a column of any size. */
    private static final int MAX_BYTES = 1_000_000;
    private static final int BURST_OVERHEAD_BYTES = 300;
    /* More bursts than these are found by the words that they have removed. */
    private static final int MAX_UNDONE_BURSTS = 100;
    /* Fewer words can be typed in one burst, and then be among the removed ones by chance. */
    private static final int MIN_WORDS_OF_A_PIECE = 3;
    private static final Pattern TERM = Pattern.compile("<[^>]*+>|&#?\\w++;|[\\p{L}\\p{N}&&\\P{IsIdeographic}]++|\\S");

    /**
     * A column in which removed content stands where it was.
     *
     * @param inPlace whether the user has brought it back there, and has not pasted it elsewhere
     */
    record Reverted(String column, boolean inPlace) {}

    /**
     * @param lost        the {@link #terms} that the export no longer has there
     * @param removedTags the {@linkplain EscapedTags#fragile fragile} template tags that the column no longer has
     */
    private record Burst(String user, Splice column, Splice export, int earlierExportHash, List<String> lost,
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

    /* The splices that revert a burst in the present versions. */
    private record Reversal(int burst, Splice column, Splice export) {}

    /* The oldest is first. */
    private final List<Burst> bursts;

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
                before.hashCode(), Splice.between(before, after).removed().isEmpty() ? List.of() : lost(export),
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
                    && rewind(before, i, false).equals(after)) {
                return rewind(column, i, true);
            }
        }
        return null;
    }

    /* Returns the column or the export before a burst. */
    private String rewind(String present, int burst, boolean column) {
        StringBuilder html = new StringBuilder(present);
        for (Burst each : bursts.subList(burst, bursts.size()).reversed()) {
            Splice back = (column ? each.column : each.export).inverse();
            html.replace(back.at(), back.end(), back.inserted());
        }
        return html.toString();
    }

    /** Reverts the bursts in which a user has removed what an edit brings back. Returns null if there are none. */
    @Nullable
    Reverted revert(@Nullable String user, String column, String before, String after) {
        Splice edit = Splice.ofWords(before, after);
        List<Reversal> here = inPlace(undone(user, edit), before, after, edit);
        List<Reversal> removals = here.isEmpty() ? removals(user, lost(edit.inverse())) : List.of();
        here = here.isEmpty() ? inPlace(removals, before, after, edit) : here;
        List<Reversal> chosen = !here.isEmpty() ? here : removals.stream()
                .filter(each -> hasWords(bursts.get(each.burst).lost) && each.column.inserted().contains("<")).toList();
        if (chosen.isEmpty()) {
            return null;
        }
        String reverted = apply(chosen.stream().map(Reversal::column).toList(), column);
        boolean hasTags = chosen.stream().anyMatch(each -> each.column.inserted().contains("<"));
        return hasTags && doubles(reverted, column, rewind(column, chosen.getLast().burst, true)) ? null
                : new Reverted(reverted, !here.isEmpty());
    }

    /* Returns the reversals at the place of an edit, if they bring the export nearer to what the edit has made of it. */
    private static List<Reversal> inPlace(List<Reversal> reversals, String before, String after, Splice edit) {
        List<Reversal> here = reversals.stream().filter(each -> each.export.touches(edit)).toList();
        String reverted = apply(here.stream().map(Reversal::export).toList(), before);
        // The undo of a move gains and loses no terms.
        return !here.isEmpty() && (reverted.equals(after) || distance(Splice.ofWords(reverted, after)) < distance(edit))
                ? here : List.of();
    }

    /* Returns the reversals of a user's latest bursts, if together they change the length as an edit does. */
    private List<Reversal> undone(@Nullable String user, Splice edit) {
        List<Integer> latest = new ArrayList<>();
        int growth = edit.growth();
        for (int i = bursts.size() - 1; i >= 0 && latest.size() < MAX_UNDONE_BURSTS; i--) {
            if (bursts.get(i).isBy(user)) {
                latest.add(i);
                growth += bursts.get(i).export.growth();
                if (growth == 0) {
                    List<Reversal> reversals = new ArrayList<>();
                    latest.forEach(burst -> addReversal(burst, reversals));
                    return reversals;
                }
            }
        }
        return List.of();
    }

    /* Returns the reversals of the bursts in which a user has removed some terms. */
    private List<Reversal> removals(@Nullable String user, List<String> gained) {
        List<Reversal> reversals = new ArrayList<>();
        boolean words = hasWords(gained);
        List<String> gainedWords = words(gained);
        Map<String, Integer> open = counts(gained);
        for (int i = bursts.size() - 1; i >= 0 && !open.isEmpty(); i--) {
            Burst burst = bursts.get(i);
            if (burst.lost.isEmpty() || !burst.isBy(user)) {
                continue;
            }
            // A pasted item can be a paragraph, so tags count only for a burst that has removed nothing else.
            List<String> lost = hasWords(burst.lost) ? words(burst.lost) : burst.lost;
            boolean all = open.containsKey(lost.getFirst())
                    && counts(lost).entrySet().stream()
                            .allMatch(each -> open.getOrDefault(each.getKey(), 0) >= each.getValue());
            if (all || gainedWords.size() >= MIN_WORDS_OF_A_PIECE
                    && Collections.indexOfSubList(lost, gainedWords) >= 0) {
                addReversal(i, reversals);
                burst.lost.forEach(term -> take(term, open));
                if (words && !hasWords(List.copyOf(open.keySet()))) {
                    break;
                }
            }
        }
        return reversals;
    }

    /* Adds the reversal of a burst to those of later ones, so that none touches another. */
    private void addReversal(int burst, List<Reversal> reversals) {
        Splice column = bursts.get(burst).column.inverse();
        Splice export = bursts.get(burst).export.inverse();
        for (Burst later : bursts.subList(burst + 1, bursts.size())) {
            column = column.after(later.column);
            export = export.after(later.export);
        }
        Reversal reversal = new Reversal(burst, column, export);
        reversals.removeIf(later -> later.column.touches(reversal.column) || later.export.touches(reversal.export));
        reversals.add(reversal);
    }

    private static String apply(List<Splice> splices, String html) {
        String result = html;
        for (Splice splice : splices.stream().sorted((one, other) -> other.at() - one.at()).toList()) {
            result = splice.applyTo(result);
        }
        return result;
    }

    /* What has been pasted already is both in the present column and in the removed content. */
    private static boolean doubles(String reverted, String present, String earlier) {
        Map<String, Long> now = Safety.unrepeatable(present);
        Map<String, Long> then = Safety.unrepeatable(earlier);
        return Safety.unrepeatable(reverted).entrySet().stream().anyMatch(
                each -> each.getValue() > Math.max(now.getOrDefault(each.getKey(), 0L),
                        then.getOrDefault(each.getKey(), 0L)));
    }

    /* Returns the words, other characters and tags of a piece of an export. */
    private static List<String> terms(String html) {
        return TERM.matcher(html).results().map(MatchResult::group).toList();
    }

    private static List<String> lost(Splice export) {
        Map<String, Integer> remaining = counts(terms(export.inserted()));
        return terms(export.removed()).stream().filter(term -> !take(term, remaining)).toList();
    }

    private static int distance(Splice export) {
        return lost(export).size() + lost(export.inverse()).size();
    }

    private static boolean isWord(String term) {
        return !term.startsWith("<") || term.startsWith("<img");
    }

    private static boolean hasWords(List<String> terms) {
        return terms.stream().anyMatch(EditHistory::isWord);
    }

    private static List<String> words(List<String> terms) {
        return terms.stream().filter(EditHistory::isWord).toList();
    }

    private static Map<String, Integer> counts(List<String> terms) {
        Map<String, Integer> counts = new HashMap<>();
        terms.forEach(term -> counts.merge(term, 1, Integer::sum));
        return counts;
    }

    /* Removes one occurrence of a term, and returns whether there was one. */
    private static boolean take(String term, Map<String, Integer> counts) {
        boolean present = counts.containsKey(term);
        counts.computeIfPresent(term, (key, count) -> count == 1 ? null : count - 1);
        return present;
    }
}
