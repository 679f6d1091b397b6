package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Two-phase set: numbered stakes. In a race, one client removes an element while the other adds it. */
final class TwoPhaseSetPanel implements Panel<SharedTwoPhaseSet> {
    private static final String[] STAKES = {"stake-11", "stake-12", "stake-13"};
    private static final int STANDING = 2;

    @Override
    public String id() {
        return "2p-set";
    }

    @Override
    public String title() {
        return "Retired stakes";
    }

    @Override
    public String structure() {
        return "2P-set";
    }

    @Override
    public String rule() {
        return "A removal is permanent: it wins over every addition, whether earlier, concurrent or later.";
    }

    @Override
    public ChannelType<SharedTwoPhaseSet> type() {
        return SharedTwoPhaseSet.TYPE;
    }

    @Override
    public void seed(SharedTwoPhaseSet set) {
        stand(set, 1);
    }

    private static void stand(SharedTwoPhaseSet set, int page) {
        for (int i = 0; i < STANDING; i++) {
            set.add(Pages.element(STAKES[i], page));
        }
    }

    @Override
    public List<Row> rows(SharedTwoPhaseSet set, Participants participants) {
        int page = Pages.of(set::contains);
        List<Row> rows = new ArrayList<>();
        for (String stake : STAKES) {
            String element = Pages.element(stake, page);
            boolean in = set.contains(element);
            boolean retired = set.removed(element);
            rows.add(new Row(stake, retired ? "retired" : in ? "standing" : "not driven", "",
                    set.pending(element), retired ? Row.Look.GONE : Row.Look.WORD, Pages.note(page),
                    retired ? List.of() : List.of(new RowButton(Action.ADD, "add", "Drive " + stake, !in),
                            new RowButton(Action.REMOVE, "remove", "Pull " + stake + " permanently", in))));
        }
        return rows;
    }

    @Override
    public void act(SharedTwoPhaseSet set, String key, Action action, String self) {
        String element = Pages.element(key, Pages.of(set::contains));
        switch (action) {
            case ADD -> set.add(element);
            case REMOVE -> set.remove(element);
            default -> throw Texts.unsupported(this, action);
        }
    }

    @Override
    public String raceLabel() {
        return "Race: remove against add";
    }

    /*
     * Chooses an element that was never added, since only such an element can be added. The other client removes it
     * although it is not there.
     */
    @Override
    public @Nullable Race plan(SharedTwoPhaseSet set, double chance) {
        int page = Pages.of(set::contains);
        List<String> open = new ArrayList<>();
        for (String stake : STAKES) {
            String element = Pages.element(stake, page);
            if (!set.contains(element) && !set.removed(element)) {
                open.add(stake);
            }
        }
        return open.isEmpty() ? null : new Race(open.get((int) (chance * open.size())), 0);
    }

    @Override
    public void race(SharedTwoPhaseSet set, Race race, Side side, String self) {
        act(set, race.key(), switch (side) {
            case FIRST -> Action.REMOVE;
            case SECOND -> Action.ADD;
        }, self);
    }

    @Override
    public void reset(SharedTwoPhaseSet set, String self) {
        int page = Pages.of(set::contains) + 1;
        set.add(Pages.beginning(page));
        stand(set, page);
    }

    @Override
    public String overruled(Row own, Row now) {
        return own.look() != Row.Look.GONE && now.look() == Row.Look.GONE ? "another client’s removal wins" : "";
    }

    @Override
    public String describe(JsonObject operation) {
        return Texts.ofElement(operation);
    }

    /* Draws a stake for each element, and a fallen one for a removed element. */
    @Override
    public List<SvgShape> drawing(SharedTwoPhaseSet set, Participants participants) {
        int page = Pages.of(set::contains);
        List<SvgShape> shapes = new ArrayList<>();
        for (int i = 0; i < STAKES.length; i++) {
            String element = Pages.element(STAKES[i], page);
            int x = 52 + i * 104;
            boolean in = set.contains(element);
            boolean pending = set.pending(element);
            if (set.removed(element)) {
                shapes.add(SvgShape.rect(pending ? "draft" : "paper", x - 30, 66, 60, 9));
            } else {
                shapes.add(SvgShape.path(!in ? "hair" : pending ? "draft" : "earth", "M" + (x - 6) + " 12H" + (x + 6)
                        + "V70L" + x + " 84L" + (x - 6) + " 70Z"));
            }
            shapes.add(SvgShape.text("", x + 12, 60, STAKES[i]));
        }
        shapes.add(SvgShape.line("ink", 4, 75, 316, 75));
        return shapes;
    }
}
