package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.FrameCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.PullReply;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncState;
import dev.thalweg.sync.SyncTransport;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests as binary messages of a WebSocket while there is one whose service accepts them, and otherwise over
 * HTTP. Large requests always use HTTP, where the service reserves memory for them and they do not delay presence.
 */
public final class SocketTransport implements SyncTransport {
    /*
     * The size of all requests without a response, in characters. A character takes at most three bytes and an operation
     * more than eight characters, so a request is within the limits of Frames.
     */
    private static final double MAX_SIZE = 64 * 1024;
    /* The number of requests without a response. Later edits are sent together. */
    private static final int MAX_REQUESTS = 32;
    /* A request that is still without a response after this many heartbeats ends the connection. */
    private static final int MAX_HEARTBEATS = 5;

    private final SyncTransport http;
    private final DocumentKind kind;
    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private FrameCodec codec;
    private @Nullable Consumer<byte[]> socket;
    private boolean writes;
    private double size;
    private int heartbeats;

    /** Receives the messages that are not responses. */
    public interface Receiver {
        /** Others have sent events. */
        void events(List<EventRun> runs);

        /** The hub has discarded or lost presence that was sent. */
        void presenceLost();
    }

    /** A request without a response. It has the outcome of its type. */
    private static final class Request {
        final SyncFrame frame;
        final double size;
        Outcome<JsonObject> pulled = Outcome.ignored();
        Outcome<PushReply> pushed = Outcome.ignored();
        /* Whether it is the pull of the join message, and no caller has asked for the same yet. */
        boolean unclaimed;
        /* Whether it was sent before the rejection of an earlier push arrived. */
        boolean obsolete;

        Request(SyncFrame frame, double size) {
            this.frame = frame;
            this.size = size;
        }
    }

    public SocketTransport(SyncTransport http, DocumentKind kind) {
        this.http = http;
        this.kind = kind;
        codec = new ConnectionCodec(kind);
    }

    /** Returns whether a pull is small enough for a WebSocket. */
    public static boolean fits(JsonObject pull) {
        return MessageSize.size(pull) <= MAX_SIZE;
    }

    /**
     * Starts to use a WebSocket.
     *
     * @param mayWrite whether the service accepts pushes on it
     * @param pull the request in the join message, if any; the next equal pull receives its response
     */
    public void attach(Consumer<byte[]> sender, boolean mayWrite, @Nullable JsonObject pull) {
        socket = sender;
        writes = mayWrite;
        codec = new ConnectionCodec(kind);
        if (pull != null) {
            Request request = new Request(Frames.of(Frames.PULL, pull), 0);
            request.unclaimed = true;
            requests.add(request);
        }
    }

    /** Stops using the WebSocket. Returns whether there were requests on it; their outcomes are never called. */
    public boolean detach() {
        boolean pending = !requests.isEmpty() && !requests.getLast().unclaimed;
        socket = null;
        requests.clear();
        size = 0;
        heartbeats = 0;
        return pending;
    }

    /** Returns whether the last request on the WebSocket is a push. */
    public boolean awaitsPush() {
        return !requests.isEmpty() && requests.getLast().frame.type() == Frames.EVENTS;
    }

    /** Counts a heartbeat. Returns false if the service has not responded to a request for too long. */
    public boolean heartbeat() {
        heartbeats = requests.isEmpty() ? 0 : heartbeats + 1;
        return heartbeats <= MAX_HEARTBEATS;
    }

    /** Returns whether a push of some events would use the WebSocket now. */
    public boolean carries(List<EventRun> events) {
        return socket != null && writes && requests.size() < MAX_REQUESTS
                && size + MessageSize.size(events) <= MAX_SIZE;
    }

    @Override
    public void state(Outcome<SyncState> outcome) {
        http.state(outcome);
    }

    @Override
    public void pull(DocumentKind expected, Map<String, Integer> known, int limit, Outcome<PullReply> outcome) {
        http.pull(expected, known, limit, outcome);
    }

    @Override
    public void pull(JsonObject body, Outcome<JsonObject> outcome) {
        Request first = requests.peek();
        if (first != null && first.unclaimed && requests.size() == 1 && first.frame.head().equals(body)) {
            first.unclaimed = false;
            first.pulled = outcome;
        } else if (socket != null && fits(body)) {
            Request request = new Request(Frames.of(Frames.PULL, body), 0);
            request.pulled = outcome;
            add(request);
        } else {
            http.pull(body, outcome);
        }
    }

    @Override
    public void push(DocumentKind expected, String peer, List<EventRun> events, Outcome<PushReply> outcome) {
        if (carries(events)) {
            Request request = new Request(new SyncFrame(Frames.EVENTS, JsonNull.NULL, events),
                    MessageSize.size(events));
            request.pushed = outcome;
            add(request);
        } else {
            http.push(expected, peer, events, outcome);
        }
    }

    private void add(Request request) {
        requests.add(request);
        size += request.size;
        send(request.frame);
    }

    private void send(SyncFrame frame) {
        if (socket != null) {
            socket.accept(codec.write(frame));
        }
    }

    /**
     * Handles a binary message.
     *
     * @throws ProtocolException if it is invalid; the connection must be closed then
     */
    public void received(byte[] bytes, Receiver receiver) throws ProtocolException {
        SyncFrame frame = codec.read(bytes, Integer.MAX_VALUE);
        switch (frame.type()) {
            case Frames.EVENTS -> receiver.events(frame.runs());
            case Frames.PULL -> {
                JsonObject head = JsonCasts.object(frame.head(), "a response");
                take(Frames.PULL).pulled.succeeded(head.with("events", EventRun.toJson(frame.runs())));
            }
            case Frames.STORED -> stored(frame);
            case Frames.FAILED -> failed(Frames.failure(frame), receiver);
            case Frames.RESET -> {
                codec = new ConnectionCodec(kind);
                send(frame);
                List<Request> again = List.copyOf(requests);
                requests.clear();
                size = 0;
                for (Request request : again) {
                    if (!request.obsolete) {
                        add(request);
                    }
                }
                receiver.presenceLost();
            }
            default -> throw new ProtocolException("unknown type of binary message: " + frame.type());
        }
    }

    /* After an invalid response the request stays, so that `detach` reports it and it is repeated. */
    private Request take(int type) throws ProtocolException {
        Request first = requests.peek();
        if (first == null || first.frame.type() != type) {
            throw new ProtocolException("a response to no request");
        }
        requests.remove();
        size -= first.size;
        heartbeats = 0;
        return first;
    }

    private void stored(SyncFrame frame) throws ProtocolException {
        JsonObject details = frame.head() instanceof JsonObject object ? object : null;
        PushReply reply = details == null ? new PushReply(0, 0) : SyncJson.readPushReply(details);
        int pushes = JsonCasts.integer(details == null ? frame.head() : details.require("pushes"), "pushes", 1,
                MAX_REQUESTS);
        // An outcome may end the connection.
        Consumer<byte[]> current = socket;
        for (int i = 0; i < pushes && socket == current; i++) {
            take(Frames.EVENTS).pushed.succeeded(reply);
        }
    }

    private void failed(Failure failure, Receiver receiver) throws ProtocolException {
        Request first = requests.peek();
        if (first != null && first.frame.type() == Frames.PULL) {
            take(Frames.PULL).pulled.failed(failure);
            return;
        }
        Request push = take(Frames.EVENTS);
        if (!push.obsolete) {
            for (Request later : requests) {
                later.obsolete = later.frame.type() == Frames.EVENTS;
            }
            send(Frames.of(Frames.CONTINUE, JsonNull.NULL));
            push.pushed.failed(failure);
            receiver.presenceLost();
        }
    }
}
