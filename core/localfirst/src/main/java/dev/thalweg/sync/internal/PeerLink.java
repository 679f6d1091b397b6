package dev.thalweg.sync.internal;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Platform;
import org.jspecify.annotations.Nullable;

/** A link to other peers. */
public interface PeerLink extends Link {
    /** Returns {@code {"id","topology","relay","neighbors":[{"id","direct","readOnly"}]}}. */
    JsonObject describe();

    /**
     * How a peer finds and reaches the others.
     *
     * @param url of the service that has the relay
     * @param topology null to select one by the number of peers
     */
    record Settings(Platform platform, String url, TokenProvider tokens, TokenProvider.Request document,
            PeerChannel.Factory channels, @Nullable PeerTopology topology) {}
}
