package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.EditHistory.Burst;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the bursts of an {@link EditHistory} whose content an edit brings back, and reverts them in the column. */
final class Reversals {
    /* More bursts than these are found by the words that they have removed. */
    private static final int MAX_UNDONE_BURSTS = 100;
    /* Fewer words can be typed in one burst, and then be among the removed ones by chance. */
    private static final int MIN_WORDS_OF_A_PIECE = 3;
    private static final Splice NOTHING = new Splice(0, "", "");

    /**
     * A column in which removed content stands where it was.
     *
     * @param inPlace whether the user has brought it back there, and has not pasted it elsewhere
     */
    record Reverted(String column, boolean inPlace) {}

    /* The splices that revert a burst in the present versions. */
    private record Reversal(int burst, Splice column, Splice export) {
        boolean hasTags() {
            return column.inserted().contains("<");
        }

        /* The reversal of an earlier burst includes what it touches. That can be only one of the two splices. */
        Reversal without(Reversal earlier) {
            return new Reversal(burst, column.touches(earlier.column) ? NOTHING : column,
                    export.touches(earlier.export) ? NOTHING : export);
        }
    }

    private final EditHistory history;
    private final List<Burst> bursts;
    private final @Nullable String user;

    /** @param user whose bursts count; null for those of all users */
    Reversals(EditHistory history, @Nullable String user) {
        this.history = history;
        this.user = user;
        bursts = history.bursts;
    }

    /** Returns null if the edit brings back nothing. */
    @Nullable
    Reverted revert(String column, String before, String after) {
        Splice edit = Splice.ofWords(before, after);
        List<Reversal> undoneLatest = inPlace(undone(edit), before, after, edit);
        if (!undoneLatest.isEmpty()) {
            return reverted(undoneLatest, column, true);
        }
        List<Reversal> removals = removals(Terms.lost(edit.inverse()));
        List<Reversal> putBack = inPlace(removals, before, after, edit);
        if (putBack.stream().anyMatch(each -> bursts.get(each.burst).hadMarkup())) {
            return reverted(putBack, column, true);
        }
        // Anyone may type the words of a stored burst, long after it.
        List<Reversal> pastedElsewhere = removals.stream().filter(each -> Terms.hasWords(bursts.get(each.burst).lost())
                && each.hasTags() && (user == null || !bursts.get(each.burst).user().isEmpty())).toList();
        if (putBack.isEmpty() && !pastedElsewhere.isEmpty()) {
            return reverted(pastedElsewhere, column, false);
        }
        List<Reversal> retyped = user == null ? List.of() : retyped(before, edit);
        List<Reversal> chosen = retyped.isEmpty() ? putBack : retyped;
        return chosen.isEmpty() ? null : reverted(chosen, column, true);
    }

    /*
     * Returns the reversal of the burst that has deleted an element inside a block, if an edit types the first words in
     * its place. They then replace its words, as if the user had typed over these.
     */
    private List<Reversal> retyped(String before, Splice edit) {
        if (!isInBlock(edit) || !onlyInserts(edit)) {
            return new ArrayList<>();
        }
        for (int i = bursts.size() - 1; i >= Math.max(0, bursts.size() - MAX_UNDONE_BURSTS); i--) {
            Burst burst = bursts.get(i);
            if (burst.hadMarkup() && burst.isBy(user) && isInBlock(burst.export())) {
                List<Reversal> reversal = new ArrayList<>();
                addReversal(i, reversal);
                Splice back = reversal.getFirst().export;
                if (areNeighbours(before, back, edit) && isInBlock(back) && onlyInserts(back)) {
                    return reversal;
                }
            }
        }
        return new ArrayList<>();
    }

    /* A deleted word takes one of its spaces along, which the user then types again. */
    private static boolean areNeighbours(String export, Splice one, Splice other) {
        return one.touches(other)
                || export.substring(Math.min(one.end(), other.end()), Math.max(one.at(), other.at())).equals(" ");
    }

    /* An export has a line for each block. */
    private static boolean isInBlock(Splice export) {
        return !export.removed().contains("\n") && !export.inserted().contains("\n");
    }

    /* Spaces and tags do not count, because the export marks a block in which a deletion has left two spaces. */
    private static boolean onlyInserts(Splice export) {
        Splice words = Splice.between(Terms.visible(export.removed()), Terms.visible(export.inserted()));
        return words.removed().isEmpty() && !words.inserted().isEmpty();
    }

    private @Nullable Reverted reverted(List<Reversal> chosen, String column, boolean inPlace) {
        String reverted = apply(chosen.stream().map(Reversal::column).toList(), column);
        return chosen.stream().anyMatch(Reversal::hasTags)
                && doubles(reverted, column, history.rewind(column, chosen.getLast().burst, Burst::column)) ? null
                        : new Reverted(reverted, inPlace);
    }

    /* Returns the reversals at the place of an edit, if they bring the export nearer to what the edit has made of it. */
    private static List<Reversal> inPlace(List<Reversal> reversals, String before, String after, Splice edit) {
        // The undo of a move gains and loses no terms, and its splice can end short of a reversal among equal tags.
        if (!reversals.isEmpty() && revertedExport(reversals, before).equals(after)) {
            return reversals;
        }
        List<Reversal> here = reversals.stream().filter(each -> each.export.touches(edit)).toList();
        return here.isEmpty()
                || Terms.distance(Splice.ofWords(revertedExport(here, before), after)) >= Terms.distance(edit)
                        ? List.of()
                        : here;
    }

    private static String revertedExport(List<Reversal> reversals, String export) {
        return apply(reversals.stream().map(Reversal::export).toList(), export);
    }

    /* Returns the reversals of a user's latest bursts, if together they change the length as an edit does. */
    private List<Reversal> undone(Splice edit) {
        List<Integer> latest = new ArrayList<>();
        int growth = edit.growth();
        for (int i = bursts.size() - 1; i >= 0 && latest.size() < MAX_UNDONE_BURSTS; i--) {
            if (bursts.get(i).isBy(user)) {
                latest.add(i);
                growth += bursts.get(i).export().growth();
                if (growth == 0) {
                    List<Reversal> reversals = new ArrayList<>();
                    latest.forEach(burst -> addReversal(burst, reversals));
                    return reversals;
                }
            }
        }
        return new ArrayList<>();
    }

    /* Returns the reversals of the bursts in which a user has removed some terms. */
    private List<Reversal> removals(List<String> gained) {
        List<Reversal> reversals = new ArrayList<>();
        boolean words = Terms.hasWords(gained);
        List<String> gainedWords = Terms.words(gained);
        Map<String, Integer> open = Terms.counts(gained);
        for (int i = bursts.size() - 1; i >= 0 && !open.isEmpty(); i--) {
            Burst burst = bursts.get(i);
            if (burst.lost().isEmpty() || !burst.isBy(user)) {
                continue;
            }
            // A pasted item can be a paragraph, so tags count only for a burst that has removed nothing else.
            List<String> lost = Terms.hasWords(burst.lost()) ? Terms.words(burst.lost()) : burst.lost();
            boolean all = open.containsKey(lost.getFirst())
                    && Terms.counts(lost).entrySet().stream()
                            .allMatch(each -> open.getOrDefault(each.getKey(), 0) >= each.getValue());
            if (all || gainedWords.size() >= MIN_WORDS_OF_A_PIECE
                    && Collections.indexOfSubList(lost, gainedWords) >= 0) {
                addReversal(i, reversals);
                burst.lost().forEach(term -> Terms.take(term, open));
                if (words && !Terms.hasWords(List.copyOf(open.keySet()))) {
                    break;
                }
            }
        }
        return reversals;
    }

    /* Adds the reversal of a burst to those of later ones, so that none touches another. */
    private void addReversal(int burst, List<Reversal> reversals) {
        Splice column = bursts.get(burst).column().inverse();
        Splice export = bursts.get(burst).export().inverse();
        for (Burst later : bursts.subList(burst + 1, bursts.size())) {
            column = column.after(later.column());
            export = export.after(later.export());
        }
        Reversal reversal = new Reversal(burst, column, export);
        reversals.replaceAll(later -> later.without(reversal));
        reversals.removeIf(later -> later.column.equals(NOTHING) && later.export.equals(NOTHING));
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
}
