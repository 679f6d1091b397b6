package dev.thalweg.service.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Plays scripts and seeds, and shrinks those that fail. {@code tools/testkit/README.md} describes the simulation. */
final class Simulation {
    /**
     * The result of a script.
     *
     * @param steps     those up to the violation
     * @param violation null if all invariants have held
     * @param effects   the features of the steps that have had an effect
     */
    record Run(List<Step> steps, Violation violation, List<String> trace, List<Feature> effects, int tasks,
            Set<Excuse> excuses) {
        @Override
        public String toString() {
            return (violation == null ? "passes" : violation.getMessage()) + "\nscript: " + Step.format(steps) + "\n"
                    + String.join("\n", trace);
        }
    }

    private Simulation() {}

    static Run play(List<Step> steps) {
        World world = new World();
        List<Feature> effects = new ArrayList<>();
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        TurboFilter quiet = quiet(Thread.currentThread());
        logs.addTurboFilter(quiet);
        List<Step> played = new ArrayList<>();
        try {
            world.begin();
            for (Step step : steps) {
                played.add(step);
                world.trace.add(step.toString());
                world.aimed = step.isAimed();
                if (step.action().effect.apply(world, step.slot(), Step.random(step.choice()))) {
                    effects.add(step.action().feature);
                }
                if (step.pause() > 0) {
                    world.scheduler.advance(step.pause());
                }
                world.oracle.throwIfViolated();
            }
            world.finish();
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            world.oracle.report(e instanceof Violation violation ? violation : new Violation(e));
        } finally {
            logs.getTurboFilterList().remove(quiet);
        }
        int tasks = world.scheduler.started();
        world.jobs.close();
        return new Run(played, world.oracle.violation(), world.trace, effects, tasks, world.oracle.excuses);
    }

    /* The service logs each simulated failure. */
    private static TurboFilter quiet(Thread thread) {
        return new TurboFilter() {
            @Override
            public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] parameters,
                    Throwable cause) {
                return Thread.currentThread() == thread && !World.VERBOSE ? FilterReply.DENY : FilterReply.NEUTRAL;
            }
        };
    }

    /** Returns a run with the same kind of violation, from which no step can be removed. */
    static Run shrink(Run failed) {
        return new Shrinking(failed).run();
    }

    /** Returns the first of some consecutive seeds that fails, or -1. */
    static long firstFailure(long first, int seeds) {
        return LongStream.range(first, first + seeds).filter(seed -> play(Step.generate(seed)).violation() != null)
                .findFirst().orElse(-1);
    }

    /** Plays seeds, and returns those that fail by the kind of their violation. */
    static Map<String, List<Long>> playSeeds(long[] seeds, Consumer<Run> runs) {
        Map<String, List<Long>> failures = new LinkedHashMap<>();
        for (long seed : seeds) {
            Run run = play(Step.generate(seed));
            runs.accept(run);
            if (run.violation() != null) {
                failures.computeIfAbsent(run.violation().kind(), kind -> new ArrayList<>()).add(seed);
            }
        }
        return failures;
    }

    /** Describes the first failure of each kind with its shortest script. */
    static String describe(Map<String, List<Long>> failures) {
        StringBuilder text = new StringBuilder();
        for (List<Long> seeds : failures.values()) {
            text.append("\nseeds ").append(seeds).append('\n')
                    .append(shrink(play(Step.generate(seeds.getFirst())))).append('\n');
        }
        return text.toString();
    }
}
