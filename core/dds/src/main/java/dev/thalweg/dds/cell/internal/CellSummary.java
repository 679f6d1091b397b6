package dev.thalweg.dds.cell.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The summary format of a cell: the blob {@code header} contains {@code {"value":v}}, or {@code {}} if the cell is
 * empty.
 */
public final class CellSummary {
    private static final String HEADER = "header";

    private CellSummary() {}

    static SummaryNode.Tree write(@Nullable JsonValue value) {
        JsonObject header = JsonObject.builder().putIfPresent("value", value).build();
        return new SummaryBuilder().text(HEADER, header.toJson()).build();
    }

    public static @Nullable JsonValue read(SummaryNode.Tree summary) throws ProtocolException {
        String text = summary.requireText(HEADER, "a cell's summary");
        return JsonCasts.object(JsonValue.parse(text), HEADER).get("value");
    }
}
