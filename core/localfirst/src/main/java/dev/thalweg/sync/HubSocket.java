package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.ConnectionCodec;
import dev.thalweg.eventgraph.internal.FrameCodec;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.sync.internal.Frames;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A hub's side of a WebSocket. Handles the messages of the client in order, and responds to each request. */
/*
 * One request at a time is at the hub. Pushes that arrive meanwhile are stored together, so a slow journal needs no more
 * writes than it can do. Presence waits for the pushes before it, because a cursor must not overtake its text.
 *
 * A client sends pushes without waiting, so those after a rejected one may depend on it. If the reason was an agent with
 * two histories, they would even be merged into the wrong one. Therefore pushes and presence are rejected until the client
 * confirms that it knows.
 */
final class HubSocket implements HubConnection {
    /* The bytes and characters that may wait. A client has one presence message of up to 1 MiB, and 256 KiB of pushes. */
    private static final int MAX_WAITING = 4 * 1024 * 1024;
    /* The memory of a waiting message without its contents. */
    private static final int OVERHEAD = 64;
    /* Smaller than over HTTP, because a client that needs long to read it delays the other clients. */
    private static final double MAX_PULL = 512 * 1024;
    private static final Failure READ_ONLY = Failure.permanent(403, "Token missing required scope: " + Scopes.WRITE);
    private static final Failure AFTER_REJECTION = Failure.temporary(503, "an earlier push was rejected");

    private final SyncHub hub;
    private final SocketJoin join;
    private final DocumentKind kind;
    private final String service;
    private final Client client;
    private final FrameCodec codec;
    private final ArrayDeque<Message> waiting = new ArrayDeque<>();
    private @Nullable HubMember member;
    /* The message with which the client must confirm a reset; other binary messages are ignored until then. */
    private byte @Nullable [] confirmation;
    private int waitingSize;
    private boolean busy;
    private boolean working;
    private boolean delayed;
    private boolean rejecting;
    private boolean left;

    /** A binary message, or else a text. */
    private static final class Message {
        final @Nullable Request request;
        final String text;
        final double now;
        /* Decoded only when it is its turn, because that needs much more memory. */
        @Nullable
        SyncFrame frame;

        Message(@Nullable Request request, String text, double now) {
            this.request = request;
            this.text = text;
            this.now = now;
        }

        int size() {
            return OVERHEAD + (request == null ? text.length() : request.frame().length);
        }
    }

    /**
     * Subscribes a client.
     *
     * @param resumed whether the client has joined another instance of the hub over the same connection
     */
    HubSocket(SyncHub hub, SocketJoin join, String service, Client client, double now, boolean resumed) {
        this.hub = hub;
        this.join = join;
        this.service = service;
        this.client = client;
        DocumentKind expected = join.kind();
        kind = expected == null ? DocumentKind.TABLES : expected;
        codec = new ConnectionCodec(kind);
        if (join.binary() && resumed) {
            // The number distinguishes the confirmation from that of an earlier reset.
            byte[] reset = codec.write(Frames.of(Frames.RESET, JsonValue.of((int) (now % 1e9))));
            confirmation = reset;
            client.told(reset);
        } else if (join.binary()) {
            client.told(HubMessages.welcome(join.writes(), now).toJson());
        }
        member = hub.add(new HubMember(hub.subscribers(), join.peer(), expected, new Client() {
            @Override
            public void told(String text) {
                client.told(text);
            }

            @Override
            public void told(byte[] frame) {
                client.told(frame);
            }

            @Override
            public void schedule(int millis, Runnable task) {
                client.schedule(millis, task);
            }

            @Override
            public void closed(Failure why) {
                close(why);
            }
        }, join.binary() ? runs -> send(new SyncFrame(Frames.EVENTS, JsonNull.NULL, runs)) : null), !resumed);
        JsonObject pull = join.pull();
        if (pull != null && !resumed && !left) {
            pull(pull);
        }
    }

    @Override
    public void received(String text, double now) {
        if (text.equals(PING) && !left) {
            client.told(PONG);
        } else if (confirmation == null) {
            add(new Message(null, text, now));
        }
    }

    @Override
    public void received(Request request) {
        if (!join.binary()) {
            close(Failure.permanent(400, "binary messages need a join with \"binary\":" + Frames.VERSION));
        } else if (request.frame().length > Frames.MAX_BYTES) {
            close(Failure.permanent(413, "a binary message must have at most " + Frames.MAX_BYTES + " bytes, was "
                    + request.frame().length));
        } else if (confirmation == null) {
            add(new Message(request, "", 0));
        } else if (Arrays.equals(confirmation, request.frame())) {
            confirmation = null;
        }
    }

    private void add(Message message) {
        if (left) {
            return;
        }
        if (!waiting.isEmpty() && waitingSize + message.size() > MAX_WAITING) {
            close(Failure.temporary(503, "more than " + MAX_WAITING + " bytes of messages wait for the document"));
            return;
        }
        waiting.add(message);
        waitingSize += message.size();
        work();
    }

    @Override
    public void leave() {
        left = true;
        if (delayed) {
            // Nothing keeps the hub open for a push that it has not received.
            waiting.clear();
        }
        if (member != null) {
            member.leave();
        }
    }

    private void close(Failure why) {
        waiting.clear();
        if (!left) {
            leave();
            client.closed(why);
        }
    }

    private void send(SyncFrame frame) {
        if (!left) {
            client.told(codec.write(frame));
        }
    }

    /* The loop prevents a deep stack if the journal responds immediately. */
    private void work() {
        if (working) {
            return;
        }
        working = true;
        try {
            while (!busy && !waiting.isEmpty()) {
                handle(take());
            }
        } catch (ProtocolException e) {
            close(Failure.permanent(400, String.valueOf(e.getMessage())));
        } finally {
            working = false;
        }
    }

    private Message take() {
        Message first = waiting.remove();
        waitingSize -= first.size();
        return first;
    }

    private SyncFrame decode(Message message, Request request) throws ProtocolException {
        SyncFrame frame = message.frame;
        if (frame == null) {
            frame = codec.read(request.frame(), Frames.MAX_OPERATIONS);
            message.frame = frame;
        }
        return frame;
    }

    private void handle(Message message) throws ProtocolException {
        Request request = message.request;
        if (request == null) {
            if (!rejecting && member != null) {
                member.received(message.text, message.now);
            }
            return;
        }
        SyncFrame frame = decode(message, request);
        Failure refusal = request.refusal();
        if (frame.type() == Frames.EVENTS) {
            refusal = !join.writes() ? READ_ONLY : rejecting ? AFTER_REJECTION : refusal;
            if (refusal == null) {
                push(frame.runs(), message.size());
            } else {
                reject(refusal, 1);
            }
        } else if (frame.type() == Frames.CONTINUE) {
            rejecting = false;
        } else if (frame.type() != Frames.PULL) {
            throw new ProtocolException("the type of a binary message must be 1, 2 or 6, was " + frame.type());
        } else if (refusal != null) {
            send(Frames.failed(refusal));
        } else if (!left) {
            pull(JsonCasts.object(frame.head(), "a pull"));
        }
    }

    private void reject(Failure why, int pushes) {
        rejecting = true;
        for (int i = 0; i < pushes; i++) {
            send(Frames.failed(why));
        }
    }

    private void pull(JsonObject request) {
        hub.pull(request.with("kind", JsonValue.of(kind.label())), MAX_PULL, this.<JsonObject>then(reply -> {
            try {
                send(new SyncFrame(Frames.PULL, reply.with("events", JsonNull.NULL)
                        .with("service", JsonValue.of(service)), SyncJson.readEvents(kind, reply)));
            } catch (ProtocolException e) {
                throw new IllegalStateException("the hub's own events are invalid", e);
            }
        }, why -> send(Frames.failed(why))));
    }

    /* Stores events together with the pushes that wait behind them. */
    private void push(List<EventRun> first, int firstSize) throws ProtocolException {
        List<EventRun> runs = new ArrayList<>(first);
        List<Message> presence = new ArrayList<>(0);
        double events = VersionVectors.count(first);
        int size = firstSize;
        int pushes = 1;
        // The response to signed entries says which of them were refused.
        while (kind != DocumentKind.SIGNED && !waiting.isEmpty()) {
            Message next = waiting.element();
            Request request = next.request;
            size += next.size();
            if (size > Frames.MAX_BYTES) {
                break;
            }
            if (request == null) {
                presence.add(take());
                continue;
            }
            SyncFrame frame = decode(next, request);
            events += VersionVectors.count(frame.runs());
            if (frame.type() != Frames.EVENTS || request.refusal() != null || events > hub.maxPush()) {
                break;
            }
            take();
            runs.addAll(frame.runs());
            pushes++;
        }
        for (int i = presence.size() - 1; i >= 0; i--) {
            waiting.addFirst(presence.get(i));
            waitingSize += presence.get(i).size();
        }
        store(runs, pushes);
    }

    private void store(List<EventRun> runs, int pushes) {
        Outcome<PushReply> outcome = then(
                reply -> send(Frames.of(Frames.STORED, reply.waiting() == 0 && reply.refused().isEmpty()
                        ? JsonValue.of(pushes) : SyncJson.pushReply(reply).with("pushes", JsonValue.of(pushes)))),
                why -> reject(why, pushes));
        if (left) {
            hub.push(kind, join.peer(), runs, client.pushes(), outcome);
            return;
        }
        delayed = true;
        client.whenRead(() -> {
            delayed = false;
            if (!left) {
                hub.push(kind, join.peer(), runs, client.pushes(), outcome);
            }
        });
    }

    /* Delays the other messages until a request has a result. */
    private <T> Outcome<T> then(Consumer<T> succeeded, Consumer<Failure> failed) {
        busy = true;
        return new Outcome<>() {
            @Override
            public void succeeded(T result) {
                succeeded.accept(result);
                busy = false;
                work();
            }

            @Override
            public void failed(Failure why) {
                failed.accept(why);
                busy = false;
                work();
            }
        };
    }
}
