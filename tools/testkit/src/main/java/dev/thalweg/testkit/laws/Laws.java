package dev.thalweg.testkit.laws;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.crdt.Lattice;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.Rng;
import dev.thalweg.testkit.Shrinker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the laws of the lattices with random cases. */
public final class Laws {
    /**
     * A violated law.
     *
     * @param failing the smallest failing case that was found
     * @param failure the error in this case
     */
    public record Broken(String type, Law law, LawCase failing, String failure) {
        /** Returns the JSON that is saved in a file. */
        public JsonObject toJson() {
            return failing.toJson().with("lattice", JsonValue.of(type)).with("law", JsonValue.of(law.title()))
                    .with("failed", JsonValue.of(failure));
        }
    }

    private Laws() {}

    /** Returns the laws that apply to a lattice. */
    public static Set<Law> of(LatticeModel<?> model) {
        Set<Law> laws = EnumSet.noneOf(Law.class);
        for (Law law : Law.values()) {
            if (law.appliesTo(model)) {
                laws.add(law);
            }
        }
        return laws;
    }

    /**
     * Checks all laws in cases generated from consecutive seeds, each until it fails.
     *
     * @param watch receives the number of cases played
     * @return the violated laws
     */
    public static Map<Law, Broken> check(LatticeModel<?> model, int seed, int cases, Watch watch) {
        Set<Law> holding = of(model);
        Map<Law, Broken> broken = new EnumMap<>(Law.class);
        for (int i = 0; i < cases && !holding.isEmpty(); i++) {
            LawCase made = LawCase.generate(model, seed + i);
            for (Law law : failures(model, holding, made)) {
                holding.remove(law);
                broken.put(law, shrink(model, law, made));
            }
            watch.played(i + 1);
        }
        return broken;
    }

    /** Receives the progress of a check. */
    @FunctionalInterface
    public interface Watch {
        /**
         * Called after each case.
         *
         * @param cases number of cases played so far
         */
        void played(int cases);
    }

    /**
     * Checks a saved case again.
     *
     * @return the error, or null when the law holds
     * @throws ProtocolException when the JSON is not a case
     */
    public static @Nullable String replay(JsonObject kept) throws ProtocolException {
        LatticeModel<?> model = LatticeModels.find(kept.string("lattice"));
        if (model == null) {
            throw new ProtocolException("unknown lattice " + kept.string("lattice") + "; known are "
                    + LatticeModels.names());
        }
        for (Law law : Law.values()) {
            if (law.title().equals(kept.string("law"))) {
                return failure(model, law, LawCase.read(kept));
            }
        }
        throw new ProtocolException("unknown law " + kept.string("law"));
    }

    /**
     * Returns a SHA-256 digest of all states and values at the end of a case, which is equal on every compilation
     * target.
     */
    public static String digest(LatticeModel<?> model, int seed) {
        return digestOf(model, seed);
    }

    private static <S extends Lattice<S>> String digestOf(LatticeModel<S> model, int seed) {
        PlayedCase<S> world = PlayedCase.play(model, LawCase.generate(model, seed), (moment, node) -> {});
        StringBuilder all = new StringBuilder();
        for (S state : world.states) {
            all.append(state.digest()).append(state.value().toJson());
        }
        all.append(world.join(world.states).digest());
        return Hex.encode(Sha256.digest(Utf8.encode(all.toString())));
    }

    private static Broken shrink(LatticeModel<?> model, Law law, LawCase failing) {
        LawCase small = failing.withSteps(Shrinker.remove(failing.steps(),
                steps -> failure(model, law, failing.withSteps(steps)) != null));
        String failure = failure(model, law, small);
        return new Broken(model.name(), law, small, failure == null ? "" : failure);
    }

    /* The case is played once for all laws. */
    private static <S extends Lattice<S>> List<Law> failures(LatticeModel<S> model, Set<Law> laws, LawCase made) {
        PlayedCase<S> world;
        try {
            world = play(model, made);
        } catch (RuntimeException e) {
            return List.copyOf(laws);
        }
        List<Law> broken = new ArrayList<>();
        for (Law law : laws) {
            if (failure(law, world) != null) {
                broken.add(law);
            }
        }
        return Collections.unmodifiableList(broken);
    }

    private static <S extends Lattice<S>> @Nullable String failure(LatticeModel<S> model, Law law, LawCase made) {
        PlayedCase<S> world;
        try {
            world = play(model, made);
        } catch (RuntimeException e) {
            return explain(e);
        }
        return failure(law, world);
    }

    private static <S extends Lattice<S>> PlayedCase<S> play(LatticeModel<S> model, LawCase made) {
        return PlayedCase.play(model, made,
                (world, node) -> model.changes().check(world.states.get(node), made.honest()));
    }

    /* Any exception of a lattice is a finding. */
    private static @Nullable String failure(Law law, PlayedCase<?> world) {
        try {
            law.check(world, new Rng(~world.played.seed()));
            return null;
        } catch (ProtocolException e) {
            return "refused: " + e.getMessage();
        } catch (RuntimeException e) {
            return explain(e);
        }
    }

    private static String explain(RuntimeException e) {
        String message = e.getMessage();
        return e instanceof IllegalStateException && message != null ? message : e.toString();
    }
}
