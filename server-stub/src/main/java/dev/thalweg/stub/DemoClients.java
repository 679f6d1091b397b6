package dev.thalweg.stub;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Client;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.http.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts clients on the JVM for documents of the demo page, with the same classes as in the page and a connection of
 * their own. Each edits periodically, and leaves when it is alone or after a time limit.
 */
final class DemoClients implements Endpoint, AutoCloseable {
    static final String PATH = "/api/demo/jvm-client";
    /** The user name of these clients. */
    static final String NAME = "JVM";

    /** Maximum number of clients, and time between two edits: an open demo page must not burden a server. */
    static final int MOST = 16;
    static final long EDIT_MILLIS = 2_500;

    private static final int MOST_EDITS = 240;
    private static final int LOAD_SECONDS = 15;

    static final ChannelTypes TYPES = ChannelTypes.of(SharedMap.TYPE, SharedCounter.TYPE, SharedPnCounter.TYPE,
            SharedOrMap.TYPE, SharedClaims.TYPE);
    static final ContainerSchema SCHEMA = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("counter", SharedCounter.TYPE).object("pn-counter", SharedPnCounter.TYPE)
            .object("or-map", SharedOrMap.TYPE).object("claims", SharedClaims.TYPE).build();
    private static final String[] GAUGES = {"mill-race", "kettle-run", "low-ford"};

    record Request(String document) {}

    /** @param started false when the document has such a client already */
    record Answer(boolean started) {}

    private final DemoTokens tokens;
    private final Supplier<String> address;
    private final int most;
    private final Map<String, Session> sessions = new HashMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "thalweg-demo-clients");
        thread.setDaemon(true);
        return thread;
    });

    /** @param address returns the URL of the service */
    DemoClients(DemoTokens tokens, Supplier<String> address) {
        this(tokens, address, MOST, EDIT_MILLIS);
    }

    /**
     * @param most maximum number of clients
     * @param editMillis time between two edits of a client
     */
    DemoClients(DemoTokens tokens, Supplier<String> address, int most, long editMillis) {
        this.tokens = tokens;
        this.address = address;
        this.most = most;
        var _ = clock.scheduleWithFixedDelay(this::edit, editMillis, editMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletionStage<JsonObject> answerLater(JsonObject request) throws ProtocolException {
        String documentId = Bodies.read(request, Request.class, "document").document();
        // Anyone can send this request. A URL would make the service connect to another one.
        if (documentId.isEmpty() || DocumentUrl.isUrl(documentId)) {
            throw new ProtocolException("document must be the id of a document, was \"" + documentId + '"');
        }
        return reserve(documentId) ? open(documentId) : CompletableFuture.completedStage(started(false));
    }

    @Override
    public JsonObject answer(JsonObject request) throws ProtocolException {
        try {
            return answerLater(request).toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof ProtocolException refused) {
                throw refused;
            }
            throw e;
        }
    }

    private static JsonObject started(boolean started) {
        return Bodies.write(new Answer(started));
    }

    private boolean reserve(String documentId) throws ProtocolException {
        synchronized (sessions) {
            if (sessions.containsKey(documentId)) {
                return false;
            }
            if (sessions.size() >= most) {
                throw new ProtocolException("there are " + most + " Java clients already, the most at once");
            }
            sessions.put(documentId, Session.OPENING);
            return true;
        }
    }

    /* Asynchronous, because the client loads the document from this service, which needs free threads for that. */
    private CompletionStage<JsonObject> open(String documentId) {
        ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address.get(), tokens.tenant()),
                tokens.provider(NAME), TYPES, ContainerServices.WRITER);
        return client.openExisting(documentId, DocumentType.of(SCHEMA)).orTimeout(LOAD_SECONDS, TimeUnit.SECONDS)
                .handleAsync((document, failure) -> {
                    boolean stopping;
                    synchronized (sessions) {
                        stopping = clock.isShutdown();
                        if (failure == null && !stopping) {
                            sessions.put(documentId, new Session(client, document));
                            return started(true);
                        }
                        sessions.remove(documentId);
                    }
                    client.close();
                    throw new CompletionException(new ProtocolException(stopping ? "the server is stopping"
                            : "no demo document " + documentId + ": " + reason(failure)));
                });
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
        return cause instanceof TimeoutException ? "it did not open within " + LOAD_SECONDS + " s"
                : String.valueOf(cause.getMessage());
    }

    private void edit() {
        List<Map.Entry<String, Session>> open;
        synchronized (sessions) {
            open = new ArrayList<>(sessions.entrySet());
        }
        for (Map.Entry<String, Session> entry : open) {
            Session session = entry.getValue();
            if (session == Session.OPENING) {
                continue;
            }
            if (session.over()) {
                synchronized (sessions) {
                    sessions.remove(entry.getKey());
                }
                session.close();
            } else {
                session.edit();
            }
        }
    }

    /** Stops all clients. */
    @Override
    public void close() {
        clock.shutdownNow();
        synchronized (sessions) {
            sessions.values().forEach(Session::close);
            sessions.clear();
        }
    }

    /** One client of one document. */
    private static final class Session {
        /** A placeholder while the document is being loaded. */
        static final Session OPENING = new Session(null, null);

        private final @Nullable ThalwegClient client;
        private final @Nullable SharedDocument<Container> document;
        private int edits;
        private volatile boolean alone;

        Session(@Nullable ThalwegClient client, @Nullable SharedDocument<Container> document) {
            this.client = client;
            this.document = document;
        }

        boolean over() {
            return alone || edits >= MOST_EDITS;
        }

        void edit() {
            if (document == null) {
                return;
            }
            int turn = edits++;
            try {
                document.edit(container -> {
                    alone = container.audience().members().values().stream().allMatch(Session::isOurs);
                    if (!alone && container.pendingCount() == 0) {
                        edit(container, turn);
                    }
                });
            } catch (IllegalStateException e) {
                // The service has closed the document.
                alone = true;
            }
        }

        private static boolean isOurs(Client member) {
            return JsonValue.of(NAME).equals(member.user().get("name"));
        }

        private static void edit(Container document, int turn) {
            switch (turn % 3) {
                case 0 -> {
                    SharedMap map = document.object("map", SharedMap.TYPE);
                    String gauge = GAUGES[turn / 3 % GAUGES.length];
                    double level = map.get(gauge) instanceof JsonNumber number ? number.value() : 0;
                    map.set(gauge, JsonValue.of(turn / 9 % 2 == 0 ? level + 1 : Math.max(0, level - 1)));
                }
                case 1 -> document.object("counter", SharedCounter.TYPE).increment(1);
                default -> document.object("pn-counter", SharedPnCounter.TYPE).update(turn % 2 == 0 ? 1 : -1);
            }
        }

        void close() {
            ThalwegClient machine = client;
            if (machine != null) {
                machine.close();
            }
        }
    }
}
