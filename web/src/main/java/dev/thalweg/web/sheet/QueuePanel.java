package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.queue.AcquireOutcome;
import dev.thalweg.dds.queue.Acquisition;
import dev.thalweg.dds.queue.CompleteOutcome;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.queue.Job;
import dev.thalweg.dds.queue.QueueEvent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** ConsensusQueue: repair orders. In a race, both clients acquire the next order. */
final class QueuePanel implements Panel<ConsensusQueue> {
    private static final String[] ORDERS = {"culvert-12", "fence-3", "sluice-5", "revetment"};
    private static final String WAITS = "waiting";
    private static final String DONE = "done";
    /** The row with the button that acquires the first item. */
    private static final String NEXT = "next order";

    private final PendingRequests.All<ConsensusQueue, Acquisition> trackers = new PendingRequests.All<>();

    @Override
    public String id() {
        return "queue";
    }

    @Override
    public String title() {
        return "Repair orders";
    }

    @Override
    public String structure() {
        return "ConsensusOrderedCollection";
    }

    @Override
    public String rule() {
        return "Each order is acquired by one client at a time; if that client disconnects, it returns to the queue.";
    }

    @Override
    public ChannelType<ConsensusQueue> type() {
        return ConsensusQueue.TYPE;
    }

    @Override
    public void seed(ConsensusQueue queue) {
        reset(queue, "");
    }

    @Override
    public List<Row> rows(ConsensusQueue queue, Participants participants) {
        PendingRequests<Acquisition> tracker = trackers.of(queue);
        List<JsonValue> items = queue.items();
        List<Row> rows = new ArrayList<>();
        rows.add(
                new Row(NEXT, items.isEmpty() ? "none" : Texts.format(items.get(0)), "", tracker.isPending(NEXT),
                        Row.Look.WORD,
                        tracker.note(NEXT), List.of(
                                new RowButton(Action.ACQUIRE, "take", "Take the next order",
                                        !items.isEmpty() && !tracker.isPending(NEXT)))));
        for (String order : ORDERS) {
            rows.add(row(queue, tracker, order, place(items, order), participants));
        }
        return rows;
    }

    private static Row row(ConsensusQueue queue, PendingRequests<Acquisition> tracker, String order, int place,
            Participants participants) {
        boolean pending = tracker.isPending(order);
        Job job = job(queue, order);
        String note = tracker.note(order);
        if (job != null) {
            Acquisition mine = held(tracker, job);
            String holder = job.clientId();
            return new Row(order, "with " + (holder == null ? participants.self() : participants.name(holder)), "",
                    pending,
                    Row.Look.WORD, note, mine == null || pending ? List.of() : List.of(
                            new RowButton(Action.COMPLETE, "complete", "Complete " + order, true),
                            new RowButton(Action.RELEASE, "release", "Release " + order, true)));
        }
        return place >= 0
                ? new Row(order, WAITS, "", pending, Row.Look.WORD, note.isEmpty() ? "place " + (place + 1) : note,
                        List.of())
                : new Row(order, DONE, "", pending, Row.Look.GONE, note,
                        List.of(new RowButton(Action.ADD, "add", "Add " + order + " again", !pending)));
    }

    private static int place(List<JsonValue> items, String order) {
        for (int i = 0; i < items.size(); i++) {
            if (Texts.format(items.get(i)).equals(order)) {
                return i;
            }
        }
        return -1;
    }

    private static @Nullable Job job(ConsensusQueue queue, String order) {
        for (Job job : queue.jobs()) {
            if (Texts.format(job.value()).equals(order)) {
                return job;
            }
        }
        return null;
    }

    /** Returns this client's acquisition of a job, or null if another client has the job. */
    private static @Nullable Acquisition held(PendingRequests<Acquisition> tracker, Job job) {
        Acquisition mine = tracker.values().get(job.acquireId());
        return mine == null || mine.over() ? null : mine;
    }

    @Override
    public void act(ConsensusQueue queue, String key, Action action, String self) {
        PendingRequests<Acquisition> tracker = trackers.of(queue);
        Job job = job(queue, key);
        Acquisition mine = job == null ? null : held(tracker, job);
        switch (action) {
            case ACQUIRE -> acquire(queue);
            case ADD -> add(queue, key);
            case COMPLETE -> {
                if (mine != null) {
                    tracker.start(key, "completion pending");
                    mine.complete(outcome -> tracker.finish(key, outcome instanceof CompleteOutcome.Returned
                            ? "returned to the queue meanwhile"
                            : ""));
                }
            }
            case RELEASE -> {
                if (mine != null) {
                    mine.release();
                }
            }
            default -> throw Texts.unsupported(this, action);
        }
    }

    private void acquire(ConsensusQueue queue) {
        PendingRequests<Acquisition> tracker = trackers.of(queue);
        tracker.start(NEXT, "request pending");
        queue.acquire(outcome -> tracker.finish(NEXT, switch (outcome) {
            case AcquireOutcome.Acquired acquired -> {
                Acquisition got = acquired.acquisition();
                tracker.values().put(got.id(), got);
                yield "got " + Texts.format(got.value());
            }
            case AcquireOutcome.Empty empty -> "too late: the queue was empty";
            case AcquireOutcome.Aborted aborted -> "rolled back before it was sent";
            case AcquireOutcome.Unknown unknown -> "outcome unknown: " + unknown.reason();
        }));
    }

    private void add(ConsensusQueue queue, String order) {
        PendingRequests<Acquisition> tracker = trackers.of(queue);
        tracker.start(order, "addition pending");
        queue.add(JsonValue.of(order), outcome -> tracker.finish(order, ""));
    }

    @Override
    public String raceLabel() {
        return "Race: take the next order";
    }

    @Override
    public @Nullable Race plan(ConsensusQueue queue, double chance) {
        List<JsonValue> items = queue.items();
        return items.isEmpty() ? null : new Race(Texts.format(items.get(0)), 0);
    }

    @Override
    public void race(ConsensusQueue queue, Race race, Side side, String self) {
        acquire(queue);
    }

    @Override
    public void releaseAll(ConsensusQueue queue) {
        PendingRequests<Acquisition> tracker = trackers.of(queue);
        for (Job job : queue.jobs()) {
            Acquisition mine = held(tracker, job);
            if (mine != null) {
                mine.release();
            }
        }
        tracker.clear();
    }

    /* Acquired items have been released before. This adds the completed ones again. */
    @Override
    public void reset(ConsensusQueue queue, String self) {
        List<JsonValue> items = queue.items();
        for (String order : ORDERS) {
            if (job(queue, order) == null && place(items, order) < 0) {
                add(queue, order);
            }
        }
    }

    @Override
    public boolean makesRequests() {
        return true;
    }

    @Override
    public String rowOf(JsonObject operation) {
        return operation.has("deserializedValue") ? Texts.format(operation.get("deserializedValue")) : NEXT;
    }

    @Override
    public String describe(JsonObject operation) {
        String name = Texts.word(operation, "opName");
        return name.equals("add") ? "add " + Texts.format(operation.get("deserializedValue")) : name + " order";
    }

    @Override
    public String refusal(List<ChannelEvent> events) {
        for (ChannelEvent event : events) {
            if (event instanceof QueueEvent.Missed) {
                return "too late";
            }
        }
        return "";
    }

    /* Draws waiting items on the upper rail and acquired ones on the lower rail. */
    @Override
    public List<SvgShape> drawing(ConsensusQueue queue, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        rail(shapes, 10, "waiting", queue.items().size());
        rail(shapes, 52, "acquired", queue.jobs().size());
        if (trackers.of(queue).isPending(NEXT)) {
            shapes.add(SvgShape.line("draft-line", 100, 42, 100, 58));
        }
        return shapes;
    }

    private static void rail(List<SvgShape> shapes, int y, String name, int slips) {
        shapes.add(SvgShape.line("ink", 70, y, 316, y));
        shapes.add(SvgShape.text("", 4, y + 14, name));
        for (int i = 0; i < Math.min(8, slips); i++) {
            shapes.add(SvgShape.rect("earth", 82 + i * 29, y, 20, 26));
        }
    }
}
