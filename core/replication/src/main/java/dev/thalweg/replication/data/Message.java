package dev.thalweg.replication.data;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.PackedJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message between nodes in compact JSON. The member {@code t} contains the type, which is the lower-case name of the
 * record, and {@code h} the pruning round of the sender.
 *
 * <p>Requests contain an id of the requesting run of the node and a number, and responses repeat both. A response to a
 * request from before a restart thus cannot be mistaken for one to a later request.
 */
sealed interface Message {
    /** The maximum nesting of a message. */
    int MAX_DEPTH = 128;

    /**
     * Changes that the recipient acknowledges.
     *
     * @param entries the encoded entries; one that cannot be decoded does not affect the others
     */
    record Delta(String requester, int number, JsonArray entries) implements Message {}

    /**
     * Acknowledges changes.
     *
     * @param refused the indexes of the rejected entries
     * @param deleted the indexes of the entries of an epoch that a deletion has ended
     */
    record Ack(String requester, int number, List<Integer> refused, List<Integer> deleted) implements Message {}

    /**
     * Starts a comparison of contents.
     *
     * @param digest the digest of the sender's whole store
     */
    record Status(String digest) implements Message {}

    /**
     * The second step of a comparison.
     *
     * @param digests the digests of all buckets
     */
    record Buckets(List<String> digests) implements Message {}

    /**
     * The third step of a comparison: the contents of differing buckets.
     *
     * @param digests the digests of their entries by name, in hexadecimal
     */
    record Contents(List<Integer> buckets, Map<String, String> digests) implements Message {}

    /** Requests entries. */
    record Want(List<String> names) implements Message {}

    /** Contains complete entries, requested or not. */
    record Entries(JsonArray entries) implements Message {}

    /**
     * Requests the value of a key.
     *
     * @param digest the digest of the sender's entry, or null
     */
    record Read(String requester, int number, String name, @Nullable String digest) implements Message {}

    /**
     * The response to {@link Read}.
     *
     * @param entry null if there is none or it equals that of the requesting node
     */
    record Answer(String requester, int number, @Nullable JsonValue entry) implements Message {}

    /**
     * Proposes a pruning round.
     *
     * @param members the nodes that receive the proposal
     */
    record Propose(String requester, int number, JsonArray members, JsonObject cuts, JsonObject shares)
            implements
                Message {}

    /**
     * The response to {@link Propose}.
     *
     * @param names   the keys to which the sender consents
     * @param replica the current replica id of the sender
     * @param time    that of the sender's clock
     */
    record Consent(String requester, int number, List<String> names, String replica, double time) implements Message {}

    /** Contains the sender's latest pruning round. */
    record Pruned(PruningRound currentRound) implements Message {}

    /**
     * Encodes the message.
     *
     * @param tag the tag of the sender's pruning round
     */
    default byte[] toBytes(String tag) {
        JsonObject.Builder json = JsonObject.builder().put("h", tag);
        switch (this) {
            case Delta delta -> question(json.put("t", "delta"), delta.requester, delta.number)
                    .put("entries", delta.entries);
            case Ack ack -> question(json.put("t", "ack"), ack.requester, ack.number)
                    .put("refused", numbers(ack.refused))
                    .putIfPresent("deleted", ack.deleted.isEmpty() ? null : numbers(ack.deleted));
            case Status status -> json.put("t", "status").put("digest", status.digest);
            case Buckets buckets -> json.put("t", "buckets").put("digests", JsonArray.ofStrings(buckets.digests));
            case Contents contents -> {
                JsonObject.Builder digests = JsonObject.builder();
                contents.digests.forEach(digests::put);
                json.put("t", "contents").put("buckets", numbers(contents.buckets)).put("digests", digests.build());
            }
            case Want want -> json.put("t", "want").put("names", JsonArray.ofStrings(want.names));
            case Entries entries -> json.put("t", "entries").put("entries", entries.entries);
            case Read read -> question(json.put("t", "read"), read.requester, read.number).put("name", read.name)
                    .putIfPresent("digest", read.digest);
            case Answer answer -> question(json.put("t", "answer"), answer.requester, answer.number)
                    .putIfPresent("entry", answer.entry);
            case Propose propose -> question(json.put("t", "propose"), propose.requester, propose.number)
                    .put("members", propose.members).put("cuts", propose.cuts).put("shares", propose.shares);
            case Consent consent -> question(json.put("t", "consent"), consent.requester, consent.number)
                    .put("names", JsonArray.ofStrings(consent.names)).put("replica", consent.replica)
                    .put("time", new JsonNumber(consent.time));
            case Pruned pruned -> json.put("t", "pruned").put("horizon", pruned.currentRound.toJson());
        }
        return PackedJson.encode(json.build());
    }

    /**
     * Parses a message.
     *
     * @param limit the maximum size in bytes
     */
    static JsonObject parse(byte[] bytes, int limit) throws ProtocolException {
        return JsonCasts.object(PackedJson.decode(bytes, new JsonLimits(MAX_DEPTH, limit)), "message");
    }

    /** Returns the tag of the sender's pruning round. */
    static String tag(JsonObject json) throws ProtocolException {
        return json.string("h");
    }

    /** Decodes a parsed message. */
    static Message read(JsonObject json) throws ProtocolException {
        String type = json.string("t");
        return switch (type) {
            case "delta" -> new Delta(json.string("asker"), number(json), json.array("entries"));
            case "ack" -> new Ack(json.string("asker"), number(json), numbers(json.array("refused")),
                    numbers(json.optionalArray("deleted")));
            case "status" -> new Status(json.string("digest"));
            case "buckets" -> buckets(json.array("digests").strings());
            case "contents" -> contents(json);
            case "want" -> new Want(json.array("names").strings());
            case "entries" -> new Entries(json.array("entries"));
            case "read" -> new Read(json.string("asker"), number(json), json.string("name"),
                    json.optionalString("digest"));
            case "answer" -> new Answer(json.string("asker"), number(json), json.get("entry"));
            case "propose" -> new Propose(json.string("asker"), number(json), json.array("members"),
                    json.object("cuts"), json.object("shares"));
            case "consent" -> new Consent(json.string("asker"), number(json), json.array("names").strings(),
                    json.string("replica"), json.number("time"));
            case "pruned" -> new Pruned(PruningRound.read(json.object("horizon")));
            default -> throw new ProtocolException("unknown message type: " + type);
        };
    }

    private static JsonObject.Builder question(JsonObject.Builder json, String requester, int number) {
        return json.put("asker", requester).put("number", number);
    }

    private static int number(JsonObject json) throws ProtocolException {
        return json.integer("number", 1, Integer.MAX_VALUE);
    }

    private static JsonArray numbers(List<Integer> numbers) {
        List<JsonValue> values = new ArrayList<>(numbers.size());
        for (int number : numbers) {
            values.add(new JsonNumber(number));
        }
        return new JsonArray(values);
    }

    private static List<Integer> numbers(JsonArray json) throws ProtocolException {
        List<Integer> numbers = new ArrayList<>(json.size());
        for (JsonValue value : json.values()) {
            numbers.add(JsonCasts.integer(value, "place", 0, Integer.MAX_VALUE));
        }
        return numbers;
    }

    private static Buckets buckets(List<String> digests) throws ProtocolException {
        if (digests.size() != Store.BUCKETS) {
            throw new ProtocolException("expected " + Store.BUCKETS + " buckets, found " + digests.size());
        }
        return new Buckets(digests);
    }

    private static Contents contents(JsonObject json) throws ProtocolException {
        List<Integer> buckets = numbers(json.array("buckets"));
        for (int bucket : buckets) {
            if (bucket >= Store.BUCKETS) {
                throw new ProtocolException("bucket " + bucket + " does not exist, there are " + Store.BUCKETS);
            }
        }
        JsonObject byName = json.object("digests");
        Map<String, String> digests = new TreeMap<>();
        for (int i = 0; i < byName.size(); i++) {
            digests.put(byName.name(i), JsonCasts.string(byName.value(i), "digest"));
        }
        return new Contents(buckets, digests);
    }

    /** Returns the maximum size in bytes that an entry adds to a message. */
    static int weight(JsonValue entry) {
        return CompactJson.encode(entry).length;
    }

    /** Returns the encoded form of a digest. */
    static String hex(byte[] digest) {
        return Hex.encode(digest);
    }
}
