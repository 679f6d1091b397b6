package dev.thalweg.web.lattices;

import dev.thalweg.crdt.Lattice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The states that were reached and their partial order, reduced to the direct successors.
 *
 * @param <S> the type of the states
 */
final class HasseDiagram<S extends Lattice<S>> {
    /** The maximum number of states that a drawing can show. */
    static final int MOST = 14;

    private final List<S> states = new ArrayList<>();
    /* The number of each state, which remains the same while the state is shown. */
    private final List<Integer> numbers = new ArrayList<>();
    private int made;

    /**
     * Adds a state unless it exists. If there are too many, the oldest one that no replica is in is removed.
     *
     * @param held whether a replica is in a state
     */
    void reach(S state, Predicate<S> held) {
        if (indexOf(state) >= 0) {
            return;
        }
        states.add(state);
        numbers.add(++made);
        for (int i = 0; i < states.size() && states.size() > MOST; i++) {
            if (!held.test(states.get(i))) {
                states.remove(i);
                numbers.remove(/* index */ i);
                i = states.size();
            }
        }
    }

    int size() {
        return states.size();
    }

    S state(int index) {
        return states.get(index);
    }

    /** Returns the number of the state, starting at 1. */
    int number(int index) {
        return numbers.get(index);
    }

    /** Whether no state has been removed. */
    boolean isWhole() {
        return made == states.size();
    }

    int indexOf(S state) {
        for (int i = 0; i < states.size(); i++) {
            if (states.get(i).equals(state)) {
                return i;
            }
        }
        return -1;
    }

    /** Whether one state is less than another. */
    boolean isBelow(int low, int high) {
        return low != high && states.get(high).covers(states.get(low));
    }

    /** Whether one state is less than another, with no third one between them. */
    boolean isDirectlyBelow(int low, int high) {
        boolean direct = isBelow(low, high);
        for (int i = 0; i < states.size() && direct; i++) {
            direct = !(isBelow(low, i) && isBelow(i, high));
        }
        return direct;
    }

    /** Returns the length of the longest path from a minimal state to each state. */
    int[] ranks() {
        int[] ranks = new int[states.size()];
        // A path has at most as many steps as there are states. Each round completes the next rank.
        for (int round = 0; round < ranks.length; round++) {
            for (int high = 0; high < ranks.length; high++) {
                for (int low = 0; low < ranks.length; low++) {
                    if (ranks[high] <= ranks[low] && isBelow(low, high)) {
                        ranks[high] = ranks[low] + 1;
                    }
                }
            }
        }
        return ranks;
    }
}
