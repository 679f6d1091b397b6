package dev.thalweg.replication.data;

import dev.thalweg.crdt.Lattice;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Outcome;

/** The current pruning round of a node, and the transitions to later rounds. */
final class PruningState implements DataJournal.Recovery {
    private final Store store;
    private final DataJournal journal;
    private final Owner owner;
    private PruningRound currentRound = PruningRound.START;
    /* Whether the store contains only writes of this run of the node, which no round can have removed. */
    private boolean onlyOwnWrites = true;

    /** The node to which this belongs. */
    interface Owner {
        /** Returns the name of this node. */
        String self();

        void send(String node, Message message);

        /** Returns a summary of this node's contents. */
        Message.Status status();

        /** Applies a round to the pending deltas for other nodes. */
        void prune(PruningRound next);

        /** Called when an entry was removed. It returns if other nodes still have it. */
        void entryRemoved(Entry<?> entry);

        /** Called when an entry lost late writes of a retired replica. */
        void entryReduced(Entry<?> entry);

        /** Continues with a new replica id, because all writes with the previous one were removed. */
        void renewReplica();

        /** Called when the store was emptied for a round. */
        void discarded(PruningRound next);

        /**
         * Reports lost data.
         *
         * @param what a description, for humans
         */
        void report(String what);
    }

    PruningState(Store store, DataJournal journal, Owner owner) {
        this.store = store;
        this.journal = journal;
        this.owner = owner;
    }

    PruningRound currentRound() {
        return currentRound;
    }

    String tag() {
        return currentRound.tag();
    }

    /** Records that the store contains writes of other nodes. */
    void markShared() {
        onlyOwnWrites = false;
    }

    @Override
    public void recovered(Entry<?> entry, String tag) throws ProtocolException {
        if (!tag.equals(currentRound.tag())) {
            // The records of the rounds in between are lost, so the existing data cannot be converted to this round.
            lost("pruning rounds between " + currentRound.tag() + " and " + tag + ", and earlier writes");
            currentRound = PruningRound.at(tag);
        }
        onlyOwnWrites = false;
        join(entry);
    }

    private <S extends Lattice<S>> void join(Entry<S> entry) {
        Entry<S> before = store.get(entry.key);
        store.put(before == null ? entry : before.join(entry));
    }

    @Override
    public void recovered(PruningRound round, boolean reset, boolean joined) {
        onlyOwnWrites = false;
        if (reset) {
            store.clear();
        } else if (!joined && round.follows(currentRound)) {
            pruneStore(round);
        } else if (!joined && !round.tag().equals(currentRound.tag()) && !store.all().isEmpty()) {
            lost("pruning rounds before " + round.tag() + ", and earlier writes");
        }
        currentRound = round;
    }

    @Override
    public void damaged(int version, String reason) {
        owner.report("record " + version + ": " + reason);
    }

    private void lost(String what) {
        store.clear();
        owner.report("lost: " + what);
    }

    /**
     * Compares the round of a message's sender. If it differs, the node that is behind is informed.
     *
     * @return whether both are in the same round
     */
    boolean isSameRound(String node, String tag) throws ProtocolException {
        if (tag.equals(currentRound.tag())) {
            return true;
        }
        if (currentRound.isBehind(tag)) {
            owner.send(node, owner.status());
        } else if (currentRound.isKnown()) {
            owner.send(node, new Message.Pruned(currentRound));
        }
        return false;
    }

    /** Processes the round of another node. */
    void receive(PruningRound theirs) throws ProtocolException {
        if (!currentRound.isBehind(theirs.tag())) {
            return;
        }
        if (theirs.follows(currentRound) && theirs.members.contains(owner.self())) {
            advance(theirs);
        } else if (onlyOwnWrites) {
            currentRound = theirs;
            journal.join(theirs);
            owner.prune(PruningRound.at(theirs.tag()));
            journal.sync(Outcome.ignored());
        } else {
            // The others have removed some of this node's data, and it cannot determine which.
            owner.report(
                    "this node missed a pruning round, so it discards its data and fetches it from the other nodes");
            store.all().forEach(owner::entryRemoved);
            owner.renewReplica();
            store.clear();
            currentRound = theirs;
            journal.reset(theirs);
            owner.discarded(theirs);
            journal.sync(Outcome.ignored());
        }
    }

    /** Applies the next round. */
    void advance(PruningRound next) {
        pruneStore(next);
        currentRound = next;
        journal.prune(next);
        owner.prune(next);
        journal.sync(Outcome.ignored());
    }

    private void pruneStore(PruningRound next) {
        for (String name : next.cuts.keySet()) {
            Entry<?> entry = store.get(name);
            Entry<?> pruned = entry == null ? null : next.prune(entry);
            if (pruned != null) {
                store.put(pruned);
                if (entry != null && !pruned.isAlike(entry)) {
                    // Late writes of the retired replica, which nobody acknowledged, arrived only here and after this
                    // node had consented.
                    owner.entryReduced(pruned);
                }
            } else if (entry != null) {
                // The node re-created the key without knowing that it had been deleted.
                owner.entryRemoved(entry);
                store.remove(name);
            }
        }
    }
}
