package dev.thalweg.e2e.fluid;

import dev.thalweg.container.Container;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.function.Consumer;

/**
 * The structure that the clients of a {@link MixedRun} edit, under the key {@link #KEY}. Its counterpart for Fluid's
 * clients is one of the subjects in {@code e2e/stock/runs.mjs}.
 *
 * @param <E> an edit
 */
interface RunSubject<E> {
    String KEY = "subject";

    /** Returns the type of the channel. */
    ChannelType<?> type();

    /** Returns what Fluid's clients need: the name of the counterpart as {@code subject}, and its options. */
    JsonObject settings();

    /** Chooses the edits of one turn for a client with a {@link #state}. */
    List<E> next(JsonValue state);

    /** Returns edits for Fluid's clients and for reports. */
    JsonArray toJson(List<E> turn);

    /** Sets the first contents of a new document. */
    void initialize(Container container);

    /** Returns the function that makes edits in a container. */
    Consumer<E> editor(Container container);

    /** Returns what a container shows, in the same form as the counterpart. */
    default JsonValue state(Container container) {
        return container.object(KEY, type()).snapshot();
    }

    /** Returns whether the edits do not depend on the state, so that Fluid's clients can repeat them alone. */
    boolean repeatable();

    default int stepsBetweenSummaries() {
        return 20;
    }

    /** Returns whether the edits include obliterates. */
    default boolean obliterates() {
        return false;
    }
}
