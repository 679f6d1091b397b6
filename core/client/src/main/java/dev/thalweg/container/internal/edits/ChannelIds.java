package dev.thalweg.container.internal.edits;

import dev.thalweg.platform.Ids;
import org.jspecify.annotations.Nullable;

/**
 * Generates the ids of new channels: UUIDs that count up in their last four digits, so that a summary with many of them
 * compresses well. Each series begins at a random UUID and is never stored, so no other container can continue it.
 */
/*
 * Other clients can predict the next id, so a container begins a new series when that id is taken, and when it loses
 * its connection. Other ids stay random, because stores and peers use them as identities and secrets.
 */
public final class ChannelIds {
    private static final int DIGITS = 4;
    private static final int SERIES = 0x10000;

    private final Ids random;
    @Nullable
    String last;

    ChannelIds(Ids random) {
        this.random = random;
    }

    /** Returns an id that a data store does not have. */
    public String next(DataStore store) {
        String id = last == null ? null : successor(last);
        // Drawn in any case, so that the other ids of a seeded source do not depend on the series.
        String fresh = random.uuid();
        // Other clients can predict the successor, so one of them may have taken it.
        last = id != null && store.channel(id) == null ? id : fresh;
        return last;
    }

    /** Makes the next id the next one of the source. */
    public void endSeries() {
        last = null;
    }

    private static @Nullable String successor(String id) {
        int start = id.length() - DIGITS;
        int number = Integer.parseInt(id.substring(start), 16) + 1;
        return number == SERIES ? null : id.substring(0, start) + Integer.toHexString(SERIES + number).substring(1);
    }
}
