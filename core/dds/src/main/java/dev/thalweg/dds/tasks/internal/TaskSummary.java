package dev.thalweg.dds.tasks.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.List;

/**
 * The summary format of a task manager, the same as Fluid's. The blob {@code header} contains
 * {@code [[task,[client,…]],…]} in the order in which the queues were created. The first client of a queue has the
 * task.
 */
public final class TaskSummary {
    private static final String HEADER = "header";

    private TaskSummary() {}

    /**
     * Returns the summary.
     *
     * @param header the result of {@link TaskQueues#toJson}
     */
    static SummaryNode.Tree write(JsonValue header) {
        return new SummaryBuilder().text(HEADER, header.toJson()).build();
    }

    public static TaskQueues read(SummaryNode.Tree summary) throws ProtocolException {
        String text = summary.requireText(HEADER, "a task manager's summary");
        TaskQueues queues = new TaskQueues();
        for (JsonValue each : JsonCasts.array(JsonValue.parse(text), HEADER).values()) {
            List<JsonValue> pair = JsonCasts.array(each, "task").values();
            if (pair.size() != 2) {
                throw new ProtocolException("a task must be a pair of id and queue, has " + pair.size() + " elements");
            }
            String task = JsonCasts.string(pair.get(0), "task id");
            JsonArray clients = JsonCasts.array(pair.get(1), "queue of " + task);
            if (queues.head(task) != null) {
                throw new ProtocolException("duplicate task " + task);
            }
            for (JsonValue client : clients.values()) {
                String clientId = JsonCasts.string(client, "client in the queue of " + task);
                if (!queues.add(task, clientId)) {
                    throw new ProtocolException("duplicate client " + clientId + " in the queue of task " + task);
                }
            }
        }
        return queues;
    }
}
