package dev.thalweg.replication.data;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All calls that wait for other nodes or for this node's journal. */
final class PendingCalls {
    private static final int MAX_OPEN = 10_000;

    private final String self;
    private final Timers timers;
    private final ReadRequests requests;
    private final PendingWrites writes = new PendingWrites();
    private final Set<PendingCall> open = new LinkedHashSet<>();
    /* Calls that wait only for the journal. Their number is not limited. */
    private final Set<PendingCall> local = new LinkedHashSet<>();

    PendingCalls(String self, double retryMillis, Timers timers, ReadRequests.Sender sender) {
        this.self = self;
        this.timers = timers;
        requests = new ReadRequests(self, retryMillis, timers, sender);
    }

    /**
     * Requires that the number of waiting calls is below the limit.
     *
     * @throws IllegalStateException if it is not
     */
    void requireFew() {
        if (open.size() >= MAX_OPEN) {
            throw new IllegalStateException("too many calls wait for other nodes, the limit is " + MAX_OPEN);
        }
    }

    /**
     * Requests a key from all other members.
     *
     * @param needed  the required number of responses, including this node's
     * @param outcome receives the call when it has ended
     */
    void read(String key, Collection<String> members, int needed, double timeoutMillis, Outcome<PendingCall> outcome) {
        int number = requests.next();
        PendingCall quorum = new PendingCall(members, self, needed, Outcome.then(outcome, ended -> {
            open.remove(ended);
            requests.close(number);
            outcome.succeeded(ended);
        }));
        open.add(quorum);
        quorum.answered(self);
        quorum.giveUp(timers, timeoutMillis);
        if (!quorum.isOver()) {
            requests.send(number, key, quorum);
        }
    }

    /** Returns the call that waits for responses to a request, or null. */
    @Nullable
    PendingCall waiting(int number) {
        return requests.waiting(number);
    }

    /**
     * Waits until enough members have a change. The caller reports this node's own response.
     *
     * @param change  the number of the change
     * @param needed  the required number of nodes, including this one
     * @param outcome receives the call when it has ended
     */
    PendingCall write(String key, int change, Collection<String> members, int needed, double timeoutMillis,
            Outcome<PendingCall> outcome) {
        if (needed == 1) {
            return journal(outcome);
        }
        PendingCall quorum = new PendingCall(members, self, needed, Outcome.then(outcome, ended -> {
            open.remove(ended);
            writes.forget(key);
            outcome.succeeded(ended);
        }));
        writes.add(key, change, quorum);
        open.add(quorum);
        quorum.giveUp(timers, timeoutMillis);
        return quorum;
    }

    /** Waits until the caller reports this node's own response. */
    PendingCall journal(Outcome<PendingCall> outcome) {
        PendingCall call = new PendingCall(Set.of(), self, 1, Outcome.then(outcome, ended -> {
            local.remove(ended);
            outcome.succeeded(ended);
        }));
        local.add(call);
        return call;
    }

    /** Called when another node has applied the changes of a key up to a number, or has found them deleted. */
    void acknowledged(String node, String key, int change, boolean deleted) {
        writes.acknowledged(node, key, change, deleted);
    }

    /**
     * Called when all local writes were discarded. Later acknowledgements no longer include them, so waiting writes get
     * no further responses.
     */
    void renewReplica() {
        writes.clear();
    }

    /** Ends a write with a failure, unless it has already ended. */
    void fail(String key, PendingCall write, Failure failure) {
        open.remove(write);
        local.remove(write);
        write.fail(failure);
        writes.forget(key);
    }

    /** Ends all calls with a failure. */
    void close(Failure failure) {
        List<PendingCall> all = new ArrayList<>(local);
        all.addAll(open);
        local.clear();
        open.clear();
        writes.clear();
        requests.close();
        ThrowableCollector.forEach(all, call -> call.fail(failure));
    }
}
