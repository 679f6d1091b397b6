package dev.thalweg.service.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** The order of the items that nobody moves. Once somebody has seen two of them, it is the same forever. */
final class Order {
    private record Pair(String first, String second) {}

    /** The items that were seen on both sides of another one. */
    final Set<String> swapped = new HashSet<>();

    private final Set<Pair> seen = new HashSet<>();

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
                    boolean reversed = seen.contains(new Pair(pair.second, pair.first));
                    if (reversed && report == null || !seen.add(pair) || !reversed) {
                        continue;
                    }
                    swapped.addAll(List.of(pair.first, pair.second));
                    report.accept(pair.first, pair.second);
                }
            }
        }
    }
}
