package dev.thalweg.testkit;

import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.Revertible;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates and performs the calls on a string. Positions are {@code p}, or {@code s} and {@code e}.
 *
 * <p>The corpora have {@code insert}, {@code marker}, {@code remove}, {@code replace}, {@code annotate},
 * {@code obliterate}, {@code ivAdd}, {@code ivChange}, {@code ivProps} and {@code ivDel}. Random scripts also have
 * {@code adjust}, {@code sided}, {@code group}, {@code revert} of the last group, and sides {@code ss} and {@code es}.
 */
final class StringCalls implements Caller {
    static final String LABEL = "iv";

    private static final List<String> TEXTS = List.of("a", "b", "cd", "efg", "hijkl", "\n", "é€", "🌊", "mnopqrstuv");
    private static final List<String> KEYS = List.of("b", "n", "__proto__");

    private final SharedString string;
    private final IntervalCollection intervals;
    private final List<Revertible> done = new ArrayList<>();

    StringCalls(SharedString string) {
        this.string = string;
        this.intervals = string.getIntervalCollection(LABEL);
        string.enable(WriteOption.OBLITERATE);
        string.enable(WriteOption.ANNOTATE_ADJUST);
        string.enable(WriteOption.INTERVAL_STICKINESS);
    }

    static JsonValue generate(Rng rng, SharedString string) {
        int length = string.getLength();
        int start = rng.below(Math.max(1, length));
        JsonObject.Builder call = JsonObject.builder();
        int kind = length == 0 ? 0 : rng.weighted(34, 3, 16, 4, 10, 3, 3, 2, 6, 5, 5, 2, 2, 1);
        call.put("m", List.of("insert", "marker", "remove", "replace", "annotate", "adjust", "obliterate", "sided",
                "group", "revert", "ivAdd", "ivChange", "ivProps", "ivDel").get(kind));
        if (kind <= 1) {
            call.put("p", rng.below(length + 1));
        } else {
            call.put("s", start).put("e", Math.min(length, start + rng.between(1, 6)));
        }
        JsonValue value = rng.chance(25) ? JsonNull.NULL : JsonValue.of(rng.below(3));
        call.put("t", rng.pick(TEXTS)).put("ss", rng.weighted(3, 1)).put("es", rng.weighted(3, 1));
        call.putIfPresent("props", kind > 3 || rng.chance(25) ? JsonObject.of(rng.pick(KEYS), value) : null);
        return call.put("id", "i" + rng.below(4)).build();
    }

    @Override
    public @Nullable JsonValue call(int id, JsonValue call) {
        String verb = Calls.verb(call);
        int start = (int) Fields.number(call, verb.equals("insert") || verb.equals("marker") ? "p" : "s");
        int end = (int) Fields.number(call, "e");
        if (verb.startsWith("iv")) {
            interval(verb, call, start, end);
        } else if (Math.max(start, end) <= string.getLength()) {
            text(verb, call, start, end);
        }
        return null;
    }

    private void text(String verb, JsonValue call, int start, int end) {
        JsonObject properties = Fields.object(call, "props");
        String text = Fields.string(call, "t");
        switch (verb) {
            case "insert" -> string.insertText(start, text, properties);
            case "marker" -> string.insertMarker(start, 1, properties);
            case "remove" -> string.removeText(start, end);
            case "replace" -> string.replaceText(start, end, text, properties);
            case "annotate" -> string.annotateRange(start, end, properties);
            case "adjust" -> string.annotateAdjustRange(start, end, JsonObject.of("n",
                    JsonObject.of("delta", JsonValue.of(text.length()), "max", JsonValue.of(12))));
            case "obliterate" -> string.obliterateRange(start, end);
            case "sided" -> {
                string.enable(WriteOption.SIDED_OBLITERATE);
                if (end < string.getLength()) {
                    string.obliterateRange(start, side(call, "ss"), end, side(call, "es"));
                }
            }
            case "group" -> done.add(string.revertibleOperation(List.of(new StringEdit.Remove(start, end),
                    new StringEdit.Insert(start / 2, new Segment.Text(text, JsonObject.EMPTY)),
                    new StringEdit.Annotate(0, start + 1, properties))));
            case "revert" -> {
                if (!done.isEmpty()) {
                    Revertible last = done.remove(done.size() - 1);
                    Revertible redo = last.revert();
                    last.discard();
                    if (redo != null) {
                        done.add(0, redo);
                    }
                }
            }
            default -> throw Calls.unknown(call);
        }
    }

    private void interval(String verb, JsonValue call, int start, int end) {
        String id = Calls.string(call, "id");
        JsonObject properties = Fields.object(call, "props");
        boolean fits = end < string.getLength();
        switch (verb) {
            case "ivAdd" -> {
                if (fits && intervals.getIntervalById(id) == null) {
                    intervals.add(start, side(call, "ss"), end, side(call, "es"),
                            properties.with("intervalId", JsonValue.of(id)));
                }
            }
            case "ivChange" -> {
                if (fits) {
                    intervals.change(id, start, side(call, "ss"), end, side(call, "es"));
                }
            }
            case "ivProps" -> intervals.change(id, properties);
            case "ivDel" -> intervals.removeIntervalById(id);
            default -> throw Calls.unknown(call);
        }
    }

    private static Side side(JsonValue call, String name) {
        return Fields.number(call, name) == 0 ? Side.BEFORE : Side.AFTER;
    }
}
