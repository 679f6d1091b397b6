package dev.thalweg.dds.ormap.internal;

import dev.thalweg.crdt.HidingMap;
import dev.thalweg.crdt.LWWRegister;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.json.JsonValue;

/** The value of a key. All keys of a map have the same kind of value. */
public sealed interface OrMapValue extends Lattice<OrMapValue> {

    /**
     * A counter.
     *
     * @param counter the increments and decrements of all replicas
     */
    record Tally(PNCounter counter) implements OrMapValue {
        @Override
        public JsonValue value() {
            return counter.value();
        }

        @Override
        public OrMapValue join(OrMapValue other) {
            return switch (other) {
                case Tally tally -> new Tally(counter.join(tally.counter));
                case Register register -> throw mixed(this, register);
            };
        }

        @Override
        public boolean covers(OrMapValue other) {
            return switch (other) {
                case Tally tally -> counter.covers(tally.counter);
                case Register register -> throw mixed(this, register);
            };
        }

        @Override
        public JsonValue toJson() {
            return counter.toJson();
        }
    }

    /**
     * A last-writer-wins register.
     *
     * @param register the last write
     */
    record Register(LWWRegister register) implements OrMapValue {
        @Override
        public JsonValue value() {
            return register.value();
        }

        @Override
        public OrMapValue join(OrMapValue other) {
            return switch (other) {
                case Register that -> new Register(register.join(that.register));
                case Tally tally -> throw mixed(this, tally);
            };
        }

        @Override
        public boolean covers(OrMapValue other) {
            return switch (other) {
                case Register that -> register.covers(that.register);
                case Tally tally -> throw mixed(this, tally);
            };
        }

        @Override
        public JsonValue toJson() {
            return register.toJson();
        }
    }

    private static IllegalStateException mixed(OrMapValue one, OrMapValue other) {
        return new IllegalStateException("cannot join a counter and a register: " + one.toJson().toJson() + " and "
                + other.toJson().toJson());
    }

    /** Returns an empty map for the values of a mode. Their timestamps are sequence numbers. */
    static HidingMap<OrMapValue> emptyMap(OrMapMode mode) {
        return HidingMap.<OrMapValue>of((json, what) -> switch (mode) {
            case TALLY -> new Tally(PNCounter.read(json, what));
            case REGISTER -> new Register(LWWRegister.until(Integer.MAX_VALUE).read(json, what));
        });
    }
}
