package dev.thalweg.web.local.field;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.ephemeral.EphemeralMerge;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.ephemeral.internal.EphemeralOutbox;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A participant of the presence demo: its boat and its replica of the ephemeral store. Times are in milliseconds. */
/*
 * Entries expire after LIFETIME, so each participant renews its own every BEAT. A moving boat is written at most once
 * every STEP. Outgoing entries wait in the outbox, which retains only the latest one of each key.
 */
final class Participant {
    static final String BOATS = "boats";
    static final String NAMES = "names";
    static final double LIFETIME = 4_000;
    static final double BEAT = 1_250;
    static final double STEP = 150;
    /* The tolerated difference between the clocks of participants. */
    private static final double AHEAD = 60_000;
    private static final double PORTION = 200;
    private static final int MOST = 64;

    private final EphemeralStore store;
    private final EphemeralOutbox outbox = new EphemeralOutbox(PORTION, MOST);
    private final List<Notice> notices = new ArrayList<>();
    private final Map<String, String> names = new TreeMap<>();
    private final boolean forwards;
    private @Nullable Publisher hub;
    private String name;
    private double x;
    private double y;
    private double heading;
    private boolean afloat = true;
    private boolean moved = true;
    private double saidAt = Double.NEGATIVE_INFINITY;
    private double beatAt = Double.NEGATIVE_INFINITY;
    private int writes;
    private int portions;

    /** Publishes written values immediately. */
    interface Publisher {
        /** Writes a value to the store and sends it. */
        void set(String namespace, String key, JsonValue value);
    }

    /**
     * Creates a boat in an area of 100 by 60.
     *
     * @param forwards whether to forward received entries to participants without a direct link
     */
    Participant(String peer, String name, boolean forwards, double x, double y) {
        this.forwards = forwards;
        store = new EphemeralStore(peer, EphemeralLimits.DEFAULT.withLifetime(LIFETIME).withMaxAhead(AHEAD));
        this.name = name;
        this.x = x;
        this.y = y;
    }

    /** Sets or removes the publisher of written values. */
    void publishTo(@Nullable Publisher told) {
        hub = told;
        beatAt = Double.NEGATIVE_INFINITY;
    }

    EphemeralStore store() {
        return store;
    }

    String peer() {
        return store.peer();
    }

    String name() {
        return name;
    }

    double x() {
        return x;
    }

    double y() {
        return y;
    }

    boolean isAfloat() {
        return afloat;
    }

    /** Returns the number of writes. */
    int writes() {
        return writes;
    }

    /** Returns the number of messages that were sent, including forwarded entries. */
    int portions() {
        return portions;
    }

    /** Renames the boat. */
    void rename(String to) {
        name = to;
        beatAt = Double.NEGATIVE_INFINITY;
    }

    /** Moves the boat, at most to the edge of the area. */
    void move(double toX, double toY) {
        double nextX = Math.max(2, Math.min(98, toX));
        double nextY = Math.max(3, Math.min(57, toY));
        if (nextX != x || nextY != y) {
            heading = Math.toDegrees(Math.atan2(nextY - y, nextX - x));
            x = nextX;
            y = nextY;
            moved = true;
        }
    }

    /** Removes the boat and leaves a tombstone, so that its late entries are ignored. */
    void leave() {
        afloat = false;
        EphemeralMerge merge = store.leave(peer());
        outbox.add(merge.fresh());
        note(merge.changes(), Notice.Kind.LEFT);
    }

    /** Adds the boat again. */
    void join() {
        afloat = true;
        moved = true;
        beatAt = Double.NEGATIVE_INFINITY;
    }

    /** Advances the time: removes expired entries and renews this participant's own. */
    void tick(double now) {
        note(store.advance(now), Notice.Kind.EXPIRED);
        if (!afloat) {
            return;
        }
        boolean beat = now >= beatAt + BEAT;
        if (beat) {
            beatAt = now;
            write(NAMES, JsonValue.of(name), now);
        }
        if (beat || moved && now >= saidAt + STEP) {
            saidAt = now;
            moved = false;
            write(BOATS, JsonObject.builder().put("x", tenths(x)).put("y", tenths(y))
                    .put("heading", Math.rint(heading)).build(), now);
        }
    }

    private void write(String namespace, JsonValue value, double now) {
        boolean fresh = store.get(namespace, peer()) == null;
        EphemeralEntry entry = null;
        if (hub != null) {
            hub.set(namespace, peer(), value);
            entry = store.get(namespace, peer());
        }
        if (entry == null) {
            entry = store.set(namespace, peer(), value, now);
        }
        writes++;
        outbox.add(namespace, peer(), entry);
        if (fresh) {
            note(List.of(new EphemeralChange(namespace, peer(), null, entry)), Notice.Kind.LEFT);
        }
    }

    private static double tenths(double number) {
        return Math.rint(number * 10) / 10;
    }

    /**
     * Returns the next message to all participants, or an empty state if there is nothing to send or it is too early.
     */
    EphemeralState take(double now) {
        EphemeralState portion = outbox.take(now);
        if (!portion.isEmpty()) {
            portions++;
        }
        return portion;
    }

    /**
     * Merges the state of another participant.
     *
     * @return whether anything was new
     */
    boolean receive(EphemeralState state) {
        Map<String, Integer> left = store.state().left();
        EphemeralMerge merge;
        try {
            merge = store.merge(state);
        } catch (ProtocolException e) {
            addNotice(Notice.Kind.REFUSED, "Rejected: " + e.getMessage());
            return false;
        }
        if (forwards) {
            outbox.add(merge.fresh());
        }
        note(merge.changes(), Notice.Kind.LEFT);
        EphemeralEntry position = null;
        for (EphemeralEntry entry : merge.fresh().entries().getOrDefault(BOATS, Map.of()).values()) {
            if (entry.clock() <= left.getOrDefault(entry.peer(), -1)) {
                position = entry;
            }
        }
        if (position != null) {
            addNotice(Notice.Kind.LATE, nameOf(position.peer()) + "’s entry with clock " + position.clock()
                    + " arrived after its tombstone " + left.getOrDefault(position.peer(), -1) + ": ignored");
        }
        return !merge.fresh().isEmpty();
    }

    /** Records changes that were merged into the store in another way. */
    void storeChanged(List<EphemeralChange> changes) {
        Map<String, Map<String, EphemeralEntry>> fresh = new TreeMap<>();
        for (EphemeralChange change : changes) {
            EphemeralEntry after = change.after();
            if (after != null) {
                fresh.computeIfAbsent(change.namespace(), namespace -> new TreeMap<>()).put(change.key(), after);
            }
        }
        outbox.add(new EphemeralState(fresh, store.state().left()));
        note(changes, Notice.Kind.LEFT);
    }

    /**
     * Records the boats that appeared or disappeared.
     *
     * @param gone the reason for disappearances
     */
    private void note(List<EphemeralChange> changes, Notice.Kind gone) {
        for (EphemeralChange change : changes) {
            EphemeralEntry after = change.after();
            if (change.namespace().equals(NAMES) && after != null) {
                if (after.value() instanceof JsonString text) {
                    names.put(change.key(), text.value());
                }
            }
        }
        for (EphemeralChange change : changes) {
            if (change.namespace().equals(BOATS) && (change.before() == null || change.after() == null)) {
                String who = nameOf(change.key());
                if (change.after() != null) {
                    addNotice(Notice.Kind.CAME, who + " joined");
                } else if (gone == Notice.Kind.EXPIRED) {
                    addNotice(gone, who + " expired: no update for " + (int) (LIFETIME / 1000) + " s");
                } else {
                    addNotice(gone, who + " left");
                }
            }
        }
    }

    private void addNotice(Notice.Kind kind, String text) {
        notices.add(new Notice(kind, text));
    }

    /** Returns and removes the recorded events. */
    List<Notice> notices() {
        List<Notice> noticed = List.copyOf(notices);
        notices.clear();
        return noticed;
    }

    /** Returns the name of a participant, also of one that left. */
    String nameOf(String peer) {
        String known = names.get(peer);
        return known == null ? peer : known;
    }

    /** A boat as this participant sees it. */
    record Boat(String peer, String name, double x, double y, double heading) {}

    /** Returns the boats that this participant sees, ordered by peer id. */
    List<Boat> boats() {
        List<Boat> boats = new ArrayList<>();
        store.getAll(BOATS).forEach((peer, entry) -> {
            if (entry.value() instanceof JsonObject at) {
                boats.add(new Boat(peer, nameOf(peer), number(at, "x", 50), number(at, "y", 30),
                        number(at, "heading", 0)));
            }
        });
        return boats;
    }

    /* Values of other participants may have any type. */
    private static double number(JsonObject object, String member, double otherwise) {
        return object.get(member) instanceof JsonNumber number ? Math.max(-360, Math.min(360, number.value()))
                : otherwise;
    }
}
