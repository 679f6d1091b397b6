package dev.thalweg.bench.growth;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Forwards connections to a port of this machine. It counts the round trips, and delays each by a millisecond. */
final class DistantPort implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicLong trips = new AtomicLong();

    DistantPort(int target) throws IOException {
        Thread.ofPlatform().daemon().start(() -> accept(target));
    }

    int port() {
        return listener.getLocalPort();
    }

    long trips() {
        return trips.get();
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket near = listener.accept();
                Socket far = new Socket(listener.getInetAddress(), target);
                AtomicBoolean answered = new AtomicBoolean(true);
                forward(far, near, () -> answered.set(true));
                forward(near, far, () -> {
                    if (answered.getAndSet(false)) {
                        trips.incrementAndGet();
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                    }
                });
            }
        } catch (IOException closed) {
            // The measurement is over.
        }
    }

    private static void forward(Socket from, Socket to, Runnable received) {
        Thread.ofPlatform().daemon().start(() -> {
            try (from; to) {
                to.setTcpNoDelay(true);
                InputStream input = from.getInputStream();
                byte[] bytes = new byte[64 * 1024];
                for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
                    received.run();
                    to.getOutputStream().write(bytes, 0, count);
                }
            } catch (IOException closed) {
                // The other direction has closed both sockets.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
