package dev.thalweg.jvm;

import dev.thalweg.platform.TextSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the events of a socket and their threads. */
public final class SocketRecorder implements TextSocket.Listener {
    public final List<String> events = new CopyOnWriteArrayList<>();
    public final Set<String> threads = new ConcurrentSkipListSet<>();

    @Override
    public void opened() {
        note("opened");
    }

    @Override
    public void received(String text) {
        note("received " + text);
    }

    @Override
    public void closed(int code, String reason) {
        note("closed " + code + " " + reason);
    }

    private void note(String what) {
        threads.add(Thread.currentThread().getName());
        events.add(what);
    }
}
