package dev.thalweg.container.internal.format;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The {@link Marks} of a pending edit, which all its resubmissions share. They are the last member of its envelope. */
public final class EditMarks {
    static final String MEMBER = ",\"marks\":";

    public JsonObject value;
    /** See {@code EditIds}. Neither this nor the following is sent. */
    public String id = "";
    public boolean secret;
    /** If the edit is late: those whose work it has met, by the {@linkplain EditPlace#subject subjects} of its places. */
    public @Nullable Map<@Nullable Object, Set<JsonValue>> met;
    /** See {@code EditDescriptions.note}. */
    public @Nullable List<EditPlace> places;

    public EditMarks(JsonObject value) {
        this.value = value;
    }

    /** Returns the marks in an envelope. */
    public static JsonObject in(JsonObject envelope) {
        return envelope.get("marks") instanceof JsonObject marks ? marks : JsonObject.EMPTY;
    }

    /** Returns the marks in an envelope that {@link #addTo} has returned. */
    public static EditMarks in(String envelope) {
        try {
            // An envelope without marks ends with the type of its operation.
            return new EditMarks(!envelope.endsWith("\"op\"}}}")
                    && JsonValue.parse(envelope, MessageBody.CONTENTS) instanceof JsonObject json
                            ? in(json) : JsonObject.EMPTY);
        } catch (ProtocolException e) {
            return new EditMarks(JsonObject.EMPTY);
        }
    }

    /** Returns an envelope without the mark {@link Marks#REPEATED}, which holds only on the connection on which it was set. */
    public static JsonValue withoutRepeated(JsonValue envelope) {
        if (!(envelope instanceof JsonObject json) || !in(json).has(Marks.REPEATED)) {
            return envelope;
        }
        JsonObject marks = without(in(json), Marks.REPEATED);
        return marks.size() == 0 ? without(json, "marks") : json.with("marks", marks);
    }

    public static JsonObject without(JsonObject object, String name) {
        JsonObject.Builder rest = JsonObject.builder();
        for (int i = 0; i < object.size(); i++) {
            if (!object.name(i).equals(name)) {
                rest.put(object.name(i), object.value(i));
            }
        }
        return rest.build();
    }

    /** Returns an envelope with these marks. */
    public String addTo(String envelope) {
        return value.size() == 0 ? envelope
                : envelope.substring(0, envelope.length() - 1) + MEMBER + value.toJson() + "}";
    }

    /** Returns the code with which the edit is to be returned, or null. */
    public @Nullable String late() {
        return value.get(Marks.LATE) instanceof JsonString code ? code.value() : null;
    }
}
