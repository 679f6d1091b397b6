package dev.thalweg.dds.counter.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;

/** The summary format of a counter: the blob {@code header} contains {@code {"value":n}}. */
public final class CounterSummary {
    private static final String HEADER = "header";

    private CounterSummary() {}

    static SummaryNode.Tree write(double value) {
        return new SummaryBuilder().text(HEADER, JsonObject.of("value", JsonValue.of(value)).toJson()).build();
    }

    public static double read(SummaryNode.Tree summary) throws ProtocolException {
        String text = summary.requireText(HEADER, "a counter's summary");
        return JsonCasts.object(JsonValue.parse(text), HEADER).number("value");
    }
}
