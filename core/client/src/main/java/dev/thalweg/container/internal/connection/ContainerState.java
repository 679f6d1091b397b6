package dev.thalweg.container.internal.connection;

import dev.thalweg.container.AttachState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.WriteScopes;
import org.jspecify.annotations.Nullable;

/** Whether a container is attached, whether it is a draft, and whether it accepts edits. */
public final class ContainerState {
    /** The container as applications see it. */
    public final Container container;
    /** The initial objects that the program uses. */
    public ContainerSchema schema;
    /** Whether the first summary has been written, and the service has not yet created the document. */
    public boolean attaching;
    /** Whether the container is a draft, and whether that is being merged. */
    public boolean draft;
    public boolean merging;
    /** Whether {@link Container#editWithoutUndo} is running. */
    public boolean offStack;
    /** Starts the replacement of the container, if the application has a listener for that and it has not begun. */
    public @Nullable Runnable replace;
    /** Null except in the service's replica. */
    public @Nullable Interceptor interceptor;
    private final ContainerServices services;
    private final Connection connection;

    public ContainerState(Container container, ContainerServices services, Connection connection,
            ContainerSchema schema) {
        this.container = container;
        this.services = services;
        this.connection = connection;
        this.schema = schema;
    }

    /** See {@link Container#attached}. */
    public boolean attached() {
        return attaching || connection.service != null;
    }

    public AttachState attachState() {
        return connection.service != null ? AttachState.ATTACHED
                : attaching ? AttachState.ATTACHING : AttachState.DETACHED;
    }

    /** Returns the id of the document, or an empty string until that exists. */
    public String documentId() {
        return connection.service == null ? "" : connection.service.documentId();
    }

    public boolean locked() {
        return Scopes.contain(connection.scopes, WriteScopes.LOCKED);
    }

    /** Throws an {@link IllegalStateException} with the reason if edits are not accepted. */
    public void requireWritable() {
        services.timers().requireThread();
        requireOpen();
        if (merging) {
            throw new IllegalStateException("the draft is being merged");
        }
        if (connection.onlyReads()) {
            throw new IllegalStateException("the container is read-only: "
                    + (services.client().mode() == ConnectionMode.READ ? "the client connected as a reader"
                            : locked() ? "the document is locked" : "the service does not let this client write"));
        }
    }

    public void requireOpen() {
        if (connection.closed()) {
            throw new IllegalStateException("the container is closed");
        }
    }

    /** Returns whether edits are accepted. */
    public boolean writable() {
        return !connection.closed() && !connection.onlyReads() && !merging;
    }
}
