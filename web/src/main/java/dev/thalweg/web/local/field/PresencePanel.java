package dev.thalweg.web.local.field;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.web.dom.El;
import dev.thalweg.web.local.Address;
import dev.thalweg.web.local.Service;
import dev.thalweg.web.local.Sharing;
import dev.thalweg.web.platform.BrowserIds;
import dev.thalweg.web.platform.BrowserTimers;
import dev.thalweg.web.platform.internal.BrowserChannel;
import dev.thalweg.web.platform.internal.SyncLink;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The presence panel: each tab has a boat, and two simulated boats have links that the user can cut, delay and
 * duplicate.
 */
public final class PresencePanel implements SyncSession.Listener<List<RowChange>> {
    private static final double TICK = 100;
    private static final int LOG = 7;
    private static final int STEP = 4;
    private static final String NAME = "field";
    private static final String CHANNEL = "thalweg-field";
    private static final String[] NAMES = {"Tern", "Plover", "Dunlin", "Godwit", "Curlew", "Avocet", "Knot", "Ruff"};

    private final El place;
    private final BrowserTimers timers = new BrowserTimers();
    private final PresenceSimulation simulation;
    private final Chart chart = new Chart();
    private final StoreTable storeTable = new StoreTable();
    private final El status = El.of("p", "note");
    private final El log = El.of("div", "news").attr("role", "log").attr("aria-label", "Events").attr(
            "tabindex",
            "0");
    private final List<El> lines = new ArrayList<>();
    private final List<BoatCard> cards = new ArrayList<>();
    private final Sharing sharing = new Sharing(NAME, () -> new BrowserIds().uuid().substring(0, 8),
            this::connectToService);
    private @Nullable BrowserChannel channel;
    private @Nullable SyncLink<List<RowChange>> service;
    private String reach = "";
    /* The selected view: 0 for the tab's own participant, then the simulated boats. */
    private int eyes;
    private int ticks;
    private Notice.@Nullable Kind told;

    private PresencePanel(El place) {
        this.place = place;
        String tab = new BrowserIds().uuid().substring(0, 6);
        simulation = new PresenceSimulation(tab, NAMES[(int) (new BrowserIds().fraction() * NAMES.length)]);
        place.attr("data-peer", simulation.you().peer());
    }

    /** Starts the panel in an element. */
    public static void start(El place) {
        new PresencePanel(place).start();
    }

    private void start() {
        El name = El.of("input", "").attr("type", "text").attr("size", 10).attr("maxlength", 16)
                .attr("data-control", "name").value(simulation.you().name());
        name.on("change", () -> simulation.you().rename(name.value().isBlank() ? "Boat" : name.value().strip()));
        El offline = El.of("input", "").attr("type", "checkbox").attr("data-control", "offline");
        offline.on("change", () -> connect(!offline.checked()));
        El sail = El.of("input", "").attr("type", "checkbox").attr("data-control", "sail");
        sail.on("change", () -> simulation.sail(sail.checked()));
        El seenBy = El.of("select", "").attr("data-control", "eyes");
        seenBy.add(El.of("option", "").attr("value", "0").text("this tab"));
        for (int i = 0; i < simulation.size(); i++) {
            seenBy.add(El.of("option", "").attr("value", i + 1).text(simulation.boat(i).name()));
        }
        seenBy.on("change", () -> {
            eyes = Integer.parseInt(seenBy.value());
            chart.clear();
            show();
        });
        El controls = El.of("div", "controls", label("your boat ", name), label("seen by ", seenBy),
                El.of("label", "", sail, El.of("span", "").text("let the boats sail")),
                El.of("label", "", offline, El.of("span", "").text("this tab offline")),
                El.button("Open a second tab", () -> Address.openTab()).attr("data-control", "tab"),
                sharing.el());
        El frame = El.of("div", "water", chart.el()).attr("tabindex", "0").attr("role", "application")
                .attr("aria-label", "The water; arrow keys move your boat").attr("data-water", "");
        frame.onKey(this::steer);
        frame.onPress((across, down) -> move(across * Chart.WIDTH, down * Chart.HEIGHT));
        El boats = El.of("div", "boats");
        for (int i = 0; i < simulation.size(); i++) {
            BoatCard card = new BoatCard(simulation, i, timers);
            cards.add(card);
            boats.add(card.el());
        }
        place.only(List.of(controls, El.of("div", "plot", frame, storeTable.el()), status, boats, log));
        connect(true);
        sharing.begin();
        onHide(this::leave, () -> simulation.you().join());
        tick();
    }

    private static El label(String text, El input) {
        return El.of("label", "", El.of("span", "").text(text), input);
    }

    private void connect(boolean on) {
        BrowserChannel open = channel;
        if (open != null) {
            open.close();
            channel = null;
        }
        if (on) {
            BrowserChannel opened = new BrowserChannel(CHANNEL, this::receive);
            channel = opened;
            opened.send(JsonObject.builder().put("type", "hello").build().toJson());
            broadcast(simulation.you().store().state());
        }
        if (service != null) {
            service.use(on);
            simulation.you().publishTo(null);
        }
        place.attr("data-state", on ? "online" : "offline");
    }

    /* Connects to the service, with the name in the page's address. */
    private void connectToService() {
        reach = "connecting";
        SyncLink<List<RowChange>> made = Service.link("field-" + Address.get(NAME),
                new TableDocument(simulation.you().peer()), simulation.you().store(), failure -> reach = "no service",
                this);
        service = made;
        made.use(channel != null);
    }

    @Override
    public void changed(List<RowChange> changes) {
        // The document contains no rows.
    }

    @Override
    public void present(List<EphemeralChange> changes) {
        simulation.you().storeChanged(changes);
    }

    @Override
    public void synced() {
        reach = "connected";
        simulation.you().publishTo(service == null ? null : service.session()::set);
    }

    @Override
    public void failed(Failure failure) {
        reach = failure.message();
        simulation.you().publishTo(null);
    }

    private void receive(String text) {
        try {
            if (!(JsonValue.parse(text) instanceof JsonObject message)) {
                throw new ProtocolException("a message is an object");
            }
            String type = message.string("type");
            switch (type) {
                case "hello" -> broadcast(simulation.you().store().state());
                case "state" -> simulation.you().receive(EphemeralJson.readState(message.require("state")));
                default -> throw new ProtocolException("a message of type " + type);
            }
        } catch (ProtocolException e) {
            notices(new Notice(Notice.Kind.REFUSED, "Rejected: " + e.getMessage()));
        }
    }

    private void broadcast(EphemeralState state) {
        BrowserChannel open = channel;
        if (open != null && !state.isEmpty()) {
            open.send(JsonObject.builder().put("type", "state").put("state", EphemeralJson.state(state)).build()
                    .toJson());
        }
    }

    private void leave() {
        broadcast(simulation.leave());
    }

    private boolean steer(String key) {
        Participant you = simulation.you();
        switch (key) {
            case "ArrowLeft" -> move(you.x() - STEP, you.y());
            case "ArrowRight" -> move(you.x() + STEP, you.y());
            case "ArrowUp" -> move(you.x(), you.y() - STEP);
            case "ArrowDown" -> move(you.x(), you.y() + STEP);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void move(double x, double y) {
        simulation.you().move(x, y);
    }

    private void tick() {
        broadcast(simulation.tick(timers.now()));
        ticks++;
        show();
        timers.schedule(TICK, this::tick);
    }

    private Participant seer() {
        return eyes == 0 ? simulation.you() : simulation.boat(eyes - 1);
    }

    private void show() {
        Participant seer = seer();
        chart.show(seer.boats(), simulation.you().peer(), channel == null);
        if (ticks % 3 == 0) {
            storeTable.show(seer, timers.now());
        }
        cards.forEach(BoatCard::show);
        simulation.you().notices().forEach(this::notices);
        for (int i = 0; i < simulation.size(); i++) {
            simulation.boat(i).notices();
        }
        place.attr("data-boats", seer.boats().size());
        status.text("This tab wrote " + simulation.you().writes() + " times and sent " + simulation.you().portions()
                + " messages, at most five per second. Entries expire after "
                + (int) (Participant.LIFETIME / 1000) + " s unless they are renewed."
                + (reach.isEmpty() ? "" : " Service: " + reach + "."));
    }

    private void notices(Notice notices) {
        if (notices.kind() == Notice.Kind.LATE && told == Notice.Kind.LATE && !lines.isEmpty()) {
            lines.remove(0);
        }
        told = notices.kind();
        lines.add(0, El.of("p", "").attr("data-news", notices.kind().id()).text(notices.text()));
        while (lines.size() > LOG) {
            lines.remove(lines.size() - 1);
        }
        log.only(lines);
    }

    @JSFunctor
    private interface Heard extends JSObject {
        void accept();
    }

    /* A page in the back/forward cache counts as departed until it is shown again. */
    @JSBody(params = {"hidden", "shown"}, script = """
            addEventListener('pagehide', function() { hidden(); });
            addEventListener('pageshow', function(event) { if (event.persisted) shown(); });
            """)
    private static native void onHide(Heard hidden, Heard shown);
}
