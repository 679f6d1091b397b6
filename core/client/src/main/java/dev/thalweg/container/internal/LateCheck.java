package dev.thalweg.container.internal;

import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether one operation destroys what its author has not seen. Clients and the service use the same rules. */
public class LateCheck implements Effects {
    /** The codes of the rejections. */
    static final String REMOVAL = "late-removal";
    static final String MOVE = "late-move";
    static final String WRITE = "late-write";
    static final String COMMENT = "late-comment";

    /** What the author of an operation has not seen. */
    public interface Missed {
        /** Returns whether there can be anything. */
        boolean any();

        /** Returns whether another client has written to a place, which now lacks a value. Null is that of an empty place. */
        boolean isChanged(Channel channel, Object place, @Nullable JsonValue value);

        /** Returns whether another client has edited a channel. */
        boolean isEdited(Channel channel);

        /** Called for a {@linkplain Subjects subject} that is removed. Returns whether an edit of another client is about it. */
        default boolean removes(List<String> subject) {
            return false;
        }

        /** Returns whether another client has removed a subject. */
        default boolean isRemoved(List<String> subject) {
            return false;
        }

        /** For 0.1.0: returns whether its rules apply, which do not count parents and comments, but each assignment. */
        default boolean byFirstRules() {
            return false;
        }
    }

    private final Channel channel;
    private final JsonObject marks;
    private final Missed missed;
    private final Channel edited;
    /* The channels with missed edits to which the operation removes a handle. */
    private final List<Channel> endangered = new ArrayList<>(0);
    private @Nullable String code;

    /** @param edited the same channel in the container that shows the operation's effect */
    public LateCheck(Channel channel, JsonObject marks, Missed missed, Channel edited) {
        this.edited = edited;
        this.channel = channel;
        this.marks = marks;
        this.missed = missed;
    }

    /** Returns the text of a rejection for its author. */
    public static String reason(String code) {
        if (code.equals(COMMENT)) {
            return Reasons.placeDeleted();
        }
        return code.equals(WRITE) ? "Another user has changed this value in the meantime"
                : code.equals(MOVE) ? "Another user has moved or removed this element or its destination"
                        : "Another user has edited what this change would remove";
    }

    /** Returns why the operation must not be stored, or null. Its whole batch must have been applied. */
    public @Nullable String code() {
        for (Channel each : endangered) {
            if (code == null && isDetached(each)) {
                code = REMOVAL;
            }
        }
        List<String> subject = code == null && isLate() ? Subjects.in(marks) : null;
        return subject != null && missed.isRemoved(subject) ? COMMENT : code;
    }

    /** Returns whether no handle leads to a channel after the batch. */
    public boolean isDetached(Channel endangered) {
        return edited.lacksHandleTo(endangered.path());
    }

    @Override
    public boolean isLate() {
        return missed.any();
    }

    @Override
    public boolean isUnseen(Object place) {
        return missed.isChanged(channel, place, null);
    }

    @Override
    public boolean countsParents() {
        return isLate() && !missed.byFirstRules();
    }

    @Override
    public boolean lastAssignmentWins() {
        return !missed.byFirstRules() && !marks.has(Marks.FORM);
    }

    @Override
    public void writes(Object place, @Nullable JsonValue value) {
        if (marks.has(Marks.FORM) && missed.isChanged(channel, place, value)) {
            code = WRITE;
        }
    }

    @Override
    public void replaces(Object place, @Nullable JsonValue value) {
        if (value != null && checksRemovals()) {
            for (Channel behind : channel.behindHandles(value)) {
                if (missed.removes(List.of(Marks.ABOUT_TEXT, behind.path())) || isUnseen(place)
                        || missed.isEdited(behind)) {
                    endangered.add(behind);
                }
            }
        }
    }

    @Override
    public void removes(Object place, @Nullable JsonValue value) {
        if (value != null && checksRemovals() && isUnseen(place)) {
            code = REMOVAL;
        }
        replaces(place, value);
    }

    @Override
    public void removesNode(String identifier) {
        if (missed.removes(List.of(Marks.ABOUT_NODE, identifier)) && checksRemovals()) {
            code = REMOVAL;
        }
    }

    @Override
    public void strands() {
        code = MOVE;
    }

    @Override
    public void overrides(boolean removes) {
        code = code != null ? code : removes ? REMOVAL : MOVE;
    }

    private boolean checksRemovals() {
        return code == null && isLate() && !marks.has(Marks.REPEATED);
    }
}
