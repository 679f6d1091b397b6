package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.register.ReadPolicy;
import dev.thalweg.dds.register.RegisterEvent;
import dev.thalweg.dds.register.WriteOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** ConsensusRegisterCollection: heights of datum stones. In a race, both clients write to the same register. */
final class RegisterPanel implements Panel<ConsensusRegisterCollection> {
    private static final String[] STONES = {"datum-north", "datum-weir", "datum-quay"};
    private static final int[] HEIGHTS = {318, 204, 97};
    private static final int RACE_STEP = 4;

    private final PendingRequests.All<ConsensusRegisterCollection, String> trackers = new PendingRequests.All<>();

    @Override
    public String id() {
        return "registers";
    }

    @Override
    public String title() {
        return "Datum stones";
    }

    @Override
    public String structure() {
        return "ConsensusRegisterCollection";
    }

    @Override
    public String rule() {
        return "Of concurrent writes, the first sequenced one wins; the others remain as versions.";
    }

    @Override
    public ChannelType<ConsensusRegisterCollection> type() {
        return ConsensusRegisterCollection.TYPE;
    }

    @Override
    public void seed(ConsensusRegisterCollection registers) {
        reset(registers, "");
    }

    @Override
    public List<Row> rows(ConsensusRegisterCollection registers, Participants participants) {
        List<Row> rows = new ArrayList<>();
        PendingRequests<String> tracker = trackers.of(registers);
        for (String stone : STONES) {
            boolean pending = tracker.isPending(stone);
            List<JsonValue> versions = registers.versions(stone);
            StringBuilder note = new StringBuilder(tracker.note(stone));
            if (versions.size() > 1) {
                note.append(note.isEmpty() ? "" : "; ").append("versions");
                for (JsonValue version : versions) {
                    note.append(' ').append(Texts.format(version));
                }
                note.append(", last ").append(Texts.format(registers.read(stone, ReadPolicy.LWW)));
            }
            rows.add(
                    new Row(stone, Integer.toString(Texts.integer(registers.read(stone))), "", pending, Row.Look.NUMBER,
                            note.toString(),
                            List.of(new RowButton(Action.WRITE, "write +1", "Write " + stone + " one higher", true))));
        }
        return rows;
    }

    @Override
    public void act(ConsensusRegisterCollection registers, String key, Action action, String self) {
        switch (action) {
            case WRITE -> write(registers, key, Texts.integer(registers.read(key)) + 1);
            default -> throw Texts.unsupported(this, action);
        }
    }

    private void write(ConsensusRegisterCollection registers, String stone, int height) {
        PendingRequests<String> tracker = trackers.of(registers);
        tracker.start(stone, height + " pending");
        registers.write(stone, JsonValue.of(height), outcome -> tracker.finish(stone, switch (outcome) {
            case WriteOutcome.Won won -> "";
            case WriteOutcome.Lost lost -> "lost: " + Texts.format(lost.value()) + " was first";
            case WriteOutcome.Aborted aborted -> "rolled back before it was sent";
            case WriteOutcome.Unknown unknown -> "outcome unknown: " + unknown.reason();
        }));
    }

    @Override
    public String raceLabel() {
        return "Race: write the same stone";
    }

    @Override
    public Race plan(ConsensusRegisterCollection registers, double chance) {
        String stone = STONES[(int) (chance * STONES.length)];
        return new Race(stone, Texts.integer(registers.read(stone)));
    }

    @Override
    public void race(ConsensusRegisterCollection registers, Race race, Side side, String self) {
        write(registers, race.key(), switch (side) {
            case FIRST -> race.base() + RACE_STEP;
            case SECOND -> race.base() - RACE_STEP;
        });
    }

    @Override
    public void releaseAll(ConsensusRegisterCollection registers) {
        trackers.of(registers).clear();
    }

    @Override
    public void reset(ConsensusRegisterCollection registers, String self) {
        for (int i = 0; i < STONES.length; i++) {
            if (registers.versions(STONES[i]).size() != 1 || Texts.integer(registers.read(STONES[i])) != HEIGHTS[i]) {
                write(registers, STONES[i], HEIGHTS[i]);
            }
        }
    }

    @Override
    public boolean makesRequests() {
        return true;
    }

    @Override
    public String describe(JsonObject operation) {
        return "write " + Texts.word(operation, "key") + " = " + Texts.wrapped(operation);
    }

    @Override
    public String refusal(List<ChannelEvent> events) {
        for (ChannelEvent event : events) {
            if (event instanceof RegisterEvent.VersionChanged changed && changed.local() && !changed.atomic()) {
                return "kept as a version";
            }
        }
        return "";
    }

    /* Draws a stone with the agreed value for each register, and a line for every other version. */
    @Override
    public List<SvgShape> drawing(ConsensusRegisterCollection registers, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        for (int i = 0; i < STONES.length; i++) {
            int left = 30 + i * 104;
            boolean pending = trackers.of(registers).isPending(STONES[i]);
            shapes.add(
                    SvgShape.path("earth", "M" + left + " 78L" + (left + 8) + " 16H" + (left + 42) + "L" + (left + 50)
                            + " 78Z"));
            shapes.add(SvgShape.rect("paper", left + 6, 34, 38, 18));
            shapes.add(SvgShape.centred(pending ? "draft-text" : "", left + 25, 47,
                    Texts.format(registers.read(STONES[i]))));
            for (int other = 1; other < Math.min(5, registers.versions(STONES[i]).size()); other++) {
                shapes.add(SvgShape.line("ink", left + 56, 72 - other * 12, left + 70, 72 - other * 12));
            }
            shapes.add(SvgShape.centred("", left + 25, 90, STONES[i]));
        }
        shapes.add(SvgShape.line("ink", 4, 78, 316, 78));
        return shapes;
    }
}
