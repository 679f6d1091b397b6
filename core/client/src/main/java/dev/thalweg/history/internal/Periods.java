package dev.thalweg.history.internal;

import dev.thalweg.history.internal.Authors.Author;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.storage.GitCommit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Divides the log of a document into editing periods, one page at a time and the latest first. */
/*
 * No period extends over the end of a block of messages. So a page needs only the blocks that it shows, and long sessions
 * offer several points to go back to. Only a page with very large messages ends inside a period, and divides it.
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
    private final List<JsonObject> versions;
    private final Authors authors = new Authors();
    private final List<Period> found = new ArrayList<>();
    /* The index of the latest version that belongs to no period yet. */
    private int version;
    /* The earliest period, unless it has ended. */
    private @Nullable Period open;
    private long characters;

    private Periods(HistorySource<X> source, List<JsonObject> versions) {
        this.source = source;
        this.versions = versions;
    }

    /** Answers the request for a page. */
    public static <X extends Exception> JsonObject answer(HistorySource<X> source, JsonObject arguments)
            throws X, ProtocolException, HistoryException {
        return new Periods<>(source, source.versions()).page(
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
        int end = last;
        while (end > oldest && found.size() <= limit) {
            boolean between = end % BLOCK == 0;
            long allowed = found.isEmpty() ? WITH_LIMIT : factor;
            if (characters >= allowed * CHARACTERS
                    || between && (found.size() == limit || last - end >= allowed * MESSAGES)) {
                break;
            }
            open = between ? null : open;
            long step = end == last ? FIRST_STEP : 1 + (long) (last - end) * CHARACTERS / (characters + 1);
            int after = (int) Math.max(end - step, Math.max(oldest, (end - 1) / BLOCK * BLOCK));
            divide(after, end);
            end = after;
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

    /* Adds the periods of a range. */
    private void divide(int after, int last) throws X, ProtocolException, HistoryException {
        List<Edit> edits = edits(after, last);
        for (int i = edits.size() - 1; i >= 0; i--) {
            Edit edit = edits.get(i);
            addVersions(edit.point());
            (open != null && open.continues(edit) ? open : add(edit.point(), edit.time())).prepend(edit);
        }
        addVersions(after + 1);
    }

    private List<Edit> edits(int after, int last) throws X, ProtocolException, HistoryException {
        List<Edit> edits = new ArrayList<>();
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
                    edits.add(new Edit(at, message.timestamp(), authors.of(message, source, start)));
                }
            }
        }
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

    private record Edit(int point, double time, Author author) {}

    /** A period, which grows towards the past. */
    private static final class Period {
        final int to;
        final List<JsonObject> versions = new ArrayList<>();
        final List<JsonValue> users = new ArrayList<>();
        /** The lowest sequence number that belongs to it. */
        int lowest;

        private double end;
        private @Nullable Edit first;

        Period(int to, double time) {
            this.to = to;
            lowest = to;
            end = time;
        }

        /* A restore stands alone, so that the state before it can be restored in turn. */
        boolean continues(Edit earlier) {
            return first == null || first.time() - earlier.time() < PAUSE_MILLIS
                    && (!first.author().restores() && !earlier.author().restores() || isSame(earlier, first));
        }

        /* Authors are equal for all connections of a user, and the same object only for one of them. */
        @SuppressWarnings("ReferenceEquality")
        private static boolean isSame(Edit one, Edit other) {
            return one.author() == other.author();
        }

        void prepend(Edit edit) {
            if (first == null) {
                end = edit.time();
            }
            if ((first == null || !isSame(first, edit)) && !users.contains(edit.author().user())) {
                users.add(edit.author().user());
            }
            first = edit;
            lowest = edit.point();
        }

        JsonObject toJson() {
            return JsonObject.builder().put("sequenceNumber", to).put("time", end)
                    .put("from", first == null ? to : lowest - 1).put("start", first == null ? end : first.time())
                    .putIfPresent("name", versions.isEmpty() ? null : versions.get(0).get("name"))
                    .put("users", new JsonArray(users))
                    .put("versions", new JsonArray(new ArrayList<JsonValue>(versions)))
                    .put("restore", first != null && first.author().restores()).build();
        }
    }
}
