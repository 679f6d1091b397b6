package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.ShownText.Action;
import dev.thalweg.richtext.ShownText.Step;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Divides the steps of an edit into stretches on which an editor can decide separately. Adjacent changes are one stretch.
 * So are the cells of a new or deleted column, and consecutive blocks that move into other containers.
 */
final class Stretches {
    /** The number of a step that belongs to no stretch. */
    static final int NONE = -1;

    /* For each stretch, the earlier one that it has joined, or itself. */
    private final List<Integer> joined = new ArrayList<>();
    /* The first stretch that has changed a column, or a sequence of blocks with that number. */
    private final Map<Object, Integer> byLink = new HashMap<>();

    private Stretches() {}

    /**
     * Returns the number of the stretch of each step.
     *
     * @param own the ids of suggestions that adjacent changes continue. Their characters get a number, too
     */
    static int[] number(List<Step> steps, Set<String> own) {
        Set<Object> keptColumns = new HashSet<>();
        steps.stream().filter(step -> step.action() == Action.KEEP || step.action() == Action.FORMAT)
                .forEach(step -> keptColumns.addAll(columns(step)));
        Stretches stretches = new Stretches();
        int[] numbers = new int[steps.size()];
        int current = NONE;
        int sequence = 0;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            boolean member = step.edits()
                    || PendingSuggestions.of(step.stored()).stream().map(Tagged::id).anyMatch(own::contains);
            if (member && current == NONE) {
                current = stretches.joined.size();
                stretches.joined.add(current);
            } else if (!member && step.action() == Action.KEEP) {
                current = NONE;
            }
            numbers[i] = member ? current : NONE;
            if (step.action() == Action.INSERT || step.action() == Action.DELETE) {
                for (Object column : columns(step)) {
                    if (!keptColumns.contains(column)) {
                        stretches.link(current, column);
                    }
                }
            } else if (startsBlock(step) && moves(step)) {
                stretches.link(current, sequence);
            } else if (startsBlock(step)) {
                sequence++;
            }
        }
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = numbers[i] == NONE ? NONE : stretches.root(numbers[i]);
        }
        return numbers;
    }

    private void link(int stretch, Object link) {
        int one = root(stretch);
        int other = root(byLink.computeIfAbsent(link, absent -> stretch));
        joined.set(Math.max(one, other), Math.min(one, other));
    }

    private int root(int stretch) {
        int root = stretch;
        while (joined.get(root) != root) {
            root = joined.get(root);
        }
        return root;
    }

    private static boolean startsBlock(Step step) {
        return step.text().startsWith(Schema.MARKER) && step.shown().has(Schema.BLOCK);
    }

    /* A block does not move if only attributes of its containers change, as when a task is checked. */
    private static boolean moves(Step step) {
        return step.action() == Action.FORMAT
                && !containers(step.shown()).equals(containers(Attributes.changed(step.shown(), step.changes())));
    }

    /* Returns the ids of the table and the column for each cell around a block. */
    private static List<Object> columns(Step step) {
        List<JsonObject> path = startsBlock(step) ? containers(step.shown()) : List.of();
        List<Object> columns = new ArrayList<>();
        for (int i = 2; i < path.size(); i++) {
            if (Kind.of(Attributes.string(path.get(i), "type", "")) == Kind.CELL) {
                columns.add(List.of(Attributes.string(path.get(i - 2), "id", ""),
                        Attributes.string(path.get(i), "id", "")));
            }
        }
        return columns;
    }

    /* Returns the type and the id of each container. */
    private static List<JsonObject> containers(JsonObject marker) {
        List<JsonValue> entries = Parts.combine(marker).get(Schema.IN) instanceof JsonArray in ? in.values()
                : List.of();
        return entries.stream().map(entry -> entry instanceof JsonObject object
                ? Attributes.filter(object, name -> name.equals("type") || name.equals("id")) : JsonObject.EMPTY)
                .toList();
    }
}
