package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The JSON format of list events and changes. Runs have the format of {@code TableJson} with operations of lists;
 * {@code TableJson.known} writes version vectors.
 */
final class ListJson {
    private ListJson() {}

    /**
     * Writes the events that a replica with the given version vector lacks. The {@code ops} are
     * {@code {"type":"insert","pos","slots"}} and {@code {"type":"delete","pos","len"}}, whose positions refer to the
     * slots that make up a list.
     *
     * <p>A slot is {@code {"value"}}. A slot that moves or sets an element has the id of the event that inserted the
     * element as {@code "move"} or {@code "set"}. A slot that was restored by undo has the id of the original event as
     * {@code "as"}. Each inserted or deleted slot is one event.
     */
    static JsonArray runs(ListDocument document, Map<String, Integer> vector) {
        return EventRun.toJson(document.eventsSince(vector, Integer.MAX_VALUE));
    }

    static EventRun event(ListDocument document, int from, int to) {
        EventStore store = document.store();
        List<JsonValue> operations = new ArrayList<>();
        OperationLog log = store.log();
        int event = from;
        for (int run = log.find(from); event < to; run++) {
            int end = Math.min(to, log.lv(run) + log.length(run));
            addOperations(document, log, run, event - log.lv(run), end - log.lv(run), operations);
            event = end;
        }
        return new EventRun(store.graph().id(from), store.parents(from), store.graph().time(from), to - from,
                operations);
    }

    private static void addOperations(ListDocument document, OperationLog log, int run, int from, int to,
            List<JsonValue> operations) {
        switch (log.kind(run)) {
            case OperationHead.INSERT -> {
                List<JsonValue> slots = new ArrayList<>(to - from);
                for (int i = from; i < to; i++) {
                    slots.add(ListSlot.Form.FORM.write(document.slot(log.content(run) + i)));
                }
                operations.add(JsonObject.builder().put("type", "insert").put("pos", log.position(run, from, to))
                        .put("slots", new JsonArray(slots)).build());
            }
            case OperationHead.DELETE -> operations.add(delete(log.position(run), to - from));
            default -> {
                for (int i = from; i < to; i++) {
                    operations.add(delete(log.position(run, i, i + 1), 1));
                }
            }
        }
    }

    private static JsonObject delete(int position, int length) {
        return JsonObject.builder().put("type", "delete").put("pos", position).put("len", length).build();
    }

    /** Merges {@link #runs} into a document, like {@link ListDocument#merge(byte[])}. */
    static ListMergeResult merge(ListDocument document, JsonValue runs) throws ProtocolException {
        return document.merge(batch(EventRun.read(DocumentKind.LIST, runs)));
    }

    static Batch batch(List<EventRun> runs) throws ProtocolException {
        Items<ListSlot> slots = new Items<>(ListSlot.Form.FORM);
        Batch batch = new Batch(slots);
        Map<String, Integer> numbers = new HashMap<>();
        for (EventRun run : runs) {
            Batch operations = new Batch(slots);
            int length = 0;
            for (JsonValue operation : run.operations()) {
                length += addOperation(operation, length, operations, slots);
            }
            batch.run(run.first(), length, run.parents(), numbers);
            batch.addOperations(operations);
        }
        return batch;
    }

    /* Adds an operation and returns the number of its events. */
    private static int addOperation(JsonValue json, int before, Batch batch, Items<ListSlot> slots)
            throws ProtocolException {
        JsonObject operation = JsonCasts.object(json, "an op");
        String type = operation.string("type");
        int position = operation.integer("pos", 0, EventGraph.MAX_EVENTS);
        int room = EventGraph.MAX_EVENTS - before;
        return switch (type) {
            case "insert" -> {
                List<JsonValue> inserted = operation.array("slots").values();
                if (inserted.isEmpty() || inserted.size() > room) {
                    throw new ProtocolException(
                            "an insert op must have 1 to " + room + " slots, was " + inserted.size());
                }
                for (JsonValue slot : inserted) {
                    slots.append(ListSlot.Form.FORM.read(slot));
                }
                batch.operation(OperationHead.INSERT, position, inserted.size());
                yield inserted.size();
            }
            case "delete" -> {
                int length = operation.integer("len", 1, room);
                batch.operation(OperationHead.DELETE, position, length);
                yield length;
            }
            default -> throw new ProtocolException("an op of a list must be insert or delete, was " + type);
        };
    }

    /**
     * Writes changes as {@code {"type":"insert","index","value"}}, {@code {"type":"delete","index"}},
     * {@code {"type":"move","from","to"}} and {@code {"type":"set","index","value"}}, to be applied in order.
     */
    static JsonArray changes(List<ListChange> changes) {
        List<JsonValue> values = new ArrayList<>(changes.size());
        for (ListChange change : changes) {
            values.add(switch (change) {
                case ListChange.Insert insert -> JsonObject.builder().put("type", "insert").put("index", insert.index())
                        .put("value", insert.value()).build();
                case ListChange.Delete delete -> JsonObject.builder().put("type", "delete").put("index", delete.index())
                        .build();
                case ListChange.Move move -> JsonObject.builder().put("type", "move").put("from", move.from())
                        .put("to", move.to()).build();
                case ListChange.Set set -> JsonObject.builder().put("type", "set").put("index", set.index())
                        .put("value", set.value()).build();
            });
        }
        return new JsonArray(values);
    }
}
