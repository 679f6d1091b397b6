package dev.thalweg.e2e;

import dev.thalweg.json.JsonObject;
import java.util.List;

/** A client of a document with one SharedString, in a {@link StringRun}. The methods throw when it has closed. */
interface StringMember {
    /** Creates the document with a text, and returns its id. */
    String create(String text);

    /** Loads the latest summary of a document, which must not be older than a sequence number. */
    void open(String id, int summarized);

    /** Writes a summary with another client of the same kind. */
    void summarize(String id);

    /** Makes edits in one turn, so that they are sent as one batch. */
    void edit(List<StringTurns.Edit> turn);

    /**
     * Returns what it shows, as soon as it has processed a message: {@code units} has a character or the type of a
     * marker and the properties for each position, and {@code intervals} the ends, sides and properties by id.
     */
    JsonObject state(int sequenceNumber);

    /** Stops processing messages, as if the network delayed them. It still sends. */
    void hold();

    void disconnect();

    /** Processes messages again, connects, waits until its edits are acknowledged, and returns its client id. */
    String resume();

    /** Returns the number of the last message that it has processed. */
    int sequenceNumber();

    void dispose();
}
