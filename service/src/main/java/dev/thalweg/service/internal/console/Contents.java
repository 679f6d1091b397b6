package dev.thalweg.service.internal.console;

import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.service.internal.copy.DocumentObject;
import dev.thalweg.service.internal.copy.StoredDocument;
import java.util.ArrayList;
import java.util.List;

/** Collects the objects of a document for one response. */
final class Contents {
    /* Longer values are cut, so that a page can read them every second. */
    private static final int MAX_VALUE = 300_000;
    private static final int MAX_CONTENTS = 2_000_000;

    private final boolean whole;
    private final List<JsonValue> objects = new ArrayList<>();
    private int left = MAX_CONTENTS;

    private Contents(boolean whole) {
        this.whole = whole;
    }

    /** Returns objects whose values are all of their state. Long values are cut, unless they are wanted whole. */
    static JsonObject of(int sequenceNumber, List<DocumentObject> all, boolean whole) {
        Contents contents = new Contents(whole);
        all.forEach(object -> contents.add(object, object.value(), object.value()));
        return contents.json(sequenceNumber);
    }

    /**
     * Returns the objects of a service document. The value of a string is its text.
     *
     * @param whole whether nothing may be left out, as for a comparison
     */
    static JsonObject of(StoredDocument document, boolean whole) {
        Contents contents = new Contents(whole);
        for (DocumentObject object : document.objects()) {
            JsonValue value = object.value();
            JsonValue state = value;
            if (document.container().resolve(new Handle(object.path())) instanceof Resolved.Structure structure) {
                if (structure.object() instanceof SharedString string) {
                    value = JsonValue.of(string.getText());
                } else if (whole) {
                    state = PositionalKernel.comparable(structure.object());
                }
            }
            contents.add(object, value, state);
        }
        return contents.json(document.container().sequenceNumber());
    }

    private void add(DocumentObject object, JsonValue value, JsonValue state) {
        JsonObject.Builder json = JsonObject.builder().put("name", object.name()).put("path", object.path())
                .put("type", object.type()).put("known", object.known());
        String text = value instanceof JsonString string ? string.value() : value.toJson();
        if (!fits(text)) {
            int limit = Math.min(left, MAX_VALUE);
            left -= limit;
            json.put("start", text.substring(0, limit)).put("length", text.length());
        } else {
            json.put("value", value);
            if (!state.equals(value) && fits(state.toJson())) {
                json.put("state", state);
            }
        }
        objects.add(json.build());
    }

    /* Counts a text towards the limits, if they permit it. */
    private boolean fits(String text) {
        if (whole) {
            return true;
        }
        boolean fits = text.length() <= Math.min(left, MAX_VALUE);
        left -= fits ? text.length() : 0;
        return fits;
    }

    private JsonObject json(int sequenceNumber) {
        return JsonObject.of("sequenceNumber", JsonValue.of(sequenceNumber), "objects", new JsonArray(objects));
    }
}
