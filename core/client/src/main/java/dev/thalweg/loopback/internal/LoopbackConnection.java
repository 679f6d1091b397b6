package dev.thalweg.loopback.internal;

import dev.thalweg.container.internal.replica.BatchAssembler;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connection between a client and the service. */
final class LoopbackConnection implements DeltaConnection {
    final LoopbackLink link;
    final DeltaListener listener;
    /** The messages of an incomplete batch, if batches are checked. */
    @Nullable
    BatchAssembler held;
    /** Whether a batch was refused, after which nothing of this connection is sequenced. */
    boolean refused;
    /** The client sequence number with which a rejected batch began, or 0. A message that has it ends {@link #refused}. */
    int resumeAt;
    private final String documentId;
    private final ConnectionRequest request;
    private boolean open = true;
    private boolean accepted;
    private @Nullable LoopbackDocument document;
    private @Nullable Client client;
    private @Nullable String clientId;

    LoopbackConnection(LoopbackLink link, String documentId, ConnectionRequest request, DeltaListener listener) {
        this.link = link;
        this.documentId = documentId;
        this.request = request;
        this.listener = listener;
    }

    @Override
    public void submit(List<DocumentMessage> batch) {
        Client granted = client;
        if (accepted && open && granted != null && granted.mode() == ConnectionMode.WRITE) {
            List<DocumentMessage> messages = List.copyOf(batch);
            link.sendUp(() -> {
                if (document != null) {
                    document.submit(this, messages);
                }
            });
        }
    }

    @Override
    public void signal(String content, @Nullable String targetClientId) {
        if (accepted && open) {
            link.sendUp(() -> {
                if (document != null) {
                    document.signal(this, content, targetClientId);
                }
            });
        }
    }

    @Override
    public void close() {
        if (open) {
            link.sendUp(this::leave);
            link.lose(this, Failure.temporary(0, "closed by this client"));
        }
    }

    /** Called when the connect request has reached the service. */
    void arrive() {
        LoopbackDocument target = link.service.document(documentId);
        if (!open) {
            return;
        }
        if (target == null) {
            link.lose(this, Failure.permanent(404, "no document " + documentId));
        } else {
            target.connect(this, request);
        }
    }

    /** Called when the service has accepted the connection. */
    void enter(LoopbackDocument document, String clientId, Client client) {
        this.document = document;
        this.clientId = clientId;
        this.client = client;
        link.entered(this);
    }

    /** Called when the client receives the service's acceptance. */
    void tell(Connected connected) {
        accepted = true;
        listener.connected(connected);
    }

    /** Called when the service detects that the client has disconnected. */
    void leave() {
        LoopbackDocument left = document;
        if (left != null) {
            forget();
            left.leave(this);
        }
    }

    /** Called when the service has removed the connection. */
    void forget() {
        document = null;
        link.left(this);
    }

    /** Called when the connection has ended for the client. */
    void stopListening() {
        open = false;
    }

    /** Returns whether the client still listens. */
    boolean open() {
        return open;
    }

    /** Returns the scopes that the client has stated, which tell what it can do with a deferred edit. */
    List<String> declared() {
        return request.client().scopes();
    }

    @Nullable
    String clientId() {
        return clientId;
    }

    @Nullable
    Client client() {
        return client;
    }
}
