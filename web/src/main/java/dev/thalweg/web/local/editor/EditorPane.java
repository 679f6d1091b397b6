package dev.thalweg.web.local.editor;

import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.web.dom.El;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One of the two editors with its controls and metrics. */
final class EditorPane implements TextReplica.View {
    private static final double SETTLED = 200;

    private final String side;
    private final Timers timers;
    private final Predicate<String> neighbour;
    private final Runnable settled;
    private final El place;
    private final El live = El.of("div", "live");
    private final El past = El.of("div", "past").flag("hidden", true);
    private final El agent = El.of("span", "agent");
    private final El offline = El.of("input", "").attr("type", "checkbox").attr("data-control", "offline");
    private final El pending = El.of("p", "standing").attr("data-part", "pending");
    private final El trouble = El.of("p", "trouble").attr("role", "alert");
    private final El undo = El.button("Undo", () -> undo(false)).attr("data-control", "undo");
    private final El redo = El.button("Redo", () -> undo(true)).attr("data-control", "redo");
    private final El tools = El.of("div", "tools");
    private final ReplicaMetrics metrics = new ReplicaMetrics();
    private final GraphDrawing graph = new GraphDrawing();
    private final Playback playback;
    private @Nullable TextReplica replica;
    private @Nullable Transports transports;
    private @Nullable CodeMirror editor;
    private @Nullable Subscription settling;

    /**
     * Creates an empty pane.
     *
     * @param neighbour whether an agent belongs to the other editor of the page
     * @param settled called when nothing has happened for a moment
     * @param switched called when the replica went online or offline
     */
    EditorPane(String side, Timers timers, Predicate<String> neighbour, Runnable settled, Runnable switched) {
        this.side = side;
        this.neighbour = neighbour;
        this.timers = timers;
        this.settled = settled;
        String name = name();
        playback = new Playback(name, timers, past, showing -> {
            live.flag("hidden", showing);
            tools.attr("class", showing ? "tools past-is-shown" : "tools");
            if (!showing && editor != null) {
                editor.measure();
            }
        });
        El label = El.of("label", "", offline, El.of("span", "").text("offline"));
        place = El.of("section", "copy", El.of("header", "", El.of("h3", "").text("Editor " + name), agent, label),
                live, past, tools.add(undo, redo, pending), trouble, playback.el(), metrics.el(), graph.el())
                .attr("data-editor", side).attr("aria-label", "Editor " + name);
        offline.on("change", () -> {
            TextReplica mine = replica;
            if (mine != null && transports != null) {
                mine.setOnline(!offline.checked());
                transports.use(mine.isOnline());
                switched.run();
            }
        });
    }

    El el() {
        return place;
    }

    private String name() {
        return side.equals("a") ? "A" : "B";
    }

    /** Returns the replica, or null until it is loaded. */
    @Nullable
    TextReplica replica() {
        return replica;
    }

    ReplicaMetrics metrics() {
        return metrics;
    }

    /**
     * Starts editing a replica.
     *
     * @param channel the channel to other replicas in this browser
     * @param peerSeen is notified of the agents of other replicas
     */
    void begin(TextDocument document, int stored, ReplicaStorage.SharingState sharingState, ReplicaStorage storage,
            String note, String channel,
            Consumer<String> peerSeen) {
        Transports opened = new Transports(channel, settled, peerSeen);
        TextReplica mine = new TextReplica(document, stored, sharingState, storage, timers, opened, this);
        CodeMirror made = CodeMirror.open(live, name(), mine.text(), mine::select, () -> selections(mine));
        editor = made;
        replica = mine;
        transports = opened;
        opened.serve(mine);
        mine.pendingRanges((from, to, behind) -> made.pend(from, to, behind));
        agent.text(document.agent());
        place.attr("data-agent", document.agent());
        trouble.text(note);
        offline.checked(!sharingState.online());
        playback.of(mine.history());
        mine.start();
        stateChanged();
    }

    /** Returns the transports of the replica, or null until it is loaded. */
    @Nullable
    Transports transports() {
        return transports;
    }

    /** Notifies other replicas that the page is being closed. */
    void leave() {
        TextReplica mine = replica;
        if (mine != null) {
            mine.leave();
        }
    }

    private void undo(boolean again) {
        if (editor != null) {
            editor.revert(again);
            stateChanged();
        }
    }

    /* Each page has an editor A and an editor B, so the names depend on who sees them. */
    private JsonObject selections(TextReplica mine) {
        JsonObject.Builder named = JsonObject.builder();
        mine.selections().forEach((agent, selection) -> {
            if (selection instanceof JsonObject object) {
                named.put(agent, object.with("name", JsonValue.of(Agents.label(agent, neighbour.test(agent)))));
            }
        });
        return named.build();
    }

    @Override
    public void pending(int from, int to, int behind) {
        if (editor != null) {
            editor.pend(from, to, behind);
        }
    }

    @Override
    public void shared(int next) {
        if (editor != null) {
            editor.share(next);
        }
    }

    @Override
    public void moved() {
        if (editor != null) {
            editor.selectionsChanged();
        }
    }

    @Override
    public void failed(String message) {
        trouble.text(message);
    }

    @Override
    public void stateChanged() {
        TextReplica mine = replica;
        if (mine == null) {
            return;
        }
        int only = mine.own() - mine.shared();
        place.attr("data-online", mine.isOnline() ? "true" : "false").attr("data-pending", only)
                .attr("data-kept", mine.isStored() ? "true" : "false").attr("data-others", mine.others())
                .attr("data-length", mine.document().length());
        pending.attr("class", only > 0 ? "standing only-here" : "standing").text((only > 0
                ? only + (only == 1 ? " event is" : " events are") + " not shared yet"
                : "Everything is shared") + (mine.isOnline() ? ". " + company(mine.others()) : ". Offline."));
        enableButtons();
        playback.grown();
        if (settling == null) {
            settling = timers.schedule(SETTLED, () -> {
                settling = null;
                // The steps of undo change after the event of an undo.
                enableButtons();
                metrics.show(mine, place);
                graph.show(mine);
                settled.run();
            });
        }
    }

    private void enableButtons() {
        undo.enabled(editor != null && editor.canRevert(false));
        redo.enabled(editor != null && editor.canRevert(true));
    }

    private static String company(int others) {
        return others == 0 ? "No other replica is online."
                : others == 1 ? "1 other replica is online." : others + " other replicas are online.";
    }
}
