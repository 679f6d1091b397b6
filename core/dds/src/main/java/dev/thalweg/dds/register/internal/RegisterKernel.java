package dev.thalweg.dds.register.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PendingOperations;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.register.RegisterEvent;
import dev.thalweg.dds.register.RegisterEvent.Aborted;
import dev.thalweg.dds.register.RegisterEvent.AtomicChanged;
import dev.thalweg.dds.register.RegisterEvent.VersionChanged;
import dev.thalweg.dds.register.internal.RegisterOperation.Write;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a register collection. A write replaces all versions that its author had seen, and the other
 * versions remain next to it. It becomes the atomic value if its author had seen the current atomic value. Among
 * concurrent writes, the first one therefore wins.
 *
 * <p>The reference sequence number in the write defines what its author had seen. It does not change when the write is
 * resubmitted after a reconnect. With a newer one, the write would replace versions that were unknown when its value
 * was chosen.
 *
 * <p>Each version is added once and removed once from the front of its register, so a write takes amortized constant
 * time.
 */
/*
 * The message that carries a write can have a later reference sequence number than the write, but not an earlier one.
 * If a write claims to have seen more than its message, Fluid's clients close the container, and Thalweg's quarantine
 * the channel. A write without such a number, as very old clients send it, takes that of its message.
 *
 * As in Fluid, a write has its value twice: wrapped, and as serialized text. Readers prefer the wrapped value.
 */
public final class RegisterKernel implements Kernel<RegisterOperation, RegisterEvent>, RemovingKernel {
    private final Map<String, Register> registers;
    private final PendingOperations<Write> pending = new PendingOperations<>();

    /** A value and its sequence number. */
    public record Version(JsonValue value, int sequenceNumber) {}

    /**
     * A register. Its versions are sorted by sequence number, which is the same for several writes in a grouped batch.
     */
    public static final class Register {
        private final ArrayDeque<Version> versions = new ArrayDeque<>();
        private Version atomic;

        Register(Version atomic) {
            this.atomic = atomic;
        }

        public Version atomic() {
            return atomic;
        }

        public Version newest() {
            return versions.getLast();
        }

        /** Returns the versions, oldest first. */
        public Collection<Version> versions() {
            return versions;
        }

        void add(Version version) {
            versions.addLast(version);
        }

        /** Returns whether a write with this reference sequence number becomes the atomic value. */
        private boolean isReplacedBy(int reference) {
            return reference >= atomic.sequenceNumber;
        }

        private void write(Version version, int reference) {
            while (!versions.isEmpty() && versions.getFirst().sequenceNumber <= reference) {
                versions.removeFirst();
            }
            versions.addLast(version);
        }
    }

    /** Creates a kernel with the registers in the order of the map. */
    public RegisterKernel(Map<String, Register> registers) {
        this.registers = new LinkedHashMap<>(registers);
    }

    public @Nullable Register register(String key) {
        return registers.get(key);
    }

    public Collection<String> keys() {
        return registers.keySet();
    }

    public int pendingCount() {
        return pending.size();
    }

    @Override
    public RegisterOperation read(JsonValue contents) throws ProtocolException {
        return RegisterOperation.read(contents);
    }

    @Override
    public List<RegisterEvent> detached(RegisterOperation operation) {
        return write(write(operation), 0, 0, true);
    }

    @Override
    public List<RegisterEvent> local(RegisterOperation operation) {
        pending.add(write(operation));
        return List.of();
    }

    @Override
    public List<RegisterEvent> sequenced(RegisterOperation operation, OperationContext context, boolean own) {
        Write write = write(operation);
        int reference = write.referenceSequenceNumber();
        if (reference == RegisterOperation.UNSPECIFIED) {
            reference = context.referenceSequenceNumber();
        } else if (reference > context.referenceSequenceNumber()) {
            throw new IllegalStateException(
                    "the refSeq of a write is " + reference + ", which is greater than that of its message: "
                            + context.referenceSequenceNumber());
        }
        if (own) {
            pending.acknowledge(write);
        }
        return write(write, reference, context.sequenceNumber(), own);
    }

    @Override
    public List<RegisterEvent> rollback(RegisterOperation operation) {
        Write write = write(operation);
        pending.rollback(write);
        return List.of(new Aborted(write.key(), write.value()));
    }

    @Override
    public RegisterOperation resubmit(RegisterOperation operation) {
        return operation;
    }

    /* A write replaces only versions that its author has seen, so no place is unseen. */
    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        Register register = registers.get(((Write) operation).key());
        if (register != null) {
            effects.replaces(register, register.atomic.value);
            register.versions.forEach(version -> effects.replaces(register, version.value));
        }
        effects.adds();
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return List.of(((Write) operation).key());
    }

    @Override
    public JsonValue expected() {
        RegisterKernel copy = new RegisterKernel(registers);
        copy.copyVersions(version -> version);
        for (Write write : pending.all()) {
            var _ = copy.write(write, write.referenceSequenceNumber(), Integer.MAX_VALUE, true);
        }
        return copy.snapshot();
    }

    @Override
    public SummaryNode.Tree summarize() {
        return RegisterSummary.write(registers);
    }

    @Override
    public void restart() {
        copyVersions(version -> new Version(version.value, 0));
    }

    private void copyVersions(UnaryOperator<Version> copy) {
        for (Map.Entry<String, Register> entry : registers.entrySet()) {
            Register old = entry.getValue();
            Register register = new Register(copy.apply(old.atomic));
            old.versions.forEach(version -> register.add(copy.apply(version)));
            entry.setValue(register);
        }
    }

    @Override
    public JsonValue snapshot() {
        JsonObject.Builder json = JsonObject.builder();
        for (Map.Entry<String, Register> entry : registers.entrySet()) {
            List<JsonValue> versions = new ArrayList<>();
            for (Version version : entry.getValue().versions) {
                versions.add(version.value);
            }
            json.put(entry.getKey(), JsonObject.builder().put("atomic", entry.getValue().atomic.value)
                    .put("versions", new JsonArray(versions)).build());
        }
        return json.build();
    }

    @Override
    public void check() {
        for (Map.Entry<String, Register> entry : registers.entrySet()) {
            Register register = entry.getValue();
            if (register.versions.isEmpty()) {
                throw new IllegalStateException("register " + entry.getKey() + " has no versions");
            }
            int last = register.versions.getFirst().sequenceNumber;
            for (Version version : register.versions) {
                if (version.sequenceNumber < last) {
                    throw new IllegalStateException("register " + entry.getKey() + " has versions out of order");
                }
                last = version.sequenceNumber;
            }
            if (register.atomic.sequenceNumber > last) {
                throw new IllegalStateException(
                        "register " + entry.getKey() + " has an atomic value that is newer than all versions");
            }
        }
    }

    private List<RegisterEvent> write(Write write, int reference, int sequenceNumber, boolean local) {
        Version version = new Version(write.value(), sequenceNumber);
        Register register = registers.get(write.key());
        boolean wins = register == null || register.isReplacedBy(reference);
        if (register == null) {
            register = new Register(version);
            registers.put(write.key(), register);
        } else if (wins) {
            register.atomic = version;
        }
        register.write(version, reference);
        RegisterEvent newest = new VersionChanged(write.key(), write.value(), wins, local);
        return wins ? List.of(new AtomicChanged(write.key(), write.value(), local), newest) : List.of(newest);
    }

    private static Write write(RegisterOperation operation) {
        return switch (operation) {
            case Write write -> write;
        };
    }
}
