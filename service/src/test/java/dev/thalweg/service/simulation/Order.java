package dev.thalweg.service.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The order of the items that nobody moves. Once somebody has seen two of them, it is the same forever. */
final class Order {
    private record Pair(String first, String second) {}

    /** The items that were seen on both sides of another one. */
    final Set<String> swapped = new HashSet<>();

    /** The items that an undo or a restore has brought back. They belong behind what others have inserted in their place. */
    final Set<String> returned = new HashSet<>();
    private final Set<Pair> seen = new HashSet<>();
    /*
     * For a new item and another one, the same pair with the new item's left neighbour, if those two were inserted
     * concurrently and have no order yet. The new item may change sides together with its neighbour.
     */
    private final Map<Pair, Pair> undecided = new HashMap<>();
    /* The pairs that were seen in an order that need not last. */
    private final Set<Pair> provisional = new HashSet<>();
    private final Consumer<Excuse> excuses;

    Order(Consumer<Excuse> excuses) {
        this.excuses = excuses;
    }

    /**
     * Notes the order of some items and their neighbours.
     *
     * @param report receives once each pair that was seen in the other order; null for a view with pending edits
     */
    void see(View view, Set<String> names, BiConsumer<String, String> report) {
        for (int i = 0; i < view.entries.size(); i++) {
            View.Entry entry = view.entries.get(i);
            if (!names.contains(entry.name()) || entry.isValue() || entry.isCard()
                    || view.doubled.contains(entry.name())) {
                continue;
            }
            for (int j = 0; j < view.entries.size(); j++) {
                View.Entry other = view.entries.get(j);
                if (i != j && other.list().equals(entry.list()) && !view.doubled.contains(other.name())) {
                    Pair pair = i < j ? new Pair(entry.name(), other.name()) : new Pair(other.name(), entry.name());
                    Pair opposite = new Pair(pair.second, pair.first);
                    if (report == null && i > 0 && j != i - 1 && view.entries.get(i - 1).list().equals(entry.list())) {
                        String left = view.entries.get(i - 1).name();
                        Pair decisive = i < j ? new Pair(left, other.name()) : new Pair(other.name(), left);
                        if (!seen.contains(decisive) || undecided.containsKey(decisive)) {
                            undecided.put(pair, decisive);
                        }
                    } else if (report != null && undecided.remove(opposite) instanceof Pair decisive
                            && seen.contains(new Pair(decisive.second, decisive.first))) {
                        if (seen.remove(opposite)) {
                            excuses.accept(Excuse.NEIGHBOUR);
                        }
                        swapped.add(decisive.first.equals(opposite.first) ? decisive.first : decisive.second);
                    }
                    boolean reversed = seen.contains(opposite);
                    if (report == null && (reversed || isContradicted(view, i, j))) {
                        provisional.add(pair);
                    } else if (seen.add(pair) && reversed) {
                        swapped.addAll(List.of(pair.first, pair.second));
                        report.accept(pair.first, pair.second);
                    } else if (report != null && provisional.remove(opposite)) {
                        excuses.accept(Excuse.PROVISIONAL);
                    }
                }
            }
        }
    }

    void forget(String name) {
        List<Pair> pairs = seen.stream().filter(pair -> pair.first.equals(name) || pair.second.equals(name)).toList();
        pairs.forEach(seen::remove);
        provisional.addAll(pairs);
    }

    /*
     * Until a deferred edit is rebased, its page can show its item too far to the left. A new item must stay behind its left
     * neighbour, but the misplaced one may pass it when it goes to its place.
     */
    private boolean isContradicted(View view, int added, int other) {
        String name = view.entries.get(other).name();
        return other > added
                ? view.entries.subList(0, added).stream().anyMatch(left -> seen.contains(new Pair(name, left.name()))
                        || returned.contains(left.name()) && (!seen.contains(new Pair(left.name(), name))
                                || view.entries.get(other).place().equals(View.BETWEEN)))
                : other < added - 1 && view.entries.subList(other + 1, view.entries.size()).stream()
                        .anyMatch(right -> view.entries.subList(0, other + 1).stream()
                                .anyMatch(left -> seen.contains(new Pair(right.name(), left.name()))));
    }
}
