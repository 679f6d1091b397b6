package dev.thalweg.history.internal;

import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.edits.EditTooLarge;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.restore.internal.ChosenChanges;
import dev.thalweg.restore.internal.Lineage;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.restore.internal.Revert;
import dev.thalweg.restore.internal.Work;
import dev.thalweg.rules.internal.BatchChanges;
import dev.thalweg.rules.internal.ChangeRecorder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows a {@link Revert} all messages from its first edit on. Unlike a restore, it cannot do without them.
 *
 * @param <X> what a read of the history throws
 */
public final class RevertLog<X extends Exception> implements FollowedLog<X> {
    /* The earlier state, the follower, and a draft or the client. A digest and a link need one more each. */
    private static final int COPIES = 3;

    private final HistoryReplicas<X> replay;
    private final LinkedParts link;
    private final @Nullable String digest;
    private final int point;
    private final ContainerReplica follower;
    private final Revert revert;
    private final Restorer.Request request;
    private final Authors authors = new Authors();
    /* The state of the link's draft, and what counts that. */
    private int drafted = -1;
    private final List<CountedCopy> draft = new ArrayList<>(1);

    /**
     * Reads the arguments of a revert or of its preview, and follows what is stored now.
     *
     * @throws HistoryException with 410 if the history no longer has the edits, and with 400 if they lack a change
     */
    public RevertLog(HistoryReplicas<X> replay, JsonObject arguments, LinkedParts link)
            throws X, ProtocolException, HistoryException {
        this.replay = replay;
        this.link = link;
        ChosenChanges chosen = new ChosenChanges(arguments.array("edits"), HistoryReplicas::kind);
        digest = arguments.optionalString("digest");
        point = chosen.first() - 1;
        HistorySource<X> source = replay.source();
        if (chosen.last() > source.head()) {
            throw new HistoryException(400,
                    "There is no edit " + chosen.last() + ". The latest point is " + source.head());
        } else if (point < source.oldest()) {
            throw new HistoryException(410, "The history no longer has the edit " + chosen.first()
                    + ". The oldest available point is " + source.oldest());
        }
        var _ = replay.forecast(COPIES + (digest == null ? 0 : 1) + (link == LinkedParts.NONE ? 0 : 1));
        ContainerReplica earlier = replay.replicaAt(point);
        follower = replay.replicaAt(point);
        revert = new Revert(chosen, follower, digest != null);
        link.countIn(replay.memory());
        link.follow(follower);
        request = new Restorer.Request(replay.documentId(), earlier, this, null, null, revert, link, at -> true);
        read(source.head());
    }

    /** Returns the request for its client. */
    public Restorer.Request request() {
        replay.memory().item().set(CountedCopy.of(follower).bytes());
        return digest == null ? request : request.confirmedBy(at -> {
            try {
                return digest
                        .equals(new SimulatedRestore<>(replay, request, this, at).answer(Scopes.ALL).string("digest"));
            } catch (HistoryException e) {
                throw new RestoreRefused(e.failure());
            }
        });
    }

    /** Returns its preview. */
    public SimulatedRestore<X> preview() {
        return new SimulatedRestore<>(replay, request, this, follower.sequenceNumber());
    }

    @Override
    public Lineage follow(int sequenceNumber) throws X, HistoryException {
        try {
            read(sequenceNumber);
            // What has been erased since the request must not come back.
            var _ = Points.messages(replay.source(), point, point + 1);
            if (link != LinkedParts.NONE && drafted != sequenceNumber) {
                draft.forEach(CountedCopy::drop);
                draft.clear();
                revert.draft(
                        replay.draftAt(Math.min(sequenceNumber, replay.source().head()), sequenceNumber, draft::add));
                drafted = sequenceNumber;
            }
        } catch (EditTooLarge e) {
            throw RestoreRefused.of(e);
        } catch (ProtocolException e) {
            throw HistoryReplicas.unreadable(e);
        } catch (HistoryException e) {
            throw new RestoreRefused(e.failure());
        }
        return Lineage.empty();
    }

    private void read(int last) throws X, HistoryException {
        CountedCopy counted = CountedCopy.of(follower);
        try {
            while (follower.sequenceNumber() < last) {
                for (SequencedMessage message : Points.messages(replay.source(), follower.sequenceNumber(), last)) {
                    long before = follower.bytes();
                    apply(message);
                    counted.applied(follower.bytes() - before, follower.container());
                }
            }
        } catch (ProtocolException | ReplicaTooLarge e) {
            throw HistoryReplicas.unreadable(e);
        }
    }

    private void apply(SequencedMessage message) throws X, ProtocolException, HistoryException {
        authors.note(message);
        revert.expect(message.sequenceNumber());
        BatchChanges batch = ChangeRecorder.apply(follower, message);
        replay.requireUsable(follower, message);
        Quorum.Member sender = follower.container().quorum().member(String.valueOf(message.clientId()));
        JsonObject user = batch.changes().isEmpty() ? JsonObject.EMPTY
                : authors.of(message, replay.source(), point).user();
        try {
            revert.follow(new Work.Edit(message.sequenceNumber(), user,
                    sender != null && RestoreClient.is(sender.client())), batch);
        } catch (RestoreRefused e) {
            throw new HistoryException(e.failure());
        }
    }
}
