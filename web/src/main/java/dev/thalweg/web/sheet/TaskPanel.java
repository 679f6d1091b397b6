package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.tasks.TaskOutcome;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TaskManager: night watches. In a race, both clients volunteer for the same task. */
final class TaskPanel implements Panel<TaskManager> {
    private static final String[] WATCHES = {"gate-watch", "pump-watch", "log-book"};
    private static final String FREE = "free";

    private final PendingRequests.All<TaskManager, Boolean> trackers = new PendingRequests.All<>();

    @Override
    public String id() {
        return "tasks";
    }

    @Override
    public String title() {
        return "Night watches";
    }

    @Override
    public String structure() {
        return "TaskManager";
    }

    @Override
    public String rule() {
        return "The first volunteer has the task and the others queue for it; a client that disconnects loses its place.";
    }

    @Override
    public ChannelType<TaskManager> type() {
        return TaskManager.TYPE;
    }

    /* Initially, no task is assigned. */
    @Override
    public void seed(TaskManager tasks) {}

    @Override
    public List<Row> rows(TaskManager tasks, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String watch : WATCHES) {
            List<String> line = tasks.queue(watch);
            StringBuilder then = new StringBuilder(trackers.of(tasks).note(watch));
            for (int i = 1; i < line.size(); i++) {
                then.append(then.isEmpty() ? "then " : ", ").append(participants.name(line.get(i)));
            }
            boolean pending = pending(tasks, watch);
            List<RowButton> buttons = new ArrayList<>();
            if (tasks.assigned(watch)) {
                buttons.add(new RowButton(Action.COMPLETE, "complete", "Say that " + watch + " is done", !pending));
            }
            if (tasks.queued(watch)) {
                buttons.add(new RowButton(Action.ABANDON, "abandon", "Leave the queue for " + watch, !pending));
            } else {
                buttons.add(new RowButton(Action.VOLUNTEER, "volunteer", "Volunteer for " + watch,
                        !pending && tasks.canVolunteer()));
            }
            rows.add(new Row(watch, line.isEmpty() ? FREE : participants.name(line.get(0)), "", pending, Row.Look.WORD,
                    then.toString(), buttons));
        }
        return rows;
    }

    /** Whether a request of this client for a task has not been sequenced yet. */
    private boolean pending(TaskManager tasks, String watch) {
        Boolean wanted = trackers.of(tasks).values().get(watch);
        if (wanted != null && (wanted == tasks.queued(watch) || !tasks.canVolunteer())) {
            trackers.of(tasks).values().remove(watch);
            return false;
        }
        return wanted != null;
    }

    @Override
    public void act(TaskManager tasks, String key, Action action, String self) {
        switch (action) {
            case VOLUNTEER -> volunteer(tasks, key);
            case ABANDON -> abandon(tasks, key);
            case COMPLETE -> {
                if (tasks.assigned(key)) {
                    trackers.of(tasks).values().put(key, false);
                    tasks.complete(key);
                }
            }
            default -> throw Texts.unsupported(this, action);
        }
    }

    private void volunteer(TaskManager tasks, String watch) {
        PendingRequests<Boolean> tracker = trackers.of(tasks);
        tracker.values().put(watch, true);
        tracker.start(watch, "");
        tasks.volunteer(watch, outcome -> tracker.finish(watch, switch (outcome) {
            case TaskOutcome.Assigned assigned -> "";
            case TaskOutcome.Abandoned abandoned -> "";
            case TaskOutcome.Completed completed -> {
                tracker.values().remove(watch);
                yield "completed by another client";
            }
            case TaskOutcome.Disconnected disconnected -> "disconnected: the place in the queue is lost";
            case TaskOutcome.Aborted aborted -> "rolled back before it was sent";
            case TaskOutcome.Unknown unknown -> "outcome unknown: " + unknown.reason();
        }));
    }

    private void abandon(TaskManager tasks, String watch) {
        trackers.of(tasks).values().put(watch, false);
        tasks.abandon(watch);
    }

    @Override
    public String raceLabel() {
        return "Race: both volunteer";
    }

    @Override
    public @Nullable Race plan(TaskManager tasks, double chance) {
        List<String> free = new ArrayList<>();
        for (String watch : WATCHES) {
            if (tasks.queue(watch).isEmpty() && !pending(tasks, watch)) {
                free.add(watch);
            }
        }
        return free.isEmpty() ? null : new Race(free.get((int) (chance * free.size())), 0);
    }

    @Override
    public void race(TaskManager tasks, Race race, Side side, String self) {
        if (tasks.canVolunteer()) {
            volunteer(tasks, race.key());
        }
    }

    @Override
    public void releaseAll(TaskManager tasks) {
        for (String watch : WATCHES) {
            if (tasks.queued(watch)) {
                abandon(tasks, watch);
            }
        }
        trackers.of(tasks).clear();
    }

    /* All clients have abandoned their tasks before, so that nothing remains to be reset. */
    @Override
    public void reset(TaskManager tasks, String self) {}

    @Override
    public boolean makesRequests() {
        return true;
    }

    @Override
    public String rowOf(JsonObject operation) {
        return Texts.word(operation, "taskId");
    }

    @Override
    public String describe(JsonObject operation) {
        return Texts.word(operation, "type") + " " + Texts.word(operation, "taskId");
    }

    /* Draws a lamp for each task, lit if it is assigned, and a stool for each client in its queue. */
    @Override
    public List<SvgShape> drawing(TaskManager tasks, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        for (int i = 0; i < WATCHES.length; i++) {
            int left = 16 + i * 104;
            List<String> line = tasks.queue(WATCHES[i]);
            shapes.add(SvgShape.line("ink", left, 76, left, 22));
            shapes.add(
                    SvgShape.ellipse(pending(tasks, WATCHES[i]) ? "draft" : line.isEmpty() ? "paper" : "water", left,
                            16,
                            9, 9));
            for (int j = 0; j < Math.min(4, line.size()); j++) {
                shapes.add(SvgShape.rect(j == 0 ? "earth" : "paper", left + 12 + j * 19, 54, 14, 22));
            }
            shapes.add(SvgShape.text("", left - 10, 89, WATCHES[i]));
        }
        shapes.add(SvgShape.line("ink", 4, 77, 316, 77));
        return shapes;
    }
}
