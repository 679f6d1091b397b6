package dev.thalweg.dds.pact.internal;

import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.pact.AcceptedPact;
import dev.thalweg.dds.pact.PactEvent;
import dev.thalweg.dds.pact.PactEvent.Aborted;
import dev.thalweg.dds.pact.PactEvent.Accepted;
import dev.thalweg.dds.pact.PactEvent.Pending;
import dev.thalweg.dds.pact.PactEvent.Refused;
import dev.thalweg.dds.pact.PactEvent.SignedOff;
import dev.thalweg.dds.pact.internal.PactOperation.Accept;
import dev.thalweg.dds.pact.internal.PactOperation.Set;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a pact map. A proposal is valid if its key has no other proposal and its author knew the
 * accepted value. It is accepted when every client that was in the quorum at its sequence number has signed it off or
 * left.
 */
public final class PactKernel implements Kernel<PactOperation, PactEvent>, RetainingKernel {
    /*
     * `signoffsByClient` finds the proposals that wait for a client without a scan of all keys. When a client leaves,
     * proposals that waited only for it are accepted at the sequence number of the leave, in the order of their keys.
     *
     * An unexpected accept is ignored by all replicas. A client can cause one by signing off twice, or after the
     * proposal was accepted. Fluid's clients close the document in this case, so this client never sends one: accepts
     * are not resubmitted after a reconnect, because the connection whose signoff was expected has left the quorum.
     *
     * Ignoring such accepts, and invalid proposals, keeps one faulty client from making a document unusable.
     */
    private final Map<String, Pact> pacts;
    private final Map<String, Map<String, Pact>> signoffsByClient = new HashMap<>();
    private final PendingOperations<PactOperation> pending = new PendingOperations<>();
    private final HashSet<String> pendingAccepts = new HashSet<>();
    private List<PactEvent> dropped = new ArrayList<>();

    /**
     * Creates a kernel.
     *
     * @param pacts the keys in the order of their first proposals
     */
    public PactKernel(Map<String, Pact> pacts) {
        this.pacts = pacts;
        for (Pact pact : pacts.values()) {
            addToIndex(pact);
        }
    }

    /**
     * Returns all keys with an accepted value or proposal, including deleted ones, in the order of their first
     * proposals.
     */
    public Iterable<String> keys() {
        return pacts.keySet();
    }

    public @Nullable AcceptedPact accepted(String key) {
        Pact pact = pacts.get(key);
        return pact == null ? null : pact.accepted;
    }

    public Pact.@Nullable Proposal proposal(String key) {
        Pact pact = pacts.get(key);
        return pact == null ? null : pact.proposal;
    }

    /**
     * Returns the keys whose proposals wait for a client's signoff, in order, without those for which an accept is
     * pending.
     */
    public List<String> keysToSignOff(String clientId) {
        List<String> keys = new ArrayList<>();
        for (Pact pact : expecting(clientId)) {
            if (!pendingAccepts.contains(pact.key)) {
                keys.add(pact.key);
            }
        }
        return keys;
    }

    /** Returns whether a key's proposal waits for a client's signoff and no accept is pending. */
    public boolean mustSignOff(String key, String clientId) {
        Pact.Proposal proposal = proposal(key);
        return proposal != null && proposal.signoffs.contains(clientId) && !pendingAccepts.contains(key);
    }

    @Override
    public PactOperation read(JsonValue contents) throws ProtocolException {
        return PactOperation.read(contents);
    }

    @Override
    public List<PactEvent> detached(PactOperation operation) {
        return switch (operation) {
            case Set set -> propose(set, List.of(), 0, true);
            case Accept accept -> List.of();
        };
    }

    @Override
    public List<PactEvent> local(PactOperation operation) {
        pending.add(operation);
        if (operation instanceof Accept) {
            pendingAccepts.add(operation.key());
        }
        return List.of();
    }

    @Override
    public List<PactEvent> sequenced(PactOperation operation, OperationContext context, boolean own) {
        if (own) {
            pending.acknowledge(operation);
            removePendingAccept(operation);
        }
        return switch (operation) {
            case Set set -> propose(set, context.roster().clientIds(), context.sequenceNumber(), own);
            case Accept accept -> signOff(accept.key(), context.clientId(), context.sequenceNumber(), own);
        };
    }

    @Override
    public List<PactEvent> rollback(PactOperation operation) {
        pending.rollback(operation);
        removePendingAccept(operation);
        return switch (operation) {
            case Set set -> List.of(new Aborted(set.key(), set.value()));
            case Accept accept -> List.of();
        };
    }

    /**
     * Drops proposals that can no longer be accepted, and all accepts, because nobody expects them from the new
     * connection.
     */
    @Override
    public @Nullable PactOperation resubmit(PactOperation operation) {
        pending.acknowledge(operation);
        removePendingAccept(operation);
        return switch (operation) {
            case Set set -> {
                if (!isValid(set)) {
                    dropped.add(new Refused(set.key(), set.value()));
                    yield null;
                }
                pending.add(set);
                yield set;
            }
            case Accept accept -> null;
        };
    }

    /** Returns and removes the events for proposals that were dropped instead of resubmitted. */
    public List<PactEvent> takeDropped() {
        List<PactEvent> taken = dropped;
        dropped = new ArrayList<>();
        return taken;
    }

    /** Returns whether any proposal waits for a client's signoff. */
    public boolean isExpected(String clientId) {
        return signoffsByClient.containsKey(clientId);
    }

    /** Processes a client's leave. */
    public List<PactEvent> left(String clientId, int sequenceNumber) {
        List<PactEvent> events = new ArrayList<>();
        for (Pact pact : expecting(clientId)) {
            events.addAll(signOff(pact.key, clientId, sequenceNumber, false));
        }
        return events;
    }

    /* The sequence number of a deletion decides on later proposals, also in Fluid's clients. */
    @Override
    public int removedEntries() {
        int deleted = 0;
        for (Pact pact : pacts.values()) {
            if (pact.accepted != null && pact.accepted.value() == null) {
                deleted++;
            }
        }
        return deleted;
    }

    @Override
    public SummaryNode.Tree summarize() {
        return PactSummary.write(pacts.values());
    }

    @Override
    public void restart() {
        for (Pact pact : pacts.values()) {
            AcceptedPact accepted = pact.accepted;
            if (accepted != null) {
                pact.accepted = new AcceptedPact(accepted.value(), 0);
            }
        }
    }

    @Override
    public JsonValue snapshot() {
        Map<String, JsonObject> sorted = new TreeMap<>();
        for (Pact pact : pacts.values()) {
            JsonObject.Builder json = JsonObject.builder();
            AcceptedPact accepted = pact.accepted;
            if (accepted != null) {
                json.putIfPresent("value", accepted.value()).put("since", accepted.sequenceNumber());
            }
            Pact.Proposal proposal = pact.proposal;
            if (proposal != null) {
                json.putIfPresent("proposed", proposal.value).put("signoffs", JsonArray.ofStrings(proposal.signoffs));
            }
            sorted.put(pact.key, json.build());
        }
        return JsonObject.of(sorted);
    }

    @Override
    public void check() {
        int missing = 0;
        for (Pact pact : pacts.values()) {
            Pact.Proposal proposal = pact.proposal;
            require(pact.accepted != null || proposal != null, "no value and no proposal for key", pact.key);
            if (proposal != null) {
                require(!proposal.signoffs.isEmpty(), "no missing signoffs for the proposal of key", pact.key);
                missing += proposal.signoffs.size();
                for (String clientId : proposal.signoffs) {
                    Map<String, Pact> keys = signoffsByClient.get(clientId);
                    require(keys != null && keys.get(pact.key) == pact,
                            "client " + clientId + " is not indexed for key", pact.key);
                }
            }
        }
        int found = 0;
        for (Map<String, Pact> keys : signoffsByClient.values()) {
            found += keys.size();
        }
        require(found == missing, found + " signoffs are indexed by client, expected", "" + missing);
        int accepts = 0;
        for (PactOperation operation : pending.all()) {
            accepts += operation instanceof Accept ? 1 : 0;
        }
        require(accepts == pendingAccepts.size(), accepts + " accepts are pending, marked are",
                "" + pendingAccepts.size());
    }

    private static void require(boolean holds, String what, String where) {
        if (!holds) {
            throw new IllegalStateException(what + " " + where);
        }
    }

    /** Returns whether a proposal would be valid if it were sequenced now. */
    private boolean isValid(Set set) {
        Pact pact = pacts.get(set.key());
        if (pact == null) {
            return true;
        }
        AcceptedPact accepted = pact.accepted;
        return pact.proposal == null && accepted != null
                && accepted.sequenceNumber() <= set.referenceSequenceNumber();
    }

    private List<PactEvent> propose(Set set, List<String> quorum, int sequenceNumber, boolean own) {
        if (!isValid(set)) {
            return own ? List.of(new Refused(set.key(), set.value())) : List.of();
        }
        Pact pact = pacts.get(set.key());
        if (pact == null) {
            pact = new Pact(set.key(), pacts.size());
            pacts.put(set.key(), pact);
        }
        pact.proposal = new Pact.Proposal(set.value(), own, quorum);
        addToIndex(pact);
        List<PactEvent> events = new ArrayList<>();
        events.add(new Pending(set.key(), set.value(), own));
        acceptIfSignedOff(pact, sequenceNumber, events);
        return events;
    }

    private List<PactEvent> signOff(String key, String clientId, int sequenceNumber, boolean own) {
        Pact pact = pacts.get(key);
        Pact.Proposal proposal = pact == null ? null : pact.proposal;
        if (pact == null || proposal == null || !proposal.signoffs.remove(clientId)) {
            return new ArrayList<>();
        }
        Map<String, Pact> keys = signoffsByClient.get(clientId);
        if (keys != null) {
            keys.remove(key);
            if (keys.isEmpty()) {
                signoffsByClient.remove(clientId);
            }
        }
        List<PactEvent> events = new ArrayList<>();
        events.add(new SignedOff(key, clientId, own));
        acceptIfSignedOff(pact, sequenceNumber, events);
        return events;
    }

    private static void acceptIfSignedOff(Pact pact, int sequenceNumber, List<PactEvent> events) {
        Pact.Proposal proposal = pact.proposal;
        if (proposal != null && proposal.signoffs.isEmpty()) {
            AcceptedPact before = pact.accepted;
            pact.accepted = new AcceptedPact(proposal.value, sequenceNumber);
            pact.proposal = null;
            events.add(new Accepted(pact.key, proposal.value, before == null ? null : before.value(), proposal.own));
        }
    }

    /** Adds a key to the index by client. */
    private void addToIndex(Pact pact) {
        Pact.Proposal proposal = pact.proposal;
        if (proposal == null) {
            return;
        }
        for (String clientId : proposal.signoffs) {
            Map<String, Pact> keys = signoffsByClient.get(clientId);
            if (keys == null) {
                keys = new LinkedHashMap<>();
                signoffsByClient.put(clientId, keys);
            }
            keys.put(pact.key, pact);
        }
    }

    private List<Pact> expecting(String clientId) {
        Map<String, Pact> keys = signoffsByClient.get(clientId);
        if (keys == null) {
            return new ArrayList<>();
        }
        List<Pact> sorted = new ArrayList<>(keys.values());
        sorted.sort((a, b) -> Integer.compare(a.number, b.number));
        return sorted;
    }

    private void removePendingAccept(PactOperation operation) {
        if (operation instanceof Accept) {
            pendingAccepts.remove(operation.key());
        }
    }
}
