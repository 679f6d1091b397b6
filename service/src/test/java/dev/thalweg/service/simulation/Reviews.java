package dev.thalweg.service.simulation;

import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SimulatedClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** The backend's events about comments, and what must hold for them. They start with the first step that asks for them. */
final class Reviews {
    /** The user whom each comment on a field mentions. */
    static final String MENTIONED = "zoe";

    private final World world;
    private final SimulatedClient client;
    /* The ids of the events, by their kind and the name of their comment. */
    private final Map<String, Set<String>> ids = new HashMap<>();
    private RunningProjection projection;
    /* The number of events that are handled before one fails, or -1. */
    private int untilFailure = -1;

    Reviews(World world, SimulatedClient client) {
        this.world = world;
        this.client = client;
    }

    /** Returns the script of a seed with comments on fields and deliveries between its steps. */
    static List<Step> generate(long seed) {
        Random random = Step.random(-seed);
        List<Step> steps = new ArrayList<>(
                List.of(new Step(Action.DEPLOY, 0, 0, 1500), new Step(Action.DELIVER_EVENTS, 0, 0, 0)));
        for (Step step : Step.generate(seed)) {
            if (random.nextInt(5) == 0) {
                steps.add(new Step(Action.COMMENT_ON_FIELD, step.slot(), random.nextInt(2000), step.pause()));
            }
            steps.add(step);
            if (random.nextInt(10) == 0) {
                steps.add(new Step(Action.DELIVER_EVENTS, 0, random.nextInt(2000), 0));
            }
        }
        return steps;
    }

    /** Polls the feed once. In an aimed step, the handler may fail, or its instance is killed afterwards. */
    boolean deliver(Random random) {
        projection = projection == null ? start() : projection;
        untilFailure = world.aimed ? random.nextInt(4) : -1;
        SimulatedClient.poll(projection);
        untilFailure = -1;
        // The service learns of a call only with the next poll.
        projection = world.aimed && random.nextBoolean() ? start() : projection;
        return !ids.isEmpty();
    }

    private RunningProjection start() {
        return client.project(ReviewEvents.of("reviews", Board.COMMENTS, id -> true).since(Instant.EPOCH)
                .onComment(event -> handle("comment", event, event.comment()))
                .onMention(event -> handle("mention", event, event.comment())).projection().withPause(Duration.ZERO));
    }

    private void handle(String kind, ReviewEvent event, Comment comment) {
        if (untilFailure-- == 0) {
            throw new IllegalStateException("the handler fails");
        }
        Oracle.Item item = world.oracle.item(View.name(comment));
        world.note("the backend gets the " + kind + " " + item.name + " by '" + event.user().id() + "'");
        world.oracle.require(item.arrived, Invariant.NOTHING_FORBIDDEN,
                () -> "a comment that was not stored has an event; " + item.name);
        // An event from a deleted part of the history has no user.
        world.oracle.require(Set.of(item.owner.name, "").contains(event.user().id()), Invariant.ALL_AGREE,
                () -> "an event has another user; " + event.user().id() + " for " + item.name);
        Set<String> known = ids.computeIfAbsent(kind + " " + item.name, key -> new HashSet<>());
        known.add(event.id());
        world.oracle.require(known.size() == 1, Invariant.NOTHING_DOUBLES,
                () -> "a comment has events with two ids; " + item.name);
    }

    /** Lets the events catch up, and checks that each comment of the document has had its own. */
    void finish() {
        if (projection == null) {
            return;
        }
        SimulatedClient.poll(projection);
        for (int i = 0; i < 400 && projection.backlog() != 0; i++) {
            world.scheduler.advance(1000);
            SimulatedClient.poll(projection);
        }
        world.oracle.require(projection.backlog() == 0, Invariant.ENDS, () -> "the events do not catch up");
        for (View.Entry entry : world.oracle.latest().entries) {
            if (entry.part().equals(Board.COMMENTS)) {
                boolean mentions = View.isCard(entry.place());
                world.oracle.require(ids.containsKey("comment " + entry.name())
                        && ids.containsKey("mention " + entry.name()) == mentions, Invariant.NOTHING_VANISHES,
                        () -> "a comment lacks an event; " + entry.name());
            }
        }
    }
}
