package dev.thalweg.dds.pact;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Coordinating;
import dev.thalweg.dds.pact.internal.Pact;
import dev.thalweg.dds.pact.internal.PactKernel;
import dev.thalweg.dds.pact.internal.PactOperation;
import dev.thalweg.dds.pact.internal.PactSummary;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative key-value map whose values change only after all connected clients have received the change. A set is
 * a proposal. It is accepted when every client that was in the quorum at its sequence number has signed it off, which
 * clients do automatically, or has left. Until then, {@link #get} returns the previous value and {@link #getPending}
 * the proposed one. A key has at most one proposal at a time. The first one that is sequenced is valid, unless its
 * author did not know the accepted value.
 *
 * <p>Compatible with Fluid's PactMap. Values are plain JSON.
 */
public final class PactMap extends SharedObject<PactOperation, PactEvent> implements Coordinating {
    /** The channel type. */
    public static final ChannelType<PactMap> TYPE = ChannelType.of("https://graph.microsoft.com/types/pact-map", "0.1",
            (id, replica) -> new PactMap(id, new PactKernel(new LinkedHashMap<>())),
            (id, replica, summary) -> new PactMap(id, new PactKernel(PactSummary.read(summary))));

    /*
     * The proposals of this client for one key are sequenced in the order in which they were sent. A valid one gets a
     * second event when it is accepted; a rejected one does not. Listeners therefore wait in a queue per key until the
     * proposal is sequenced, and in `proposed` until it is accepted.
     */
    private final PactKernel kernel;
    private final Map<String, ArrayDeque<Listener<? super PactOutcome>>> sent = new HashMap<>();
    private final Map<String, Listener<? super PactOutcome>> proposed = new LinkedHashMap<>();
    private @Nullable String connection;

    private PactMap(String id, PactKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<PactMap> type() {
        return TYPE;
    }

    /** Returns the accepted value of a key, or null if there is none. */
    public @Nullable JsonValue get(String key) {
        AcceptedPact accepted = kernel.accepted(key);
        return accepted == null ? null : accepted.value();
    }

    /**
     * Returns the accepted value of a key and its sequence number, even if the key is deleted, or null if no proposal
     * was ever accepted.
     */
    public @Nullable AcceptedPact getWithDetails(String key) {
        return kernel.accepted(key);
    }

    /** Returns whether a key has a proposal that is not accepted yet. */
    public boolean isPending(String key) {
        return kernel.proposal(key) != null;
    }

    /**
     * Returns the proposed value of a key. Null means that the key will be deleted or, if {@link #isPending} returns
     * false, that there is no proposal.
     */
    public @Nullable JsonValue getPending(String key) {
        Pact.Proposal proposal = kernel.proposal(key);
        return proposal == null ? null : proposal.value;
    }

    /**
     * Returns the client ids whose signoffs for a key's proposal are missing, in the order in which the clients joined.
     */
    public List<String> expectedSignoffs(String key) {
        Pact.Proposal proposal = kernel.proposal(key);
        return proposal == null ? List.of() : List.copyOf(proposal.signoffs);
    }

    /** Returns all keys that ever had a proposal, in that order. Deleted keys are included. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>();
        kernel.keys().forEach(keys::add);
        return keys;
    }

    /**
     * Proposes a value.
     *
     * @param outcome receives one result: {@code Refused} immediately if the key has a proposal, in which case no
     *                operation is sent, or when another proposal was sequenced first; {@code Accepted} when all clients
     *                have signed it off, even after reconnects; {@code Aborted} if it is rolled back before it is sent;
     *                {@code Unknown} if the channel is closed first
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void set(String key, JsonValue value, Listener<? super PactOutcome> outcome) {
        propose(key, value, outcome);
    }

    /**
     * Proposes a value and ignores the result.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void set(String key, JsonValue value) {
        propose(key, value, ignored -> {});
    }

    /**
     * Proposes to delete a key.
     *
     * @param outcome receives one result, as in {@link #set}; {@code Accepted} immediately if the key has no value and
     *                no proposal, in which case no operation is sent
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void delete(String key, Listener<? super PactOutcome> outcome) {
        if (get(key) == null && !isPending(key)) {
            outcome.on(new PactOutcome.Accepted());
        } else {
            propose(key, null, outcome);
        }
    }

    /**
     * Proposes to delete a key and ignores the result.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void delete(String key) {
        delete(key, ignored -> {});
    }

    @Override
    public void connectionChanged(boolean connected, @Nullable String clientId) {
        connection = connected ? clientId : null;
        if (connected && clientId != null) {
            // Proposals that were sequenced after this client's join, but before it had caught up, are not signed off
            // yet.
            for (String key : kernel.keysToSignOff(clientId)) {
                submit(new PactOperation.Accept(key));
            }
            tell(kernel.takeDropped());
        }
    }

    @Override
    public void memberLeft(String clientId, int sequenceNumber) {
        if (kernel.isExpected(clientId)) {
            changed();
            tell(kernel.left(clientId, sequenceNumber));
        }
    }

    @Override
    protected void closed(String reason) {
        List<Listener<? super PactOutcome>> all = new ArrayList<>(proposed.values());
        sent.values().forEach(all::addAll);
        proposed.clear();
        sent.clear();
        ThrowableCollector.forEach(all, outcome -> outcome.on(new PactOutcome.Unknown(reason)));
    }

    @Override
    protected void onEvent(PactEvent event) {
        switch (event) {
            case PactEvent.Pending pending -> {
                signOff(pending.key());
                if (pending.local()) {
                    Listener<? super PactOutcome> outcome = next(pending.key(), true);
                    if (outcome != null) {
                        proposed.put(pending.key(), outcome);
                    }
                }
            }
            case PactEvent.Accepted accepted -> {
                if (accepted.local()) {
                    complete(proposed.remove(accepted.key()), new PactOutcome.Accepted());
                }
            }
            case PactEvent.Refused refused -> complete(next(refused.key(), true), new PactOutcome.Refused());
            case PactEvent.Aborted aborted -> complete(next(aborted.key(), false), new PactOutcome.Aborted());
            case PactEvent.SignedOff signedOff -> {}
        }
    }

    private void propose(String key, @Nullable JsonValue value, Listener<? super PactOutcome> outcome) {
        if (isPending(key)) {
            outcome.on(new PactOutcome.Refused());
            return;
        }
        submit(new PactOperation.Set(key, value, reference()), () -> {
            ArrayDeque<Listener<? super PactOutcome>> queue = sent.get(key);
            if (queue == null) {
                queue = new ArrayDeque<>(1);
                sent.put(key, queue);
            }
            queue.addLast(outcome);
        });
    }

    /** Signs off a key's proposal after the current message. */
    private void signOff(String key) {
        String clientId = connection;
        if (clientId != null && kernel.mustSignOff(key, clientId)) {
            afterMessage(() -> {
                if (clientId.equals(connection) && kernel.mustSignOff(key, clientId)) {
                    submit(new PactOperation.Accept(key));
                }
            });
        }
    }

    /**
     * Returns and removes the listener of this client's oldest or newest proposal for a key, or null if the channel was
     * closed.
     */
    private @Nullable Listener<? super PactOutcome> next(String key, boolean oldest) {
        ArrayDeque<Listener<? super PactOutcome>> queue = sent.get(key);
        if (queue == null) {
            return null;
        }
        Listener<? super PactOutcome> next = oldest ? queue.pollFirst() : queue.pollLast();
        if (queue.isEmpty()) {
            sent.remove(key);
        }
        return next;
    }

    private static void complete(@Nullable Listener<? super PactOutcome> outcome, PactOutcome result) {
        if (outcome != null) {
            outcome.on(result);
        }
    }
}
