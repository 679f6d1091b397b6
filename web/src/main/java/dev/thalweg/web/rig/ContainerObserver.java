package dev.thalweg.web.rig;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.ReturnedWork;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.web.link.LinkObserver;
import dev.thalweg.web.sheet.BoundPanel;
import dev.thalweg.web.sheet.Panel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Observes containers, DDSes and links, updates the op log and reports problems to the user. */
final class ContainerObserver {
    private static final int DEFERRED = 429;

    private final DemoModel model;
    private final ClientNames names;
    private final Map<String, Panel<?>> paths = new HashMap<>();

    ContainerObserver(DemoModel model, ClientNames names) {
        this.model = model;
        this.names = names;
    }

    /** Returns the panel whose object has a path, or null. */
    @Nullable
    Panel<?> panelAt(String path) {
        return paths.get(path);
    }

    /** Registers listeners at a new container of a replica. */
    void attend(Replica replica, Container container) {
        Map<BoundPanel<?>, List<ChannelEvent>> caused = new HashMap<>();
        for (BoundPanel<?> boundPanel : replica.boundPanels()) {
            paths.put(container.path(boundPanel.object()), boundPanel.panel());
            List<ChannelEvent> events = new ArrayList<>();
            caused.put(boundPanel, events);
            boundPanel.subscribe(event -> {
                events.add(event);
                model.changed();
            });
        }
        container.subscribe(event -> heard(replica, caused, event));
        container.onRejectedEdit(rejected -> {
            rejected.edits().forEach(edit -> inPanel(replica, edit, (panel, operation) -> panel.forgetEdits()));
            model.showMessage("An edit of " + replica.name() + " was returned: " + rejected.reason() + ".");
        });
        container.watchReturnedWork(all -> returned(replica, all));
        container.unsentEdits().forEach(edit -> inPanel(replica, edit, BoundPanel::restored));
        named(container.clientId(), replica.user());
    }

    private void returned(Replica replica, List<ReturnedWork<Container>> all) {
        List<Replica.Returned> shown = new ArrayList<>();
        for (ReturnedWork<Container> work : all) {
            for (ReturnedItem item : work.items()) {
                inPanel(replica, item.edits().get(0), (bound, operation) -> {
                    // The row of a request has its result.
                    if (!bound.panel().makesRequests()) {
                        shown.add(new Replica.Returned(bound.panel(), bound.panel().describe(operation), item));
                    }
                });
            }
        }
        replica.returned = shown;
        model.changed();
    }

    /** Reports an edit from a replica's store that will never be sent. */
    void notSent(Replica replica, UnsentEdit edit) {
        inPanel(replica, edit, (bound, operation) -> bound.note(operation, BoundPanel.NOT_SENT));
        Panel<?> panel = paths.get(edit.path());
        model.showMessage(panel != null && panel.makesRequests()
                ? "A request of " + replica.name() + " was not sent, because the reload has ended it. Make it again."
                : "An edit of " + replica.name() + " was not sent: " + edit.reason() + ".");
    }

    private void inPanel(Replica replica, UnsentEdit edit, BiConsumer<BoundPanel<?>, JsonObject> action) {
        Panel<?> panel = paths.get(edit.path());
        BoundPanel<?> boundPanel = panel == null ? null : replica.boundPanel(panel);
        if (boundPanel != null && edit.operation() instanceof JsonObject operation) {
            action.accept(boundPanel, operation);
        }
    }

    /** Returns an observer for the link of a replica. */
    LinkObserver watch(Replica replica) {
        return new LinkObserver() {
            @Override
            public void submitted(List<DocumentMessage> messages, String frame, double travelMillis) {
                for (DocumentMessage message : messages) {
                    travel(replica, true, ChannelOp.in(message.contents()), "", travelMillis);
                }
            }

            @Override
            public void sequenced(List<SequencedMessage> messages, String frame, double travelMillis) {
                model.log().sequenced(messages, frame, model.now());
                for (SequencedMessage message : messages) {
                    travel(replica, false, ChannelOp.in(message.contents()), LogEntry.mark(message.sequenceNumber()),
                            travelMillis);
                }
                model.changed();
            }
        };
    }

    private void travel(Replica replica, boolean up, List<ChannelOp> operations, String number, double millis) {
        if (operations.isEmpty() || millis <= 0) {
            return;
        }
        Panel<?> of = paths.get(operations.get(0).path());
        String words = of == null ? "op" : of.describe(operations.get(0).contents());
        String more = operations.size() > 1 ? " +" + (operations.size() - 1) : "";
        model.listener().travelled(replica, up, (number.isEmpty() ? words : number) + more, millis);
    }

    private void heard(Replica replica, Map<BoundPanel<?>, List<ChannelEvent>> caused, ContainerEvent event) {
        switch (event) {
            case ContainerEvent.ConnectionChanged connection -> connection(replica, connection);
            case ContainerEvent.ReconnectScheduled scheduled -> disconnected(replica);
            case ContainerEvent.Sequenced sequenced -> judge(sequenced.message().sequenceNumber(), caused);
            case ContainerEvent.ChannelQuarantined quarantined -> model.showMessage(
                    replica.name() + " no longer updates " + quarantined.channelId() + ": " + quarantined.reason());
            case ContainerEvent.Nacked nacked -> nacked(replica, nacked.nack());
            case ContainerEvent.Closed closed -> closed(replica, closed.failure());
            case ContainerEvent.ListenerFailed failed -> throw failed.failure();
            case ContainerEvent.Dirty dirty -> model.changed();
            case ContainerEvent.Saved saved -> model.changed();
            case ContainerEvent.Attached attached -> model.changed();
            case ContainerEvent.ChannelAttached attached -> model.changed();
            case ContainerEvent.DataStoreAttached attached -> model.changed();
            case ContainerEvent.OperationUnreadable unreadable -> model.changed();
            case ContainerEvent.SignalReceived signal -> model.changed();
            case ContainerEvent.AudienceChanged changed -> {
                // Caches the name while the client is present.
                names.of(changed.clientId());
                model.changed();
            }
            case ContainerEvent.QuorumChanged changed -> model.changed();
            case ContainerEvent.ProposalAccepted accepted -> model.changed();
            case ContainerEvent.SummaryAcknowledged acknowledged -> model.changed();
        }
    }

    /* A deferred operation is sent again or returned. */
    private void nacked(Replica replica, Nack nack) {
        if (nack.code() != DEFERRED) {
            model.showMessage("An operation of " + replica.name() + " was rejected: " + nack.message());
        }
    }

    private void connection(Replica replica, ContainerEvent.ConnectionChanged connection) {
        if (connection.state() == ConnectionState.CONNECTED) {
            replica.boundPanels().forEach(BoundPanel::resubmitted);
        }
        if (connection.state() == ConnectionState.CONNECTED && replica.connectionOpened()) {
            model.showMessage("The server responds to " + replica.name() + " again.");
        }
        named(connection.clientId(), replica.user());
    }

    private void disconnected(Replica replica) {
        if (replica.connectionFailed()) {
            model.actions().explain(replica);
        }
        model.changed();
    }

    /* DDS events are emitted while their operation is processed, so they belong to that sequence number. */
    private void judge(int sequenceNumber, Map<BoundPanel<?>, List<ChannelEvent>> caused) {
        caused.forEach((boundPanel, events) -> {
            String why = events.isEmpty() ? "" : boundPanel.panel().refusal(events);
            if (!why.isEmpty()) {
                model.log().refused(sequenceNumber, boundPanel.panel(), why);
            }
            events.clear();
        });
        model.changed();
    }

    private void closed(Replica replica, Failure failure) {
        if (failure.code() != 0) {
            model.showMessage(replica.name() + " is closed: " + failure.message());
        }
    }

    private void named(@Nullable String clientId, String name) {
        if (clientId != null && names.own(clientId, name)) {
            model.log().named();
        }
        model.changed();
    }
}
