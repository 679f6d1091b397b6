package dev.thalweg.server.storage.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Selects the entries of an extended {@linkplain Feeds feed} for one consumer, so that a tenant with many pending
 * documents does not hide the others. Not thread-safe.
 */
/*
 * A sweep reads the entries in small chunks, and skips the rest of a tenant that fills a whole chunk. These tenants take
 * turns in getting one large page for each poll.
 */
public final class FairScan {
    private static final int CHUNK = 32;
    private static final int CHUNKS_PER_POLL = 32;
    /* Counting reads all pending entries, so it is rarer while there are many. */
    private static final int POLLS_PER_COUNT = 8;

    /**
     * The entries that are due, sorted by id.
     *
     * @param <E> what the store throws
     */
    @FunctionalInterface
    public interface Source<E extends Exception> {
        /** Returns the first ones after an id. */
        List<Feeds.Entry> after(String id, int limit) throws E;
    }

    private final Predicate<String> hasRoom;
    /* For the skipped tenants in the order of their turns, the last id that was read. */
    private final Map<String, String> skipped = new LinkedHashMap<>();
    private String position = "";
    private long polls;

    /** @param hasRoom tells whether the consumer can take a large page of a tenant */
    public FairScan(Predicate<String> hasRoom) {
        this.hasRoom = hasRoom;
    }

    /** Returns whether this poll should count the backlog. Called once for each poll. */
    public boolean counts() {
        return polls++ % POLLS_PER_COUNT == 0 || skipped.isEmpty();
    }

    /** Returns the entries for one poll. */
    public <E extends Exception> List<Feeds.Entry> read(Source<E> source) throws E {
        List<Feeds.Entry> found = sweep(source);
        String tenant = skipped.keySet().stream().filter(hasRoom).findFirst().orElse(null);
        if (tenant != null) {
            List<Feeds.Entry> page = source.after(Objects.requireNonNull(skipped.remove(tenant)), Feeds.PAGE).stream()
                    .takeWhile(entry -> tenantOf(entry).equals(tenant)).toList();
            found.addAll(page);
            if (page.size() == Feeds.PAGE) {
                skipped.put(tenant, page.getLast().id());
            }
        }
        return found;
    }

    private <E extends Exception> List<Feeds.Entry> sweep(Source<E> source) throws E {
        List<Feeds.Entry> found = new ArrayList<>();
        for (int i = 0; i < CHUNKS_PER_POLL; i++) {
            List<Feeds.Entry> chunk = source.after(position, CHUNK);
            found.addAll(chunk);
            if (chunk.size() < CHUNK) {
                position = "";
                break;
            }
            position = chunk.getLast().id();
            String tenant = tenantOf(chunk.getLast());
            if (tenant.equals(tenantOf(chunk.getFirst()))) {
                skipped.putIfAbsent(tenant, position);
                position = Feeds.endOf(tenant);
            }
        }
        return found;
    }

    private static String tenantOf(Feeds.Entry entry) {
        return Feeds.document(Feeds.OTHERS, entry.id()).tenantId();
    }
}
