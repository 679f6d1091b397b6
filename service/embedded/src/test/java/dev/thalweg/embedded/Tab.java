package dev.thalweg.embedded;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A program with real sockets that can lose its network or be killed. Used on the thread of its platform. */
final class Tab implements Timers, TextSocket.Factory, Http {
    boolean killed;
    /** Whether what the service sends on sockets is lost. */
    boolean deaf;
    /** Whether uploads of blobs are answered as by a service whose disk is full. */
    boolean refusesBlobs;
    @Nullable
    StoredContainer stored;

    private final Platform real;
    private final Consumer<String> sent;
    private final Set<Runnable> cuts = new HashSet<>();
    private boolean offline;

    /** @param sent receives the frames that this program sends */
    Tab(Platform real, Consumer<String> sent) {
        this.real = real;
        this.sent = sent;
    }

    Platform platform() {
        return new Platform(this, real.ids(), this, this);
    }

    /** Returns this program's access to a store. The claims of a killed program end, like Web Locks. */
    DeviceStore store(Journal disk, Map<String, Tab> claims) {
        return new DeviceStore(disk, "the disk", real.ids(), new ArrayList<>()) {
            @Override
            public void claim(String stream, boolean patient, Consumer<@Nullable Runnable> result) {
                Tab holder = claims.get(stream);
                if (holder != null && !holder.killed) {
                    result.accept(null);
                } else {
                    claims.put(stream, Tab.this);
                    result.accept(() -> claims.remove(stream, Tab.this));
                }
            }
        };
    }

    /** Returns the container if the document is open. */
    @Nullable
    Container container() {
        return killed || stored == null || stored.container().disposed() ? null : stored.container();
    }

    void cut() {
        offline = true;
        deaf = false;
        List.copyOf(cuts).forEach(Runnable::run);
    }

    void restore() {
        if (deaf) {
            cut();
        }
        offline = false;
    }

    void kill() {
        killed = true;
        cut();
    }

    @Override
    public double now() {
        return real.timers().now();
    }

    @Override
    public Subscription schedule(double delayMillis, Runnable task) {
        return real.timers().schedule(delayMillis, () -> {
            if (!killed) {
                task.run();
            }
        });
    }

    @Override
    public void send(Request request, Outcome<Response> outcome) {
        Runnable fail = () -> schedule(0, () -> outcome.failed(Failure.temporary(0, "no network")));
        if (offline) {
            fail.run();
        } else if (refusesBlobs && request.url().contains("/git/blobs") && request.method().equals("POST")) {
            schedule(0, () -> outcome.succeeded(new Response(507, "{\"code\":507,\"message\":\"Full\"}", 0)));
        } else {
            real.http().send(request, new Outcome<>() {
                @Override
                public void succeeded(Response response) {
                    if (offline) {
                        fail.run();
                    } else {
                        outcome.succeeded(response);
                    }
                }

                @Override
                public void failed(Failure failure) {
                    fail.run();
                }
            });
        }
    }

    @Override
    public TextSocket open(String url, TextSocket.Listener listener) {
        return new Socket(url, listener);
    }

    private final class Socket implements TextSocket, TextSocket.Listener {
        private final Listener listener;
        private final Runnable cut = () -> closed(1006, "no network");
        private final @Nullable TextSocket socket;

        Socket(String url, Listener listener) {
            this.listener = listener;
            cuts.add(cut);
            socket = offline ? null : real.sockets().open(url, this);
            if (offline) {
                cut.run();
            }
        }

        @Override
        public void send(String text) {
            if (socket != null && cuts.contains(cut)) {
                sent.accept(text);
                socket.send(text);
            }
        }

        @Override
        public int buffered() {
            return socket == null ? 0 : socket.buffered();
        }

        @Override
        public void close() {
            if (cuts.remove(cut) && socket != null) {
                socket.close();
            }
        }

        @Override
        public void opened() {
            if (cuts.contains(cut)) {
                listener.opened();
            }
        }

        @Override
        public void received(String text) {
            if (cuts.contains(cut) && !deaf) {
                listener.received(text);
            }
        }

        @Override
        public void closed(int code, String reason) {
            if (cuts.contains(cut)) {
                close();
                schedule(0, () -> listener.closed(code, reason));
            }
        }
    }
}
