package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.read.Owner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which tracked changes of the base end. One of theirs ends if we have accepted it, and one of ours if we have
 * withdrawn it. Where one side has answered a change of the other, both end together or not at all: otherwise, rejecting
 * the rest would give words that neither side has proposed. A passage consists of the adjacent changes in a paragraph.
 */
final class Settlement {
    /* The units whose changes stay tracked, because they depend on an open one. */
    private final Set<Unit> held = new HashSet<>();
    /* The struck units that an accepted answer has replaced. */
    private final Set<Unit> replaced = new HashSet<>();

    /** Returns whether the other side's insertion of a kept unit ends. */
    boolean accepts(Unit unit) {
        return unit.partner != null && !unit.partner.isInserted() && unit.isInsertedBy(Owner.THEIRS)
                && !held.contains(unit);
    }

    /** Returns whether a unit leaves the file without a tracked deletion. */
    boolean removes(Unit unit) {
        return unit.partner == null && !held.contains(unit)
                && (unit.isDeletedBy(Owner.THEIRS) || unit.isInsertedBy(Owner.OURS) || replaced.contains(unit));
    }

    /** Examines the units of the base once they have their partners. */
    void read(List<Unit> units) {
        List<Unit> passage = new ArrayList<>();
        int lineStart = 0;
        for (int at = 0; at < units.size(); at++) {
            Unit unit = units.get(at);
            if (unit.endsLine()) {
                endStruckLine(units.subList(lineStart, at + 1));
                lineStart = at + 1;
            }
            if (!unit.children().isEmpty()) {
                read(unit.children());
            }
            if (unit.state() != 0 && (unit.is(Kind.MARK) || !unit.endsLine())) {
                passage.add(unit);
            }
            if (!passage.isEmpty() && (unit.state() == 0 || unit.endsLine())) {
                examine(passage);
                holdDeclined(passage);
                holdReplaced(passage);
                passage.clear();
            }
        }
    }

    /* Accepting their deletion of a paragraph ends our deletions in it, since neither side wants these words. */
    private void endStruckLine(List<Unit> line) {
        List<Unit> words = line.subList(0, line.size() - 1);
        if (words.stream().allMatch(unit -> unit.isDeleted() && unit.partner == null) && line.stream()
                .anyMatch(unit -> unit.isDeletedBy(Owner.THEIRS) && !unit.isInserted() && unit.partner == null)) {
            words.stream().filter(unit -> !unit.isDeletedBy(Owner.UNKNOWN)).forEach(replaced::add);
        }
    }

    private void examine(List<Unit> passage) {
        List<Unit> beforeAnswer = passage.stream().takeWhile(unit -> !isCountered(unit)).toList();
        boolean countered = beforeAnswer.size() < passage.size();
        boolean accepted = passage.stream().anyMatch(unit -> !unit.isDeleted() && accepts(unit));
        boolean refused = passage.stream()
                .anyMatch(unit -> unit.isInsertedBy(Owner.THEIRS) && !unit.isDeleted() && unit.partner == null);
        if ((accepted || (countered && !refused)) && passage.stream().noneMatch(Settlement::isUndecided)) {
            passage.stream().filter(unit -> unit.isDeletedBy(Owner.DISPUTED)).forEach(replaced::add);
            if (countered) {
                beforeAnswer.stream().filter(unit -> unit.isDeletedBy(Owner.OURS) && (accepted || unit.isInserted()))
                        .forEach(replaced::add);
            }
        }
        boolean open = passage.stream().anyMatch(unit -> isOpenDeletion(unit) || isOpenInsertion(unit));
        boolean inside = isOpenInsertion(passage.getFirst()) && isOpenInsertion(passage.getLast());
        boolean replaces = IntStream.range(1, passage.size())
                .anyMatch(at -> isOpenDeletion(passage.get(at - 1)) && passage.get(at).isInsertedBy(Owner.THEIRS));
        if (accepted && ((countered && open) || inside || replaces || needsOurSpace(passage)
                || needsOurSpace(passage.reversed()))) {
            passage.stream().filter(unit -> unit.isInsertedBy(Owner.THEIRS) || isCountered(unit)).forEach(held::add);
        }
    }

    /* Rejecting the space at the start of a passage would join their accepted words to the previous one. */
    private boolean needsOurSpace(List<Unit> passage) {
        return passage.getFirst().character == ' ' && isOpenInsertion(passage.getFirst())
                && passage.stream().filter(this::accepts).limit(1)
                        .anyMatch(unit -> Character.isLetterOrDigit(unit.character));
    }

    /* Editing the words that a declined deletion has given back accepts no part of it. */
    private void holdDeclined(List<Unit> passage) {
        List<Unit> struck = passage.stream().filter(unit -> unit.isDeletedBy(Owner.THEIRS) && !unit.isInserted())
                .toList();
        Set<Unit.Changes> declined = struck.stream()
                .filter(unit -> !unit.endsLine() && unit.partner != null && !unit.partner.isDeleted())
                .map(unit -> unit.traits.changes()).collect(Collectors.toSet());
        struck.stream().filter(unit -> declined.contains(unit.traits.changes())).forEach(held::add);
    }

    /* Nor does deleting all old words of their replacement, as for an offer of our own, accept half of it. */
    private void holdReplaced(List<Unit> passage) {
        List<Unit> offered = passage.stream().filter(unit -> !unit.endsLine() && unit.isInsertedBy(Owner.THEIRS)
                && !unit.isDeleted()).toList();
        boolean pending = passage.stream()
                .anyMatch(unit -> unit.isDeletedBy(Owner.THEIRS) && unit.partner != null && unit.partner.isDeleted());
        if (!pending && offered.stream().noneMatch(this::accepts)) {
            var changes = offered.stream().map(unit -> unit.traits.changes().insertion()).collect(Collectors.toSet());
            passage.stream().filter(unit -> !unit.isInserted() && changes.contains(unit.traits.changes().deletion()))
                    .forEach(held::add);
        }
    }

    /* They have struck our insertion. */
    private static boolean isCountered(Unit unit) {
        return unit.isInserted() && !unit.isInsertedBy(Owner.THEIRS) && unit.isDeletedBy(Owner.THEIRS);
    }

    private static boolean isUndecided(Unit unit) {
        return isOpenInsertion(unit) || (unit.partner != null && (unit.isDeleted() || unit.partner.state() != 0));
    }

    private static boolean isOpenInsertion(Unit unit) {
        return unit.isInserted() && !unit.isInsertedBy(Owner.THEIRS) && unit.partner != null;
    }

    private boolean isOpenDeletion(Unit unit) {
        return unit.isDeleted() && !unit.isInserted() && !unit.isDeletedBy(Owner.THEIRS) && !replaced.contains(unit);
    }
}
