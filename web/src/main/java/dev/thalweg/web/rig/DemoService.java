package dev.thalweg.web.rig;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.link.LinkObserver;
import org.jspecify.annotations.Nullable;

/** The service that orders and stores the documents of a demo: a server, or one inside the page. */
interface DemoService {
    /**
     * Returns the service for one client.
     *
     * @param user the name of the client
     * @param link delays its messages
     * @param observer is notified of them
     */
    ServiceFactory service(String user, Link link, LinkObserver observer);

    /** Describes the location of the service. */
    String note();

    /** Returns the address of the server, or an empty text for a service inside the page. */
    String address();

    /** Returns the store that outlasts the page, or null if there is none. */
    default @Nullable DeviceStore store() {
        return null;
    }

    /** Whether Fluid's own development client can connect to this service. */
    default boolean supportsFluidClient() {
        return false;
    }
}
