package dev.thalweg.web.module.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.Resolved;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.JsListener;
import dev.thalweg.web.module.internal.js.Plain;

/** Converts the events and results of a container to plain JavaScript objects. */
final class ContainerEvents {
    private ContainerEvents() {}

    /**
     * Notifies a listener. Connection changes are also emitted as {@code connected} and {@code disconnected}, as in
     * Fluid.
     */
    static void dispatch(ContainerEvent event, JsListener listener) {
        if (event instanceof ContainerEvent.ListenerFailed failed) {
            listener.dispatch("listenerFailed", "error", Errors.of(failed.failure()));
        } else if (!(event instanceof ContainerEvent.Sequenced) || listener.accepts("op")) {
            listener.dispatch(describe(event));
        }
        if (event instanceof ContainerEvent.ConnectionChanged changed) {
            if (changed.state() == ConnectionState.CONNECTED) {
                listener.dispatch(Plain.event("connected").put("clientId", changed.clientId()).build());
            } else if (changed.state() == ConnectionState.DISCONNECTED) {
                listener.dispatch(Plain.event("disconnected").put("reason", changed.reason()).build());
            }
        }
    }

    private static JsonObject describe(ContainerEvent event) {
        return switch (event) {
            case ContainerEvent.ConnectionChanged changed -> Plain.event("connectionStateChanged")
                    .put("state", state(changed.state())).put("clientId", changed.clientId())
                    .put("reason", changed.reason()).build();
            case ContainerEvent.ReconnectScheduled scheduled -> failure(
                    Plain.event("reconnectScheduled").put("delayMillis", scheduled.delayMillis()), scheduled.reason());
            case ContainerEvent.Sequenced sequenced -> op(sequenced.message()).put("local", sequenced.local()).build();
            case ContainerEvent.Dirty dirty -> Plain.event("dirty").build();
            case ContainerEvent.Saved saved -> Plain.event("saved").build();
            case ContainerEvent.Attached attached -> Plain.event("attached").put("id", attached.documentId()).build();
            case ContainerEvent.ChannelAttached attached -> Plain.event("channelAttached")
                    .put("path", "/" + attached.dataStoreId() + "/" + attached.channelId())
                    .put("channelType", attached.type()).put("local", attached.local()).build();
            case ContainerEvent.DataStoreAttached attached -> Plain.event("dataStoreAttached")
                    .put("path", "/" + attached.dataStoreId()).put("local", attached.local()).build();
            case ContainerEvent.ChannelQuarantined quarantined -> Plain.event("channelQuarantined")
                    .put("path", "/" + quarantined.dataStoreId() + "/" + quarantined.channelId())
                    .put("sequenceNumber", quarantined.sequenceNumber()).put("reason", quarantined.reason()).build();
            case ContainerEvent.OperationUnreadable unreadable -> Plain.event("operationUnreadable")
                    .put("sequenceNumber", unreadable.sequenceNumber()).put("reason", unreadable.reason()).build();
            case ContainerEvent.SignalReceived signal -> Plain.event("signal").put("clientId", signal.clientId())
                    .put("signalType", signal.type()).put("content", signal.content()).put("local", signal.local())
                    .put("address", signal.address()).build();
            case ContainerEvent.AudienceChanged changed -> client("audienceChanged", changed.clientId(),
                    changed.client()).put("present", changed.present()).build();
            case ContainerEvent.QuorumChanged changed -> client("quorumChanged", changed.clientId(), changed.client())
                    .put("sequenceNumber", changed.sequenceNumber()).put("present", changed.present()).build();
            case ContainerEvent.ProposalAccepted accepted -> Plain.event("proposalAccepted").put("key", accepted.key())
                    .put("value", accepted.value()).put("sequenceNumber", accepted.sequenceNumber()).build();
            case ContainerEvent.Nacked nacked -> Plain.event("nacked").put("reason", nacked.nack().message()).build();
            case ContainerEvent.SummaryAcknowledged acknowledged -> Plain.event("summaryAcknowledged")
                    .put("handle", acknowledged.handle()).put("sequenceNumber", acknowledged.sequenceNumber()).build();
            case ContainerEvent.ListenerFailed failed -> Plain.event("listenerFailed").build();
            case ContainerEvent.Closed closed -> failure(Plain.event("closed"), closed.failure());
        };
    }

    /** Returns the JavaScript name of a connection state. */
    static String state(ConnectionState state) {
        return switch (state) {
            case DISCONNECTED -> "disconnected";
            case CONNECTING -> "connecting";
            case CATCHING_UP -> "catchingUp";
            case CONNECTED -> "connected";
            case CLOSED -> "closed";
        };
    }

    /** Returns what a handle refers to, without the data structure. */
    static JsonObject describe(Resolved found) {
        return switch (found) {
            case Resolved.Structure structure -> Plain.object().put("kind", "structure").build();
            case Resolved.Foreign foreign -> Plain.object().put("kind", "foreign").put("path", foreign.path())
                    .put("type", foreign.type()).build();
            case Resolved.Store store -> Plain.object().put("kind", "store").put("id", store.id()).build();
            case Resolved.Attachment attachment -> Plain.object().put("kind", "blob").build();
            case Resolved.Missing missing -> Plain.object().put("kind", "missing").put("path", missing.path()).build();
        };
    }

    /** Returns the JavaScript name of the cause of a replacement. */
    static String cause(Replacement replacement) {
        return switch (replacement.cause()) {
            case OUTDATED -> "outdated";
            case RESTORED -> "restored";
            case RECREATED -> "recreated";
        };
    }

    private static Plain op(SequencedMessage message) {
        return Plain.event("op").put("sequenceNumber", message.sequenceNumber())
                .put("minimumSequenceNumber", message.minimumSequenceNumber()).put("clientId", message.clientId())
                .put("messageType", message.type().wireName());
    }

    private static Plain client(String event, String clientId, Client client) {
        return Plain.event(event).put("clientId", clientId).put("user", client.user())
                .put("interactive", client.interactive());
    }

    private static JsonObject failure(Plain event, Failure failure) {
        return Errors.labelled(event.put("status", failure.code()).put("reason", failure.message()), failure);
    }
}
