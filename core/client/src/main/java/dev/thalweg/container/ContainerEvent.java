package dev.thalweg.container;

import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import org.jspecify.annotations.Nullable;

/**
 * An event of a container. Changes of DDSes have events of their own; see
 * {@link dev.thalweg.dds.SharedObject#subscribe}.
 */
public sealed interface ContainerEvent {
    /**
     * The state of the connection has changed.
     *
     * @param state    the new state
     * @param clientId the client id of the connection, or null without one
     * @param reason   a description for people
     */
    record ConnectionChanged(ConnectionState state, @Nullable String clientId, String reason)
            implements
                ContainerEvent {}

    /**
     * A reconnect has been scheduled, or another attempt to {@linkplain Container#replaceWhenOutdated load the document}.
     *
     * @param delayMillis the delay in milliseconds
     * @param reason      why the last connection was closed, or the last attempt has failed
     */
    record ReconnectScheduled(double delayMillis, Failure reason) implements ContainerEvent {}

    /**
     * A message of any type was processed.
     *
     * @param local whether this container sent it
     */
    record Sequenced(SequencedMessage message, boolean local) implements ContainerEvent {}

    /** An edit was made after all previous ones had been acknowledged. */
    record Dirty() implements ContainerEvent {}

    /** All edits have been acknowledged. */
    record Saved() implements ContainerEvent {}

    /**
     * The document was created at the service.
     *
     * @param documentId its id
     */
    record Attached(String documentId) implements ContainerEvent {}

    /**
     * A channel was added to the document.
     *
     * @param type  the URL of its type
     * @param local whether this client added it
     */
    record ChannelAttached(String dataStoreId, String channelId, String type, boolean local)
            implements
                ContainerEvent {}

    /**
     * A data store was added to the document.
     *
     * @param dataStoreId its id
     * @param local       whether this client added it
     */
    record DataStoreAttached(String dataStoreId, boolean local) implements ContainerEvent {}

    /**
     * A channel was quarantined because an operation could not be decoded or applied. It applies no further operations
     * and accepts no edits. The rest of the document is not affected.
     *
     * @param dataStoreId    the id of its data store
     * @param channelId      its id
     * @param sequenceNumber the sequence number of the operation
     * @param reason         a description for people
     */
    record ChannelQuarantined(String dataStoreId, String channelId, int sequenceNumber, String reason)
            implements
                ContainerEvent {}

    /**
     * An operation was ignored because it cannot be decoded or refers to an unknown part of the document.
     *
     * @param reason a description for people
     */
    record OperationUnreadable(int sequenceNumber, String reason) implements ContainerEvent {}

    /**
     * A signal was received.
     *
     * @param clientId the sender's client id
     * @param address  the data store or extension to which it is addressed, or null for the container
     * @param type     a type that the application defines
     * @param content  the content
     * @param local    whether this client sent it
     */
    record SignalReceived(@Nullable String clientId, @Nullable String address, String type, JsonValue content,
            boolean local)
            implements
                ContainerEvent {}

    /**
     * A client connected or disconnected.
     *
     * @param present whether it is connected now
     */
    record AudienceChanged(String clientId, Client client, boolean present) implements ContainerEvent {}

    /**
     * A client with write access joined or left the quorum.
     *
     * @param present whether it is in the quorum now
     */
    record QuorumChanged(String clientId, Client client, int sequenceNumber, boolean present)
            implements
                ContainerEvent {}

    /** A proposal was accepted, because every client in the quorum has processed it. */
    record ProposalAccepted(String key, JsonValue value, int sequenceNumber) implements ContainerEvent {}

    /** The service rejected a message of this client. */
    record Nacked(Nack nack) implements ContainerEvent {}

    /**
     * The service accepted a summary.
     *
     * @param handle         the summary's commit
     * @param sequenceNumber the sequence number of the summarize message
     */
    record SummaryAcknowledged(String handle, int sequenceNumber) implements ContainerEvent {}

    /** A listener of the application threw an exception. */
    record ListenerFailed(RuntimeException failure) implements ContainerEvent {}

    /**
     * The container was closed permanently.
     *
     * @param failure the reason; its code is 0 after {@link Container#dispose}
     */
    record Closed(Failure failure) implements ContainerEvent {}
}
