package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The edits that have removed hidden markup from one column, the oldest first. The history of the column has the latest
 * of them. The others are <i>forgotten</i>: their content could only return without its markup.
 */
public record MarkupRemovals(List<Batch> edits) {
    static final MarkupRemovals NONE = new MarkupRemovals(List.of());

    private static final int MAX_FORGOTTEN = 100;

    /** The sequence numbers of an edit. */
    public record Batch(int first, int last) {}

    static MarkupRemovals read(JsonArray numbers) {
        List<Batch> edits = new ArrayList<>();
        for (int i = 0; i + 1 < numbers.size(); i += 2) {
            if (numbers.get(i) instanceof JsonNumber first && numbers.get(i + 1) instanceof JsonNumber last) {
                edits.add(new Batch((int) first.value(), (int) last.value()));
            }
        }
        return new MarkupRemovals(List.copyOf(edits));
    }

    JsonArray toJson() {
        return new JsonArray(edits.stream()
                .<JsonValue>flatMap(edit -> Stream.of(JsonValue.of(edit.first), JsonValue.of(edit.last))).toList());
    }

    /** @param remembered how many the history has, including this edit */
    MarkupRemovals with(Batch edit, int remembered) {
        return new MarkupRemovals(Stream.concat(edits.stream(), Stream.of(edit))
                .skip(Math.max(0, edits.size() + 1 - remembered - MAX_FORGOTTEN)).toList());
    }

    /** Returns all but those that the history has. */
    MarkupRemovals forgotten(int remembered) {
        return new MarkupRemovals(edits.subList(0, Math.max(0, edits.size() - remembered)));
    }

    public boolean hasAfter(int point) {
        return !edits.isEmpty() && edits.getLast().last > point;
    }

    boolean hasAnyOf(Set<Integer> sequenceNumbers) {
        return sequenceNumbers.stream()
                .anyMatch(number -> edits.stream().anyMatch(edit -> edit.first <= number && number <= edit.last));
    }

    /** Returns the sequence numbers of the deletions that a batch takes back in the text at a path. */
    static Set<Integer> undone(ReplicaBatch batch, String path) {
        Set<Integer> deletions = new HashSet<>();
        for (ReplicaOperation operation : batch.operations()) {
            JsonObject edit = operation.edit();
            if (edit != null && path.equals(operation.path())) {
                for (JsonValue member : edit.get("ops") instanceof JsonArray group ? group.values()
                        : List.<JsonValue>of(edit)) {
                    Original name = member instanceof JsonObject insertion ? Original.read(insertion) : null;
                    if (name != null && name.isCopy()) {
                        deletions.add(name.removal());
                    }
                }
            }
        }
        return deletions;
    }
}
