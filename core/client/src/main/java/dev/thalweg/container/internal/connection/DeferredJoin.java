package dev.thalweg.container.internal.connection;

import dev.thalweg.container.Container;
import dev.thalweg.driver.ServiceFactory;

/**
 * A service whose clients connect as readers, and join the quorum with their first edit. A client that only reads then
 * adds nothing to the log.
 */
public interface DeferredJoin extends ServiceFactory {
    /** Returns whether this applies to a container that has just been loaded. */
    boolean appliesTo(Container container);
}
