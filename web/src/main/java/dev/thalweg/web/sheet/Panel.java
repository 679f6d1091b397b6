package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A panel of the demo: it demonstrates one DDS. To add a DDS to the demo, implement this interface and add the class to
 * {@link Panels}.
 *
 * @param <C> the type of the DDS handle
 */
public interface Panel<C extends SharedObject<?, ?>> {
    /**
     * Returns the permanent id of the panel: the key of the object in the document and the value of {@code data-pick}.
     */
    String id();

    /** Returns the title, which names the scenario. */
    String title();

    /** Returns the name of the DDS. */
    String structure();

    /** Returns the merge rule of the DDS in one sentence. */
    String rule();

    /** Returns the type of the DDS. */
    ChannelType<C> type();

    /** Writes the initial content of a new document. */
    void seed(C object);

    /**
     * Returns the rows that a client sees, always in the same order.
     *
     * @param participants the client and the others
     */
    List<Row> rows(C object, Participants participants);

    /**
     * Performs the operation of a button.
     *
     * @param self the name of the client
     */
    void act(C object, String key, Action action, String self);

    /** Returns the label of the race button. */
    String raceLabel();

    /**
     * Chooses the subject of a race.
     *
     * @param chance a random number from 0 inclusive to 1 exclusive
     * @return null if a race is impossible at the moment
     */
    @Nullable
    Race plan(C object, double chance);

    /** Performs one client's part of a race. */
    void race(C object, Race race, Side side, String self);

    /** Whether the second edit of its race is a late one, which goes back to its author. */
    default boolean returnsSecondEdit() {
        return false;
    }

    /**
     * Returns why a row no longer shows the last edit of this client, or an empty text.
     *
     * @param own the row directly after that edit
     */
    default String overruled(Row own, Row now) {
        return "";
    }

    /**
     * Releases what only this client can release, such as acquired items, and forgets the results of its requests.
     * Before a reset, it is called for every client.
     */
    default void releaseAll(C object) {}

    /**
     * Restores the initial content by ordinary edits.
     *
     * @param self the name of the client
     */
    void reset(C object, String self);

    /** Describes an operation briefly for the op log. */
    String describe(JsonObject operation);

    /** Returns the key of the row that says so if an operation is not sent, or an empty text. */
    default String rowOf(JsonObject operation) {
        return Texts.word(operation, "key");
    }

    /** Whether its operations are requests with a result, which a client does not repeat after a reload. */
    default boolean makesRequests() {
        return false;
    }

    /** Returns why an operation was rejected, according to the events that it caused at a replica, or an empty text. */
    default String refusal(List<ChannelEvent> events) {
        return "";
    }

    /**
     * Draws the state that a client sees.
     *
     * @param participants the client and the others
     */
    List<SvgShape> drawing(C object, Participants participants);
}
