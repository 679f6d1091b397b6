package dev.thalweg.e2e.fluid;

import dev.thalweg.json.JsonValue;
import java.util.List;

/** A client of a document in a {@link MixedRun}. The methods throw when it has closed. */
interface RunMember<E> {
    /** Creates the document, and returns its id. */
    String create();

    /** Loads the latest summary of a document, which must not be older than a sequence number. */
    void open(String id, int summarized);

    /** Writes a summary with another client of the same kind. */
    void summarize(String id);

    /** Makes edits in one turn, and returns the number of messages that it has sent. */
    int edit(List<E> turn);

    /** Returns what it shows, as soon as it has processed a message. */
    JsonValue state(int sequenceNumber);

    /** Stops processing messages, as if the network delayed them. It still sends. */
    void hold();

    void disconnect();

    /** Processes messages again, connects, waits until its edits are acknowledged, and returns its client id. */
    String resume();

    /** Returns the number of the last message that it has processed. */
    int sequenceNumber();

    void dispose();
}
