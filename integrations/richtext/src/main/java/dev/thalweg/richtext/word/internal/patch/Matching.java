package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Diff.Gap;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Changes;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.patch.Unit.Traits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives the units of two texts their partners: first equal paragraphs, and then the cheapest edits between them. */
final class Matching {
    /* The pairs of units that one search for edits may compare. It keeps the time linear. */
    private static final long MAX_PAIRS = 2_000_000;
    private static final int BEFORE_JOIN = 12;

    /** A way to divide a text into pieces that are matched if they are equal. */
    private enum Pass {
        LINES(true, 0, unit -> false),
        PHRASES(true, 12, unit -> ".,;:\u3001\u3002".indexOf(unit.character) >= 0),
        DECIDED_PHRASES(false, 12, PHRASES.ends),
        WORDS(false, 6, unit -> unit.character == ' ');

        final boolean comparesChanges;
        final int shortest;
        @SuppressWarnings("ImmutableEnumChecker")
        final Predicate<Unit> ends;

        Pass(boolean comparesChanges, int shortest, Predicate<Unit> ends) {
            this.comparesChanges = comparesChanges;
            this.shortest = shortest;
            this.ends = ends;
        }
    }

    /**
     * The marks before and after paragraphs whose words one author has struck.
     *
     * @param before the last characters before them, by which a join is recognized once Word has replaced its author
     */
    private record Join(Unit struck, Unit kept, String before) {}

    private final List<Unit> base;
    private final List<Unit> present;

    private Matching(List<Unit> base, List<Unit> present) {
        this.base = base;
        this.present = present;
    }

    static void match(List<Unit> base, List<Unit> present) {
        moveJoins(base, present);
        // Word cannot insert or delete the last paragraph mark of a text or a cell.
        int last = !base.isEmpty() && base.getLast().is(Kind.MARK) && base.getLast().state() == 0
                && !present.isEmpty() && present.getLast().is(Kind.MARK) ? 1 : 0;
        if (last == 1) {
            moveLastChange(present);
            pair(base.getLast(), present.getLast());
        }
        new Matching(base, present).divide(new Gap(0, base.size() - last, 0, present.size() - last), 0);
        if (base.stream().anyMatch(unit -> unit.node != null) && base.stream().anyMatch(Matching::isMissing)) {
            dropMissing(base, present);
        }
    }

    /* Such a mark stands for an empty paragraph that the text had, and the file lacked, when that was received. */
    private static boolean isMissing(Unit unit) {
        return unit.is(Kind.MARK) && unit.node == null;
    }

    private static boolean isNumbered(Unit unit) {
        return unit.is(Kind.MARK) && unit.traits.format().has(Clause.NUMBER);
    }

    /* If the paragraph is still empty, it is no difference. Otherwise it is a new one. */
    private static void dropMissing(List<Unit> base, List<Unit> present) {
        Set<Unit> empty = IntStream.range(0, present.size()).filter(at -> at == 0 || present.get(at - 1).endsLine())
                .mapToObj(present::get).filter(unit -> unit.partner != null && isMissing(unit.partner))
                .filter(unit -> !isNumbered(unit)).collect(Collectors.toSet());
        present.removeIf(empty::contains);
        Unit free = null;
        for (Unit unit : base) {
            Unit partner = unit.partner;
            if (!isMissing(unit)) {
                free = unit.is(Kind.MARK) && partner == null && unit.state() == 0 ? unit : null;
            } else if (partner != null && !empty.contains(partner)) {
                unit.separate();
                if (free != null) {
                    pair(free, partner);
                }
                free = null;
            }
        }
        base.removeIf(Matching::isMissing);
    }

    /*
     * Backspace in an emptied paragraph strikes the mark before it. The file would show the number of the clause that
     * stays as struck, so the emptied one takes its own mark instead. Authors whose joins the file has keep them.
     */
    private static void moveJoins(List<Unit> base, List<Unit> present) {
        List<Join> tracked = joins(base);
        Set<String> authors = tracked.stream().map(join -> deleter(join.struck())).collect(Collectors.toSet());
        Set<String> places = tracked.stream().map(Join::before).collect(Collectors.toSet());
        for (Join join : joins(present)) {
            if (!authors.contains(deleter(join.struck())) && !places.contains(join.before())) {
                Traits struck = join.struck().traits;
                Traits kept = join.kept().traits;
                join.struck().traits = struck.with(struck.format(), new Changes(null, null, struck.changes().format()));
                join.kept().traits = kept.with(kept.format(),
                        new Changes(null, struck.changes().deletion(), kept.changes().format()));
            }
        }
    }

    private static List<Join> joins(List<Unit> units) {
        List<Join> joins = new ArrayList<>();
        boolean hasWords = false;
        for (int at = 0; at < units.size(); at++) {
            Unit unit = units.get(at);
            if (hasWords && unit.is(Kind.MARK) && unit.isDeleted() && !unit.isInserted()) {
                int end = at + 1;
                while (end < units.size() && !units.get(end).is(Kind.TABLE)
                        && deleter(units.get(end)).equals(deleter(unit))) {
                    end++;
                }
                // Word cannot delete the mark at the end of a text or before a table.
                if (end + 1 < units.size() && units.get(end).is(Kind.MARK) && units.get(end).state() == 0
                        && !units.get(end + 1).is(Kind.TABLE)) {
                    joins.add(new Join(unit, units.get(end),
                            Unit.words(units.subList(Math.max(0, at - BEFORE_JOIN), at))));
                }
            }
            hasWords = !unit.endsLine() && (hasWords || !unit.isDeleted());
        }
        return joins;
    }

    private static String deleter(Unit unit) {
        Change change = unit.traits.changes().deletion();
        return change == null ? "" : change.author();
    }

    /* A suggested last paragraph takes the mark before it instead of its own. */
    private static void moveLastChange(List<Unit> present) {
        Unit last = present.getLast();
        for (int at = present.size() - 2; last.state() != 0 && at >= 0 && !present.get(at).is(Kind.TABLE); at--) {
            Unit other = present.get(at);
            if (other.is(Kind.MARK) && other.state() == 0) {
                Traits own = last.traits;
                Changes changes = own.changes();
                last.traits = own.with((last.isDeleted() ? other.traits : own).format(),
                        new Changes(null, null, last.isDeleted() ? changes.deletion() : changes.insertion()));
                other.traits = other.traits.with(other.traits.format(),
                        new Changes(changes.insertion(), changes.deletion(), other.traits.changes().format()));
            }
        }
    }

    static void pair(Unit one, Unit other) {
        one.partner = other;
        other.partner = one;
        if (one.is(Kind.ROW)) {
            for (int i = 0; i < one.children().size(); i++) {
                pair(one.children().get(i), other.children().get(i));
            }
        } else if (!one.children().isEmpty()) {
            match(one.children(), other.children());
        }
    }

    private void divide(Gap gap, int passes) {
        long pairs = (long) (gap.to() - gap.from()) * (gap.otherTo() - gap.otherFrom());
        if (pairs == 0) {
            return;
        } else if (passes > 0 && pairs <= MAX_PAIRS) {
            new CheapestEdits(base, present, gap).pair();
            return;
        } else if (passes == Pass.values().length) {
            int middle = (gap.from() + gap.to()) / 2;
            int otherMiddle = (gap.otherFrom() + gap.otherTo()) / 2;
            divide(new Gap(gap.from(), middle, gap.otherFrom(), otherMiddle), passes);
            divide(new Gap(middle, gap.to(), otherMiddle, gap.otherTo()), passes);
            return;
        }
        Pass pass = Pass.values()[passes];
        int[] own = bounds(base, gap.from(), gap.to(), pass);
        int[] others = bounds(present, gap.otherFrom(), gap.otherTo(), pass);
        int[] pieces = equal(keys(base, own, pass), keys(present, others, pass), pass);
        for (int i = 0; i < pieces.length; i++) {
            for (int at = own[i]; pieces[i] != Diff.NONE && at < own[i + 1]; at++) {
                pair(base.get(at), present.get(others[pieces[i]] + at - own[i]));
            }
        }
        for (Gap rest : Diff.gaps(pieces, others.length - 1)) {
            divide(new Gap(own[rest.from()], own[rest.to()], others[rest.otherFrom()], others[rest.otherTo()]),
                    passes + 1);
        }
    }

    private static int[] equal(List<String> one, List<String> other, Pass pass) {
        int[] pieces = Diff.unmatched(one.size());
        if (pass == Pass.LINES) {
            Diff.matchEnds(one, other, pieces);
        }
        Diff.matchEqual(one, other, pieces);
        if (pass == Pass.LINES) {
            Diff.matchEnds(one, other, pieces);
        }
        return pieces;
    }

    private static int[] bounds(List<Unit> units, int from, int to, Pass pass) {
        return IntStream.rangeClosed(from, to)
                .filter(at -> at == from || at == to || units.get(at - 1).endsLine()
                        || pass.ends.test(units.get(at - 1)))
                .toArray();
    }

    /* Short pieces get a blank key, with which they match nothing. */
    private static List<String> keys(List<Unit> units, int[] bounds, Pass pass) {
        List<String> keys = new ArrayList<>();
        for (int i = 1; i < bounds.length; i++) {
            StringBuilder key = new StringBuilder();
            if (bounds[i] - bounds[i - 1] >= pass.shortest) {
                // A paragraph with only a number is not blank.
                key.append(isNumbered(units.get(bounds[i - 1])) ? "\3" : "");
                append(key, units.subList(bounds[i - 1], bounds[i]), pass);
            }
            keys.add(key.toString());
        }
        return keys;
    }

    /* No text has the control characters that separate the parts of a key. */
    private static void append(StringBuilder key, List<Unit> units, Pass pass) {
        for (Unit unit : units) {
            key.append(unit.character);
            if (pass.comparesChanges && unit.state() != 0) {
                // White space, so that an empty paragraph stays blank, and cannot pull its neighbours apart.
                key.append((char) (0x1B + unit.state()));
            }
            if (!unit.traits.key().isEmpty() || !unit.traits.link().isEmpty() || !unit.children().isEmpty()) {
                key.append('\4').append(unit.traits.key()).append(unit.traits.link().hashCode());
                append(key, unit.children(), pass);
                key.append('\5');
            }
        }
    }
}
