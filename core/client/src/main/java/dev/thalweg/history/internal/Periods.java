package dev.thalweg.history.internal;

import dev.thalweg.history.internal.Authors.Author;
import dev.thalweg.history.internal.ScannedRange.Run;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.storage.GitCommit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Divides the log of a document into editing periods, one page at a time and the latest first. */
/*
 * No period extends over the end of a block of messages. So a page needs only the blocks that it shows, and long sessions
 * offer several points to go back to. Only a page with very large messages ends inside a period, and divides it.
 * Each view of a page asks for the latest periods, so a cache keeps what has been read of each block.
 *
 * That cache has up to 8 MB on each node. A repeated request reads only the new messages, the last known one of each
 * block, and the joins of the authors.
 */
public final class Periods<X extends Exception> {
    /** The number of messages in a block. */
    public static final int BLOCK = 1000;
    /** The time without edits that ends a period. */
    public static final int PAUSE_MILLIS = 2 * 60 * 1000;

    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 1000;
    /* The messages after which a page ends with its block, and the characters after which it ends at once. */
    private static final int MESSAGES = BLOCK / 2;
    private static final int CHARACTERS = 1024 * 1024;
    /* A page with a limit may read this many times more. */
    private static final int WITH_LIMIT = 200;
    /* The log is read backwards, in steps that follow the size of the messages so far. */
    private static final int FIRST_STEP = 32;

    private final HistorySource<X> source;
    private final ScannedRange.Cache cache;
    private final List<JsonObject> versions;
    private final Authors authors = new Authors();
    private final List<Period> found = new ArrayList<>();
    /* The index of the latest version that belongs to no period yet. */
    private int version;
    /* The earliest period, unless it has ended. */
    private @Nullable Period open;
    private long characters;

    private Periods(HistorySource<X> source, ScannedRange.Cache cache, List<JsonObject> versions) {
        this.source = source;
        this.cache = cache;
        this.versions = versions;
    }

    /** Answers the request for a page. */
    public static <X extends Exception> JsonObject answer(HistorySource<X> source, ScannedRange.Cache cache,
            JsonObject arguments) throws X, ProtocolException, HistoryException {
        return new Periods<>(source, cache, source.versions()).page(
                Math.min(source.head(),
                        arguments.optionalInteger("before", 0, Integer.MAX_VALUE, Integer.MAX_VALUE) - 1),
                arguments.optionalInteger("limit", 1, MAX_LIMIT, DEFAULT_LIMIT),
                arguments.has("limit") ? WITH_LIMIT : 1);
    }

    private JsonObject page(int last, int limit, int factor) throws X, ProtocolException, HistoryException {
        int oldest = source.oldest();
        while (version < versions.size() && Points.of(versions.get(version)) > last) {
            version++;
        }
        Extent extent = new Extent(last, limit, factor);
        int end = last;
        while (end > oldest && wantsMore(end, extent)) {
            end = addBlock(end, extent);
        }
        if (end <= oldest) {
            addVersions(0);
            if (oldest == 0 && last >= 0) {
                addCreation();
            }
        }
        List<JsonValue> periods = new ArrayList<>();
        for (int i = 0; i < Math.min(limit, found.size()); i++) {
            periods.add(found.get(i).toJson());
        }
        JsonObject.Builder page = JsonObject.builder().put("periods", new JsonArray(periods)).put("oldest", oldest);
        if (found.size() > limit) {
            page.put("next", found.get(limit - 1).lowest);
        } else if (end > oldest) {
            page.put("next", end + 1);
        }
        return page.build();
    }

    private boolean wantsMore(int end, Extent page) {
        long allowed = found.isEmpty() ? WITH_LIMIT : page.factor;
        return found.size() <= page.limit && characters < allowed * CHARACTERS
                && !(end % BLOCK == 0 && (found.size() == page.limit || page.last - end >= allowed * MESSAGES));
    }

    /* Adds the periods of a block from a point downwards until the page is full, and returns the point that it has reached. */
    private int addBlock(int top, Extent page) throws X, ProtocolException, HistoryException {
        int block = (top - 1) / BLOCK;
        int start = Math.max(source.oldest(), block * BLOCK);
        ScannedRange cached = cache.get(block);
        // A later page must not displace what the first one needs.
        boolean hasLater = cached != null && cached.last() > top && cached.last() <= source.head();
        ScannedRange known = cached != null && cached.after() >= start && cached.last() <= top && isTrue(cached)
                ? cached
                : null;
        List<Run> runs = new ArrayList<>();
        long before = characters;
        int end = top;
        open = null;
        do {
            if (known != null && known.last() == end && characters + known.characters() < page.factor * CHARACTERS) {
                characters += known.characters();
                end = divide(known.runs(), known.after(), runs);
            } else {
                long step = end == page.last ? FIRST_STEP
                        : 1 + (long) (page.last - end) * CHARACTERS / (characters + 1);
                int after = (int) Math.max(end - step, known != null && known.last() < end ? known.last() : start);
                end = divide(read(after, end), after, runs);
            }
        } while (end > start && wantsMore(end, page));
        if (known == null ? !hasLater : end <= known.after() && (end < known.after() || top > known.last())) {
            cache.put(block, new ScannedRange(end, top, timeOf(top), versionsIn(end, top), runs, characters - before));
        }
        return end;
    }

    private boolean isTrue(ScannedRange range) throws X, ProtocolException, HistoryException {
        return range.versions().equals(versionsIn(range.after(), range.last()))
                && range.lastTime() == timeOf(range.last());
    }

    private double timeOf(int point) throws X, ProtocolException, HistoryException {
        List<SequencedMessage> messages = source.messages(point - 1, point);
        return messages.isEmpty() ? Double.NaN : messages.get(0).timestamp();
    }

    /* Returns the points of the named versions that lie between the messages of a range. */
    private List<Integer> versionsIn(int after, int last) throws ProtocolException {
        List<Integer> points = new ArrayList<>();
        for (JsonObject named : versions) {
            int point = Points.of(named);
            if (after < point && point < last) {
                points.add(point);
            }
        }
        return points;
    }

    /*
     * Adds the periods of a range, and returns the point before it. It also appends the runs to those of its block, where
     * a run continues across the end of a range.
     */
    private int divide(List<Run> range, int after, List<Run> block) throws X, ProtocolException, HistoryException {
        for (Run run : range) {
            addVersions(run.last());
            Edits edits = new Edits(run, authors.of(run, source));
            Period period = open != null && open.continues(edits) ? open : add(run.last(), run.end());
            Edits later = period.first;
            period.prepend(edits);
            if (later != null && !block.isEmpty() && later.run().clientId().equals(run.clientId())) {
                block.add(join(run, block.remove(block.size() - 1)));
            } else {
                block.add(run);
            }
        }
        addVersions(after + 1);
        return after;
    }

    private static Run join(Run earlier, Run later) {
        return new Run(earlier.first(), earlier.start(), later.last(), later.end(), later.clientId(), later.joinedAt());
    }

    /* Returns a run for each edit, the latest first. */
    private List<Run> read(int after, int last) throws X, ProtocolException, HistoryException {
        List<Run> edits = new ArrayList<>();
        // The messages after it have all been read.
        int start = after;
        for (int at = after; at < last;) {
            HistorySource.Range unedited = source.nextUnedited(at);
            if (unedited != null && unedited.after() <= at) {
                at = unedited.last();
                start = at;
                continue;
            }
            int end = unedited == null ? last : Math.min(last, unedited.after());
            for (SequencedMessage message : Points.messages(source, at, end)) {
                at = message.sequenceNumber();
                RawJson contents = message.contents();
                characters += contents == null ? 0 : contents.text().length();
                authors.note(message);
                if (Authors.isEdit(message)) {
                    edits.add(new Run(at, message.timestamp(), at, message.timestamp(),
                            String.valueOf(message.clientId()), authors.of(message, source, start).joinedAt()));
                }
            }
        }
        Collections.reverse(edits);
        return edits;
    }

    /* Adds a period for each point with versions, down to a point. */
    private void addVersions(int lowest) throws ProtocolException {
        for (; version < versions.size() && Points.of(versions.get(version)) >= lowest; version++) {
            JsonObject named = versions.get(version);
            int point = Points.of(named);
            (open != null && open.to == point ? open : add(point, named.number("time"))).versions.add(named);
        }
    }

    /* Documents of earlier releases do not know their creator. */
    private void addCreation() throws X, ProtocolException, HistoryException {
        GitCommit first = source.commit(source.base(0).commit());
        Creator creator = Creator.of(first.message());
        if (creator != null) {
            (open != null && open.to == 0 ? open : add(0, first.seconds() * 1000)).users.add(creator.user());
        }
    }

    private Period add(int to, double time) {
        Period period = new Period(to, time);
        found.add(period);
        open = period;
        return period;
    }

    /* What a request has asked for. It may read its factor times more than a page without a limit. */
    private record Extent(int last, int limit, long factor) {}

    private record Edits(Run run, Author author) {}

    /** A period, which grows towards the past. */
    private static final class Period {
        final int to;
        final List<JsonObject> versions = new ArrayList<>();
        final List<JsonValue> users = new ArrayList<>();
        /** The lowest sequence number that belongs to it. */
        int lowest;

        private double end;
        private @Nullable Edits first;

        Period(int to, double time) {
            this.to = to;
            lowest = to;
            end = time;
        }

        /* A restore stands alone, so that the state before it can be restored in turn. */
        boolean continues(Edits earlier) {
            return first == null || first.run().start() - earlier.run().end() < PAUSE_MILLIS
                    && (!first.author().restores() && !earlier.author().restores() || isSame(earlier, first));
        }

        private static boolean isSame(Edits one, Edits other) {
            return one.run().clientId().equals(other.run().clientId());
        }

        void prepend(Edits edits) {
            if (first == null) {
                end = edits.run().end();
            }
            if ((first == null || !isSame(first, edits)) && !users.contains(edits.author().user())) {
                users.add(edits.author().user());
            }
            first = edits;
            lowest = edits.run().first();
        }

        JsonObject toJson() {
            return JsonObject.builder().put("sequenceNumber", to).put("time", end)
                    .put("from", first == null ? to : lowest - 1)
                    .put("start", first == null ? end : first.run().start())
                    .putIfPresent("name", versions.isEmpty() ? null : versions.get(0).get("name"))
                    .put("users", new JsonArray(users))
                    .put("versions", new JsonArray(new ArrayList<JsonValue>(versions)))
                    .put("restore", first != null && first.author().restores()).build();
        }
    }
}
