package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.pact.PactEvent;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.pact.PactOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PactMap: standing orders. In a race, both clients propose a value for the same key. */
final class PactPanel implements Panel<PactMap> {
    private static final String[] ORDERS = {"flood-stage", "gate-crew", "quorum"};
    private static final int[] VALUES = {42, 6, 3};
    private static final int RACE_STEP = 2;
    private static final String NONE = "none";

    private final PendingRequests.All<PactMap, String> trackers = new PendingRequests.All<>();

    @Override
    public String id() {
        return "pact-map";
    }

    @Override
    public String title() {
        return "Standing orders";
    }

    @Override
    public String structure() {
        return "PactMap";
    }

    @Override
    public String rule() {
        return "A proposal takes effect once all connected clients accept it; of concurrent ones, the first sequenced wins.";
    }

    @Override
    public ChannelType<PactMap> type() {
        return PactMap.TYPE;
    }

    @Override
    public void seed(PactMap pacts) {
        for (int i = 0; i < ORDERS.length; i++) {
            pacts.set(ORDERS[i], JsonValue.of(VALUES[i]));
        }
    }

    @Override
    public List<Row> rows(PactMap pacts, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String order : ORDERS) {
            JsonValue value = pacts.get(order);
            boolean free = !pacts.isPending(order) && !trackers.of(pacts).isPending(order);
            rows.add(new Row(order, value == null ? NONE : Texts.format(value), "", !free,
                    value == null ? Row.Look.WORD : Row.Look.NUMBER, note(pacts, order, participants),
                    List.of(new RowButton(Action.SET, "propose +1", "Propose " + order + " one higher", free),
                            new RowButton(Action.DELETE, "delete", "Propose to delete " + order,
                                    free && value != null))));
        }
        return rows;
    }

    private String note(PactMap pacts, String order, Participants participants) {
        if (!pacts.isPending(order)) {
            return trackers.of(pacts).note(order);
        }
        JsonValue proposed = pacts.getPending(order);
        StringBuilder note = new StringBuilder("proposed: ").append(proposed == null ? NONE : Texts.format(proposed))
                .append(", not accepted by");
        for (String clientId : pacts.expectedSignoffs(order)) {
            note.append(' ').append(participants.name(clientId));
        }
        return note.toString();
    }

    @Override
    public void act(PactMap pacts, String key, Action action, String self) {
        switch (action) {
            case SET -> propose(pacts, key, Texts.integer(pacts.get(key)) + 1);
            case DELETE -> {
                trackers.of(pacts).start(key, "deletion pending");
                pacts.delete(key, outcome -> settled(pacts, key, outcome));
            }
            default -> throw Texts.unsupported(this, action);
        }
    }

    private void propose(PactMap pacts, String order, int value) {
        trackers.of(pacts).start(order, value + " pending");
        pacts.set(order, JsonValue.of(value), outcome -> settled(pacts, order, outcome));
    }

    private void settled(PactMap pacts, String order, PactOutcome outcome) {
        trackers.of(pacts).finish(order, switch (outcome) {
            case PactOutcome.Accepted accepted -> "";
            case PactOutcome.Refused refused -> "rejected: another proposal was first";
            case PactOutcome.Aborted aborted -> "rolled back before it was sent";
            case PactOutcome.Unknown unknown -> "outcome unknown: " + unknown.reason();
        });
    }

    @Override
    public String raceLabel() {
        return "Race: propose for the same order";
    }

    @Override
    public @Nullable Race plan(PactMap pacts, double chance) {
        List<String> free = new ArrayList<>();
        for (String order : ORDERS) {
            if (!pacts.isPending(order)) {
                free.add(order);
            }
        }
        if (free.isEmpty()) {
            return null;
        }
        String order = free.get((int) (chance * free.size()));
        return new Race(order, Texts.integer(pacts.get(order)));
    }

    @Override
    public void race(PactMap pacts, Race race, Side side, String self) {
        propose(pacts, race.key(), switch (side) {
            case FIRST -> race.base() + RACE_STEP;
            case SECOND -> race.base() - RACE_STEP;
        });
    }

    @Override
    public void releaseAll(PactMap pacts) {
        trackers.of(pacts).clear();
    }

    @Override
    public void reset(PactMap pacts, String self) {
        for (int i = 0; i < ORDERS.length; i++) {
            if (!pacts.isPending(ORDERS[i]) && Texts.integer(pacts.get(ORDERS[i])) != VALUES[i]) {
                propose(pacts, ORDERS[i], VALUES[i]);
            }
        }
    }

    @Override
    public boolean makesRequests() {
        return true;
    }

    @Override
    public String describe(JsonObject operation) {
        String key = Texts.word(operation, "key");
        if (Texts.word(operation, "type").equals("accept")) {
            return "sign off " + key;
        }
        JsonValue value = operation.get("value");
        return value == null ? "propose to delete " + key : "propose " + key + " = " + Texts.format(value);
    }

    @Override
    public String refusal(List<ChannelEvent> events) {
        for (ChannelEvent event : events) {
            if (event instanceof PactEvent.Refused) {
                return "rejected, another was first";
            }
        }
        return "";
    }

    /* Draws a sheet with the accepted value for each key, and a slip with the proposed one across it. */
    @Override
    public List<SvgShape> drawing(PactMap pacts, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        for (int i = 0; i < ORDERS.length; i++) {
            int left = 14 + i * 104;
            JsonValue value = pacts.get(ORDERS[i]);
            shapes.add(SvgShape.rect("paper", left, 4, 56, 72));
            shapes.add(SvgShape.centred("", left + 28, 24, value == null ? NONE : Texts.format(value)));
            if (pacts.isPending(ORDERS[i])) {
                JsonValue proposed = pacts.getPending(ORDERS[i]);
                shapes.add(SvgShape.rect("draft", left + 12, 36, 66, 20));
                shapes.add(
                        SvgShape.centred("draft-text", left + 45, 50,
                                proposed == null ? NONE : Texts.format(proposed)));
            }
            shapes.add(SvgShape.text("", left, 89, ORDERS[i]));
        }
        return shapes;
    }
}
