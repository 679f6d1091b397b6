package dev.thalweg.e2e.fluid;

import static dev.thalweg.dds.string.WriteOption.ANNOTATE_ADJUST;
import static dev.thalweg.dds.string.WriteOption.INTERVAL_STICKINESS;
import static dev.thalweg.dds.string.WriteOption.OBLITERATE;
import static dev.thalweg.dds.string.WriteOption.SIDED_OBLITERATE;
import static dev.thalweg.dds.string.WriteOption.SNAPSHOT_V1;
import static dev.thalweg.e2e.fluid.MixedContract.get;

import dev.thalweg.container.Container;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A SharedString in a {@link MixedRun}. */
final class StringSubject implements RunSubject<StringTurns.Edit> {
    private static final String LABEL = "ranges";
    private static final List<List<WriteOption>> OPTIONS = List.of(List.of(), List.of(), List.of(),
            List.of(SNAPSHOT_V1, ANNOTATE_ADJUST), List.of(INTERVAL_STICKINESS, ANNOTATE_ADJUST), List.of(OBLITERATE),
            List.of(OBLITERATE, SNAPSHOT_V1), List.of(OBLITERATE, SIDED_OBLITERATE, ANNOTATE_ADJUST));

    private final List<WriteOption> options;
    private final String text;
    private final StringTurns turns;

    /** The seed selects the write options. */
    StringSubject(int seed, RandomGenerator random, String text) {
        options = OPTIONS.get(Math.floorMod(seed, OPTIONS.size()));
        this.text = text;
        turns = new StringTurns(random, options);
    }

    static SharedString string(Container container) {
        return container.object(KEY, SharedString.TYPE);
    }

    @Override
    public ChannelType<?> type() {
        return SharedString.typeWith(options.toArray(WriteOption[]::new));
    }

    @Override
    public JsonObject settings() {
        return JsonObject.builder().put("subject", "string").put("text", text)
                .put("options", JsonArray.ofStrings(options.stream().map(WriteOption::name).toList())).build();
    }

    @Override
    public List<StringTurns.Edit> next(JsonValue state) {
        return turns.next((JsonObject) state);
    }

    @Override
    public JsonArray toJson(List<StringTurns.Edit> turn) {
        return StringTurns.toJson(turn);
    }

    @Override
    public void initialize(Container container) {
        string(container).insertText(0, text);
    }

    @Override
    public Consumer<StringTurns.Edit> editor(Container container) {
        return edit -> apply(string(container), edit);
    }

    /**
     * Returns {@code units} with a character or the type of a marker and the properties for each position, and
     * {@code intervals} with the ends, sides and properties by id.
     */
    @Override
    public JsonValue state(Container container) {
        SharedString string = string(container);
        List<JsonValue> units = new ArrayList<>();
        for (Segment segment : string.getSegments(0, string.getLength())) {
            switch (segment) {
                case Segment.Text(var text, var properties) -> text.chars().forEach(
                        unit -> units.add(JsonArray.of(JsonValue.of(String.valueOf((char) unit)), properties)));
                case Segment.Marker(var type, var properties) ->
                        units.add(JsonArray.of(JsonValue.of(type), properties));
            }
        }
        JsonObject.Builder intervals = JsonObject.builder();
        for (SequenceInterval each : string.getIntervalCollection(LABEL).intervals()) {
            intervals.put(each.id(), JsonArray.of(JsonValue.of(each.start()), StringTurns.toJson(each.startSide()),
                    JsonValue.of(each.end()), StringTurns.toJson(each.endSide()), each.properties()));
        }
        return JsonObject.of("units", new JsonArray(units), "intervals", intervals.build());
    }

    @Override
    public boolean repeatable() {
        return false;
    }

    @Override
    public boolean obliterates() {
        return options.contains(OBLITERATE);
    }

    private static void apply(SharedString string, StringTurns.Edit edit) {
        int start = edit.start();
        int end = edit.end();
        JsonObject props = edit.props();
        IntervalCollection intervals = string.getIntervalCollection(LABEL);
        switch (edit.kind()) {
            case "insert" -> string.insertText(start, edit.text(), props);
            case "marker" -> string.insertMarker(start, 1, props);
            case "remove" -> string.removeText(start, end);
            case "replace" -> string.replaceText(start, end, edit.text());
            case "group" -> string.groupOperation(List.of(new StringEdit.Remove(start, end),
                    new StringEdit.Insert(start, new Segment.Text(edit.text(), props))));
            case "annotate" -> string.annotateRange(start, end, props);
            case "annotateMarker" -> {
                int position = string.getMarkerPosition(edit.id());
                string.annotateRange(position, position + 1, props);
            }
            case "adjust" -> string.annotateAdjustRange(start, end, props);
            case "obliterate" -> string.obliterateRange(start, end);
            case "obliterateSided" -> string.obliterateRange(start, edit.startSide(), end, edit.endSide());
            case "addInterval" -> intervals.add(start, edit.startSide(), end, edit.endSide(),
                    props.with("intervalId", JsonValue.of(edit.id())));
            case "moveInterval" -> intervals.change(edit.id(), start, edit.startSide(), end, edit.endSide());
            case "annotateInterval" -> intervals.change(edit.id(), props);
            case "removeInterval" -> intervals.removeIntervalById(edit.id());
            default -> throw new IllegalArgumentException("unknown edit " + edit.kind());
        }
    }
}
