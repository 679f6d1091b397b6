package dev.thalweg.dds.claims;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.claims.internal.ClaimsKernel;
import dev.thalweg.dds.claims.internal.ClaimsOperation;
import dev.thalweg.dds.claims.internal.ClaimsSummary;
import dev.thalweg.dds.internal.Coordinating;
import dev.thalweg.dds.internal.PendingResults;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative map from keys to holders, for exclusive ownership. The first claim that is sequenced gets a free key.
 * A key with a holder changes only through {@link #compareAndSet} by a client that knew the holder. Claims are not
 * applied optimistically: reads return the sequenced state only.
 *
 * <p>The listener of a claim receives exactly one result: immediately if no operation is necessary, otherwise when the
 * operation is sequenced, even after reconnects, or when the channel is closed.
 */
public final class SharedClaims extends SharedObject<ClaimsOperation, ClaimsEvent> implements Coordinating {
    /** The channel type. */
    public static final ChannelType<SharedClaims> TYPE = ChannelType.of("https://thalweg.dev/types/claims", "1",
            (id, replica) -> new SharedClaims(id, new ClaimsKernel(Map.of())),
            (id, replica, summary) -> new SharedClaims(id, new ClaimsKernel(ClaimsSummary.read(summary))));

    private final ClaimsKernel kernel;
    private final PendingResults<ClaimOutcome> results = new PendingResults<>();

    private SharedClaims(String id, ClaimsKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<SharedClaims> type() {
        return TYPE;
    }

    /** Returns the holder of a key, or null if the key is free. */
    public @Nullable JsonValue holder(String key) {
        return kernel.holder(key);
    }

    /** Returns the keys with a holder, sorted by UTF-16 code unit. */
    public List<String> keys() {
        return kernel.keys();
    }

    /** Returns whether this client has an unacknowledged claim for a key. */
    public boolean pending(String key) {
        return kernel.pending(key) != null;
    }

    /**
     * Returns the holder that this client's unacknowledged claim requests for a key: a JSON null for a release, or null
     * without a pending claim.
     */
    public @Nullable JsonValue pendingValue(String key) {
        ClaimsOperation.Claim claim = kernel.pending(key);
        return claim == null ? null : claim.value();
    }

    /**
     * Claims a free key.
     *
     * @param value   the requested holder, not a JSON null
     * @param outcome receives one result: {@code AlreadyClaimed} or {@code AlreadyPending} immediately,
     *                {@code Accepted} or {@code Lost} when the claim is sequenced, {@code Aborted} if it is rolled
     *                back, or {@code Unknown} if the channel is closed first
     * @throws IllegalArgumentException if the value is a JSON null
     * @throws IllegalStateException    if the channel does not accept edits
     */
    public void claim(String key, JsonValue value, Listener<? super ClaimOutcome> outcome) {
        if (value == JsonNull.NULL) {
            throw new IllegalArgumentException("null cannot hold " + key + "; use release");
        }
        JsonValue holder = kernel.holder(key);
        if (holder != null) {
            outcome.on(new ClaimOutcome.AlreadyClaimed(holder));
            return;
        }
        submitClaim(key, value, outcome);
    }

    /**
     * Replaces the current holder of a key, or claims the key if it is free. The claim is rejected if the holder has
     * changed in the meantime, even to an equal value.
     *
     * @param value   the requested holder, or a JSON null to release the key
     * @param outcome receives one result, as in {@link #claim}, but never {@code AlreadyClaimed}
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void compareAndSet(String key, JsonValue value, Listener<? super ClaimOutcome> outcome) {
        submitClaim(key, value, outcome);
    }

    /**
     * Releases a key if its current holder has not changed when the operation is sequenced.
     *
     * @param outcome receives one result, as in {@link #compareAndSet}
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void release(String key, Listener<? super ClaimOutcome> outcome) {
        submitClaim(key, JsonNull.NULL, outcome);
    }

    private void submitClaim(String key, JsonValue value, Listener<? super ClaimOutcome> outcome) {
        if (kernel.pending(key) != null) {
            outcome.on(new ClaimOutcome.AlreadyPending());
            return;
        }
        submit(kernel.claim(key, value), () -> results.add(outcome));
    }

    @Override
    protected void onEvent(ClaimsEvent event) {
        if (!event.local()) {
            return;
        }
        switch (event) {
            case ClaimsEvent.Claimed claimed -> results.settleOldest(new ClaimOutcome.Accepted(claimed.value()));
            case ClaimsEvent.Released released -> results.settleOldest(new ClaimOutcome.Accepted(JsonNull.NULL));
            case ClaimsEvent.Lost lost -> results.settleOldest(new ClaimOutcome.Lost(lost.holder()));
            case ClaimsEvent.Aborted aborted -> results.settleNewest(new ClaimOutcome.Aborted());
            case ClaimsEvent.Filed filed -> {
                // The result is not known yet.
            }
        }
    }

    @Override
    protected void closed(String reason) {
        results.close(new ClaimOutcome.Unknown(reason));
    }
}
