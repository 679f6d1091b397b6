package dev.thalweg.container.internal.edits;

import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonValue;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** When a channel and its places were last edited, as far as an operation can have missed that. */
public final class EditTimes {
    /** The latest edits of one thing. */
    public static final class Latest {
        private String clientId = "";
        private int sequenceNumber;
        /* The sequence number of the latest edit of another client than this one. */
        private int otherAt;
        private @Nullable JsonValue value;
        /* The sequence number of each user's latest edit. The service notes none. */
        private @Nullable Map<JsonValue, Integer> users;

        public void note(OperationContext context, @Nullable JsonValue user) {
            if (user != null) {
                users = users == null ? new LinkedHashMap<>() : users;
                users.put(user, context.sequenceNumber());
            }
            otherAt = byOtherThan(context.clientId());
            clientId = context.clientId();
            sequenceNumber = context.sequenceNumber();
        }

        /** Returns the sequence number of the latest edit that a client has not made, or 0. */
        public int byOtherThan(String author) {
            return clientId.equals(author) ? otherAt : sequenceNumber;
        }
    }

    /** The edits of the channel that add or change content. */
    public final Latest content = new Latest();
    /* Oldest first. */
    private final Map<Object, Latest> places = new LinkedHashMap<>();

    /** Notes a write, and forgets those up to a sequence number. */
    public void note(Object place, @Nullable JsonValue value, OperationContext context, @Nullable JsonValue user,
            int seenByAll) {
        Iterator<Latest> oldest = places.values().iterator();
        while (oldest.hasNext() && oldest.next().sequenceNumber <= seenByAll) {
            oldest.remove();
        }
        Latest latest = places.remove(place);
        latest = latest == null ? new Latest() : latest;
        latest.note(context, user);
        latest.value = value;
        places.put(place, latest);
        if (value != null) {
            content.note(context, user);
        }
    }

    /** Adds those who have written to a place after a sequence number. Null stands for all content. */
    public void addUsers(@Nullable Object place, int seen, Set<JsonValue> found) {
        Latest latest = place == null ? content : places.get(place);
        if (latest != null && latest.users != null) {
            latest.users.forEach((user, at) -> {
                if (at > seen) {
                    found.add(user);
                }
            });
        }
    }

    /** Returns whether another client has written to a place after a sequence number, and it now lacks a value. */
    public boolean isChanged(Object place, @Nullable JsonValue value, String author, int seen) {
        Latest latest = places.get(place);
        return latest != null && latest.byOtherThan(author) > seen && !Objects.equals(latest.value, value);
    }
}
