package dev.thalweg.service.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Shortens a script that fails. Each attempt costs a run, so those that may remove the most steps come first. */
final class Shrinking {
    private static final int CALM = 1500;

    private final Set<List<Step>> tried = new HashSet<>();
    private Simulation.Run best;

    Shrinking(Simulation.Run failed) {
        best = failed;
        tried.add(failed.steps());
    }

    Simulation.Run run() {
        for (Feature feature : Feature.values()) {
            remove(i -> best.steps().get(i).action().feature == feature);
        }
        for (int length = size() / 4; length > 1; length /= 2) {
            removeRuns(length);
        }
        removeRuns(1);
        // A failure that needs no race is easier to understand, and often needs fewer steps.
        calm(0, size());
        for (int before = Integer.MAX_VALUE; size() < before;) {
            before = size();
            removeRuns(1);
        }
        return best;
    }

    private int size() {
        return best.steps().size();
    }

    /* From the end, because a step can often go only after the later ones that use its result. */
    private void removeRuns(int length) {
        for (int end = size(); end > 0; end = Math.min(end - length, size())) {
            int start = end - length;
            remove(i -> start <= i && i < start + length);
        }
    }

    /* The other steps keep their times, so that their races stay. */
    private void remove(IntPredicate removed) {
        List<Step> rest = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            Step step = best.steps().get(i);
            if (!removed.test(i)) {
                rest.add(step);
            } else if (!rest.isEmpty()) {
                Step previous = rest.removeLast();
                rest.add(previous.withPause(previous.pause() + step.pause()));
            }
        }
        attempt(rest);
    }

    private void calm(int start, int end) {
        List<Step> calmer = new ArrayList<>(best.steps());
        calmer.subList(Math.min(start, size()), Math.min(end, size())).replaceAll(step -> step.withPause(CALM));
        if (!attempt(calmer) && end - start > 1) {
            calm(start, (start + end) / 2);
            calm((start + end) / 2, end);
        }
    }

    private boolean attempt(List<Step> steps) {
        Simulation.Run run = tried.add(steps) ? Simulation.play(steps) : null;
        if (run != null && run.violation() != null && run.violation().kind().equals(best.violation().kind())) {
            best = run;
        }
        return best == run;
    }
}
