package dev.thalweg.sync;

import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Timeouts;
import dev.thalweg.platform.internal.WakeUps;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.internal.Heartbeat;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.Hubs;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A service with one document, and the network between it and its clients, in simulated time. */
public final class SimulatedService {
    /** Returned by {@link #proxy} to drop a request. */
    static final Http.Response LOST = new Http.Response(0, "", 0);
    private static final double LATENCY = 10;

    SyncHub hub;
    Journal journal = new MemoryJournal();
    /** The id of the service. */
    String id = "first";
    /** Whether pulls are answered as by released services, without id, position and digest. */
    boolean released;
    /** Whether new sockets carry binary messages. */
    boolean binary;
    /** Whether the service sends heartbeats, and whether it accepts pushes on new sockets. */
    boolean heartbeats = true;
    boolean writes = true;
    /** Why binary requests are rejected, or null. */
    @Nullable
    Failure refusal;
    /** The number of characters in all requests, responses and messages. */
    long traffic;
    /** Responds to a request in place of the service; {@link #LOST} drops the request, null passes it on. */
    Function<Http.Request, Http.@Nullable Response> proxy = request -> null;
    int maxBody = Integer.MAX_VALUE;
    /** All connections that were ever opened. */
    final List<Line> lines = new ArrayList<>();
    final List<Runnable> sleepers = new ArrayList<>();
    final List<Http.Request> requests = new ArrayList<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private double now = 1_000_000_000;
    private int scheduled;

    private record Alarm(double at, int number, Runnable task) {}

    public SimulatedService() {
        hub = open();
    }

    double now() {
        return now;
    }

    Subscription after(double millis, Runnable task) {
        Alarm alarm = new Alarm(now + Math.max(0, millis), scheduled++, task);
        alarms.add(alarm);
        return () -> alarms.remove(alarm);
    }

    private SyncHub open() {
        RecordedOutcome<SyncHub> opened = new RecordedOutcome<>();
        SyncHub.open(journal, "t/d", SyncLimits.DEFAULT, EphemeralLimits.DEFAULT.withLifetime(86_400_000)
                .withMaxAhead(60_000), opened);
        return opened.get();
    }

    /** Closes all connections and continues with an empty hub. */
    void restart() {
        restart(new MemoryJournal());
    }

    /** Closes all connections and continues with the document in a journal. */
    void restart(Journal restored) {
        journal = restored;
        hub = open();
        List.copyOf(lines).forEach(line -> line.drop(1006, ""));
    }

    /** Continues with a new hub for the same journal, without closing the connections. */
    void hibernate() {
        hub = open();
        lines.forEach(Line::resume);
    }

    /** Advances the time. Exceptions of tasks are ignored, as an event loop would only log them. */
    public void pass(double millis) {
        double end = now + millis;
        while (true) {
            Alarm next = alarms.stream().filter(alarm -> alarm.at <= end)
                    .min(Comparator.comparingDouble(Alarm::at).thenComparingInt(Alarm::number)).orElse(null);
            if (next == null) {
                now = end;
                return;
            }
            alarms.remove(next);
            now = next.at;
            try {
                next.task.run();
            } catch (IllegalStateException e) {
                if (!"a fault of the listener".equals(e.getMessage())) {
                    throw e;
                }
            }
        }
    }

    /**
     * Returns the platform of a client.
     *
     * @param ahead how far its clock is ahead, in milliseconds
     */
    public Platform machine(double ahead) {
        class Clock implements Timers, WakeUps {
            @Override
            public Subscription onWakeUp(Runnable listener) {
                sleepers.add(listener);
                return () -> sleepers.remove(listener);
            }

            @Override
            public double now() {
                return now + ahead;
            }

            @Override
            public Subscription schedule(double delayMillis, Runnable task) {
                return after(delayMillis, task);
            }
        }
        Ids ids = new Ids() {
            @Override
            public String uuid() {
                return "00000000-0000-4000-8000-000000000000";
            }

            @Override
            public double fraction() {
                return 0.5;
            }
        };
        return new Platform(new Clock(), ids, Line::new, this::send);
    }

    private void send(Http.Request request, Outcome<Http.Response> outcome) {
        requests.add(request);
        traffic += String.valueOf(request.body()).length();
        Http.Response instead = proxy.apply(request);
        if (instead == LOST) {
            after(Timeouts.response(request.body()), () -> outcome.failed(Failure.temporary(0, "no response")));
        } else if (instead != null) {
            after(2 * LATENCY, () -> outcome.succeeded(instead));
        } else {
            after(LATENCY, () -> answer(request, outcome));
        }
    }

    private void answer(Http.Request request, Outcome<Http.Response> outcome) {
        String body = request.body();
        String header = request.headers().getOrDefault("Authorization", "Bearer ");
        JsonObject denied = denied(header.substring("Bearer ".length()));
        if (denied != null) {
            outcome.succeeded(new Http.Response(401, denied.toJson(), 0));
            return;
        }
        if (body == null || body.length() > maxBody) {
            outcome.succeeded(new Http.Response(413, "<html>Request Entity Too Large</html>", 0));
            return;
        }
        try {
            JsonObject json = (JsonObject) JsonValue.parse(body, SyncJson.LIMITS);
            DocumentKind kind = SyncJson.readKind(json);
            if (request.url().endsWith("/push")) {
                hub.push(kind, SyncJson.readPeer(json), SyncJson.readEvents(kind, json), answer(SyncJson::pushReply,
                        outcome));
            } else if (released) {
                hub.pull(kind, SyncJson.readKnown(json), SyncJson.readLimit(json),
                        answer(SyncJson::pullReply, outcome));
            } else {
                hub.pull(json, answer(reply -> reply.with("service", JsonValue.of(id)), outcome));
            }
        } catch (ProtocolException e) {
            outcome.succeeded(error(400, e.getMessage()));
        }
    }

    private <T> Outcome<T> answer(Function<T, JsonObject> form, Outcome<Http.Response> outcome) {
        return new Outcome<>() {
            @Override
            public void succeeded(T value) {
                String body = form.apply(value).toJson();
                traffic += body.length();
                after(LATENCY, () -> outcome.succeeded(new Http.Response(200, body, 0)));
            }

            @Override
            public void failed(Failure failure) {
                after(LATENCY, () -> outcome.succeeded(error(failure.code(), failure.message())));
            }
        };
    }

    static Http.Response error(int status, @Nullable String message) {
        return new Http.Response(status, JsonObject.builder().put("code", status).put("message", "" + message).build()
                .toJson(), 0);
    }

    /* Tokens have three parts, of which the last one is the key. */
    private @Nullable JsonObject denied(String token) {
        JsonObject claims = Tokens.claims(token);
        boolean expired = claims != null && claims.get("exp") instanceof JsonNumber seconds
                && seconds.value() * 1000 <= now;
        if (claims != null && token.endsWith(".key") && !expired) {
            return null;
        }
        return JsonObject.builder().put("code", 401).put("message", expired ? "Token has expired" : "Invalid signature")
                .put("canRetry", expired).build();
    }

    /** A WebSocket. */
    final class Line implements TextSocket, HubConnection.Client {
        private final Listener listener;
        private final String peer;
        private @Nullable HubConnection member;
        private @Nullable SocketJoin join;
        /** Whether all packets are lost. */
        boolean lost;
        private double busyUntil;
        private boolean over;
        private final boolean bytes = binary;

        Line(String url, Listener listener) {
            this.listener = listener;
            peer = url.replaceFirst(".*peer_id=([^&]*).*", "$1");
            lines.add(this);
            after(LATENCY, () -> {
                if (!lost && !over) {
                    listener.opened();
                }
            });
        }

        @Override
        public void send(String text) {
            after(LATENCY, () -> {
                if (!lost && !over) {
                    received(text);
                }
            });
        }

        @Override
        public boolean carriesBytes() {
            return bytes;
        }

        @Override
        public void sendBytes(byte[] frame) {
            traffic += frame.length;
            after(LATENCY, () -> {
                if (!lost && !over && member != null) {
                    member.received(new HubConnection.Request(frame, refusal));
                }
            });
        }

        private void resume() {
            if (!over && join != null) {
                member = Hubs.resume(hub, join, id, this, now);
            }
        }

        @Override
        public void told(String message) {
            deliver(message);
        }

        @Override
        public void told(byte[] frame) {
            traffic += frame.length;
            after(LATENCY, () -> {
                if (!lost && !over) {
                    listener.receivedBytes(frame);
                }
            });
        }

        @Override
        public void closed(Failure why) {
            drop(HubConnection.closeCode(why), why.message());
        }

        private void received(String text) {
            HubConnection joined = member;
            try {
                if (joined != null) {
                    joined.received(text, now);
                    return;
                }
                JsonObject json = (JsonObject) JsonValue.parse(text);
                JsonObject denied = denied(json.string("token"));
                if (denied != null) {
                    boolean expired = denied.optionalBool("canRetry", false);
                    drop(expired ? SyncSession.TOKEN_REJECTED : SyncSession.PERMANENT,
                            ((JsonString) denied.get("message")).value());
                    return;
                }
                if (heartbeats && Heartbeat.isAskedFor(json)) {
                    beat();
                }
                join = SocketJoin.read(peer, released ? json.with("binary", JsonValue.of(0)) : json, writes);
                member = Hubs.connect(hub, join, id, this, now);
            } catch (ProtocolException e) {
                drop(1007, "" + e.getMessage());
            }
        }

        private void beat() {
            if (!over) {
                if (now >= busyUntil) {
                    deliver(new Heartbeat(now, 0).toJson().toJson());
                }
                after(Heartbeat.INTERVAL_MILLIS, this::beat);
            }
        }

        /** Starts a large message, which delays all later ones. */
        void begin(int bytes, double millis) {
            deliver(new Heartbeat(now, bytes).toJson().toJson());
            busyUntil = now + millis;
        }

        private void deliver(String message) {
            traffic += message.length();
            after(LATENCY, () -> {
                if (!lost && !over) {
                    listener.received(message);
                }
            });
        }

        /** Closes the connection from the service's side. */
        void drop(int code, String reason) {
            if (!over) {
                close();
                after(LATENCY, () -> listener.closed(code, reason));
            }
        }

        @Override
        public int buffered() {
            return 0;
        }

        @Override
        public void close() {
            over = true;
            HubConnection joined = member;
            if (joined != null) {
                joined.leave();
            }
        }
    }
}
