package dev.thalweg.dds.claims.internal;

import dev.thalweg.dds.claims.ClaimsEvent;
import dev.thalweg.dds.claims.ClaimsEvent.Aborted;
import dev.thalweg.dds.claims.ClaimsEvent.Claimed;
import dev.thalweg.dds.claims.ClaimsEvent.Filed;
import dev.thalweg.dds.claims.ClaimsEvent.Lost;
import dev.thalweg.dds.claims.ClaimsEvent.Released;
import dev.thalweg.dds.claims.internal.ClaimsOperation.Claim;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of claims. A claim is accepted if its key is free, or if its reference is the sequence number at
 * which the current holder got the key: its author then knew the holder it replaces. All replicas, including the
 * author's, decide by this rule when the claim is sequenced, so nothing is applied optimistically.
 *
 * <p>The reference of a claim is the holder's sequence number that its author saw when it submitted the claim, or 0 if
 * the key was free. No holder that replaced a free key can have sequence number 0. A resubmission after a reconnect
 * keeps the reference. With a newer one, it could replace a holder its author did not know.
 */
/*
 * The last processed sequence number would not do as the reference for a free key. The operations of a batch share a
 * sequence number, and a listener of the first one could claim a key that a later one takes. That claim would match the
 * holder and replace it, although its author never saw it.
 *
 * The sequence number of a released key is forgotten. So the next claim gets the key, even one that was meant to
 * replace the previous holder. Rejecting it would require the numbers of all keys ever used, and summaries would grow
 * with them.
 */
public final class ClaimsKernel implements Kernel<ClaimsOperation, ClaimsEvent> {
    private final Map<String, Holding> holdings = new HashMap<>();
    private final PendingOperations<Claim> pending = new PendingOperations<>();
    private final Map<String, Claim> pendingByKey = new HashMap<>();

    /** The holder of a key and the sequence number at which it got the key. */
    record Holding(JsonValue value, int sequenceNumber) {}

    public ClaimsKernel(Map<String, Holding> holdings) {
        this.holdings.putAll(holdings);
    }

    public @Nullable JsonValue holder(String key) {
        Holding holding = holdings.get(key);
        return holding == null ? null : holding.value;
    }

    /** Returns the keys with a holder, sorted by UTF-16 code unit. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>(holdings.keySet());
        keys.sort(String::compareTo);
        return keys;
    }

    public @Nullable Claim pending(String key) {
        return pendingByKey.get(key);
    }

    /** Returns an operation that replaces the current holder. */
    public Claim claim(String key, JsonValue value) {
        Holding holding = holdings.get(key);
        return new Claim(key, value, holding == null ? 0 : holding.sequenceNumber);
    }

    @Override
    public ClaimsOperation read(JsonValue contents) throws ProtocolException {
        return ClaimsOperation.read(contents);
    }

    @Override
    public List<ClaimsEvent> detached(ClaimsOperation operation) {
        return List.of(hold(claim(operation), 0, true));
    }

    @Override
    public List<ClaimsEvent> local(ClaimsOperation operation) {
        Claim claim = claim(operation);
        if (pendingByKey.putIfAbsent(claim.key(), claim) != null) {
            throw new IllegalStateException("a claim for " + claim.key() + " is already pending");
        }
        pending.add(claim);
        return List.of(new Filed(claim.key(), claim.value()));
    }

    @Override
    public List<ClaimsEvent> sequenced(ClaimsOperation operation, OperationContext context, boolean own) {
        Claim claim = claim(operation);
        if (own) {
            pending.acknowledge(claim);
            pendingByKey.remove(claim.key());
        }
        Holding holding = holdings.get(claim.key());
        if (holding == null || claim.referenceSequenceNumber() == holding.sequenceNumber) {
            return List.of(hold(claim, context.sequenceNumber(), own));
        }
        return List.of(new Lost(claim.key(), claim.value(), holding.value, own));
    }

    @Override
    public List<ClaimsEvent> rollback(ClaimsOperation operation) {
        Claim claim = claim(operation);
        pending.rollback(claim);
        pendingByKey.remove(claim.key());
        return List.of(new Aborted(claim.key(), claim.value()));
    }

    @Override
    public ClaimsOperation resubmit(ClaimsOperation operation) {
        return operation;
    }

    @Override
    public SummaryNode.Tree summarize() {
        return ClaimsSummary.write(keys(), holdings);
    }

    @Override
    public void restart() {
        holdings.replaceAll((key, holding) -> new Holding(holding.value, 0));
    }

    @Override
    public JsonValue snapshot() {
        JsonObject.Builder json = JsonObject.builder();
        for (String key : keys()) {
            json.put(key, Objects.requireNonNull(holdings.get(key)).value);
        }
        return json.build();
    }

    /* Compares by identity: both indexes must contain the same object. */
    @Override
    public void check() {
        for (Claim claim : pending.all()) {
            if (pendingByKey.get(claim.key()) != claim) {
                throw new IllegalStateException("the pending claim for " + claim.key() + " is not in the index by key");
            }
        }
        if (pending.size() != pendingByKey.size()) {
            throw new IllegalStateException(
                    pending.size() + " claims are pending but " + pendingByKey.size() + " are in the index by key");
        }
        for (Map.Entry<String, Holding> entry : holdings.entrySet()) {
            if (entry.getValue().value == JsonNull.NULL) {
                throw new IllegalStateException(entry.getKey() + " has a holder that is null");
            }
        }
    }

    private ClaimsEvent hold(Claim claim, int sequenceNumber, boolean local) {
        Holding before = claim.releases() ? holdings.remove(claim.key())
                : holdings.put(claim.key(), new Holding(claim.value(), sequenceNumber));
        JsonValue previous = before == null ? null : before.value;
        return claim.releases() ? new Released(claim.key(), previous, local)
                : new Claimed(claim.key(), claim.value(), previous, local);
    }

    private static Claim claim(ClaimsOperation operation) {
        return switch (operation) {
            case Claim claim -> claim;
        };
    }
}
