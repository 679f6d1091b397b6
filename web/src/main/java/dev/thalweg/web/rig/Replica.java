package dev.thalweg.web.rig;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import dev.thalweg.web.sheet.Panels;
import dev.thalweg.web.sheet.Participants;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client of the demo: its container, once it is loaded, and its link. */
final class Replica {
    /**
     * The number of failed connections after which the server counts as unreachable. The first failure may have other
     * reasons.
     */
    private static final int NOT_REACHED = 2;

    private final String id;
    private final String name;
    private final String user;
    private final Link link;
    private final Participants participants;
    private @Nullable Container container;
    /** Keeps the container in a store; null until the document exists at a service. */
    @Nullable
    StoredContainer stored;
    /** The edits that have come back to it, and that are not dismissed, oldest first. */
    List<Returned> returned = List.of();
    private List<BoundPanel<?>> boundPanels = List.of();
    private String digest = "";
    private boolean wasConnected;
    private int failedConnections;

    /** @param what a description of the edit */
    record Returned(Panel<?> panel, String what, ReturnedItem item) {}

    /**
     * @param id the value of {@code data-client}
     * @param name the letter of the client
     * @param visitor what follows that in the name of its user
     * @param names the names of all connections
     */
    Replica(String id, String name, String visitor, Link link, ClientNames names) {
        this.id = id;
        this.name = name;
        this.user = name + visitor;
        this.link = link;
        this.participants = new Participants() {
            @Override
            public String self() {
                return user;
            }

            @Override
            public String name(String clientId) {
                return names.of(clientId);
            }
        };
    }

    String id() {
        return id;
    }

    String name() {
        return name;
    }

    /** Returns the name that tells it from the clients of other visitors. */
    String user() {
        return user;
    }

    Link link() {
        return link;
    }

    /** Returns the container, or null while it is loading. */
    @Nullable
    Container container() {
        return container;
    }

    /** Sets the container. */
    void use(Container container) {
        this.container = container;
        List<BoundPanel<?>> made = new ArrayList<>();
        for (Panel<?> panel : Panels.all()) {
            BoundPanel<?> boundPanel = BoundPanel.of(panel, container, participants);
            if (boundPanel != null) {
                made.add(boundPanel);
            }
        }
        boundPanels = List.copyOf(made);
    }

    /** Closes the container. Edits that were not sent remain only in its store. */
    void dispose() {
        Container old = container;
        container = null;
        stored = null;
        returned = List.of();
        wasConnected = false;
        failedConnections = 0;
        boundPanels = List.of();
        digest = "";
        if (old != null) {
            old.dispose();
        }
    }

    /** Returns the panels of this client, or an empty list while it is loading. */
    List<BoundPanel<?>> boundPanels() {
        return boundPanels;
    }

    /**
     * Returns a panel of this client, or null while it is loading and if the document does not contain the panel's
     * object.
     */
    @Nullable
    BoundPanel<?> boundPanel(Panel<?> panel) {
        for (BoundPanel<?> boundPanel : boundPanels) {
            if (boundPanel.panel() == panel) {
                return boundPanel;
            }
        }
        return null;
    }

    /** Returns the latest edit of a panel that has come back, or null. */
    @Nullable
    Returned returned(Panel<?> panel) {
        Returned latest = null;
        for (Returned each : returned) {
            latest = each.panel() == panel ? each : latest;
        }
        return latest;
    }

    /** Dismisses the edits of a panel that have come back. */
    void dismissReturned(Panel<?> panel) {
        for (Returned each : returned) {
            if (each.panel() == panel) {
                each.item().dismiss();
            }
        }
    }

    /**
     * Updates the digest of the state of all panels. A detached document needs none, because there is nothing to
     * compare.
     */
    void refresh() {
        if (boundPanels.isEmpty() || !attached()) {
            return;
        }
        JsonObject.Builder all = JsonObject.builder();
        for (BoundPanel<?> boundPanel : boundPanels) {
            all.put(boundPanel.panel().id(), boundPanel.snapshot());
        }
        digest = CanonicalJson.digest(all.build());
    }

    private boolean attached() {
        return container != null && container.attachState() == AttachState.ATTACHED;
    }

    /** Returns the digest at the last {@link #refresh}, or an empty text while the container is loading. */
    String digest() {
        return digest;
    }

    /** Returns the number of operations that it has sent or will send, and that are not acknowledged. */
    int pending() {
        int count = container == null ? 0 : container.pendingCount();
        for (BoundPanel<?> boundPanel : boundPanels) {
            count -= boundPanel.withheldCount();
        }
        return Math.max(0, count);
    }

    /** Whether it is connected, and the service has all its edits. */
    boolean isSaved() {
        return container != null && !container.dirty() && reach() == DemoStatus.Reach.CONNECTED;
    }

    int sequenceNumber() {
        return container == null ? 0 : container.sequenceNumber();
    }

    /** Returns the state of the connection. */
    DemoStatus.Reach reach() {
        if (link.isCut()) {
            return DemoStatus.Reach.CUT;
        }
        Container present = container;
        if (present != null && present.connectionState() == ConnectionState.CONNECTED) {
            wasConnected = true;
            return DemoStatus.Reach.CONNECTED;
        }
        if (failedConnections >= NOT_REACHED) {
            return DemoStatus.Reach.UNREACHED;
        }
        return wasConnected ? DemoStatus.Reach.SEARCHING : DemoStatus.Reach.LOADING;
    }

    /** Whether this client was ever connected. */
    boolean wasConnected() {
        return wasConnected;
    }

    /**
     * Records that a connection was lost or could not be opened.
     *
     * @return whether the server has just become unreachable
     */
    boolean connectionFailed() {
        // A cut link says nothing about the server.
        return !link.isCut() && ++failedConnections == NOT_REACHED;
    }

    /**
     * Records that a connection was opened.
     *
     * @return whether the server was unreachable before
     */
    boolean connectionOpened() {
        boolean missed = failedConnections >= NOT_REACHED;
        failedConnections = 0;
        return missed;
    }

    /** Returns the value of {@code data-connection}. */
    String connection() {
        Container present = container;
        if (present == null || !attached()) {
            return "connecting";
        }
        return switch (present.connectionState()) {
            case CONNECTED -> "connected";
            case CONNECTING, CATCHING_UP -> link.isCut() ? "disconnected" : "connecting";
            case DISCONNECTED, CLOSED -> "disconnected";
        };
    }
}
