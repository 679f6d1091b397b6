package dev.thalweg.testkit;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs scripts, generated from a seed or given, and checks that all replicas converge. */
public final class RandomRunner {
    /**
     * A finished run.
     *
     * @param script the steps, which can be run again
     * @param failure the error, or null
     * @param outcome the result of each step, the log and the final state, in the format of the corpora
     */
    public record Run(Script script, @Nullable String failure, JsonObject outcome) {
        /** Returns the SHA-256 digest of the canonical outcome, which is equal on every compilation target. */
        public String digest() {
            return CanonicalJson.digest(outcome);
        }
    }

    private RandomRunner() {}

    /** Generates a script and runs it. Errors of the structure are reported in the result, not thrown. */
    public static Run generate(StructureModel<?> model, int seed) {
        return generateTyped(model, seed);
    }

    /** Runs a given script. Errors of the structure are reported in the result, not thrown. */
    public static Run play(StructureModel<?> model, Script script) {
        return playTyped(model, script);
    }

    private static <C extends SharedObject<?, ?>> Run generateTyped(StructureModel<C> model, int seed) {
        Rng rng = new Rng(seed);
        boolean batched = rng.chance(50);
        Recording<C> recording = new Recording<>(model, seed, batched);
        ScriptGenerator<C> generator = new ScriptGenerator<>(model, recording.player, rng, batched);
        String failure = null;
        try {
            for (Step step : generator.opening()) {
                recording.play(step);
            }
            while (generator.hasNext()) {
                recording.play(generator.next());
            }
            recording.end();
        } catch (RuntimeException e) {
            failure = explain(e);
        }
        return recording.run(failure);
    }

    private static <C extends SharedObject<?, ?>> Run playTyped(StructureModel<C> model, Script script) {
        Recording<C> recording = new Recording<>(model, script.seed(), script.batched());
        String failure = null;
        try {
            for (Step step : script.steps()) {
                recording.play(step);
            }
            recording.end();
        } catch (RuntimeException e) {
            failure = explain(e);
        }
        return recording.run(failure);
    }

    /* Any exception of a structure is a finding. */
    static String explain(RuntimeException e) {
        String message = e.getMessage();
        return e instanceof IllegalStateException && message != null ? message : e.toString();
    }

    /** A script and its outcome, recorded while it is played. */
    private static final class Recording<C extends SharedObject<?, ?>> {
        private final StructureModel<C> model;
        private final int seed;
        private final boolean batched;
        private final ScriptPlayer<C> player;
        private final List<Step> steps = new ArrayList<>();
        private final List<JsonValue> outcomes = new ArrayList<>();
        private final JsonObject.Builder end = JsonObject.builder();

        Recording(StructureModel<C> model, int seed, boolean batched) {
            this.model = model;
            this.seed = seed;
            this.batched = batched;
            this.player = new ScriptPlayer<>(model, batched);
        }

        void play(Step step) {
            steps.add(step);
            outcomes.add(player.play(step));
        }

        void end() {
            player.settle();
            Convergence.verify(model, player);
            if (!player.clients().isEmpty()) {
                int first = player.clients().get(0);
                end.put("state", player.state(first)).put("summary", player.summary(first));
            }
        }

        Run run(@Nullable String failure) {
            JsonObject outcome = JsonObject.builder().put("dds", model.name()).put("seed", seed)
                    .put("batched", batched).put("steps", new JsonArray(outcomes)).put("log", player.log())
                    .put("final", end.build()).putIfPresent("failure", failure).build();
            return new Run(new Script(model.name(), seed, batched, steps), failure, outcome);
        }
    }
}
