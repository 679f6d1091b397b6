package dev.thalweg.eventgraph;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import java.util.List;

/** One step of a change of a list. Indexes refer to the list after the previous steps. */
public sealed interface ListChange {
    /** Returns the steps in JSON, as the JavaScript API reports them. */
    static JsonArray toJson(List<ListChange> changes) {
        return ListJson.changes(changes);
    }

    /** Inserts an element at an index. */
    record Insert(int index, JsonValue value) implements ListChange {}

    /** Deletes an element. */
    record Delete(int index) implements ListChange {}

    /** Removes an element at {@code from} and then inserts it at {@code to}. */
    record Move(int from, int to) implements ListChange {}

    /** Replaces the value of an element. */
    record Set(int index, JsonValue value) implements ListChange {}
}
