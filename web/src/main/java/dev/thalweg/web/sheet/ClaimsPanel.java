package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.claims.ClaimOutcome;
import dev.thalweg.dds.claims.ClaimsEvent;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Claims: duty stations. In a race, both clients claim the same station. */
final class ClaimsPanel implements Panel<SharedClaims> {
    private static final String[] STATIONS = {"north-levee", "spillway-gate", "pump-house"};
    private static final @Nullable String[] HOLDERS = {null, null, "Survey"};
    private static final String FREE = "free";

    /** The results of each client's latest claims, each with the holder that it is about. */
    private final PendingRequests.All<SharedClaims, String> trackers = new PendingRequests.All<>();

    @Override
    public String id() {
        return "claims";
    }

    @Override
    public String title() {
        return "Duty stations";
    }

    @Override
    public String structure() {
        return "Claims";
    }

    @Override
    public String rule() {
        return "The first sequenced claim wins, if its author knew the current holder.";
    }

    @Override
    public ChannelType<SharedClaims> type() {
        return SharedClaims.TYPE;
    }

    @Override
    public void seed(SharedClaims claims) {
        reset(claims, "");
    }

    @Override
    public List<Row> rows(SharedClaims claims, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String station : STATIONS) {
            String holder = Texts.format(holder(claims, station));
            boolean pending = claims.pending(station);
            PendingRequests<String> results = trackers.of(claims);
            if (!holder.equals(results.values().get(station))) {
                results.finish(station, "");
            }
            String note = pending ? filed(claims, station) : results.note(station);
            RowButton move = holder.equals(participants.self())
                    ? new RowButton(Action.CLAIM, "Release", "Release " + station, !pending)
                    : holder.equals(FREE)
                            ? new RowButton(Action.CLAIM, "Claim", "Claim " + station, !pending)
                            : new RowButton(Action.CLAIM, "Relieve", "Relieve " + holder + " at " + station, !pending);
            rows.add(new Row(station, holder, "", pending, Row.Look.WORD, note, List.of(move)));
        }
        return rows;
    }

    private static String filed(SharedClaims claims, String station) {
        return claims.pendingValue(station) == JsonNull.NULL
                ? "release pending"
                : "claim pending";
    }

    @Override
    public void act(SharedClaims claims, String key, Action action, String self) {
        switch (action) {
            case CLAIM -> {
                if (Texts.format(claims.holder(key)).equals(self)) {
                    claims.release(key, outcome -> settled(claims, key, outcome));
                } else {
                    request(claims, key, self);
                }
            }
            default -> throw Texts.unsupported(this, action);
        }
    }

    @Override
    public String raceLabel() {
        return "Race: claim the same station";
    }

    @Override
    public @Nullable Race plan(SharedClaims claims, double chance) {
        List<String> free = new ArrayList<>();
        List<String> held = new ArrayList<>();
        for (String station : STATIONS) {
            if (!claims.pending(station)) {
                (claims.holder(station) == null ? free : held).add(station);
            }
        }
        List<String> choice = free.isEmpty() ? held : free;
        return choice.isEmpty() ? null : new Race(choice.get((int) (chance * choice.size())), 0);
    }

    @Override
    public void race(SharedClaims claims, Race race, Side side, String self) {
        request(claims, race.key(), self);
    }

    @Override
    public void releaseAll(SharedClaims claims) {
        trackers.of(claims).clear();
    }

    @Override
    public void reset(SharedClaims claims, String self) {
        for (int i = 0; i < STATIONS.length; i++) {
            String station = STATIONS[i];
            String holder = HOLDERS[i];
            if (!Texts.format(holder(claims, station)).equals(holder == null ? FREE : holder)) {
                claims.compareAndSet(station, holder == null ? JsonNull.NULL : JsonValue.of(holder),
                        outcome -> settled(claims, station, outcome));
            }
        }
    }

    private void request(SharedClaims claims, String station, String self) {
        trackers.of(claims).finish(station, "");
        claims.compareAndSet(station, JsonValue.of(self), outcome -> settled(claims, station, outcome));
    }

    private void settled(SharedClaims claims, String station, ClaimOutcome outcome) {
        String note = switch (outcome) {
            case ClaimOutcome.Accepted accepted -> "";
            case ClaimOutcome.Lost lost -> "lost: " + holderName(lost.holder()) + " was first";
            case ClaimOutcome.AlreadyClaimed claimed -> "rejected: " + holderName(claimed.holder()) + " holds it";
            case ClaimOutcome.AlreadyPending pending -> "rejected: another claim is pending";
            case ClaimOutcome.Aborted aborted -> "rolled back before it was sent";
            case ClaimOutcome.Unknown unknown -> "outcome unknown: " + unknown.reason();
        };
        trackers.of(claims).finish(station, note);
        trackers.of(claims).values().put(station, Texts.format(holder(claims, station)));
    }

    @Override
    public boolean makesRequests() {
        return true;
    }

    @Override
    public String describe(JsonObject operation) {
        JsonValue value = operation.get("value");
        String station = Texts.word(operation, "key");
        return value == null || value == JsonNull.NULL
                ? "release " + station
                : "claim " + station + " for " + Texts.format(value);
    }

    @Override
    public String refusal(List<ChannelEvent> events) {
        for (ChannelEvent event : events) {
            if (event instanceof ClaimsEvent.Lost lost) {
                return "rejected, " + holderName(lost.holder()) + " was first";
            }
        }
        return "";
    }

    /* Draws a flag for each holder, and a dashed flag for a pending claim. */
    @Override
    public List<SvgShape> drawing(SharedClaims claims, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        shapes.add(SvgShape.path("earth", "M4 74L26 60H294L316 74Z"));
        for (int i = 0; i < STATIONS.length; i++) {
            int x = 52 + i * 104;
            JsonValue holder = claims.holder(STATIONS[i]);
            JsonValue filed = claims.pendingValue(STATIONS[i]);
            shapes.add(SvgShape.line("ink", x, 60, x, 8));
            if (holder != null) {
                shapes.add(SvgShape.path("paper", "M" + x + " 8H" + (x + 46) + "V26H" + x + "Z"));
                shapes.add(SvgShape.text("", x + 6, 20, cropped(Texts.format(holder))));
            }
            if (filed != null) {
                shapes.add(SvgShape.path("draft", "M" + x + " 32H" + (x + 46) + "V50H" + x + "Z"));
                shapes.add(SvgShape.text("draft-text", x + 6, 44,
                        filed == JsonNull.NULL ? "leave?" : cropped(Texts.format(filed)) + "?"));
            }
            shapes.add(SvgShape.centred("", x, 88, STATIONS[i]));
        }
        return shapes;
    }

    private static JsonValue holder(SharedClaims claims, String station) {
        JsonValue holder = claims.holder(station);
        return holder == null ? JsonValue.of(FREE) : holder;
    }

    private static String holderName(JsonValue holder) {
        return holder == JsonNull.NULL ? "a release" : Texts.format(holder);
    }

    private static String cropped(String text) {
        return text.length() <= 7 ? text : text.substring(0, 6) + "…";
    }
}
