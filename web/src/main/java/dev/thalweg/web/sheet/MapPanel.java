package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** SharedMap: river gauges. In a race, both clients write to the same key. */
final class MapPanel implements Panel<SharedMap> {
    private static final String[] GAUGES = {"mill-race", "kettle-run", "low-ford"};
    private static final int[] READINGS = {24, 61, 42};
    private static final int STEP = 1;
    private static final int RACE_STEP = 10;

    @Override
    public String id() {
        return "map";
    }

    @Override
    public String title() {
        return "River gauges";
    }

    @Override
    public String structure() {
        return "SharedMap";
    }

    @Override
    public String rule() {
        return "The last sequenced write wins, for each gauge.";
    }

    @Override
    public ChannelType<SharedMap> type() {
        return SharedMap.TYPE;
    }

    @Override
    public void seed(SharedMap map) {
        for (int i = 0; i < GAUGES.length; i++) {
            map.set(GAUGES[i], JsonValue.of(READINGS[i]));
        }
    }

    @Override
    public List<Row> rows(SharedMap map, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String gauge : GAUGES) {
            int value = Texts.integer(map.get(gauge));
            rows.add(new Row(gauge, Integer.toString(value), "", map.pending(gauge), Row.Look.NUMBER, "",
                    List.of(new RowButton(Action.DECREMENT, "\u2212", "Lower " + gauge, value > 0),
                            new RowButton(Action.INCREMENT, "+", "Raise " + gauge, true))));
        }
        return rows;
    }

    @Override
    public void act(SharedMap map, String key, Action action, String self) {
        int value = Texts.integer(map.get(key));
        switch (action) {
            case INCREMENT -> map.set(key, JsonValue.of(value + STEP));
            case DECREMENT -> map.set(key, JsonValue.of(Math.max(0, value - STEP)));
            default -> throw Texts.unsupported(this, action);
        }
    }

    @Override
    public String raceLabel() {
        return "Race: write the same gauge";
    }

    @Override
    public Race plan(SharedMap map, double chance) {
        String gauge = GAUGES[(int) (chance * GAUGES.length)];
        return new Race(gauge, Texts.integer(map.get(gauge)));
    }

    @Override
    public void race(SharedMap map, Race race, Side side, String self) {
        map.set(race.key(), JsonValue.of(switch (side) {
            case FIRST -> race.base() + RACE_STEP;
            case SECOND -> Math.max(0, race.base() - RACE_STEP);
        }));
    }

    @Override
    public void reset(SharedMap map, String self) {
        seed(map);
    }

    @Override
    public String overruled(Row own, Row now) {
        return Texts.overwritten(own, now);
    }

    @Override
    public String describe(JsonObject operation) {
        return switch (Texts.word(operation, "type")) {
            case "set" -> "set " + Texts.word(operation, "key") + " = " + Texts.wrapped(operation);
            case "delete" -> "delete " + Texts.word(operation, "key");
            case "clear" -> "clear";
            default -> "?";
        };
    }

    @Override
    public List<SvgShape> drawing(SharedMap map, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        for (int i = 0; i < GAUGES.length; i++) {
            int left = 6 + i * 106;
            int value = Texts.integer(map.get(GAUGES[i]));
            int level = 78 - Math.min(value, 100) * 70 / 100;
            shapes.add(SvgShape.path(map.pending(GAUGES[i]) ? "draft" : "water",
                    "M" + left + " " + level + "q12 -3 24 0t24 0t24 0t24 0V78H" + left + "Z"));
            staff(shapes, left + 70);
            shapes.add(SvgShape.line("ink", left, 78, left + 96, 78));
            shapes.add(SvgShape.text("", left, 89, GAUGES[i]));
        }
        return shapes;
    }

    /* Draws a staff gauge with a mark for every ten units. */
    private static void staff(List<SvgShape> shapes, int x) {
        shapes.add(SvgShape.rect("paper", x, 4, 7, 74));
        for (int step = 0; step <= 10; step += 2) {
            shapes.add(SvgShape.rect("solid", x, 75 - step * 7, 4, 3));
        }
    }
}
