package dev.thalweg.web.platform.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.sync.SyncDocument;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link SyncSession} that can be switched on and off, and that reports failures to get a token separately.
 *
 * @param <C> the type of the document's changes
 */
public final class SyncLink<C> {
    private final SyncSession<C> session;
    private @Nullable Failure tokenFailure;

    /**
     * Creates a session that is switched off.
     *
     * @param address the address of the server
     * @param request identifies the document on the server
     * @param refused receives failures to get a token: the server is unavailable, or denies access to the document
     */
    public SyncLink(Platform platform, String address, TokenProvider tokens, TokenProvider.Request request,
            EventDocument<C> document, EphemeralStore presence, Consumer<Failure> refused,
            SyncSession.Listener<C> listener) {
        TokenProvider watched = (asked, outcome) -> tokens.token(asked, new Outcome<>() {
            @Override
            public void succeeded(String token) {
                tokenFailure = null;
                outcome.succeeded(token);
            }

            @Override
            public void failed(Failure failure) {
                tokenFailure = failure;
                outcome.failed(failure);
            }
        });
        session = new SyncSession<>(platform, address, watched, request, SyncDocument.of(document), presence,
                SyncLimits.DEFAULT, new SyncSession.Listener<C>() {
                    @Override
                    public void changed(C changes) {
                        listener.changed(changes);
                    }

                    @Override
                    public void present(List<EphemeralChange> changes) {
                        listener.present(changes);
                    }

                    @Override
                    public void synced() {
                        listener.synced();
                    }

                    @Override
                    public void failed(Failure failure) {
                        boolean noToken = tokenFailure != null;
                        tokenFailure = null;
                        if (noToken) {
                            refused.accept(failure);
                        } else {
                            listener.failed(failure);
                        }
                    }
                });
    }

    /** Connects or disconnects. */
    public void use(boolean on) {
        if (on) {
            session.start();
        } else {
            session.stop();
        }
    }

    /** Returns the underlying session. */
    public SyncSession<C> session() {
        return session;
    }
}
