package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides whether one operation destroys what its author has not seen. Clients and the service use the same rules. */
public class LateCheck implements Effects {
    /** @param place the one that has had its handle */
    private record Endangered(Channel channel, Object place, @Nullable Object subject) {}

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

        /**
         * Adds those who have made the missed edits, as far as they are known.
         *
         * @param place one of the channel, null for all its content, or without a channel a subject
         */
        default void addUsers(@Nullable Channel channel, @Nullable Object place, Set<JsonValue> users) {}
    }

    /** Unless it is null, it receives those whose work the operation meets, by the nodes and fields that it edits. */
    @Nullable
    Map<@Nullable Object, Set<JsonValue>> met;

    private final Channel channel;
    private final JsonObject marks;
    private final Missed missed;
    private final Channel edited;
    /* The channels with missed edits to which the operation removes a handle. */
    private final List<Endangered> endangered = new ArrayList<>(0);
    private @Nullable Object subject;
    private @Nullable String code;

    /** @param edited the same channel in the container that shows the operation's effect */
    public LateCheck(Channel channel, JsonObject marks, Missed missed, Channel edited) {
        this.edited = edited;
        this.channel = channel;
        this.marks = marks;
        this.missed = missed;
    }

    /** Returns why the operation must not be stored, or null. Its whole batch must have been applied. */
    public @Nullable String code() {
        for (Endangered each : endangered) {
            if (isOpen() && isDetached(each.channel)) {
                subject = each.subject;
                destroys(each.channel, null);
                destroys(channel, each.place);
                destroys(null, List.of(Marks.ABOUT_TEXT, each.channel.path()));
            }
        }
        List<String> about = code == null && isLate() ? Subjects.in(marks) : null;
        return about != null && missed.isRemoved(about) ? ReturnReasons.LATE_COMMENT : code;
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
    public boolean lastAssignmentWins() {
        return !marks.has(Marks.FORM);
    }

    @Override
    public void writes(Object place, @Nullable JsonValue value) {
        if (marks.has(Marks.FORM) && missed.isChanged(channel, place, value)) {
            code = ReturnReasons.LATE_WRITE;
            meets(place, place);
        }
    }

    @Override
    public void replaces(Object place, @Nullable JsonValue value) {
        if (value != null && checksRemovals()) {
            for (Channel behind : channel.behindHandles(value)) {
                if (missed.removes(List.of(Marks.ABOUT_TEXT, behind.path())) || isUnseen(place)
                        || missed.isEdited(behind)) {
                    endangered.add(new Endangered(behind, place, subject));
                }
            }
        }
    }

    @Override
    public void removes(Object place, @Nullable JsonValue value) {
        if (value != null && checksRemovals() && isUnseen(place)) {
            destroys(channel, place);
        }
        replaces(place, value);
    }

    @Override
    public void removesNode(String identifier) {
        List<String> node = List.of(Marks.ABOUT_NODE, identifier);
        if (missed.removes(node) && checksRemovals()) {
            destroys(null, node);
        }
    }

    @Override
    public void at(Object nodeOrField) {
        subject = nodeOrField;
    }

    @Override
    public void meets(Object nodeOrField, Object place) {
        // Only the places of a tree have subjects.
        subject = ChannelDriver.placing(channel.object()) == null ? null : nodeOrField;
        addUsers(channel, place);
    }

    @Override
    public void strands() {
        code = ReturnReasons.LATE_MOVE;
    }

    @Override
    public void overrides(boolean removes) {
        code = code != null ? code : removes ? ReturnReasons.LATE_REMOVAL : ReturnReasons.LATE_MOVE;
    }

    private boolean checksRemovals() {
        return isOpen() && isLate() && !marks.has(Marks.REPEATED);
    }

    /* The service needs only the first reason. */
    private boolean isOpen() {
        return code == null || met != null;
    }

    private void destroys(@Nullable Channel where, @Nullable Object place) {
        code = code == null ? ReturnReasons.LATE_REMOVAL : code;
        addUsers(where, place);
    }

    private void addUsers(@Nullable Channel where, @Nullable Object place) {
        if (met != null) {
            missed.addUsers(where, place, met.computeIfAbsent(subject, absent -> new LinkedHashSet<>()));
        }
    }
}
