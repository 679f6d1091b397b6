package dev.thalweg.history.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.container.internal.edits.EditTooLarge;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.container.internal.replica.SimulatedEdit;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.restore.internal.Lineage;
import dev.thalweg.restore.internal.Omissions;
import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.restore.internal.Revert;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.ChangeRecorder;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells what a restore would do. It makes the edit in a draft, and applies it to a replica in the same state.
 *
 * @param <X> what a read of the history throws
 */
public final class SimulatedRestore<X extends Exception> {
    private final HistoryReplicas<X> replay;
    private final Restorer.Request request;
    private final FollowedLog<X> log;
    private final int point;

    /** @param point the state in which the restore would begin. That may be later than the head of the source */
    SimulatedRestore(HistoryReplicas<X> replay, Restorer.Request request, FollowedLog<X> log, int point) {
        this.replay = replay;
        this.request = request;
        this.log = log;
        this.point = point;
    }

    /**
     * Returns the response of the route. Call it once, and outside a load, because a link may load further states.
     *
     * @param scopes those with which the caller would edit
     */
    public JsonObject answer(List<String> scopes) throws X, ProtocolException, HistoryException {
        List<Reason> omitted = new ArrayList<>();
        List<Change> changes = simulate(omitted);
        boolean locked = Scopes.contain(scopes, WriteScopes.LOCKED);
        if (!WriteScopes.allowAny(scopes)) {
            throw new HistoryException(
                    (locked ? Reasons.documentLocked() : Reasons.documentForbidden()).permanent(403));
        }
        List<JsonValue> described = new ArrayList<>();
        for (Change change : changes) {
            String part = change.part();
            if (!WriteScopes.allow(scopes, part) && !WriteScopes.allowSuggesting(scopes, part)) {
                throw new HistoryException(
                        (locked ? Reasons.partLocked(part) : Reasons.partForbidden(part)).permanent(403));
            }
            described.add(HistoryReplicas.json(change));
        }
        JsonObject preview = Omissions.put(JsonObject.builder().put("changes", new JsonArray(described)), omitted)
                .build();
        Revert revert = request.revert();
        JsonValue digested = revert == null ? preview : RevertAnswer.essence(changes, omitted, revert);
        return (revert == null ? preview : RevertAnswer.complete(preview, revert))
                .with("digest", JsonValue.of(Hex.encode(Sha256.digest(Utf8.encode(digested.toJson())))))
                .with("recalculated",
                        JsonArray.ofStrings(changes.isEmpty() ? List.of() : request.link().recalculated()));
    }

    /* Nothing refers to the draft afterwards, so the replica can have its memory. */
    private SequencedMessage edit(List<Reason> omitted) throws X, ProtocolException, HistoryException {
        List<CountedCopy> counted = new ArrayList<>(1);
        try {
            SimulatedEdit draft = replay.draftAt(loaded(), point, counted::add);
            if (Restorer.needsLog(draft.container())) {
                log.require();
            }
            Lineage lineage = log.follow(point);
            return draft.edit(() -> omitted.addAll(request.simulate(draft, lineage)), draft.container());
        } catch (ProtocolException e) {
            throw HistoryReplicas.unreadable(e);
        } finally {
            counted.forEach(CountedCopy::drop);
        }
    }

    private List<Change> simulate(List<Reason> omitted) throws X, ProtocolException, HistoryException {
        try {
            SequencedMessage message = edit(omitted);
            ContainerReplica replica = replay.replicaAt(loaded());
            replay.follow(replica, point);
            List<Change> changes = new ArrayList<>(ChangeRecorder.apply(replica, message).changes());
            // Users do not see the anchors of comments follow their words, and a new comment must not outdate the preview.
            changes.removeIf(change -> change.kind() == Change.Kind.INTERVAL || change.part().isEmpty());
            HistoryReplicas.drop(replica);
            return changes;
        } catch (EditTooLarge e) {
            throw refusal(RestoreRefused.of(e));
        } catch (RestoreRefused e) {
            throw refusal(e);
        } catch (ReplicaTooLarge e) {
            throw HistoryReplicas.unreadable(e);
        }
    }

    private int loaded() {
        return Math.min(point, replay.source().head());
    }

    private static HistoryException refusal(RestoreRefused cause) {
        return new HistoryException(cause.failure());
    }
}
