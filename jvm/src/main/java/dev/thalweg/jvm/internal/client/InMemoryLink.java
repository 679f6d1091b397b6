package dev.thalweg.jvm.internal.client;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.internal.LocalFirstService;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.sync.internal.Link;
import dev.thalweg.sync.internal.ServiceLink;
import dev.thalweg.sync.internal.edge.EdgeConnection;
import dev.thalweg.sync.internal.edge.EdgeService;
import dev.thalweg.sync.internal.edge.EdgeSocket;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Connects one client to an {@link InMemoryService}. For local-first documents it replaces the WebSockets and requests of
 * the sync API.
 */
public final class InMemoryLink implements LocalFirstService {
    public static final String TENANT = "memory";
    private static final String URL = "http://memory.invalid";
    private static final String PEER = "peer_id=";
    private static final int NORMAL_CLOSURE = 1000;

    private final Platform platform;
    private final Executor thread;
    private final LoopbackLink documents;
    private final EdgeService localFirst;
    private final TokenProvider tokens;
    private final JsonObject user;
    /* The deliveries of local-first documents, in both directions. */
    private final Queue<Runnable> deliveries = new ArrayDeque<>();
    private boolean paused;

    /** @param thread that of the service, which outlives the client */
    public InMemoryLink(Platform client, Executor thread, LoopbackLink documents, EdgeService localFirst,
            TokenProvider tokens,
            JsonObject user) {
        this.platform = new Platform(client.timers(), client.ids(), Socket::new, this::request);
        this.thread = thread;
        this.documents = documents;
        this.localFirst = localFirst;
        this.tokens = tokens;
        this.user = user;
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        documents.create(documentId, summary, outcome);
    }

    @Override
    public DocumentService open(String documentId) {
        return documents.open(documentId);
    }

    @Override
    public Link.Transport transport(String name) {
        return ServiceLink.transport(platform, URL, tokens, new TokenProvider.Request(TENANT, name, false));
    }

    @Override
    public String userName() {
        return user.get("name") instanceof JsonString name ? name.value() : "";
    }

    /** Starts or ends a pause. */
    public void hold(boolean hold) {
        paused = hold;
        if (hold) {
            documents.pause();
        } else {
            documents.resume();
            deliveries.forEach(waiting -> thread.execute(this::deliverNext));
        }
    }

    private void deliver(Runnable delivery) {
        deliveries.add(delivery);
        thread.execute(this::deliverNext);
    }

    private void deliverNext() {
        Runnable next = paused ? null : deliveries.poll();
        if (next != null) {
            next.run();
        }
    }

    private void request(Http.Request request, Outcome<Http.Response> outcome) {
        String body = request.body();
        deliver(() -> localFirst.request(request.method(), URI.create(request.url()).getPath(),
                request.headers().getOrDefault("Authorization", ""), body == null ? "" : body,
                (status, json, retrySeconds) -> deliver(
                        () -> outcome.succeeded(new Http.Response(status, json, retrySeconds)))));
    }

    /** The client's end of a WebSocket. */
    private final class Socket implements TextSocket {
        private final Listener listener;
        private final EdgeConnection connection;
        private boolean open = true;

        Socket(String url, Listener listener) {
            this.listener = listener;
            toClient(listener::opened);
            String query = URI.create(url).getQuery();
            String peer = query.substring(query.indexOf(PEER) + PEER.length()).split("&", 2)[0];
            connection = localFirst.connect(peer, "", new ServiceEnd());
        }

        @Override
        public void send(String text) {
            toService(() -> connection.received(text));
        }

        @Override
        public boolean carriesBytes() {
            return true;
        }

        @Override
        public void sendBytes(byte[] bytes) {
            toService(() -> connection.received(bytes));
        }

        @Override
        public int buffered() {
            return 0;
        }

        @Override
        public void close() {
            toService(connection::closed);
            end(NORMAL_CLOSURE, "closed by this client");
        }

        private void end(int code, String reason) {
            if (open) {
                open = false;
                thread.execute(() -> listener.closed(code, reason));
            }
        }

        private void toService(Runnable delivery) {
            if (open) {
                deliver(delivery);
            }
        }

        private void toClient(Runnable delivery) {
            deliver(() -> {
                if (open) {
                    delivery.run();
                }
            });
        }

        private final class ServiceEnd implements EdgeSocket {
            @Override
            public void send(String text) {
                toClient(() -> listener.received(text));
            }

            @Override
            public void send(byte[] bytes) {
                toClient(() -> listener.receivedBytes(bytes));
            }

            @Override
            public void close(int code, String reason) {
                toClient(() -> end(code, reason));
            }

            @Override
            public void save(String state) {
                // The service never hibernates.
            }
        }
    }
}
