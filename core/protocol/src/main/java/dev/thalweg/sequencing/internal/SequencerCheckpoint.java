package dev.thalweg.sequencing.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The complete state of a sequencer. A sequencer created from it behaves exactly like the original.
 *
 * @param sequenceNumber        the last assigned sequence number, 0 if there is none
 * @param minimumSequenceNumber at most {@code sequenceNumber}
 * @param announced             the minimum that the last sequenced message contained
 * @param writers               the members of the quorum, in the order of joining
 */
public record SequencerCheckpoint(
        int sequenceNumber, int minimumSequenceNumber, int announced, List<WriterState> writers) {

    /**
     * The state of one writing client.
     *
     * @param clientId                the id of its connection
     * @param clientSequenceNumber    the last accepted one, 0 if there is none
     * @param referenceSequenceNumber between the minimum and the last sequence number
     * @param heard                   when it last sent a message, in milliseconds since 1970
     * @param refused                 whether all its messages are rejected until it reconnects
     * @param scopes                  the permissions of its token
     */
    public record WriterState(
            String clientId,
            int clientSequenceNumber,
            int referenceSequenceNumber,
            double heard,
            boolean refused,
            List<String> scopes) {
        public WriterState {
            scopes = List.copyOf(scopes);
        }
    }

    public SequencerCheckpoint {
        writers = List.copyOf(writers);
        if (announced < 0 || announced > minimumSequenceNumber || minimumSequenceNumber > sequenceNumber) {
            throw new IllegalArgumentException("need 0 <= announced <= minimum <= sequence number, were " + announced
                    + ", " + minimumSequenceNumber + " and " + sequenceNumber);
        }
        Set<String> seen = new HashSet<>();
        for (WriterState writer : writers) {
            if (writer.referenceSequenceNumber < minimumSequenceNumber
                    || writer.referenceSequenceNumber > sequenceNumber || writer.clientSequenceNumber < 0) {
                throw new IllegalArgumentException("writer " + writer.clientId + " has client sequence number "
                        + writer.clientSequenceNumber + " and reference " + writer.referenceSequenceNumber
                        + ", which must lie from " + minimumSequenceNumber + " to " + sequenceNumber);
            }
            if (!seen.add(writer.clientId)) {
                throw new IllegalArgumentException("writer " + writer.clientId + " occurs twice");
            }
        }
    }

    /** Decodes a checkpoint. */
    public static SequencerCheckpoint read(JsonObject object) throws ProtocolException {
        int sequenceNumber = object.integer("sequenceNumber", 0, Integer.MAX_VALUE);
        int minimum = object.integer("minimumSequenceNumber", 0, sequenceNumber);
        int announced = object.integer("announced", 0, minimum);
        List<WriterState> writers = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (JsonValue value : object.array("writers").values()) {
            JsonObject writer = JsonCasts.object(value, "writer");
            String clientId = writer.string("clientId");
            if (!seen.add(clientId)) {
                throw new ProtocolException("writer " + clientId + " occurs twice");
            }
            writers.add(new WriterState(clientId, writer.integer("clientSequenceNumber", 0, Integer.MAX_VALUE),
                    writer.integer("referenceSequenceNumber", minimum, sequenceNumber), writer.number("heard"),
                    writer.optionalBool("refused", false), writer.array("scopes").strings()));
        }
        return new SequencerCheckpoint(sequenceNumber, minimum, announced, writers);
    }

    /** Returns the JSON form. */
    public JsonObject toJson() {
        List<JsonValue> values = new ArrayList<>();
        for (WriterState writer : writers) {
            values.add(JsonObject.builder().put("clientId", writer.clientId)
                    .put("clientSequenceNumber", writer.clientSequenceNumber)
                    .put("referenceSequenceNumber", writer.referenceSequenceNumber).put("heard", writer.heard)
                    .put("refused", writer.refused).put("scopes", JsonArray.ofStrings(writer.scopes)).build());
        }
        return JsonObject.builder().put("sequenceNumber", sequenceNumber)
                .put("minimumSequenceNumber", minimumSequenceNumber).put("announced", announced)
                .put("writers", new JsonArray(values)).build();
    }
}
