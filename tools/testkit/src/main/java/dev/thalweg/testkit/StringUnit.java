package dev.thalweg.testkit;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A character or marker of a string.
 *
 * @param value the UTF-16 code unit, or the marker's reference type
 */
record StringUnit(boolean marker, int value, JsonObject properties) {
    static List<StringUnit> of(Segment segment) {
        List<StringUnit> units = new ArrayList<>();
        switch (segment) {
            case Segment.Text text -> {
                for (int i = 0; i < text.length(); i++) {
                    units.add(new StringUnit(false, text.text().charAt(i), text.properties()));
                }
            }
            case Segment.Marker marker -> units.add(new StringUnit(true, marker.refType(), marker.properties()));
        }
        return units;
    }

    StringUnit with(JsonObject values) {
        return new StringUnit(marker, value, set(properties, values));
    }

    /** Returns properties with new values, of which null deletes one. */
    static JsonObject set(JsonObject properties, JsonObject values) {
        Map<String, JsonValue> all = new TreeMap<>();
        for (JsonObject source : List.of(properties, values)) {
            for (int i = 0; i < source.size(); i++) {
                if (source.value(i) == JsonNull.NULL) {
                    all.remove(source.name(i));
                } else {
                    all.put(source.name(i), source.value(i));
                }
            }
        }
        return JsonObject.of(all);
    }
}
