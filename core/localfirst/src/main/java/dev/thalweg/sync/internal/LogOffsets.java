package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.eventgraph.EventRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The positions up to which a replica has read the logs of hubs. */
/*
 * A position is identified by a hash of everything before it. So no replica can claim a position that it has not read
 * up to, and a log that has lost entries has different positions from there on.
 */
public final class LogOffsets {
    /** The start of every log. */
    public static final String START = "";
    /* A replica that reads more logs concurrently reads some of them again. */
    private static final int MAX_LOGS = 16;

    private final LinkedHashMap<String, Integer> offsets = new LinkedHashMap<>();

    /** Returns the position after an item. */
    static String after(String offset, String name) {
        return Hex.encode(Sha256.digest(Utf8.encode(offset + name)));
    }

    /** Returns a copy of the latest position in each log, with the number of items before it. */
    public Map<String, Integer> latest() {
        return new LinkedHashMap<>(offsets);
    }

    /**
     * Returns whether none of the positions is in a log.
     *
     * @param log the positions of the log
     */
    public boolean areMissingIn(Map<String, Integer> log) {
        return offsets.entrySet().stream().noneMatch(offset -> offset.getValue().equals(log.get(offset.getKey())));
    }

    public boolean isEmpty() {
        return offsets.isEmpty();
    }

    /** Removes all positions. */
    public void clear() {
        offsets.clear();
    }

    /**
     * Records that a part of a log was read, if it continues from a known position.
     *
     * @param run has the position after the part as its agent, and the number of items before the part
     * @param names the names of the items
     * @param own the positions of the reader's own log by number of items, because the other log may begin with it
     */
    public void read(EventRun run, List<String> names, List<String> own) {
        int before = run.first().sequence();
        List<String> from = new ArrayList<>();
        if (before < own.size()) {
            from.add(own.get(before));
        }
        offsets.forEach((offset, count) -> {
            if (count == before) {
                from.add(offset);
            }
        });
        for (String offset : from) {
            String end = offset;
            for (String name : names) {
                end = after(end, name);
            }
            if (end.equals(run.first().agent())) {
                offsets.remove(offset);
                offsets.put(end, before + names.size());
                if (offsets.size() > MAX_LOGS) {
                    offsets.remove(offsets.keySet().iterator().next());
                }
                return;
            }
        }
    }
}
