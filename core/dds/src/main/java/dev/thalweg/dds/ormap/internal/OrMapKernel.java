package dev.thalweg.dds.ormap.internal;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.crdt.HidingMap;
import dev.thalweg.crdt.LWWRegister;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.crdt.Stamp;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.LatticeKernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.OptimisticState;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.ormap.OrMapEvent;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state machine of an observed-remove map. */
/*
 * Registers have logical timestamps, since browser clocks can be minutes off. A logical clock outside the registers would
 * start at zero in a client that has just loaded a summary. A write with an impossible timestamp is ignored, because a
 * quarantine would let one faulty client disable the channel.
 *
 * A removal retains the value, because deleting only the part that its author had seen would leave a number that nobody
 * ever saw.
 */
public final class OrMapKernel
        implements LatticeKernel<OrMapOperation, OrMapEvent>, EarlierView.Source, RetainingKernel, RemovingKernel {
    private static final KeyState ABSENT = new KeyState(false, false, null);

    /*
     * The visible state consists of the sequenced state and all pending operations except removals. A removed key
     * remains visible until the removal is sequenced, because a concurrent addition can still preserve it.
     *
     * The timestamp of a register is greater than that of the value it replaces and at least the last sequence number
     * its author had processed. The clock therefore needs no state of its own: everything necessary to write a key is
     * stored in the key, even after its removal. A client that was offline and wrote ten times loses to an up-to-date
     * client that wrote once. No author can have processed a sequence number greater than that of its own operation.
     * Such a timestamp would win forever, so all replicas reject it.
     */
    private final OrMapMode mode;
    private final String replica;
    private final PendingKeys pending = new PendingKeys();
    private OptimisticState<HidingMap<OrMapValue>> state;

    public OrMapKernel(OrMapMode mode, String replica, HidingMap<OrMapValue> sequenced) {
        this.mode = mode;
        this.replica = replica;
        this.state = new OptimisticState<>(sequenced);
    }

    /** The visible state of a key. */
    private record KeyState(boolean present, boolean removing, @Nullable OrMapValue value) {}

    public OrMapMode mode() {
        return mode;
    }

    public HidingMap<OrMapValue> seen() {
        return state.seen();
    }

    public HidingMap<OrMapValue> sequencedState() {
        return state.sequenced();
    }

    public boolean pending(String key) {
        return pending.has(key);
    }

    public boolean removing(String key) {
        return pending.willRemove(key, state.seen());
    }

    public OrMapOperation open(String key) {
        return new OrMapOperation.Open(key, state.seen().add(replica, key, null));
    }

    /**
     * Returns an operation that adds to the count of a key.
     *
     * @throws IllegalArgumentException if the sum of this replica's increments or decrements would exceed 2^53 - 1
     */
    public OrMapOperation increment(String key, double amount) {
        PNCounter change = tally(state.seen().value(key)).update(replica, amount);
        return new OrMapOperation.Increment(key, amount,
                state.seen().add(replica, key, new OrMapValue.Tally(change)));
    }

    /**
     * Returns an operation that cancels what the replicas have added to a key so far, or null if that is cancelled already.
     * Each replica's sums are entered with the opposite sign under an id of their own. These merge by their maximum, so
     * concurrent resets cancel them once.
     *
     * @param earlier if not null, the counter of a reset that is made again. Of other replicas, only its sums are cancelled
     */
    public @Nullable OrMapOperation reset(String key, @Nullable PNCounter earlier) {
        PNCounter counter = tally(state.seen().value(key));
        PNCounter change = cancel(counter.increments(), -1, earlier == null ? null : earlier.decrements())
                .join(cancel(counter.decrements(), 1, earlier == null ? null : earlier.increments()));
        return counter.covers(change) ? null
                : new OrMapOperation.Increment(key, counter.join(change).total() - counter.total(),
                        state.seen().add(replica, key, new OrMapValue.Tally(change)));
    }

    private PNCounter cancel(GCounter sums, int sign, @Nullable GCounter limits) {
        PNCounter change = PNCounter.ZERO;
        for (String each : sums.replicas()) {
            if (!each.startsWith(OrMapOperation.Increment.RESET)) {
                String id = OrMapOperation.Increment.RESET + each;
                double sum = sums.count(each);
                change = change.join(PNCounter.ZERO.update(id,
                        sign * (limits == null || each.equals(replica) ? sum : Math.min(sum, limits.count(id)))));
            }
        }
        return change;
    }

    /**
     * Returns an operation that sets the value of a key.
     *
     * @param now the last processed sequence number
     */
    public OrMapOperation write(String key, JsonValue value, int now) {
        LWWRegister change = LWWRegister.of(Stamp.after(stamp(state.seen(), key), now, replica), value);
        return new OrMapOperation.Write(key, state.seen().add(replica, key, new OrMapValue.Register(change)));
    }

    /** Returns an operation that removes a key, or null if the key does not exist or its removal is already pending. */
    public @Nullable OrMapOperation remove(String key) {
        return !state.seen().has(key) || removing(key) ? null
                : new OrMapOperation.Remove(key, state.seen().remove(key));
    }

    @Override
    public @Nullable List<OrMapEvent> absorb(OrMapOperation operation) {
        // The visible state includes pending operations except removals. They are still acknowledged separately.
        if (state.seen().covers(operation.delta()) || hasPendingRemoval(operation)) {
            return null;
        }
        return change(operation.delta(), false, () -> state.take(operation.delta()));
    }

    @Override
    public OrMapOperation read(JsonValue contents) throws ProtocolException {
        return OrMapOperation.read(contents, mode);
    }

    @Override
    public List<OrMapEvent> detached(OrMapOperation operation) {
        return change(operation.delta(), true, () -> state.take(operation.delta()));
    }

    @Override
    public List<OrMapEvent> local(OrMapOperation operation) {
        boolean visible = !(operation instanceof OrMapOperation.Remove);
        return change(operation.delta(), true, () -> {
            pending.add(operation);
            state.local(operation.delta(), visible);
        });
    }

    @Override
    public List<OrMapEvent> sequenced(OrMapOperation operation, OperationContext context, boolean own) {
        boolean refused = hasFutureTimestamp(operation, context.sequenceNumber());
        if (!own) {
            return refused ? List.of()
                    : change(operation.delta(), false, () -> state.take(operation.delta()));
        }
        Runnable settle = () -> {
            pending.remove(operation);
            if (refused) {
                state.refuse(operation.delta());
            } else {
                state.acknowledge(operation.delta());
            }
        };
        if (refused || operation instanceof OrMapOperation.Remove) {
            return change(operation.delta(), true, settle);
        }
        // It is visible already.
        settle.run();
        return List.of();
    }

    @Override
    public List<OrMapEvent> rollback(OrMapOperation operation) {
        return change(operation.delta(), true, () -> {
            pending.remove(operation);
            state.rollback(operation.delta());
        });
    }

    @Override
    public OrMapOperation resubmit(OrMapOperation operation) {
        return operation;
    }

    /*
     * An increment has the author's total, and a removal may name the dot of a removed operation. Counts are all made
     * again, because each new increment takes the next dot.
     */
    @Override
    public Withdrawal<OrMapOperation, OrMapEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected @Nullable OrMapOperation again(OrMapOperation operation) {
                String key = operation.key();
                boolean counts = mode == OrMapMode.TALLY;
                boolean affected = counts && seen().has(key) && !removing(key);
                for (OrMapOperation lost : removed) {
                    affected |= lost.key().equals(key);
                }
                return switch (operation) {
                    case OrMapOperation.Increment increment -> increment.isReset()
                            ? reset(key, tally(operation.delta().value(key)))
                            : increment(key, increment.amount());
                    case OrMapOperation.Open open when counts -> open(key);
                    case OrMapOperation.Remove remove -> affected ? OrMapKernel.this.remove(key) : operation;
                    default -> operation;
                };
            }

            @Override
            protected @Nullable OrMapOperation writing(OrMapOperation operation, @Nullable JsonValue value) {
                return value == null ? OrMapKernel.this.remove(operation.key()) : write(operation.key(), value, 0);
            }
        };
    }

    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        OrMapOperation edit = (OrMapOperation) operation;
        String key = edit.key();
        if (!(edit instanceof OrMapOperation.Open) && state.sequenced().has(key)) {
            effects.replaces(key, jsonValue(state.sequenced().value(key)));
        }
        if (edit instanceof OrMapOperation.Write) {
            effects.writes(key, jsonValue(edit.delta().value(key)));
        } else if (!(edit instanceof OrMapOperation.Remove)) {
            effects.adds();
        }
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return List.of(((OrMapOperation) operation).key());
    }

    @Override
    public JsonValue expected() {
        return toJson(false);
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        return new EarlierOrMap((SharedOrMap) object, this);
    }

    @Override
    public int removedEntries() {
        return state.sequenced().keysKept() - state.sequenced().size();
    }

    @Override
    public Map<String, JsonValue> erasableEntries() {
        return removedEntries() == 0 ? Map.of() : RemovedKeys.values(state.sequenced());
    }

    @Override
    public void erase(Set<String> keys, Set<String> overwritten) {
        state = new OptimisticState<>(RemovedKeys.erase(state.sequenced(), keys, overwritten));
    }

    @Override
    public SummaryNode.Tree summarize() {
        return OrMapSummary.write(mode, state.sequenced());
    }

    @Override
    public JsonValue snapshot() {
        return toJson(true);
    }

    private JsonValue toJson(boolean withRemoving) {
        JsonObject.Builder json = JsonObject.builder();
        for (String key : state.seen().keys()) {
            if (withRemoving || !removing(key)) {
                json.put(key, jsonValue(state.seen().value(key)));
            }
        }
        return json.build();
    }

    @Override
    public void check() {
        state.check();
        state.sequenced().check();
        state.seen().check();
        if (pending.size() != state.pendingCount()) {
            throw new IllegalStateException(
                    pending.size() + " operations are pending by key but " + state.pendingCount() + " in order");
        }
    }

    /* Runs a change and returns the events for the keys it may affect. */
    private List<OrMapEvent> change(HidingMap<OrMapValue> delta, boolean local, Runnable change) {
        Set<String> keys = state.seen().affectedKeys(delta);
        List<KeyState> before = new ArrayList<>(keys.size());
        for (String key : keys) {
            before.add(keyState(key));
        }
        change.run();
        List<OrMapEvent> events = new ArrayList<>();
        int i = 0;
        for (String key : keys) {
            addEvents(key, before.get(i++), keyState(key), local, events);
        }
        return events;
    }

    private KeyState keyState(String key) {
        HidingMap<OrMapValue> seen = state.seen();
        return seen.has(key) ? new KeyState(true, removing(key), seen.value(key)) : ABSENT;
    }

    private void addEvents(String key, KeyState before, KeyState after, boolean local, List<OrMapEvent> events) {
        if (!after.present) {
            if (before.present) {
                events.add(new OrMapEvent.Removed(key, local));
            }
            return;
        }
        OrMapValue value = after.value;
        if (!before.present) {
            events.add(new OrMapEvent.Opened(key, jsonValue(value), local));
        } else if (!same(value, before.value)) {
            events.add(changed(key, before.value, value, local));
        }
        if (before.removing != after.removing) {
            events.add(new OrMapEvent.Striking(key, after.removing, local));
        }
    }

    /* A key has no value again when its first one is taken back. */
    private static boolean same(@Nullable OrMapValue one, @Nullable OrMapValue other) {
        return one == null ? other == null : other != null && one.covers(other) && other.covers(one);
    }

    private OrMapEvent changed(String key, @Nullable OrMapValue before, @Nullable OrMapValue after, boolean local) {
        if (mode == OrMapMode.REGISTER) {
            return new OrMapEvent.Written(key, jsonValue(after), before == null ? null : before.value(), local);
        }
        double value = tally(after).total();
        return new OrMapEvent.Tallied(key, (long) (value - tally(before).total()), (long) value, local);
    }

    JsonValue jsonValue(@Nullable OrMapValue value) {
        if (value != null) {
            return value.value();
        }
        return switch (mode) {
            case TALLY -> JsonValue.of(0);
            case REGISTER -> JsonNull.NULL;
        };
    }

    private boolean hasPendingRemoval(OrMapOperation operation) {
        return operation instanceof OrMapOperation.Remove && pending.hasRemoval(operation);
    }

    private boolean hasFutureTimestamp(OrMapOperation operation, int sequenceNumber) {
        Stamp stamp = stamp(operation.delta(), operation.key());
        if (stamp == null || stamp.time() <= sequenceNumber) {
            return false;
        }
        // The sequence numbers of a copied document start again, but its timestamps remain.
        Stamp known = stamp(state.sequenced(), operation.key());
        return known == null || stamp.time() > known.time();
    }

    static @Nullable Stamp stamp(HidingMap<OrMapValue> map, String key) {
        return map.value(key) instanceof OrMapValue.Register register ? register.register().stamp() : null;
    }

    public static PNCounter tally(@Nullable OrMapValue value) {
        return value instanceof OrMapValue.Tally tally ? tally.counter() : PNCounter.ZERO;
    }
}
