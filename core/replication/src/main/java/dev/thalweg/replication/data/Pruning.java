package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.crdt.Prunable;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.platform.Ids;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Removes metadata that no node needs any more, after all nodes have agreed to it. */
final class Pruning {
    /*
     * Every run of a node uses a new replica id, and every deleted key leaves its epoch behind. Pruning removes this
     * metadata so that it does not accumulate. These can be removed:
     *
     * - a retired replica from a key for which all members have the same contributions of that replica. Nobody writes
     *   with its id any more, so they stay the same. A member refuses to remove its own replica id.
     * - a deleted key whose deletion all members have.
     *
     * The first member by name proposes. The keys to which all members consent form the next round (see PruningRound),
     * which the proposer applies first. Consent is persisted before it is sent. A member that has consented and then
     * lost its data, because it restarted without a journal, has less data than the others but nothing else, which is
     * harmless.
     *
     * A proposal stays open for some time, and members that have not responded are asked again. Since all members must
     * consent in the round that the new one follows, a permanent member is never more than one round behind. A node
     * that was not a member must reset itself, even if it is only one round behind.
     *
     * Messages name their round and are accepted only in the same round. Counts of retired replicas inside maps cannot
     * be combined: a node that removes the key concurrently would lack the dot that identifies them, and its removal
     * would miss them.
     *
     * Reconsider pruning for clusters in which some member is always down, or for stores so large that checking all
     * keys once a minute is noticeable.
     */
    private static final int MAX_CUTS = 256;
    /* How many times the next proposal is postponed while this one is open. */
    private static final int PATIENCE = 8;

    private final Store store;
    private final Ids ids;
    private final Owner owner;
    private final Map<String, String> current = new HashMap<>();
    private @Nullable Proposal open;
    private int proposals;

    /** The node to which this belongs. */
    interface Owner {
        /** Returns the names of all nodes. */
        Set<String> members();

        /** Returns the replica id of this node. */
        String replica();

        /** Returns the time of this node's clock. */
        double now();

        PruningRound currentRound();

        void send(String node, Message message);

        /** Applies a round to which all members have agreed. */
        void advance(PruningRound next);
    }

    private static final class Proposal {
        final int number;
        final Map<String, PruningRound.Cut> cuts;
        final PruningRound after;
        final Set<String> members;
        final Set<String> missing;
        final Message.Propose message;
        final Map<String, JsonValue> times = new TreeMap<>();
        int age;

        Proposal(int number, Map<String, PruningRound.Cut> cuts, PruningRound after, Set<String> members,
                Set<String> missing,
                Message.Propose message) {
            this.number = number;
            this.cuts = cuts;
            this.after = after;
            this.members = members;
            this.missing = missing;
            this.message = message;
        }
    }

    Pruning(Store store, Ids ids, Owner owner) {
        this.store = store;
        this.ids = ids;
        this.owner = owner;
    }

    /**
     * Sends a proposal if this node is the proposer.
     *
     * @param requester identifies this run of the node
     */
    void propose(String self, String requester) {
        Set<String> members = owner.members();
        if (members.isEmpty() || !members.iterator().next().equals(self)) {
            return;
        }
        Proposal before = open;
        if (before != null && before.age < PATIENCE) {
            before.age++;
            remind();
            return;
        }
        open = null;
        Map<String, PruningRound.Cut> cuts = candidates();
        if (cuts.isEmpty()) {
            // A replica may have been retired since its node last responded, so all nodes are asked again next time.
            current.clear();
            return;
        }
        proposals++;
        Set<String> asked = new TreeSet<>(members);
        Set<String> missing = new TreeSet<>(asked);
        missing.remove(self);
        JsonObject.Builder shares = JsonObject.builder();
        for (Map.Entry<String, PruningRound.Cut> cut : cuts.entrySet()) {
            shares.put(cut.getKey(), String.valueOf(share(cut.getKey(), cut.getValue())));
        }
        Proposal made = new Proposal(proposals, cuts, owner.currentRound(), asked, missing,
                new Message.Propose(requester, proposals, JsonArray.ofStrings(asked), PruningRound.cutsToJson(cuts),
                        shares.build()));
        open = made;
        made.times.put(self, JsonValue.of(owner.now()));
        remind();
        decide(made);
    }

    /** Sends the proposal again to the nodes that have not responded. */
    void remind() {
        Proposal proposal = open;
        if (proposal != null && proposal.after.tag().equals(owner.currentRound().tag())) {
            for (String node : proposal.missing) {
                owner.send(node, proposal.message);
            }
        } else {
            open = null;
        }
    }

    private Map<String, PruningRound.Cut> candidates() {
        Set<String> writing = new HashSet<>(current.values());
        writing.add(owner.replica());
        Map<String, PruningRound.Cut> cuts = new TreeMap<>();
        List<Entry<?>> all = new ArrayList<>(store.all());
        int start = all.isEmpty() ? 0 : Math.min(all.size() - 1, (int) (ids.fraction() * all.size()));
        for (int i = 0; i < all.size() && cuts.size() < MAX_CUTS; i++) {
            Entry<?> entry = all.get((start + i) % all.size());
            Lattice<?> state = entry.state;
            if (state == null) {
                cuts.put(entry.key.name(), new PruningRound.Cut(entry.epoch, Set.of()));
            } else if (state instanceof Prunable<?> prunable) {
                Set<String> ended = new HashSet<>();
                for (String replica : prunable.prunable()) {
                    if (!writing.contains(replica) && ended.size() < MAX_CUTS) {
                        ended.add(replica);
                    }
                }
                if (!ended.isEmpty()) {
                    cuts.put(entry.key.name(), new PruningRound.Cut(entry.epoch, ended));
                }
            }
        }
        return cuts;
    }

    /** Returns a digest of the data that would be removed, or null if this node does not consent. */
    private @Nullable String share(String name, PruningRound.Cut cut) {
        Entry<?> entry = store.get(name);
        if (entry == null || entry.epoch != cut.epoch() || cut.ended().contains(owner.replica())) {
            return null;
        }
        Lattice<?> state = entry.state;
        if (state == null) {
            return "";
        }
        if (!(state instanceof Prunable<?> prunable)
                || !new HashSet<>(prunable.prunable()).containsAll(cut.ended())) {
            return null;
        }
        return CanonicalJson.digest(prunable.share(cut.ended()));
    }

    /**
     * Returns the keys to which this node consents; none if it has other members.
     *
     * @return the response, to be sent once all data of this node is durable
     */
    Message.Consent consent(Message.Propose proposal) throws ProtocolException {
        List<String> names = new ArrayList<>();
        if (proposal.members().equals(JsonArray.ofStrings(owner.members()))) {
            // If two nodes propose, the later proposal counts.
            open = null;
            for (Map.Entry<String, PruningRound.Cut> cut : PruningRound.readCuts(proposal.cuts()).entrySet()) {
                String mine = share(cut.getKey(), cut.getValue());
                JsonValue theirs = proposal.shares().get(cut.getKey());
                if (mine != null && JsonValue.of(mine).equals(theirs)) {
                    names.add(cut.getKey());
                }
            }
        }
        return new Message.Consent(proposal.requester(), proposal.number(), names, owner.replica(), owner.now());
    }

    /** Processes the response to this node's proposal. */
    void consented(String node, Message.Consent consent) {
        current.put(node, consent.replica());
        Proposal proposal = open;
        if (proposal == null || proposal.number != consent.number() || !proposal.missing.remove(node)) {
            return;
        }
        proposal.times.put(node, JsonValue.of(consent.time()));
        proposal.cuts.keySet().retainAll(new HashSet<>(consent.names()));
        decide(proposal);
    }

    private void decide(Proposal proposal) {
        if (!proposal.missing.isEmpty()) {
            return;
        }
        open = null;
        current.keySet().retainAll(owner.members());
        if (!proposal.cuts.isEmpty() && proposal.after.tag().equals(owner.currentRound().tag())) {
            owner.advance(proposal.after.next(proposal.members, proposal.cuts, JsonObject.of(proposal.times)));
        }
    }
}
