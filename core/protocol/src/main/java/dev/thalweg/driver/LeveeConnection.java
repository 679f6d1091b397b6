package dev.thalweg.driver;

import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A connection to a document of Levee. It makes up for what Levee does not do like other services. */
final class LeveeConnection implements DeltaConnection, DeltaListener {
    /*
     * At each join and leave, Levee raises the minimum sequence number to the latest message, and still accepts the edits
     * that are on their way. Replicas need what lies below that minimum to merge them, so they get a lower one. It must
     * depend on the message alone, because all clients have to agree on it.
     */
    private static final int MINIMUM_MARGIN = 10_000;
    /* With this signal, a client leaves summaries to the service. Levee cannot load any but the first. */
    private static final Signal NO_SUMMARIES = new Signal(null, "{\"type\":\"summaries\",\"content\":true}", null);

    private final DeltaListener listener;
    private @Nullable DeltaConnection socket;
    private boolean over;

    /** @param opener opens the socket, when there is a token */
    LeveeConnection(Timers timers, Tokens tokens, ConnectionRequest request, DeltaListener listener,
            BiFunction<ConnectionRequest, DeltaListener, DeltaConnection> opener) {
        this.listener = listener;
        timers.schedule(0, () -> tokens.get(new Outcome<>() {
            @Override
            public void succeeded(String token) {
                if (!over) {
                    socket = opener.apply(granted(request, tokens), LeveeConnection.this);
                }
            }

            @Override
            public void failed(Failure failure) {
                disconnected(RetryPolicy.withoutToken(failure));
            }
        }));
    }

    /* Levee shows others a client as it describes itself, and refuses a reader that asks to write. */
    private static ConnectionRequest granted(ConnectionRequest request, Tokens tokens) {
        List<String> scopes = tokens.scopes();
        ConnectionMode mode = Scopes.contain(scopes, Scopes.WRITE) ? request.mode() : ConnectionMode.READ;
        Client own = request.client();
        return new ConnectionRequest(
                new Client(mode, own.interactive(), own.type(), own.environment(), tokens.user(), scopes), mode,
                request.refreshToken());
    }

    /** Returns messages of Levee with a minimum sequence number on which replicas can rely. */
    static List<SequencedMessage> withSafeMinimum(List<SequencedMessage> messages) {
        List<SequencedMessage> safe = new ArrayList<>(messages.size());
        for (SequencedMessage message : messages) {
            safe.add(new SequencedMessage(message.clientId(), message.sequenceNumber(),
                    Math.max(0, message.minimumSequenceNumber() - MINIMUM_MARGIN), message.clientSequenceNumber(),
                    message.referenceSequenceNumber(), message.type(), message.contents(), message.metadata(),
                    message.compression(), message.data(), message.timestamp()));
        }
        return safe;
    }

    @Override
    public void submit(List<DocumentMessage> batch) {
        if (socket != null) {
            socket.submit(batch);
        }
    }

    @Override
    public void signal(String content, @Nullable String targetClientId) {
        if (socket != null) {
            socket.signal(content, targetClientId);
        }
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.close();
        } else {
            disconnected(Failure.temporary(0, "closed by this client"));
        }
    }

    @Override
    public void connected(Connected connected) {
        listener.connected(new Connected(connected.clientId(), connected.claims(), connected.mode(),
                connected.maxMessageSize(), connected.configuration(), connected.initialClients(),
                withSafeMinimum(connected.initialMessages()), List.of(NO_SUMMARIES), connected.version(),
                connected.signalsV2(), connected.timestamp()));
    }

    @Override
    public void operations(List<SequencedMessage> messages) {
        listener.operations(withSafeMinimum(messages));
    }

    @Override
    public void nacked(List<Nack> nacks) {
        listener.nacked(nacks);
    }

    @Override
    public void signalled(Signal signal) {
        listener.signalled(signal);
    }

    @Override
    public void disconnected(Failure failure) {
        if (!over) {
            over = true;
            listener.disconnected(failure);
        }
    }
}
