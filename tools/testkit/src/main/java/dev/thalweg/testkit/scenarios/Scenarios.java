package dev.thalweg.testkit.scenarios;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.RandomRunner;
import dev.thalweg.testkit.Script;
import dev.thalweg.testkit.Subject;
import dev.thalweg.testkit.Subjects;
import dev.thalweg.testkit.TreeCorpus;
import dev.thalweg.testkit.TreeScenario;
import dev.thalweg.testkit.laws.LatticeModel;
import dev.thalweg.testkit.laws.LatticeModels;
import dev.thalweg.testkit.laws.Laws;
import dev.thalweg.testkit.trace.ListScenario;
import dev.thalweg.testkit.trace.TextScenario;
import org.jspecify.annotations.Nullable;

/** Runs deterministic scenarios by name and returns a digest, to compare the compilation targets. */
public final class Scenarios {
    private static final String RANDOM = "random/";
    private static final String SEED = "/seed/";
    private static final String LATTICE = "lattice/";
    private static final String TEXT = "text";
    private static final String LIST = "list";
    private static final String SPELLING = "spelling";
    private static final String SCRIPT = "script/";
    private static final String TREES = "trees";
    private static final String RECORDED = "tree/";

    private Scenarios() {}

    /**
     * Runs a scenario.
     *
     * @param name {@code random/map/seed/17}: the script generated from a seed, for any of {@link Subjects};
     *             {@code lattice/or-set/seed/17}: a case of a lattice; {@code text/seed/17}: replicas of a text;
     *             {@code list/seed/17}: replicas of a list, of tables and of an ephemeral store;
     *             {@code spelling/seed/17}: numbers, base64 and parts of URLs; {@code script/<json>}: that script or
     *             corpus entry; {@code tree/<json>}: that corpus entry of a tree;
     *             {@code trees/seed/17}: clients of a tree
     * @return the digest of the complete outcome, 64 lower-case hexadecimal digits
     * @throws IllegalArgumentException when the scenario is unknown
     * @throws IllegalStateException when the structure fails
     */
    public static String run(String name) {
        int seed = name.indexOf(SEED);
        if (name.startsWith(LATTICE) && seed >= LATTICE.length()) {
            LatticeModel<?> lattice = LatticeModels.find(name.substring(LATTICE.length(), seed));
            if (lattice == null) {
                throw new IllegalArgumentException("unknown lattice in scenario " + name);
            }
            return Laws.digest(lattice, number(name, seed + SEED.length()));
        }
        if (seed == TEXT.length() && name.startsWith(TEXT)) {
            return TextScenario.digest(number(name, seed + SEED.length()));
        }
        if (seed == LIST.length() && name.startsWith(LIST)) {
            return ListScenario.digest(number(name, seed + SEED.length()));
        }
        if (seed == SPELLING.length() && name.startsWith(SPELLING)) {
            return SpellingScenario.digest(number(name, seed + SEED.length()));
        }
        if (seed == TREES.length() && name.startsWith(TREES)) {
            return TreeScenario.digest(number(name, seed + SEED.length()));
        }
        if (name.startsWith(RECORDED)) {
            return recorded(name.substring(RECORDED.length()));
        }
        RandomRunner.Run run = find(name);
        if (run.failure() != null) {
            throw new IllegalStateException(name + ": " + run.failure());
        }
        return run.digest();
    }

    private static String recorded(String json) {
        try {
            return TreeCorpus.digest(JsonCasts.object(JsonValue.parse(json), "script"));
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("not a script: " + e.getMessage(), e);
        }
    }

    private static RandomRunner.Run find(String name) {
        if (name.startsWith(SCRIPT)) {
            return script(name.substring(SCRIPT.length()));
        }
        int seed = name.indexOf(SEED);
        if (!name.startsWith(RANDOM) || seed < RANDOM.length()) {
            throw new IllegalArgumentException("unknown scenario " + name);
        }
        return subject(name.substring(RANDOM.length(), seed), name).generate(number(name, seed + SEED.length()));
    }

    private static RandomRunner.Run script(String json) {
        try {
            Script script = Script.read(JsonValue.parse(json));
            return subject(script.structure(), script.structure()).play(script);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("not a script: " + e.getMessage(), e);
        }
    }

    private static Subject subject(String structure, String name) {
        @Nullable
        Subject subject = Subjects.find(structure);
        if (subject == null) {
            throw new IllegalArgumentException(
                    "unknown structure in scenario " + name + "; known are " + Subjects.names());
        }
        return subject;
    }

    private static int number(String name, int from) {
        int number = 0;
        for (int i = from; i < name.length(); i++) {
            int digit = name.charAt(i) - '0';
            if (digit < 0 || digit > 9 || i - from > 8) {
                throw new IllegalArgumentException("the seed of " + name + " must be from 0 to 999999999");
            }
            number = number * 10 + digit;
        }
        return number;
    }
}
