package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.crdt.Prunable;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A pruning round: the metadata that all members have agreed to remove. Immutable. */
final class PruningRound {
    /*
     * Entries may be merged only if both have been through the same rounds. A round is a deterministic function on
     * entries that preserves their values and commutes with merging. A node in the previous round applies it and is
     * then up to date. A node that is further behind cannot know which of its data was removed, and neither can a node
     * that was not asked and may have data that the others removed. So a round contains its members.
     *
     * If a key was deleted at epoch e and then removed, entries with epochs up to e are dropped, and e + 1 becomes the
     * new 0. A value that a node created without knowing of the round thus remains the later one.
     */
    /** The initial round of all nodes. */
    static final PruningRound START = new PruningRound(0, "", "", Set.of(), Map.of(), JsonObject.EMPTY);

    private static final int ID_DIGITS = 16;
    private static final String UNKNOWN = "?";

    final int number;
    final String id;
    /** The id of the previous round. */
    final String before;
    /** The members that agreed to this round. */
    final Set<String> members;
    final Map<String, Cut> cuts;
    /* When each member has agreed, by its own clock. Stored rounds can lack these, and the id does not cover them. */
    private final JsonObject times;

    /**
     * The removed metadata of one key.
     *
     * @param epoch the epoch of the affected entries; odd if the key itself was removed
     * @param ended the removed replicas
     */
    record Cut(int epoch, Set<String> ended) {
        JsonArray toJson() {
            List<JsonValue> all = new ArrayList<>();
            all.add(new JsonNumber(epoch));
            List<String> sorted = new ArrayList<>(ended);
            sorted.sort(null);
            for (String replica : sorted) {
                all.add(JsonValue.of(replica));
            }
            return new JsonArray(all);
        }

        static Cut read(JsonArray json) throws ProtocolException {
            if (json.size() == 0) {
                throw new ProtocolException("a cut must have an epoch");
            }
            int epoch = JsonCasts.integer(json.get(0), "epoch", 0, Integer.MAX_VALUE - 1);
            Set<String> ended = new HashSet<>();
            for (int i = 1; i < json.size(); i++) {
                ended.add(JsonCasts.string(json.get(i), "replica"));
            }
            if (ended.isEmpty() != (epoch % 2 == 1)) {
                throw new ProtocolException("a cut must contain replicas or an odd epoch, one has epoch " + epoch);
            }
            return new Cut(epoch, ended);
        }
    }

    private PruningRound(int number, String id, String before, Set<String> members, Map<String, Cut> cuts,
            JsonObject times) {
        this.number = number;
        this.id = id;
        this.before = before;
        this.members = members;
        this.cuts = cuts;
        this.times = times;
    }

    /**
     * Returns the next round.
     *
     * @param agreed   all members
     * @param agreedAt the times of their consents
     */
    PruningRound next(Set<String> agreed, Map<String, Cut> forgotten, JsonObject agreedAt) {
        JsonObject.Builder json = JsonObject.builder().put("before", id).put("members", JsonArray.ofStrings(agreed));
        Map<String, Cut> sorted = new TreeMap<>(forgotten);
        sorted.forEach((name, cut) -> json.put(name, cut.toJson()));
        return new PruningRound(number + 1, CanonicalJson.digest(json.build()).substring(0, ID_DIGITS), id, agreed,
                sorted, agreedAt);
    }

    /** Returns whether a run of a node has certainly started after this round, so that none of its writes is pruned. */
    boolean precedes(String node, double started) {
        return times.get(node) instanceof JsonNumber agreed && agreed.value() < started;
    }

    /** Returns a round of which only the tag is known. */
    static PruningRound at(String tag) throws ProtocolException {
        int dash = dash(tag);
        return new PruningRound(number(tag, dash), tag.substring(dash + 1), UNKNOWN, Set.of(), Map.of(),
                JsonObject.EMPTY);
    }

    /** Returns whether the whole round is known and can be sent to other nodes. */
    boolean isKnown() {
        return !before.equals(UNKNOWN);
    }

    /** Returns the number and id, which messages contain. */
    String tag() {
        return number + "-" + id;
    }

    /** Returns whether this is the round after another one. */
    boolean follows(PruningRound other) {
        return number == other.number + 1 && before.equals(other.id);
    }

    /**
     * Returns whether this round is behind another one. Two rounds with the same number are ordered by their ids, so
     * that nodes with diverged rounds converge.
     */
    boolean isBehind(String tag) throws ProtocolException {
        int dash = dash(tag);
        int theirs = number(tag, dash);
        return theirs > number || theirs == number && tag.substring(dash + 1).compareTo(id) > 0;
    }

    private static int dash(String tag) throws ProtocolException {
        int dash = tag.indexOf('-');
        if (dash < 1 || dash > 10) {
            throw new ProtocolException("a pruning round must have a number");
        }
        return dash;
    }

    private static int number(String tag, int dash) throws ProtocolException {
        int number = 0;
        for (int i = 0; i < dash; i++) {
            int digit = tag.charAt(i) - '0';
            if (digit < 0 || digit > 9 || number > (Integer.MAX_VALUE - digit) / 10) {
                throw new ProtocolException("the number of a pruning round is not valid");
            }
            number = 10 * number + digit;
        }
        return number;
    }

    /**
     * Applies this round to an entry of the previous round.
     *
     * @return null if the entry is removed
     */
    <S extends Lattice<S>> @Nullable Entry<S> prune(Entry<S> entry) {
        Cut cut = cuts.get(entry.key.name());
        if (cut == null) {
            return entry;
        }
        if (cut.ended.isEmpty()) {
            return entry.epoch <= cut.epoch ? null : entry.at(entry.epoch - cut.epoch - 1, entry.state);
        }
        S state = entry.state;
        return entry.epoch != cut.epoch || state == null ? entry : entry.at(entry.epoch, without(state, cut.ended));
    }

    @SuppressWarnings("unchecked") // pruning a lattice returns one of the same type
    private static <S extends Lattice<S>> S without(S state, Set<String> replicas) {
        return state instanceof Prunable<?> prunable ? (S) prunable.pruned(replicas) : state;
    }

    /**
     * {@code {"round":…,"id":…,"before":…,"members":[…],"cuts":{"<type>/<id>":[<epoch>,"<replica>",…],…},
     * "times":{"<node>":…,…}}}.
     */
    JsonObject toJson() {
        return JsonObject.builder().put("round", number).put("id", id).put("before", before)
                .put("members", JsonArray.ofStrings(members)).put("cuts", cutsToJson(cuts)).put("times", times).build();
    }

    static JsonObject cutsToJson(Map<String, Cut> cuts) {
        JsonObject.Builder all = JsonObject.builder();
        cuts.forEach((name, cut) -> all.put(name, cut.toJson()));
        return all.build();
    }

    static Map<String, Cut> readCuts(JsonObject json) throws ProtocolException {
        Map<String, Cut> cuts = new TreeMap<>();
        for (int i = 0; i < json.size(); i++) {
            cuts.put(json.name(i), Cut.read(JsonCasts.array(json.value(i), "cut")));
        }
        return cuts;
    }

    static PruningRound read(JsonObject json) throws ProtocolException {
        return new PruningRound(json.integer("round", 1, Integer.MAX_VALUE - 1), json.string("id"),
                json.string("before"),
                new TreeSet<>(json.array("members").strings()), readCuts(json.object("cuts")),
                Objects.requireNonNullElse(json.optionalObject("times"), JsonObject.EMPTY));
    }
}
