package dev.thalweg.dds.register;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Coordinating;
import dev.thalweg.dds.internal.PendingResults;
import dev.thalweg.dds.register.internal.RegisterKernel;
import dev.thalweg.dds.register.internal.RegisterKernel.Register;
import dev.thalweg.dds.register.internal.RegisterKernel.Version;
import dev.thalweg.dds.register.internal.RegisterOperation;
import dev.thalweg.dds.register.internal.RegisterSummary;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A collaborative collection of registers that preserves concurrent writes. They are stored as versions, in the order
 * in which they were sequenced, until a client that has seen them writes again. One version is the atomic value on
 * which all clients agree: the one that was sequenced first. Writes are not applied optimistically: reads return the
 * sequenced state only.
 *
 * <p>Each write receives exactly one result: when it is sequenced, even after reconnects, or when the channel is
 * closed.
 *
 * <p>Compatible with Fluid's ConsensusRegisterCollection.
 *
 * <p>If the container is disposed before the result of a write is known, Fluid returns false. Thalweg returns
 * {@code Unknown}, because the write may still be sequenced and win.
 */
public final class ConsensusRegisterCollection extends SharedObject<RegisterOperation, RegisterEvent>
        implements Coordinating {
    /** The channel type. */
    public static final ChannelType<ConsensusRegisterCollection> TYPE = ChannelType.of(
            "https://graph.microsoft.com/types/consensus-register-collection", "0.1",
            (id, replica) -> new ConsensusRegisterCollection(id, new RegisterKernel(Map.of())),
            (id, replica, summary) -> new ConsensusRegisterCollection(id,
                    new RegisterKernel(RegisterSummary.read(summary))));

    private final RegisterKernel kernel;
    private final PendingResults<WriteOutcome> results = new PendingResults<>();

    private ConsensusRegisterCollection(String id, RegisterKernel kernel) {
        super(id, kernel);
        this.kernel = kernel;
    }

    @Override
    public ChannelType<ConsensusRegisterCollection> type() {
        return TYPE;
    }

    /** Returns the atomic value of a register, or null if it was never written. */
    public @Nullable JsonValue read(String key) {
        return read(key, ReadPolicy.ATOMIC);
    }

    /** Returns the value of a register that a policy selects, or null if it was never written. */
    public @Nullable JsonValue read(String key, ReadPolicy policy) {
        Register register = kernel.register(key);
        if (register == null) {
            return null;
        }
        return switch (policy) {
            case ATOMIC -> register.atomic().value();
            case LWW -> register.newest().value();
        };
    }

    /**
     * Returns a copy of a register's versions in the order in which they were sequenced. Empty if the register was
     * never written.
     */
    public List<JsonValue> versions(String key) {
        List<JsonValue> versions = new ArrayList<>();
        Register register = kernel.register(key);
        if (register != null) {
            for (Version version : register.versions()) {
                versions.add(version.value());
            }
        }
        return versions;
    }

    /** Returns a copy of the keys of all written registers, in the order of their first writes. */
    public List<String> keys() {
        return new ArrayList<>(kernel.keys());
    }

    /** Returns the number of this client's unacknowledged writes. */
    public int pendingCount() {
        return kernel.pendingCount();
    }

    /**
     * Writes a register and ignores the result.
     *
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void write(String key, JsonValue value) {
        write(key, value, outcome -> {
        });
    }

    /**
     * Writes a register. The write replaces the versions that this client has seen.
     *
     * @param outcome receives one result: {@code Won} or {@code Lost} when the write is sequenced, or immediately in a
     *                detached document; {@code Aborted} if it is rolled back; {@code Unknown} if the channel is closed
     *                first
     * @throws IllegalStateException if the channel does not accept edits
     */
    public void write(String key, JsonValue value, Listener<? super WriteOutcome> outcome) {
        submit(new RegisterOperation.Write(key, value, reference()), () -> results.add(outcome));
    }

    @Override
    protected void onEvent(RegisterEvent event) {
        if (!event.local()) {
            return;
        }
        // Complete the write on its first event, before a listener can submit another one.
        switch (event) {
            case RegisterEvent.AtomicChanged changed -> results.settleOldest(new WriteOutcome.Won());
            case RegisterEvent.VersionChanged changed -> {
                JsonValue atomic = read(changed.key());
                if (!changed.atomic() && atomic != null) {
                    results.settleOldest(new WriteOutcome.Lost(atomic));
                }
            }
            case RegisterEvent.Aborted aborted -> results.settleNewest(new WriteOutcome.Aborted());
        }
    }

    @Override
    protected void closed(String reason) {
        results.close(new WriteOutcome.Unknown(reason));
    }
}
