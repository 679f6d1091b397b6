package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.ChangeSink.Kind;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Follows the units that edits change through later edits and through their copies, for a revert. No edit may be pending. */
public final class FollowedUnits implements SequenceObserver {
    /** What an edit has done to adjacent units, with their properties before and after. */
    public record Event(Kind kind, Tracked units, int length, JsonObject before, JsonObject after) {}

    private final Sequence sequence;
    private List<Event> events = new ArrayList<>();
    private Set<Kind> kinds = Set.of();

    /** Begins in the present state. */
    public FollowedUnits(Sequence sequence) {
        this.sequence = sequence;
        sequence.observe(this);
    }

    /** Chooses the kinds of the events that are kept from now on. */
    public void keep(Set<Kind> wanted) {
        kinds = wanted;
    }

    /** Returns the events since the last call. */
    public List<Event> take() {
        List<Event> taken = events;
        events = new ArrayList<>();
        return taken;
    }

    @Override
    public void inserted(int position, Run run) {
        add(Kind.INSERT, run, run.properties);
    }

    @Override
    public void removed(int position, Run run) {
        add(Kind.REMOVE, run, run.properties);
    }

    @Override
    public void annotated(int position, Run run, JsonObject previous) {
        if (!previous.equals(run.properties)) {
            add(Kind.FORMAT, run, previous);
        }
    }

    private void add(Kind kind, Run run, JsonObject before) {
        if (kinds.contains(kind)) {
            events.add(new Event(kind, track(run), run.length, before, run.properties));
        }
    }

    private Tracked track(Run run) {
        Tracked units = new Tracked(sequence, new SequenceEdit.Insert(0, "", 0, JsonObject.EMPTY));
        units.tag(run, run.properties);
        return units;
    }

    /** Begins to follow the one unit at a valid position. */
    public Tracked at(int position) {
        Run run = Objects.requireNonNull(sequence.tree.find(position, null));
        int offset = sequence.tree.foundOffset;
        Run unit = offset == 0 ? run : sequence.tree.split(run, offset);
        if (unit.length > 1) {
            sequence.tree.split(unit, 1);
        }
        return track(unit);
    }

    /** Gives each of some characters of a followed set a run of its own, also in its copies. */
    public void isolate(Tracked units, IntPredicate characters) {
        for (Run run : units.inOrder()) {
            // From the end, because a split shortens the run.
            for (int i = run.length - 1; i > 0 && run.content instanceof String text; i--) {
                if (characters.test(text.charAt(run.start + i)) || characters.test(text.charAt(run.start + i - 1))) {
                    sequence.tree.split(run, i);
                }
            }
        }
    }

    /** Returns the runs that stand for some units now: they themselves, or their latest copies. */
    public static List<Run> present(Tracked units) {
        return units.inOrder().stream().map(Run::newest).toList();
    }

    /** Returns all runs, with each removed one where it would return. The argument is any followed set. */
    public static List<Run> all(Tracked units) {
        Run edge = units.get(0);
        while (edge.parent != null) {
            edge = edge.previous;
        }
        List<Run> runs = new ArrayList<>();
        for (Run run = edge.next; run != edge; run = run.next) {
            runs.add(run);
        }
        return runs;
    }

    /** Returns the name for a copy of a removed run, or null if it has none. */
    public @Nullable Original name(Run removed) {
        Original name = sequence.copies.name(removed, 0, 0);
        return name == null ? null : sequence.copies.withNeighbours(name, removed, 0, 0);
    }
}
