package dev.thalweg.driver;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.WakeUps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/** A platform whose clock, HTTP responses and sockets are controlled by the test. */
final class ManualMachine implements Timers, WakeUps, Ids, TextSocket.Factory, Http {
    final List<Exchange> requests = new ArrayList<>();
    final List<Line> lines = new ArrayList<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private final List<Runnable> sleepers = new ArrayList<>();
    private double now = 1_000_000;
    private int mostOpen;

    Platform platform() {
        return new Platform(this, this, this, this);
    }

    /** Advances the clock and runs the timers that are due, in order. */
    void pass(double millis) {
        double end = now + millis;
        while (true) {
            Alarm next = alarms.stream().filter(alarm -> alarm.at <= end).min(Comparator.comparingDouble(it -> it.at))
                    .orElse(null);
            if (next == null) {
                now = end;
                return;
            }
            alarms.remove(next);
            now = Math.max(now, next.at);
            next.task.run();
        }
    }

    void wakeUp() {
        List.copyOf(sleepers).forEach(Runnable::run);
    }

    @Override
    public Subscription onWakeUp(Runnable listener) {
        sleepers.add(listener);
        return () -> sleepers.remove(listener);
    }

    /** The requests without a response. */
    Deque<Exchange> open() {
        Deque<Exchange> open = new ArrayDeque<>();
        requests.stream().filter(exchange -> !exchange.answered).forEach(open::add);
        return open;
    }

    /** The maximum number of concurrent requests. */
    int mostOpen() {
        return mostOpen;
    }

    int alarms() {
        return alarms.size();
    }

    @Override
    public double now() {
        return now;
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        Alarm alarm = new Alarm(now + delayMillis, task);
        alarms.add(alarm);
        return () -> alarms.remove(alarm);
    }

    @Override
    public String uuid() {
        return "00000000-0000-4000-8000-000000000000";
    }

    @Override
    public double fraction() {
        return 0.5;
    }

    @Override
    public void send(Request request, Outcome<Response> outcome) {
        requests.add(new Exchange(request, outcome));
        mostOpen = Math.max(mostOpen, open().size());
    }

    @Override
    public TextSocket open(String url, TextSocket.Listener listener) {
        Line line = new Line(url, listener);
        lines.add(line);
        return line;
    }

    private record Alarm(double at, Runnable task) {}

    /** A request and the outcome for its response. */
    static final class Exchange {
        final Request request;
        private final Outcome<Response> outcome;
        private boolean answered;

        Exchange(Request request, Outcome<Response> outcome) {
            this.request = request;
            this.outcome = outcome;
        }

        void answer(int status, String body) {
            answer(status, body, 0);
        }

        void answer(int status, String body, double retryAfterSeconds) {
            answered = true;
            outcome.succeeded(new Response(status, body, retryAfterSeconds));
        }

        void lose() {
            answered = true;
            outcome.failed(Failure.temporary(0, "the wire is cut"));
        }
    }

    /** The server side of a socket. */
    static final class Line implements TextSocket {
        final String url;
        final TextSocket.Listener listener;
        final List<String> sent = new ArrayList<>();
        boolean closed;

        Line(String url, TextSocket.Listener listener) {
            this.url = url;
            this.listener = listener;
        }

        @Override
        public void send(String text) {
            if (!closed) {
                sent.add(text);
            }
        }

        @Override
        public int buffered() {
            return 0;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
