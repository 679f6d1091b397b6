package dev.thalweg.dds.map.internal;

import dev.thalweg.dds.internal.JavaScriptOrder;
import dev.thalweg.dds.internal.PlainValue;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The summary format of a map, the same as Fluid's. The blob {@code header} contains
 * {@code {"blobs":[names],"content":{key: wrapped value}}}, and each named blob contains more entries in the form of
 * {@code content}. A value of at least {@value #MIN_SEPARATE_LENGTH} characters of JSON has a blob of its own. The
 * other entries are split into blobs of at most {@value #MAX_BLOB_LENGTH} characters.
 */
public final class MapSummary {
    private static final String HEADER = "header";
    private static final int MIN_SEPARATE_LENGTH = 8 * 1024;
    private static final int MAX_BLOB_LENGTH = 16 * 1024;
    /** The length that Fluid adds for the wrapper of a value. Keys are not counted. */
    private static final int WRAPPER = PlainValue.PLAIN.length() + 21;

    private MapSummary() {}

    static SummaryNode.Tree write(Map<String, JsonValue> values) {
        SummaryBuilder blobs = new SummaryBuilder();
        List<String> names = new ArrayList<>();
        JsonWriter content = new JsonWriter().beginObject();
        int blobLength = 0;
        for (String key : JavaScriptOrder.of(values.keySet())) {
            RawJson value = RawJson.of(Objects.requireNonNull(values.get(key)));
            int length = value.text().length();
            if (length >= MIN_SEPARATE_LENGTH) {
                addBlob(blobs, names, PlainValue.write(new JsonWriter().beginObject(), key, value));
                continue;
            }
            blobLength += WRAPPER + length;
            if (blobLength > MAX_BLOB_LENGTH) {
                addBlob(blobs, names, content);
                content = new JsonWriter().beginObject();
                blobLength = 0;
            }
            PlainValue.write(content, key, value);
        }
        JsonWriter header = new JsonWriter().beginObject().name("blobs").value(JsonArray.ofStrings(names))
                .name("content").raw(new RawJson(content.endObject().toString())).endObject();
        return blobs.text(HEADER, header.toString()).build();
    }

    /**
     * Returns the entries in the order in which Fluid would load them.
     *
     * @throws ProtocolException if the summary is invalid
     */
    public static Map<String, JsonValue> read(SummaryNode.Tree summary) throws ProtocolException {
        JsonObject header = content(summary, HEADER);
        Map<String, JsonValue> values = new LinkedHashMap<>();
        if (!(header.get("blobs") instanceof JsonArray blobs)) {
            // Old format without blobs: the header is the content.
            add(values, header);
            return values;
        }
        add(values, header.object("content"));
        for (String name : blobs.strings()) {
            add(values, content(summary, name));
        }
        return values;
    }

    private static void addBlob(SummaryBuilder blobs, List<String> names, JsonWriter content) {
        String name = "blob" + names.size();
        names.add(name);
        blobs.text(name, content.endObject().toString());
    }

    private static JsonObject content(SummaryNode.Tree summary, String name) throws ProtocolException {
        String text = summary.requireText(name, "a map's summary");
        return JsonCasts.object(JsonValue.parse(text), name);
    }

    private static void add(Map<String, JsonValue> values, JsonObject content) throws ProtocolException {
        for (int i = 0; i < content.size(); i++) {
            JsonObject wrapper = JsonCasts.object(content.value(i), content.name(i));
            values.put(content.name(i), PlainValue.unwrap(wrapper));
        }
    }
}
