package dev.thalweg.web.rig;

import dev.thalweg.container.Container;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Client;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.sheet.Action;
import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Panels;
import dev.thalweg.web.sheet.Race;
import dev.thalweg.web.sheet.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/*
 * Views read this class and call it. It notifies them only through its listener, so that it can be tested without a
 * browser. DocumentLoader creates the containers, ContainerObserver and ClientNames process their events, and
 * ServiceActions contains the requests to the service other than edits.
 *
 * Numbers such as the pending operations, and the digests, are read from links, containers and DDSes whenever they are
 * shown. They are never cached here.
 */
/** The state of the demo and the operations of its controls: a document, its clients, their links and the op log. */
final class DemoModel {
    private static final List<String> NAMES = List.of("A", "B", "C");
    private static final List<String> IDS = List.of("a", "b", "c");
    private static final double REDELIVERY_MILLIS = 60;
    private static final double POLL_MILLIS = 50;

    /** Receives the events of the model. */
    interface Listener {
        /** Something changed and must be shown again. */
        void changed();

        /**
         * Operations were sent over a client's link.
         *
         * @param up whether they go to the service
         * @param millis the time until they arrive
         */
        void travelled(Replica replica, boolean up, String label, double millis);

        /** The document has an id. */
        void opened(String documentId);

        /** The user selected a panel. */
        void picked(String panelId);
    }

    private final DemoOptions options;
    private final Platform platform;
    private final Listener listener;
    private final List<Panel<?>> panels;
    private final List<Replica> replicas = new ArrayList<>();
    private final ClientNames names;
    private final OpLog log;
    private final DocumentLoader loader;
    private final ServiceActions actions;
    private Panel<?> panel;
    private int latency;
    private boolean jitter;
    private @Nullable DemoService demoService;
    private String documentId;
    private @Nullable LogEntry inspected;
    private String message = "";
    private String unsavedTabs = "";
    private boolean stopped;

    /** @param visitor what follows the letters of the clients in the names of their users */
    DemoModel(DemoOptions options, String visitor, Platform platform, Listener listener) {
        this.options = options;
        this.platform = platform;
        this.listener = listener;
        this.latency = options.latency();
        this.documentId = options.document();
        this.panels = Panels.named(options.structures());
        this.panel = panels.get(0);
        this.names = new ClientNames(this::present);
        ContainerObserver observer = new ContainerObserver(this, names);
        this.log = new OpLog(observer::panelAt, names::of);
        this.loader = new DocumentLoader(this, platform, observer);
        this.actions = new ServiceActions(this, platform, loader);
        for (int i = 0; i < options.clients(); i++) {
            Link link = new Link(platform.timers(), platform.ids());
            link.latency(latency);
            replicas.add(new Replica(IDS.get(i), NAMES.get(i), visitor, link, names));
        }
    }

    // State.

    Listener listener() {
        return listener;
    }

    DemoOptions options() {
        return options;
    }

    List<Panel<?>> panels() {
        return panels;
    }

    Panel<?> panel() {
        return panel;
    }

    List<Replica> replicas() {
        return replicas;
    }

    OpLog log() {
        return log;
    }

    /** Returns the requests to the service other than edits. */
    ServiceActions actions() {
        return actions;
    }

    int latency() {
        return latency;
    }

    boolean jitter() {
        return jitter;
    }

    @Nullable
    DemoService demoService() {
        return demoService;
    }

    String documentId() {
        return documentId;
    }

    @Nullable
    LogEntry inspected() {
        return inspected;
    }

    /** Returns the message about the latest action. */
    String message() {
        return message;
    }

    double now() {
        return platform.timers().now();
    }

    /** Returns the names of all connected clients that do not belong to this demo. */
    List<String> others() {
        Container container = replicas.get(0).container();
        return container == null ? List.of() : names.others(container.audience().members().keySet());
    }

    /** Computes the current status. */
    DemoStatus status() {
        int travelling = 0;
        int everyone = Integer.MAX_VALUE;
        List<DemoStatus.Replica> states = new ArrayList<>();
        for (Replica replica : replicas) {
            replica.refresh();
            travelling += replica.link().travellingUp();
            everyone = Math.min(everyone, replica.sequenceNumber());
            states.add(new DemoStatus.Replica(replica.name(), replica.reach(),
                    log.operationsAfter(replica.sequenceNumber()), replica.pending(), replica.digest()));
        }
        log.everyoneHas(everyone);
        DemoStatus status = DemoStatus.of(states, travelling);
        List<String> authors = withReturnedWork();
        if (status instanceof DemoStatus.Converged && !authors.isEmpty()) {
            status = new DemoStatus.WithReturnedWork(authors);
        }
        return unsavedTabs.isEmpty() ? status : new DemoStatus.WithUnsavedTabs(status, unsavedTabs);
    }

    /** Returns the names of the clients to which an edit has come back. */
    List<String> withReturnedWork() {
        List<String> names = new ArrayList<>();
        for (Replica replica : replicas) {
            if (!replica.returned.isEmpty()) {
                names.add(replica.name());
            }
        }
        return names;
    }

    /** Whether a client has pending work that would end with the page. */
    boolean atRisk() {
        boolean stored = demoService != null && demoService.store() != null;
        for (Replica replica : replicas) {
            for (BoundPanel<?> boundPanel : replica.boundPanels()) {
                if (stored ? boundPanel.hasRequests() : replica.pending() > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    // Operations.

    /** Creates a new document unless there is one. It can be edited before a service is available. */
    void draft() {
        if (replicas.get(0).container() == null) {
            loader.draft();
            changed();
        }
    }

    /** Loads the document from a service, or creates it there. Does nothing if the demo was stopped. */
    void begin(DemoService demoService) {
        if (stopped) {
            return;
        }
        this.demoService = demoService;
        // The wait for the server is over.
        message = "";
        if (demoService.address().isEmpty() && !documentId.isEmpty()) {
            // It cannot exist in a service that starts with the page.
            showMessage("The document " + documentId + " needs a server. This is a new one in the page.");
            documentId = "";
        }
        if (documentId.isEmpty()) {
            loader.create(demoService);
        } else {
            replicas.forEach(replica -> loader.load(demoService, replica));
        }
        changed();
    }

    /** Shows that the server in the options has not answered, and that the demo goes on trying. */
    void waitFor(Failure failure) {
        replicas.forEach(Replica::connectionFailed);
        showFailure("Waiting for " + options.service(), failure);
    }

    /** Sets the names of the page's other tabs that have unsaved work, or an empty text. */
    void unsavedTabs(String names) {
        unsavedTabs = names;
        changed();
    }

    /** Closes all clients. */
    void stop() {
        stopped = true;
        loader.stop();
        replicas.forEach(Replica::dispose);
    }

    void pick(Panel<?> wanted) {
        loader.seed();
        panel = wanted;
        listener.picked(wanted.id());
        changed();
    }

    /** Whether the document contains the object of a panel, as far as is known. */
    boolean present(Panel<?> wanted) {
        Replica first = replicas.get(0);
        return first.container() == null || first.boundPanel(wanted) != null;
    }

    /** Selects another panel if the document does not contain the object of the current one. */
    void leaveAbsentPanel(Replica replica) {
        if (replica.boundPanel(panel) == null) {
            for (Panel<?> other : panels) {
                if (replica.boundPanel(other) != null) {
                    pick(other);
                    return;
                }
            }
        }
    }

    void act(Replica replica, String key, Action action) {
        BoundPanel<?> boundPanel = replica.boundPanel(panel);
        if (boundPanel != null) {
            replica.dismissReturned(panel);
            boundPanel.act(key, action);
            changed();
        }
    }

    /** Whether both clients of a race are loaded. */
    boolean canRace() {
        return replicas.get(0).container() != null && replicas.get(1).container() != null;
    }

    /** Lets two clients edit the same data concurrently. */
    void race() {
        BoundPanel<?> first = replicas.get(0).boundPanel(panel);
        BoundPanel<?> second = replicas.get(1).boundPanel(panel);
        if (first == null || second == null) {
            return;
        }
        Race race = first.plan(platform.ids().fraction());
        if (race == null) {
            showMessage("Nothing is left to race for: press Reset.");
            return;
        }
        replicas.forEach(replica -> replica.dismissReturned(panel));
        boolean ordered = panel.returnsSecondEdit() && letFirstWin();
        first.race(race, Side.FIRST);
        second.race(race, Side.SECOND);
        showMessage("A and B edited " + race.key() + " concurrently."
                + (ordered ? " B is offline for a moment, so A is first." : ""));
    }

    /* The service in the page does not recognize late edits. A client that reconnects does so with any service. */
    private boolean letFirstWin() {
        Replica first = replicas.get(0);
        Replica second = replicas.get(1);
        if (first.link().isCut() || second.link().isCut()) {
            return false;
        }
        second.link().cut();
        after(0, () -> when(first::isSaved, () -> restoreLink(second)));
        return true;
    }

    void latency(int millis) {
        latency = millis;
        replicas.forEach(replica -> replica.link().latency(millis));
        changed();
    }

    void jitter(boolean on) {
        jitter = on;
        replicas.forEach(replica -> replica.link().jitter(on));
        changed();
    }

    /** Cuts or restores the link of a client. */
    void toggleLink(Replica replica) {
        if (replica.link().isCut()) {
            showMessage("Link of " + replica.name() + " restored: it catches up, then resubmits its pending edits.");
            restoreLink(replica);
        } else {
            replica.link().cut();
            showMessage("Link of " + replica.name()
                    + " cut: you can still edit. A reload keeps edits, but not requests such as claims.");
        }
    }

    /** Restores the link of a client if it is cut. */
    void restoreLink(Replica replica) {
        if (!replica.link().isCut()) {
            return;
        }
        replica.link().restore();
        Container container = replica.container();
        if (container != null) {
            // Connects immediately instead of after the back-off delay.
            container.disconnect();
            container.connect();
        }
        loader.resume(replica);
        changed();
    }

    /** Makes an edit again that has come back to a client. */
    void repeat(Replica replica, Replica.Returned returned) {
        BoundPanel<?> boundPanel = replica.boundPanel(returned.panel());
        if (boundPanel != null) {
            boundPanel.edit(returned.item()::repeat);
            showMessage(replica.name() + " has made its edit again.");
        }
    }

    /** Reloads a client from its store, which needs no link. */
    void reload(Replica replica) {
        if (demoService != null && replica.stored != null) {
            showMessage(replica.name() + " reloaded from its store.");
            loader.reload(demoService, replica);
        }
    }

    /** Whether the DDS of the current panel tolerates duplicate operations. */
    boolean toleratesDuplicates() {
        BoundPanel<?> boundPanel = replicas.get(0).boundPanel(panel);
        return boundPanel != null && boundPanel.toleratesDuplicates();
    }

    /** Whether there is an operation of the current panel to deliver again. */
    boolean canRedeliver() {
        return toleratesDuplicates() && log.last(panel) != null;
    }

    /** Delivers the last operation of the current panel to all clients again, with its original sequence number. */
    void redeliver() {
        LogEntry last = log.last(panel);
        ChannelOp op = last == null ? null : last.op();
        if (last == null || op == null) {
            return;
        }
        double millis = Math.max(REDELIVERY_MILLIS, latency);
        Panel<?> again = panel;
        for (Replica replica : replicas) {
            listener.travelled(replica, false, last.mark() + " again", millis);
        }
        platform.timers().schedule(millis, () -> {
            boolean changed = false;
            for (Replica replica : replicas) {
                BoundPanel<?> boundPanel = replica.boundPanel(again);
                changed |= boundPanel != null && boundPanel.redeliver(op.contents());
            }
            log.again(last, changed);
            showMessage(last.mark() + " was delivered again: " + (changed ? "the state changed." : "no effect."));
        });
    }

    /** Resets the current panel by ordinary edits of client A. */
    void reset() {
        BoundPanel<?> boundPanel = replicas.get(0).boundPanel(panel);
        if (boundPanel != null) {
            for (Replica replica : replicas) {
                BoundPanel<?> own = replica.boundPanel(panel);
                if (own != null) {
                    own.releaseAll();
                    replica.dismissReturned(panel);
                }
            }
            boundPanel.reset();
            showMessage("Client A resets the panel by ordinary edits.");
        }
    }

    /** Shows an entry of the op log in detail, or none. */
    void inspect(@Nullable LogEntry entry) {
        inspected = entry;
        changed();
    }

    // Notifications by the parts of the model.

    /** Sets the id of the document. */
    void opened(String id) {
        documentId = id;
        listener.opened(id);
        changed();
    }

    /** Notifies the listener that something changed. */
    void changed() {
        listener.changed();
    }

    /** Shows a message about an action. */
    void showMessage(String what) {
        message = what;
        changed();
    }

    /** Shows what has failed, and why. */
    void showFailure(String what, Failure failure) {
        // Without a response, the message is that of the browser's fetch.
        boolean unreached = failure.code() == 0 && failure.retryable();
        showMessage(what + ": " + (unreached ? "the server does not respond." : failure.message()));
    }

    /** Runs a task later, unless the demo is stopped by then. */
    void after(double millis, Runnable task) {
        platform.timers().schedule(millis, () -> {
            if (!stopped) {
                task.run();
            }
        });
    }

    /** Runs a task as soon as a condition holds, but never in the middle of a container's event. */
    void when(BooleanSupplier condition, Runnable task) {
        if (condition.getAsBoolean()) {
            task.run();
        } else {
            after(POLL_MILLIS, () -> when(condition, task));
        }
    }

    private @Nullable Client present(String clientId) {
        Container container = replicas.get(0).container();
        return container == null ? null : container.audience().member(clientId);
    }
}
