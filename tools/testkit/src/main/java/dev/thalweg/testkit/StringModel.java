package dev.thalweg.testkit;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Model of {@link SharedString}. The calls are those of {@link StringCalls}. State:
 * {@code {"text":"ab","len":3,"segs":[{"text":"ab","props":{"b":1}},{"marker":1}]}}, and if there are intervals also
 * {@code "iv":{"iv":[{"id":"i","s":0,"e":1,"p":{}}]}}.
 */
final class StringModel implements StructureModel<SharedString> {
    /** The models for the corpora that were recorded with other options or calls than {@code sharedString}. */
    static final List<StructureModel<?>> VARIANTS = List.of(
            new StringModel("sharedStringIntervals", SharedString.TYPE, true),
            new StringModel("sharedStringObliterate", SharedString.TYPE, false),
            new StringModel("sharedStringNewSnapshot", SharedString.typeWith(WriteOption.SNAPSHOT_V1), false));

    private final String name;
    private final ChannelType<SharedString> type;
    private final boolean showsEmptyCollection;

    StringModel() {
        this("sharedString", SharedString.TYPE, false);
    }

    private StringModel(String name, ChannelType<SharedString> type, boolean showsEmptyCollection) {
        this.name = name;
        this.type = type;
        this.showsEmptyCollection = showsEmptyCollection;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ChannelType<SharedString> type() {
        return type;
    }

    @Override
    public JsonValue generate(Rng rng, SharedString channel) {
        return StringCalls.generate(rng, channel);
    }

    @Override
    public @Nullable JsonValue perform(SharedString channel, JsonValue call) {
        return new StringCalls(channel).call(0, call);
    }

    @Override
    public Caller caller(SharedString channel, ResultRecorder results) {
        return new StringCalls(channel);
    }

    @Override
    public JsonValue state(SharedString channel) {
        List<StringUnit> units = new ArrayList<>();
        channel.getSegments(0, channel.getLength()).forEach(segment -> units.addAll(StringUnit.of(segment)));
        JsonObject state = state(units, channel.getIntervalCollection(StringCalls.LABEL).intervals());
        if (!Fields.string(state, "text").equals(channel.getText())) {
            throw new IllegalStateException("the text is " + channel.getText() + ", but the segments are " + state);
        }
        return state;
    }

    private JsonObject state(List<StringUnit> units, List<SequenceInterval> intervals) {
        StringBuilder text = new StringBuilder();
        List<JsonValue> segments = new ArrayList<>();
        int from = 0;
        while (from < units.size()) {
            StringUnit first = units.get(from++);
            JsonObject.Builder segment = JsonObject.builder();
            if (first.marker()) {
                segment.put("marker", first.value());
            } else {
                int start = text.length();
                text.append((char) first.value());
                for (; from < units.size() && !units.get(from).marker()
                        && units.get(from).properties().equals(first.properties()); from++) {
                    text.append((char) units.get(from).value());
                }
                segment.put("text", text.substring(start));
            }
            segments.add(segment
                    .putIfPresent("props", first.properties().size() == 0 ? null : sorted(first.properties())).build());
        }
        Map<String, JsonValue> rows = new TreeMap<>();
        for (SequenceInterval interval : intervals) {
            rows.put(interval.id(), JsonObject.builder().put("id", interval.id()).put("s", interval.start())
                    .put("e", interval.end()).put("p", sorted(interval.properties())).build());
        }
        return JsonObject.builder().put("text", text.toString()).put("len", units.size())
                .put("segs", new JsonArray(segments))
                .putIfPresent("iv", rows.isEmpty() && !showsEmptyCollection ? null
                        : JsonObject.of(StringCalls.LABEL, new JsonArray(new ArrayList<>(rows.values()))))
                .build();
    }

    private static JsonObject sorted(JsonObject properties) {
        Map<String, JsonValue> sorted = new TreeMap<>();
        for (int i = 0; i < properties.size(); i++) {
            sorted.put(properties.name(i), properties.value(i));
        }
        return JsonObject.of(sorted);
    }

    @Override
    public JsonValue event(ChannelEvent event) {
        return switch ((StringEvent) event) {
            case StringEvent.SequenceDelta delta -> JsonArray.of(JsonValue.of("sequenceDelta"),
                    JsonValue.of(delta.local()), JsonValue.of(delta.edits().size()));
            case StringEvent.IntervalChanged changed ->
                    JsonArray.of(JsonValue.of("intervalChanged"), JsonValue.of(changed.local()));
        };
    }

    @Override
    public EventProjection projection(SharedString channel) {
        List<StringUnit> units = new ArrayList<>();
        channel.getSegments(0, channel.getLength()).forEach(segment -> units.addAll(StringUnit.of(segment)));
        channel.subscribe(event -> {
            if (event instanceof StringEvent.SequenceDelta delta) {
                delta.edits().forEach(edit -> apply(edit, units));
            }
        });
        return () -> {
            JsonValue projected = Fields.value(state(units, List.of()), "segs");
            if (!projected.equals(Fields.value(state(channel), "segs"))) {
                throw new IllegalStateException(
                        "the events yield " + projected + ", but the string is " + state(channel));
            }
        };
    }

    private static void apply(StringEdit edit, List<StringUnit> units) {
        switch (edit) {
            case StringEdit.Insert insert -> units.addAll(insert.position(), StringUnit.of(insert.segment()));
            case StringEdit.Remove remove -> {
                for (int i = remove.end() - 1; i >= remove.start(); i--) {
                    units.remove(i);
                }
            }
            case StringEdit.Annotate annotate -> {
                for (int i = annotate.start(); i < annotate.end(); i++) {
                    units.set(i, units.get(i).with(annotate.properties()));
                }
            }
        }
    }

    @Override
    public JsonValue expected(List<LogOperation> log) {
        StringOracle oracle = new StringOracle(log);
        return state(oracle.units(), oracle.intervals());
    }

    @Override
    public boolean canonicalSummary() {
        return false;
    }

    @Override
    public boolean canonicalOperations() {
        return false;
    }

    /*
     * Fluid divides events and resubmitted operations wherever its tree happens to divide the text. The projection
     * checks the events instead, and the states of the readers check the resubmitted operations.
     */
    @Override
    public @Nullable JsonValue comparable(JsonObject step, String name, @Nullable JsonValue outcome) {
        if (name.equals("events")) {
            return null;
        }
        if (!(outcome instanceof JsonArray messages) || !name.equals("sent") && !name.equals("log")) {
            return outcome;
        }
        boolean fresh = name.equals("sent") && !Fields.string(step, "a").equals("reconn");
        List<JsonValue> reduced = new ArrayList<>();
        for (JsonValue message : messages.values()) {
            List<JsonValue> contents = new ArrayList<>();
            for (JsonValue operation : Fields.array(message, "contents").values()) {
                contents.add(fresh ? essence(operation) : JsonNull.NULL);
            }
            reduced.add(((JsonObject) message).with("contents", new JsonArray(contents)));
        }
        return new JsonArray(reduced);
    }

    /* Readers ignore the sequence number of an interval, and all but the id of one that is deleted. */
    private static JsonValue essence(JsonValue operation) {
        JsonObject call = Fields.object(operation, "value");
        JsonObject interval = Fields.object(call, "value");
        if (call.size() == 0) {
            return operation;
        }
        return ((JsonObject) operation).with("value", call.with("value", Fields.string(call, "opName").equals("delete")
                ? Fields.value(Fields.value(interval, "properties"), "intervalId")
                : JsonValue.of(CanonicalJson.of(interval.with("sequenceNumber", JsonNull.NULL)))));
    }
}
