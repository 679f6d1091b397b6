package dev.thalweg.dds.queue.internal;

import dev.thalweg.dds.queue.Job;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The summary format of a queue, the same as Fluid's. The blob {@code header} contains the available items in order.
 * The blob {@code jobTracking} contains pairs of an acquisition id and {@code {"value":…,"clientId":…}}, in the order
 * of acquisition.
 */
public final class QueueSummary {
    private static final String HEADER = "header";
    private static final String JOBS = "jobTracking";

    private QueueSummary() {}

    static SummaryNode.Tree write(Collection<JsonValue> items, Collection<Job> jobs) {
        List<JsonValue> pairs = new ArrayList<>(jobs.size());
        for (Job job : jobs) {
            pairs.add(JsonArray.of(JsonValue.of(job.acquireId()), JsonObject.builder().put("value", job.value())
                    .putIfPresent("clientId", job.clientId()).build()));
        }
        return new SummaryBuilder().text(HEADER, new JsonArray(List.copyOf(items)).toJson())
                .text(JOBS, new JsonArray(pairs).toJson()).build();
    }

    public static QueueKernel read(SummaryNode.Tree summary) throws ProtocolException {
        QueueKernel kernel = new QueueKernel();
        for (JsonValue item : array(summary, HEADER).values()) {
            kernel.add(item);
        }
        for (JsonValue each : array(summary, JOBS).values()) {
            JsonArray pair = JsonCasts.array(each, JOBS);
            if (pair.size() != 2) {
                throw new ProtocolException(JOBS + ": expected a pair, was " + pair.toJson());
            }
            JsonObject job = JsonCasts.object(pair.get(1), JOBS);
            kernel.track(new Job(JsonCasts.string(pair.get(0), JOBS), job.require("value"),
                    job.optionalString("clientId")));
        }
        return kernel;
    }

    private static JsonArray array(SummaryNode.Tree summary, String name) throws ProtocolException {
        String text = summary.requireText(name, "a queue's summary");
        return JsonCasts.array(JsonValue.parse(text), name);
    }
}
