package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** OR-set: buoys. In a race, one client removes an element while the other adds it. */
final class OrSetPanel implements Panel<SharedOrSet> {
    private static final String[] BUOYS = {"ford-buoy", "weir-buoy", "quay-buoy"};
    private static final int OUT = 2;

    @Override
    public String id() {
        return "or-set";
    }

    @Override
    public String title() {
        return "Channel buoys";
    }

    @Override
    public String structure() {
        return "OR-set";
    }

    @Override
    public String rule() {
        return "A removal affects only the additions that its author had seen; a concurrent one keeps the element.";
    }

    @Override
    public ChannelType<SharedOrSet> type() {
        return SharedOrSet.TYPE;
    }

    @Override
    public void seed(SharedOrSet set) {
        reset(set, "");
    }

    @Override
    public List<Row> rows(SharedOrSet set, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String buoy : BUOYS) {
            boolean out = set.contains(buoy);
            rows.add(new Row(buoy, out ? "afloat" : "ashore", "", set.pending(buoy),
                    out ? Row.Look.WORD : Row.Look.GONE, "",
                    List.of(new RowButton(Action.ADD, "add", "Put out " + buoy, true),
                            new RowButton(Action.REMOVE, "remove", "Take in " + buoy, out))));
        }
        return rows;
    }

    @Override
    public void act(SharedOrSet set, String key, Action action, String self) {
        switch (action) {
            case ADD -> set.add(key);
            case REMOVE -> set.remove(key);
            default -> throw Texts.unsupported(this, action);
        }
    }

    @Override
    public String raceLabel() {
        return "Race: remove against add";
    }

    @Override
    public @Nullable Race plan(SharedOrSet set, double chance) {
        List<String> out = set.elements();
        return out.isEmpty() ? null : new Race(out.get((int) (chance * out.size())), 0);
    }

    @Override
    public void race(SharedOrSet set, Race race, Side side, String self) {
        switch (side) {
            case FIRST -> set.remove(race.key());
            case SECOND -> set.add(race.key());
        }
    }

    @Override
    public void reset(SharedOrSet set, String self) {
        for (int i = 0; i < BUOYS.length; i++) {
            boolean out = set.contains(BUOYS[i]);
            if (i < OUT && !out) {
                set.add(BUOYS[i]);
            } else if (i >= OUT && out) {
                set.remove(BUOYS[i]);
            }
        }
    }

    @Override
    public String overruled(Row own, Row now) {
        return Texts.addedAgain(own, now);
    }

    @Override
    public String describe(JsonObject operation) {
        return Texts.ofElement(operation);
    }

    /* Draws a buoy for each element, and a ring for a removed one. */
    @Override
    public List<SvgShape> drawing(SharedOrSet set, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        shapes.add(
                SvgShape.path("water",
                        "M4 60q13 -4 26 0t26 0t26 0t26 0t26 0t26 0t26 0t26 0t26 0t26 0t26 0t26 0V78H4Z"));
        for (int i = 0; i < BUOYS.length; i++) {
            int x = 52 + i * 104;
            boolean out = set.contains(BUOYS[i]);
            boolean pending = set.pending(BUOYS[i]);
            if (out) {
                shapes.add(
                        SvgShape.path(pending ? "draft" : "earth", "M" + (x - 16) + " 66L" + (x - 5) + " 16H" + (x + 5)
                                + "L" + (x + 16) + " 66Z"));
            } else {
                shapes.add(SvgShape.ellipse(pending ? "draft-line" : "paper", x, 64, 14, 4));
            }
            shapes.add(SvgShape.centred("", x, 89, BUOYS[i]));
        }
        return shapes;
    }
}
