package dev.thalweg.service.simulation;

import java.util.ArrayList;
import java.util.List;

/** Counts how often two features have met: both have had an effect within a few steps of one run. */
final class Pairs {
    private static final int DISTANCE = 5;
    private static final Feature[] FEATURES = Feature.values();

    private final int[][] counts = new int[FEATURES.length][FEATURES.length];

    /** @param effects the features of the steps of a run that have had an effect */
    void add(List<Feature> effects) {
        for (int i = 0; i < effects.size(); i++) {
            for (Feature earlier : effects.subList(Math.max(0, i - DISTANCE), i)) {
                int later = effects.get(i).ordinal();
                counts[Math.min(earlier.ordinal(), later)][Math.max(earlier.ordinal(), later)]++;
            }
        }
    }

    /** Returns the pairs that have met at most so many times. */
    List<String> atMost(int limit) {
        List<String> pairs = new ArrayList<>();
        for (int one = 0; one < FEATURES.length; one++) {
            for (int other = one + 1; other < FEATURES.length; other++) {
                if (counts[one][other] <= limit) {
                    pairs.add(FEATURES[one] + " with " + FEATURES[other]);
                }
            }
        }
        return pairs;
    }

    @Override
    public String toString() {
        int least = 0;
        while (atMost(least).isEmpty()) {
            least++;
        }
        return "The rarest pair of features met " + least + " times: " + atMost(least).getFirst();
    }
}
