package dev.thalweg.sync.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A link to the hub of a service. */
public final class ServiceLink implements Link {
    private final SyncSession<?> session;

    /** Creates a link with a session that is not started. */
    public ServiceLink(SyncSession<?> session) {
        this.session = session;
    }

    /** Returns the transport to one document of the service at a URL. */
    public static Transport transport(Platform platform, String url, TokenProvider tokens,
            TokenProvider.Request document) {
        return new Transport() {
            @Override
            public <C> Link link(Replica<C> replica, EphemeralStore presence, SyncSession.Listener<C> listener) {
                return new ServiceLink(new SyncSession<>(platform, url, tokens, document, replica.events(), presence,
                        SyncLimits.DEFAULT, listener));
            }
        };
    }

    @Override
    public void start() {
        session.start();
    }

    @Override
    public void stop() {
        session.stop();
    }

    @Override
    public void dispose(Failure why) {
        session.dispose(why);
    }

    @Override
    public SyncSession.State state() {
        return session.state();
    }

    @Override
    public boolean allowsEdits() {
        return session.allowsEdits();
    }

    @Override
    public void send() {
        session.send();
    }

    @Override
    public void whenSynced(Outcome<SyncClient.SyncReport> outcome) {
        session.whenSynced(outcome);
    }

    @Override
    public int acknowledgedEvents() {
        return session.acknowledgedEvents();
    }

    @Override
    public void checkService(Function<String, @Nullable Failure> check) {
        session.checkService(check);
    }

    @Override
    public void pushUpTo(IntSupplier events) {
        session.pushUpTo(events);
    }

    @Override
    public void set(String namespace, String key, JsonValue value) {
        session.set(namespace, key, value);
    }

    @Override
    public void remove(String namespace, String key) {
        session.remove(namespace, key);
    }
}
