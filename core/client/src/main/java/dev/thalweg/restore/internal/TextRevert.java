package dev.thalweg.restore.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChangeSink.Kind;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.sequence.internal.FollowedUnits;
import dev.thalweg.dds.sequence.internal.FollowedUnits.Event;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.Survivors;
import dev.thalweg.dds.sequence.internal.Tracked;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reverts changes of a string: what is left of their insertions goes, their deletions return as named copies, and the
 * properties that they have set get their earlier values.
 */
final class TextRevert implements StructureRevert {
    private static final Set<Kind> ALL = Set.of(Kind.INSERT, Kind.REMOVE, Kind.FORMAT);

    /** @param marker the type of the removed marker, if it is one */
    private record Followed(Event event, Work work, boolean chosen, int marker) {}

    /** An interval as it was before the first chosen change. */
    private record Anchored(SequenceInterval interval, Tracked start, Tracked end) {}

    private final FollowedUnits units;
    private final List<Followed> followed = new ArrayList<>();
    /* By their labels and ids. */
    private final Map<List<String>, Anchored> intervals = new LinkedHashMap<>();
    private Set<Kind> laterKinds = Set.of(Kind.INSERT);

    /** Begins before the first edit with a chosen change. */
    TextRevert(SharedString string) {
        units = new FollowedUnits(
                ((Survivors.Source) Objects.requireNonNull(ChannelDriver.positional(string))).sequences().get(0));
        for (String label : string.getIntervalCollectionLabels()) {
            for (SequenceInterval each : string.getIntervalCollection(label).intervals()) {
                if (each.start() >= 0 && each.start() <= each.end() && each.end() < string.getLength()) {
                    intervals.put(List.of(label, each.id()),
                            new Anchored(each, units.at(each.start()), units.at(each.end())));
                }
            }
        }
    }

    /** Called before each edit with a chosen change. */
    void expectChosen() {
        units.keep(ALL);
    }

    @Override
    public void follow(List<Made> changes) {
        List<Event> events = units.take();
        int next = 0;
        for (Made made : changes) {
            Change change = made.change();
            boolean chosen = !made.chosen().isEmpty();
            if (change.kind() == Change.Kind.INTERVAL && !chosen && !made.work().edit().restores()) {
                intervals.remove(made.source().path());
            }
            if (change.position() < 0
                    || !((change.after() == null ? change.before() : change.after()) instanceof JsonObject content)) {
                continue;
            }
            Kind kind = change.kind() == Change.Kind.INSERT ? Kind.INSERT
                    : change.kind() == Change.Kind.REMOVE ? Kind.REMOVE : Kind.FORMAT;
            int marker = content.get("marker") instanceof JsonNumber type ? (int) type.value() : 0;
            laterKinds = chosen && kind == Kind.FORMAT ? Set.of(Kind.INSERT, Kind.FORMAT) : laterKinds;
            // A change stands for adjacent events of one kind.
            for (int rest = content.get("text") instanceof JsonString text ? text.value().length() : 1; rest > 0
                    && next < events.size() && events.get(next).kind() == kind; rest -= events.get(next++).length()) {
                followed.add(new Followed(events.get(next), made.work(), chosen, marker));
                if (chosen && kind == Kind.INSERT) {
                    units.isolate(events.get(next).units(), OccupiedBlocks::mayDelimit);
                }
            }
        }
        units.keep(laterKinds);
    }

    @Override
    public boolean conflictsWithUndo() {
        return false;
    }

    @Override
    public void apply(SharedObject<?, ?> present, RevertedPlace place) {
        if (!followed.isEmpty()) {
            new Plan(place).apply((SharedString) present);
        }
    }

    /** The edits for the present state. */
    private final class Plan {
        private final RevertedPlace place;
        /* The first chosen insertion or removal of each run tells whether it was there before. */
        private final Map<Run, Followed> firstChosen = new HashMap<>();
        private final Set<Run> insertedLater = new HashSet<>();
        private final Map<Run, Map<String, Writes<JsonValue>>> formats = new HashMap<>();
        private final Set<Run> returning = new HashSet<>();
        /* Where the runs are after the edits. */
        private final Map<Run, Integer> positions = new HashMap<>();
        private final List<StringEdit> edits = new ArrayList<>();
        private final List<@Nullable Original> names = new ArrayList<>();

        Plan(RevertedPlace place) {
            this.place = place;
            for (Followed each : followed) {
                for (Run run : FollowedUnits.present(each.event.units())) {
                    if (each.event.kind() == Kind.FORMAT) {
                        noteFormat(run, each);
                    } else if (each.chosen) {
                        firstChosen.putIfAbsent(run, each);
                    } else if (each.event.kind() == Kind.INSERT) {
                        insertedLater.add(run);
                    }
                }
            }
        }

        private void noteFormat(Run run, Followed format) {
            Set<String> keys = new LinkedHashSet<>();
            for (JsonObject properties : List.of(format.event.before(), format.event.after())) {
                for (int i = 0; i < properties.size(); i++) {
                    keys.add(properties.name(i));
                }
            }
            for (String key : keys) {
                JsonValue before = format.event.before().get(key);
                JsonValue after = format.event.after().get(key);
                if (!Objects.equals(before, after)) {
                    formats.computeIfAbsent(run, absent -> new LinkedHashMap<>())
                            .computeIfAbsent(key, absent -> new Writes<>()).add(format.work,
                                    format.chosen ? Writes.Role.CHOSEN : Writes.Role.LATER, before, after, before);
                }
            }
        }

        void apply(SharedString string) {
            List<Run> runs = FollowedUnits.all(followed.get(0).event.units());
            findReturning(runs);
            runs.removeIf(run -> run.removed() && !returning.contains(run));
            OccupiedBlocks.delimiters(runs, run -> is(run, Kind.INSERT), insertedLater::contains)
                    .forEach(firstChosen::remove);
            compute(runs);
            Iterator<@Nullable Original> next = names.iterator();
            ChannelDriver.currentEdit(string).with(
                    EditContext.restoring(position -> next.hasNext() ? next.next() : null),
                    () -> string.groupOperation(edits));
            if (!returning.isEmpty()) {
                int[] kept = new int[string.getLength()];
                returning
                        .forEach(run -> Arrays.fill(kept, position(run), position(run) + run.length(), Alignment.NONE));
                string.groupOperation(RestoredSuggestions.edits(string, kept));
                intervals.forEach((name, anchored) -> moveBack(string, name.get(0), anchored));
            }
        }

        private boolean is(Run run, Kind kind) {
            Followed first = firstChosen.get(run);
            return first != null && first.event.kind() == kind;
        }

        /* Deleted content is also back if it is all that has been inserted in its place, as by an undo without names. */
        private void findReturning(List<Run> runs) {
            List<Run> deleted = new ArrayList<>();
            List<Run> inserted = new ArrayList<>();
            for (int i = 0; i <= runs.size(); i++) {
                Run run = i < runs.size() ? runs.get(i) : null;
                if (run != null && run.removed()) {
                    if (is(run, Kind.REMOVE)) {
                        deleted.add(run);
                    }
                } else if (run != null && insertedLater.contains(run) && !firstChosen.containsKey(run)) {
                    inserted.add(run);
                } else if (run == null || !is(run, Kind.INSERT)) {
                    if (!deleted.isEmpty() && !content(deleted).equals(content(inserted))) {
                        returning.addAll(deleted);
                    }
                    deleted.clear();
                    inserted.clear();
                }
            }
        }

        /* Pictures and mentions differ only in their properties. */
        private static List<Object> content(List<Run> runs) {
            List<Object> content = new ArrayList<>();
            for (Run run : runs) {
                for (int i = 0; i < run.length(); i++) {
                    char unit = OccupiedBlocks.unit(run, i);
                    content.add(unit == Characters.MARKER ? run.properties() : unit);
                }
            }
            return content;
        }

        /* As in a restore, a copy goes behind the removed text before it, so that concurrent typing keeps its place. */
        private void compute(List<Run> runs) {
            int at = 0;
            int going = 0;
            for (Run run : runs) {
                if (is(run, Kind.INSERT)) {
                    place.removes(run.properties());
                    going += run.length();
                } else {
                    JsonObject format = format(run);
                    if (run.removed()) {
                        names.add(units.name(run));
                        edits.add(new StringEdit.Insert(at + going, copy(run, format)));
                    }
                    remove(at, going);
                    if (!run.removed() && format.size() > 0) {
                        annotate(at, at + run.length(), format);
                    }
                    positions.put(run, at);
                    at += run.length();
                    going = 0;
                }
            }
            remove(at, going);
        }

        private void remove(int start, int length) {
            if (length > 0) {
                edits.add(new StringEdit.Remove(start, start + length));
            }
        }

        private void annotate(int start, int end, JsonObject format) {
            int last = edits.size() - 1;
            if (last >= 0 && edits.get(last) instanceof StringEdit.Annotate previous && previous.end() == start
                    && previous.properties().equals(format)) {
                edits.set(last, new StringEdit.Annotate(previous.start(), end, format));
            } else {
                edits.add(new StringEdit.Annotate(start, end, format));
            }
        }

        private Segment copy(Run run, JsonObject format) {
            JsonObject all = run.properties();
            for (int i = 0; i < format.size(); i++) {
                all = all.with(format.name(i), format.value(i));
            }
            JsonObject.Builder properties = JsonObject.builder();
            for (int i = 0; i < all.size(); i++) {
                JsonValue value = place.value(all.value(i));
                properties.putIfPresent(all.name(i), value instanceof JsonNull ? null : value);
            }
            return run.content() instanceof String text
                    ? new Segment.Text(text.substring(run.start(), run.start() + run.length()), properties.build())
                    : new Segment.Marker(Objects.requireNonNull(firstChosen.get(run)).marker, properties.build());
        }

        /* Returns the annotation that reverts the chosen formats of a run. */
        private JsonObject format(Run run) {
            Map<String, Writes<JsonValue>> keys = formats.get(run);
            if (keys == null) {
                return JsonObject.EMPTY;
            }
            JsonObject.Builder format = JsonObject.builder();
            Set<String> reverted = new HashSet<>();
            keys.forEach((key, writes) -> {
                Writes.Write<JsonValue> write = writes.reverted();
                if (write != null) {
                    format.put(key, write.former() == null ? JsonNull.NULL : place.value(write.former()));
                    reverted.add(markOf(key));
                }
            });
            keys.forEach((key, writes) -> {
                Work obstacle = writes.obstacle();
                // If a part of a mark is reverted, readers ignore the whole value that a later change has set.
                if (obstacle != null && (!reverted.contains(markOf(key)) || writes.reverted() != null)) {
                    place.kept.add(obstacle);
                }
            });
            return format.build();
        }

        private static String markOf(String key) {
            int dot = key.indexOf('.');
            return dot < 0 || key.startsWith("$.") ? key : key.substring(0, dot);
        }

        private int position(Run run) {
            return positions.getOrDefault(run, -1);
        }

        /* The ends of an interval have left the deleted words, and return with them. */
        private void moveBack(SharedString string, String label, Anchored anchored) {
            Run first = FollowedUnits.present(anchored.start).get(0);
            Run last = FollowedUnits.present(anchored.end).get(0);
            IntervalCollection collection = string.getIntervalCollection(label);
            SequenceInterval now = collection.getIntervalById(anchored.interval.id());
            if (now != null && (returning.contains(first) || returning.contains(last))) {
                int start = position(first) < 0 ? now.start() : position(first);
                int end = position(last) < 0 ? now.end() : position(last);
                if (start >= 0 && start <= end && end < string.getLength()
                        && (start != now.start() || end != now.end())) {
                    // Only an interval that had sides gets them.
                    string.enable(WriteOption.INTERVAL_STICKINESS);
                    collection.change(now.id(), start, anchored.interval.startSide(), end, anchored.interval.endSide());
                }
            }
        }
    }
}
