package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.Nesting;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Objects;

/**
 * A property of a range of text, such as bold or a link. The affinities of its ends determine whether text inserted
 * there gets the property.
 *
 * @param start the start, anchored to the unit before it if text inserted there is to be marked, otherwise to the unit
 *              after it
 * @param end the end, anchored to the unit after it if text inserted there is to be marked, otherwise to the unit
 *            before it
 * @param name the name of the property
 * @param value the value, or JSON null to remove the property
 */
/*
 * The anchors alone decide whether inserted text is marked, so marks need no rules for their expansion. Deleted
 * characters keep their place in the order of all characters, so anchors at them remain valid.
 *
 * New text goes before any deleted characters at its place, so it would become part of a link whose last letter was
 * deleted. Peritext looks for a better position among the deleted characters. RichText.insert instead adds one
 * correcting event for each affected mark. Text that is inserted directly through TextDocument gets none.
 */
public record TextMark(TextCursor start, TextCursor end, String name, JsonValue value) {
    /**
     * Checks name and value.
     *
     * @throws IllegalArgumentException if the name is empty or the value nested too deep
     */
    public TextMark {
        Objects.requireNonNull(start);
        Objects.requireNonNull(end);
        Objects.requireNonNull(value);
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of a mark must not be empty");
        }
        Nesting.require(value);
    }

    /** Returns {@code {"name", "value", "start", "end"}}, the latter two as {@link TextCursor#toJson}. */
    public JsonObject toJson() {
        return JsonObject.builder().put("name", name).put("value", value).put("start", start.toJson())
                .put("end", end.toJson()).build();
    }

    /**
     * Reads {@link #toJson}.
     *
     * @throws ProtocolException if the JSON is not a mark
     */
    public static TextMark read(JsonValue json) throws ProtocolException {
        JsonObject mark = JsonCasts.object(json, "a mark");
        String name = mark.string("name");
        if (name.isEmpty()) {
            throw new ProtocolException("a mark has an empty name");
        }
        return new TextMark(TextCursor.read(mark.require("start")), TextCursor.read(mark.require("end")), name,
                Nesting.check(mark.require("value")));
    }
}
