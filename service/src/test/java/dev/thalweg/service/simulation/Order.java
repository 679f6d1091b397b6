package dev.thalweg.service.simulation;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;

/** The order of the items that nobody moves. Once somebody has seen two of them, it is the same forever. */
final class Order {
    private record Pair(String first, String second) {}

    private final Set<Pair> seen = new HashSet<>();

    /** Notes the order of some items and their neighbours, and reports each pair that was seen in the other order. */
    void see(View view, Set<String> names, BiConsumer<String, String> swapped) {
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
                    if (seen.contains(new Pair(pair.second, pair.first))) {
                        swapped.accept(pair.first, pair.second);
                    } else {
                        seen.add(pair);
                    }
                }
            }
        }
    }
}
