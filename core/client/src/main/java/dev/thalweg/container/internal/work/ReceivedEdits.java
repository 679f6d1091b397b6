package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.EditDescriptions;
import dev.thalweg.container.internal.edits.EditTimes;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notes where other clients edit, for the operations that have missed that. */
public final class ReceivedEdits {
    /** The marks of the operation that is being applied. */
    public JsonObject marks = JsonObject.EMPTY;

    public final Subjects subjects;

    private final ContainerState state;
    private final Submissions submissions;
    private final Reachability handles;
    private final LateEdits late;
    private final LateCheck.Missed nothing = new Since("", Integer.MAX_VALUE, false);
    /* While the service applies a batch that it checks: what its author has missed, and the checks so far. */
    private LateCheck.Missed missed = nothing;
    private final List<LateCheck> checks = new ArrayList<>();
    /* Includes removals, which can take away the destination of a move. */
    private final EditTimes.Latest any = new EditTimes.Latest();

    ReceivedEdits(ContainerState state, Submissions submissions, Reachability handles, LateEdits late,
            Subjects subjects) {
        this.state = state;
        this.submissions = submissions;
        this.handles = handles;
        this.late = late;
        this.subjects = subjects;
    }

    /**
     * Returns what a client has missed after a sequence number.
     *
     * @param unknown whether some of these edits were not noted, so that each place may have one
     */
    public LateCheck.Missed since(String clientId, int sequenceNumber, boolean unknown) {
        return new Since(clientId, sequenceNumber, unknown);
    }

    /** Begins to check the following operations, given what their author has missed, or ends that. */
    public void check(LateCheck.@Nullable Missed byAuthor) {
        missed = byAuthor == null ? nothing : byAuthor;
        checks.clear();
        subjects.begin();
    }

    /** Returns whether one of these operations has destroyed some of that. */
    public boolean isLate() {
        handles.renew();
        boolean found = false;
        for (LateCheck check : checks) {
            found |= check.code() != null;
        }
        return found;
    }

    /** Called before an operation of another client is applied. Returns what its kernel must tell its effects, or null. */
    @Nullable
    Effects receiving(Channel channel, JsonValue contents, OperationContext context) {
        boolean ofService = state.interceptor != null;
        if (!ofService && submissions.count() == 0) {
            channel.edits = null;
            return null;
        }
        any.note(context, null);
        EditDescriptions descriptions = ofService ? null : submissions.descriptions;
        JsonValue user = descriptions == null ? null : descriptions.received(context.clientId());
        if (!ofService && !late.counts(marks, context)) {
            return null;
        }
        EditTimes times = channel.edits == null ? new EditTimes() : channel.edits;
        channel.edits = times;
        if (channel.removing() == null) {
            // The removals of sets do not count.
            if (!StoredOperation.string(contents, "type").equals("remove")) {
                times.content.note(context, user);
            }
            return null;
        }
        int seenByAll = ofService ? context.minimumSequenceNumber() : late.seen;
        subjects.received(marks, context, user, seenByAll);
        LateCheck check = new LateCheck(channel, marks, missed, channel) {
            @Override
            public void writes(Object place, @Nullable JsonValue value) {
                super.writes(place, value);
                times.note(place, value, context, user, seenByAll);
            }

            @Override
            public void detaches(Object node) {
                if (user != null) {
                    times.note(node, null, context, user, seenByAll);
                }
            }
        };
        if (missed.any()) {
            checks.add(check);
        }
        return check;
    }

    private final class Since implements LateCheck.Missed {
        private final String clientId;
        private final int seen;
        private final boolean unknown;

        Since(String clientId, int seen, boolean unknown) {
            this.clientId = clientId;
            this.seen = seen;
            this.unknown = unknown;
        }

        @Override
        public void addUsers(@Nullable Channel channel, @Nullable Object place, Set<JsonValue> users) {
            EditTimes times = channel == null ? subjects.times : channel.edits;
            if (times != null) {
                times.addUsers(place, seen, users);
            }
        }

        @Override
        public boolean removes(List<String> subject) {
            subjects.removed.add(subject);
            return countsSubjects() && subjects.isMentioned(subject, clientId, seen);
        }

        @Override
        public boolean isRemoved(List<String> subject) {
            return countsSubjects() && !subjects.removed.contains(subject) && !subjects.existsAtCheck(subject);
        }

        /* A draft cannot give back one edit and keep the others. */
        private boolean countsSubjects() {
            return !state.draft;
        }

        @Override
        public boolean any() {
            return unknown || any.byOtherThan(clientId) > seen;
        }

        @Override
        public boolean isChanged(Channel channel, Object place, @Nullable JsonValue value) {
            return unknown || channel.edits != null && channel.edits.isChanged(place, value, clientId, seen);
        }

        @Override
        public boolean isEdited(Channel channel) {
            return unknown || channel.edits != null && channel.edits.content.byOtherThan(clientId) > seen;
        }
    }
}
