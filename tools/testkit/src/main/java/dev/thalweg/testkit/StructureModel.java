package dev.thalweg.testkit;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedLattice;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the players how to edit a structure, how to read its state, and which state to expect.
 *
 * @param <C> the handle that applications use
 */
public interface StructureModel<C extends SharedObject<?, ?>> {
    /** Returns the structure's name in corpora, replay files and on the command log. */
    String name();

    /** Returns the type of its channels. */
    ChannelType<C> type();

    /**
     * Generates a call: an object whose {@code m} is the method name.
     *
     * @param channel on which the call will be made, so that it can refer to existing content
     */
    JsonValue generate(Rng rng, C channel);

    /**
     * Performs a call. A call that is no longer valid, because a shortened script lacks what it refers to, does
     * nothing.
     *
     * @return the returned value, or null when it is not compared
     */
    @Nullable
    JsonValue perform(C channel, JsonValue call);

    /**
     * Returns the object that performs all calls of a script on a channel. Structures override it when results arrive
     * later or calls refer to earlier ones.
     *
     * @param results records results that arrive later
     */
    default Caller caller(C channel, ResultRecorder results) {
        return (id, call) -> perform(channel, call);
    }

    /** Returns the visible state, which is equal on all replicas when everything has been sequenced and received. */
    JsonValue state(C channel);

    /** Returns an event in the format of the corpora: an array of its name and arguments. */
    JsonValue event(ChannelEvent event);

    /**
     * Returns the events of the corpora that correspond to one event: usually one, for some structures several or none.
     */
    default List<JsonValue> events(ChannelEvent event) {
        return List.of(event(event));
    }

    /** Removes the events of a step that Fluid repeats and Thalweg does not. */
    default JsonValue withoutRepetitions(JsonArray events) {
        return events;
    }

    /**
     * Returns the state that results from these sequenced operations. It is computed in the simplest possible way,
     * without the structure's own code.
     *
     * @return the state, or null when the structure has no such oracle
     */
    default @Nullable JsonValue expected(List<LogOperation> log) {
        return null;
    }

    /**
     * Returns the expected state of structures that depend on joins and leaves.
     *
     * @param log the complete sequenced log in the format of the corpora
     */
    default @Nullable JsonValue expectedOfLog(JsonArray log) {
        return null;
    }

    /** Returns a corpus entry in which ids that Fluid chose randomly are replaced by those of Thalweg's clients. */
    default JsonObject recorded(JsonObject record) throws ProtocolException {
        return record;
    }

    /**
     * Creates a copy of a channel that is maintained from its events.
     *
     * @return null when the events of this structure are not sufficient
     */
    default @Nullable EventProjection projection(C channel) {
        return null;
    }

    /**
     * Delivers an operation a second time. The players withhold duplicates from the channel, except from structures
     * that tolerate them: those must not change.
     */
    default void redeliver(C channel, JsonValue contents) {
        if (channel instanceof SharedLattice<?, ?> lattice) {
            try {
                if (lattice.merge(contents)) {
                    throw new IllegalStateException("a duplicate changed the state: " + contents.toJson());
                }
            } catch (ProtocolException e) {
                throw new IllegalStateException("a duplicate cannot be decoded: " + contents.toJson(), e);
            }
        }
    }

    /**
     * Returns the part of a state that is equal on all replicas when everything has been delivered; by default all of
     * it.
     */
    default JsonValue settled(JsonValue state) {
        return state;
    }

    /**
     * Returns the part of a state that a rollback restores; by default all of it.
     *
     * @param state before or after the calls
     * @param calls the calls that were rolled back
     */
    default JsonValue restored(JsonValue state, List<JsonValue> calls) {
        return state;
    }

    /**
     * Returns the part of a state that belongs to the document and not to one client; by default all of it. Only this
     * part is compared between replicas and with the end of a recording.
     */
    default JsonValue shared(JsonValue state) {
        return state;
    }

    /**
     * Returns the expected outcome of a recorded step. It differs from the recording only where Thalweg deviates from
     * Fluid on purpose, in ways that no other client can observe.
     */
    default JsonObject recordedStep(JsonObject step) {
        return step;
    }

    /**
     * Returns the part of an outcome in which a recording and its replay must agree; by default all of it.
     *
     * @param step the step with the outcome, or an empty object for the log
     * @param name the field of the outcome, or {@code log}
     */
    default @Nullable JsonValue comparable(JsonObject step, String name, @Nullable JsonValue outcome) {
        return outcome;
    }

    /**
     * Returns whether a resubmitted operation is missing from a recording because of a defect of Fluid's client, which
     * drops it and goes on showing it. The replay then does the same.
     *
     * @param recorded the operation that the recording has in its place, or null if it has no more
     */
    default boolean droppedByFluid(JsonValue contents, @Nullable JsonValue recorded) {
        return false;
    }

    /** Returns whether a replay sends exactly the recorded operations. If not, these are applied to another replica. */
    default boolean canonicalOperations() {
        return true;
    }

    /** Returns whether replicas with equal states write byte-identical summaries. */
    default boolean canonicalSummary() {
        return true;
    }
}
