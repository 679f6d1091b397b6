package dev.thalweg.protocol;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decoded contents of a sequenced message, by type. */
public sealed interface MessageBody {
    /**
     * A runtime operation.
     *
     * @param contents the runtime's envelope, parsed from the JSON string in the message
     */
    record Op(JsonValue contents) implements MessageBody {}

    /** Only updates the sender's reference sequence number. */
    record Noop() implements MessageBody {}

    /**
     * A client joined the quorum.
     *
     * @param clientId the id of its connection
     * @param client   its description
     */
    record Join(String clientId, Client client) implements MessageBody {}

    /**
     * A client left the quorum.
     *
     * @param clientId the id of its connection
     */
    record Leave(String clientId) implements MessageBody {}

    /**
     * Proposes a quorum value.
     *
     * @param key   the key
     * @param value the proposed value
     */
    record Propose(String key, JsonValue value) implements MessageBody {}

    /**
     * Rejects a proposal.
     *
     * @param proposal the sequence number of the proposal
     */
    record Reject(JsonValue proposal) implements MessageBody {}

    /**
     * Accepts a proposal.
     *
     * @param proposal the sequence number of the proposal
     */
    record Accept(JsonValue proposal) implements MessageBody {}

    /**
     * Asks the service to make an uploaded summary the latest.
     *
     * @param handle  the uploaded tree
     * @param head    the parent commit, empty if there is none
     * @param message a description, for humans
     * @param parents the parent commits
     */
    record Summarize(String handle, String head, String message, List<String> parents) implements MessageBody {}

    /**
     * The service made a summary the latest.
     *
     * @param handle                the commit of the summary
     * @param summarySequenceNumber the sequence number of the summarize message
     */
    record SummaryAck(String handle, int summarySequenceNumber) implements MessageBody {}

    /**
     * The service rejected a summary.
     *
     * @param message               the reason
     * @param summarySequenceNumber the sequence number of the summarize message
     */
    record SummaryNack(String message, int summarySequenceNumber) implements MessageBody {}

    /** The last writing client left. */
    record NoClient() implements MessageBody {}

    /**
     * An internal message of the service.
     *
     * @param contents the contents
     */
    record Control(JsonValue contents) implements MessageBody {}

    /** A message of an unknown type. */
    record Unknown() implements MessageBody {}

    /** Trees have the deepest operations, with 560 levels. Envelopes and grouped batches add some. */
    JsonLimits CONTENTS = new JsonLimits(560 + 32, JsonLimits.DEFAULT.maxLength());

    /** Decodes the contents of a message. */
    static MessageBody of(SequencedMessage message) throws ProtocolException {
        return switch (message.type()) {
            case OP -> new Op(payload(message.contents()));
            case NOOP -> new Noop();
            case JOIN -> join(system(message));
            case LEAVE -> new Leave(JsonCasts.string(system(message), "leave"));
            case PROPOSE -> propose(payload(message.contents()));
            case REJECT -> new Reject(payload(message.contents()));
            case ACCEPT -> new Accept(payload(message.contents()));
            case SUMMARIZE -> summarize(payload(message.contents()));
            case SUMMARY_ACK -> summaryAck(system(message));
            case SUMMARY_NACK -> summaryNack(system(message));
            case NO_CLIENT -> new NoClient();
            case CONTROL -> new Control(payload(message.contents()));
            case UNKNOWN -> new Unknown();
        };
    }

    /** Decodes the contents of a summarize message. */
    static Summarize summarize(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "summarize");
        String head = object.optionalString("head");
        String message = object.optionalString("message");
        return new Summarize(object.string("handle"), head == null ? "" : head, message == null ? "" : message,
                object.optionalArray("parents").strings());
    }

    /**
     * Returns the payload of a message, which is JSON or a JSON string that contains JSON. Fluid's client uses the
     * latter for operations and summaries.
     */
    static JsonValue payload(@Nullable RawJson raw) throws ProtocolException {
        if (raw == null) {
            return JsonNull.NULL;
        }
        JsonValue value = raw.value();
        return value instanceof JsonString string ? JsonValue.parse(string.value(), CONTENTS) : value;
    }

    /** Encodes a value as a JSON string that contains JSON, as in {@code contents} and {@code data}. */
    static RawJson nested(JsonValue value) {
        return RawJson.of(new JsonString(value.toJson()));
    }

    private static JsonValue system(SequencedMessage message) throws ProtocolException {
        return payload(message.data() == null ? message.contents() : message.data());
    }

    private static Join join(JsonValue data) throws ProtocolException {
        JsonObject object = JsonCasts.object(data, "join");
        return new Join(object.string("clientId"), Client.read(object.object("detail")));
    }

    private static Propose propose(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "propose");
        return new Propose(object.string("key"), object.require("value"));
    }

    private static SummaryAck summaryAck(JsonValue data) throws ProtocolException {
        JsonObject object = JsonCasts.object(data, "summaryAck");
        return new SummaryAck(object.string("handle"), proposal(object));
    }

    private static SummaryNack summaryNack(JsonValue data) throws ProtocolException {
        JsonObject object = JsonCasts.object(data, "summaryNack");
        String message = object.optionalString("message");
        return new SummaryNack(message == null ? "" : message, proposal(object));
    }

    private static int proposal(JsonObject object) throws ProtocolException {
        return object.object("summaryProposal").integer("summarySequenceNumber", 0, Integer.MAX_VALUE);
    }

    /** Returns the {@code data} of a join. */
    static JsonValue joinData(String clientId, Client client) {
        return JsonObject.builder().put("clientId", clientId).put("detail", client.toJson()).build();
    }

    /** Returns the contents of a summaryAck. */
    static JsonValue summaryAckContents(SummaryAck ack) {
        return JsonObject.builder().put("handle", ack.handle()).put("summaryProposal", proposalOf(
                ack.summarySequenceNumber())).build();
    }

    /** Returns the contents of a summaryNack. */
    static JsonValue summaryNackContents(SummaryNack nack) {
        return JsonObject.builder().put("message", nack.message()).put("summaryProposal", proposalOf(
                nack.summarySequenceNumber())).build();
    }

    /** Returns the contents of a summarize message, with members in the same order as Fluid's client. */
    static JsonValue summarizeContents(Summarize summarize) {
        return JsonObject.builder().put("handle", summarize.handle()).put("head", summarize.head())
                .put("message", summarize.message()).put("parents", JsonArray.ofStrings(summarize.parents()))
                .put("details", JsonObject.of("includesProtocolTree", JsonValue.of(false))).build();
    }

    private static JsonObject proposalOf(int summarySequenceNumber) {
        return JsonObject.of("summarySequenceNumber", JsonValue.of(summarySequenceNumber));
    }
}
