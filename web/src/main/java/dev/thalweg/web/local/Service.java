package dev.thalweg.web.local;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Platform;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.web.platform.BrowserPlatform;
import dev.thalweg.web.platform.internal.SyncLink;
import dev.thalweg.web.rig.DemoTokens;
import java.util.function.Consumer;

/** Connects documents to the server that served the page, so that other machines can join them. */
public final class Service {
    private Service() {}

    /**
     * Creates a link that is switched off.
     *
     * @param name the name of the document on the server
     * @param refused is notified if there is no service
     */
    public static <C> SyncLink<C> link(String name, EventDocument<C> document, EphemeralStore presence,
            Consumer<Failure> refused, SyncSession.Listener<C> listener) {
        Platform platform = BrowserPlatform.create();
        String address = Address.site();
        return new SyncLink<>(platform, address, new DemoTokens(platform.http(), address, document.agent()),
                new TokenProvider.Request(ServiceEndpoint.DEVELOPMENT_TENANT, name, false), document, presence, refused,
                listener);
    }
}
