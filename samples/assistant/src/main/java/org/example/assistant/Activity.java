package org.example.assistant;

import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.Codecs;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.context.annotation.DependsOn;
import org.springframework.stereotype.Component;

/** Shows users what the assistant is doing. A draft has no connection, so this keeps the notes open for their presence. */
@Component
@DependsOn("notes")
class Activity {
    static final String NAME = "activity";
    /* An MCP client does not say when it has finished. */
    private static final long SECONDS = 20;

    private final PresenceValue<String> presence;
    private long calls;

    Activity(ThalwegClient client) {
        presence = client.openExisting(Notes.ID, Notes.TYPE).join().presence(NAME, Codecs.STRING);
    }

    /** Shows a word until the next call, or for some seconds. */
    synchronized void show(String activity) {
        presence.set(activity);
        long call = ++calls;
        CompletableFuture.runAsync(() -> expire(call), CompletableFuture.delayedExecutor(SECONDS, TimeUnit.SECONDS));
    }

    synchronized void clear() {
        presence.clear();
    }

    private synchronized void expire(long call) {
        if (call == calls) {
            presence.clear();
        }
    }
}
