package dev.thalweg.e2e.fluid;

import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Chooses valid edits of a SharedString at random. Each of them sends an operation. */
final class StringTurns {
    /** An edit, whose kind uses only some of the other components. */
    record Edit(String kind, int start, Side startSide, int end, Side endSide, String text, String id,
            JsonObject props) {}

    private static final List<String> RARE_TEXTS = List.of("\n", "🌊", "é\"\\");

    private final RandomGenerator random;
    private final List<WriteOption> options;
    private final List<String> kinds = new ArrayList<>();
    private int count;

    StringTurns(RandomGenerator random, List<WriteOption> options) {
        this.random = random;
        this.options = options;
        kinds.addAll(Collections.nCopies(8, "insert"));
        kinds.addAll(Collections.nCopies(3, "remove"));
        kinds.addAll(List.of("marker", "replace", "group", "annotate", "annotate", "annotateMarker", "addInterval",
                "addInterval", "moveInterval", "moveInterval", "annotateInterval", "removeInterval"));
        allow(WriteOption.ANNOTATE_ADJUST, "adjust");
        allow(WriteOption.OBLITERATE, "obliterate");
        allow(WriteOption.SIDED_OBLITERATE, "obliterateSided");
    }

    private void allow(WriteOption option, String kind) {
        if (options.contains(option)) {
            kinds.addAll(List.of(kind, kind));
        }
    }

    /** Returns one to three edits for a client with a {@link StringSubject#state}. */
    List<Edit> next(JsonObject state) {
        List<JsonValue> units = ((JsonArray) Objects.requireNonNull(state.get("units"))).values();
        JsonObject shown = (JsonObject) Objects.requireNonNull(state.get("intervals"));
        List<String> intervals = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            intervals.add(shown.name(i));
        }
        Collections.sort(intervals);
        List<String> markers = new ArrayList<>();
        for (JsonValue unit : units) {
            if (((JsonObject) ((JsonArray) unit).get(1)).get("markerId") instanceof JsonString id) {
                markers.add(id.value());
            }
        }
        List<Edit> turn = new ArrayList<>();
        int length = units.size();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            Edit edit = edit(length, intervals, markers);
            turn.add(edit);
            length += growth(edit);
            // The edit may have removed one.
            markers.clear();
        }
        return turn;
    }

    private Edit edit(int length, List<String> intervals, List<String> markers) {
        String kind = pick(kinds);
        boolean needsInterval = kind.endsWith("Interval") && !kind.equals("addInterval");
        if (length < 2 || (needsInterval && intervals.isEmpty())
                || (kind.equals("annotateMarker") && markers.isEmpty())) {
            kind = "insert";
        }
        String id = switch (kind) {
            case "moveInterval", "annotateInterval" -> pick(intervals);
            case "removeInterval" -> intervals.remove(random.nextInt(intervals.size()));
            case "annotateMarker" -> pick(markers);
            default -> "id-" + count;
        };
        JsonObject value = JsonObject.of(pick(List.of("bold", "size")), JsonValue.of(++count));
        JsonObject props = switch (kind) {
            case "marker" -> value.with("markerId", JsonValue.of(id));
            case "insert", "group" -> random.nextInt(3) == 0 ? value : JsonObject.EMPTY;
            case "annotate" -> random.nextInt(4) == 0 ? JsonObject.of("bold", JsonNull.NULL) : value;
            case "adjust" -> JsonObject.of("size",
                    JsonObject.builder().put("delta", random.nextInt(-9, 10)).put("min", -5).put("max", 50).build());
            default -> value;
        };
        boolean atGap = kind.equals("insert") || kind.equals("marker");
        // These name the character at their end, and the others the position behind it.
        boolean inclusive = kind.endsWith("Interval") || kind.equals("obliterateSided");
        boolean sided = kind.equals("obliterateSided")
                || (inclusive && options.contains(WriteOption.INTERVAL_STICKINESS));
        int start = random.nextInt(atGap ? length + 1 : inclusive ? length - 1 : length);
        int end = atGap ? start : Math.min(start + 1 + random.nextInt(5), inclusive ? length - 1 : length);
        return new Edit(kind, start, side(sided), end, side(sided), text(), id, props);
    }

    private static int growth(Edit edit) {
        int removed = edit.end() - edit.start();
        return switch (edit.kind()) {
            case "marker" -> 1;
            case "insert", "replace", "group" -> edit.text().length() - removed;
            case "remove", "obliterate" -> -removed;
            case "obliterateSided" -> number(edit.startSide()) - number(edit.endSide()) - removed;
            default -> 0;
        };
    }

    private String text() {
        return random.nextInt(10) == 0 ? pick(RARE_TEXTS)
                : Character.toString('A' + count % 26).repeat(1 + random.nextInt(4));
    }

    private Side side(boolean sided) {
        return sided && random.nextBoolean() ? Side.AFTER : Side.BEFORE;
    }

    private String pick(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static int number(Side side) {
        return side == Side.AFTER ? 1 : 0;
    }

    /** Returns Fluid's number for a side. */
    static JsonValue toJson(Side side) {
        return JsonValue.of(number(side));
    }

    static JsonArray toJson(List<Edit> turn) {
        return new JsonArray(turn.stream().<JsonValue>map(edit -> JsonObject.builder().put("kind", edit.kind())
                .put("start", edit.start()).put("startSide", toJson(edit.startSide())).put("end", edit.end())
                .put("endSide", toJson(edit.endSide())).put("text", edit.text()).put("id", edit.id())
                .put("props", edit.props()).build()).toList());
    }
}
