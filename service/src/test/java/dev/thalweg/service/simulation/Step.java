package dev.thalweg.service.simulation;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One line of a script, such as {@code type 2 371 10}.
 *
 * @param slot   the number of the tab
 * @param choice the seed for all that the action chooses; from 1000 on, the step is aimed
 * @param pause  the milliseconds that pass afterwards
 */
record Step(Action action, int slot, int choice, int pause) {
    private static final int[] PAUSES = {0, 0, 1, 4, 8, 15, 30, 60, 300, 1500};
    private static final int AIMED = 1000;
    private static final Set<Feature> COMMON = EnumSet.of(Feature.CARDS, Feature.TEXTS, Feature.UNDO, Feature.OFFLINE);

    /** Returns the script of a seed, which has a random subset of the features with random weights. */
    static List<Step> generate(long seed) {
        Random random = random(seed);
        double share = 0.15 + 0.5 * random.nextDouble();
        List<Step> steps = new ArrayList<>();
        List<Action> urn = new ArrayList<>(List.of(Action.TYPE, Action.SET_FIELD));
        for (Feature feature : Feature.values()) {
            int factor = random.nextDouble() < (COMMON.contains(feature) ? 0.75 : share) ? 1 + random.nextInt(3) : 0;
            for (Action action : Action.values()) {
                if (action.feature == feature) {
                    IntStream.range(0, factor * action.weight).forEach(i -> urn.add(action));
                }
            }
        }
        if (urn.contains(Action.FORBIDDEN_EDIT)) {
            steps.add(new Step(Action.INSTALL_RULES, 0, random.nextInt(1000), 0));
        }
        if (urn.contains(Action.COMMENT)) {
            steps.add(new Step(Action.DEPLOY, 0, random.nextInt(1000), 0));
        }
        int[] slots = random.ints(2 + random.nextInt(3), 0, World.TABS).toArray();
        int slot = slots[0];
        // With short pauses, most edits are concurrent.
        int pauses = PAUSES.length - random.nextInt(5);
        for (int i = random.nextInt(40) == 0 ? 150 + random.nextInt(150) : 20 + random.nextInt(50); i > 0; i--) {
            slot = random.nextBoolean() ? slot : slots[random.nextInt(slots.length)];
            steps.add(new Step(urn.get(random.nextInt(urn.size())), slot, random.nextInt(2 * AIMED),
                    PAUSES[random.nextInt(pauses)]));
        }
        return steps;
    }

    /** Returns whether it prefers what another page has just edited, and the rarer variants of its action. */
    boolean isAimed() {
        return choice >= AIMED;
    }

    Step withPause(int millis) {
        return new Step(action, slot, choice, millis);
    }

    /** The first numbers of {@link Random} are similar for similar seeds, so the seed is mixed. */
    static Random random(long seed) {
        long mixed = (seed + 1) * 0x9E3779B97F4A7C15L;
        return new Random(mixed ^ mixed >>> 29);
    }

    /** Reads steps that are separated by lines or semicolons. A {@code #} begins a comment. */
    static List<Step> parse(String script) {
        return script.replaceAll("#.*", "").replace(';', '\n').lines().filter(line -> !line.isBlank()).map(line -> {
            String[] words = line.strip().split(" +");
            if (words.length != 4) {
                throw new IllegalArgumentException("a step has an action and three numbers, was: " + line);
            }
            return new Step(Action.valueOf(words[0].toUpperCase(Locale.ROOT)), Integer.parseInt(words[1]),
                    Integer.parseInt(words[2]), Integer.parseInt(words[3]));
        }).toList();
    }

    static String format(List<Step> steps) {
        return steps.stream().map(Step::toString).collect(Collectors.joining("; "));
    }

    @Override
    public String toString() {
        return action.name().toLowerCase(Locale.ROOT) + " " + slot + " " + choice + " " + pause;
    }
}
