package dev.thalweg.embedded.internal;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.StoredAttachments;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import java.util.function.BooleanSupplier;

/** What the starter and the command line need of an {@link EmbeddedService} beyond its public methods. */
public final class ServiceAccess {
    private ServiceAccess() {}

    /** The superclass of {@code EmbeddedService}. */
    public abstract static class Owner {
        protected abstract BooleanSupplier announceLinks(String hash);
    }

    /** The superclass of {@code EmbeddedService.Builder}. */
    public abstract static class BuilderOwner {
        protected abstract boolean hasRules();
    }

    /**
     * Tells the other nodes of a cluster which links this instance has.
     *
     * @return tells whether all nodes have the same ones. It may block
     */
    public static BooleanSupplier announceLinks(Owner service, String hash) {
        return service.announceLinks(hash);
    }

    /** Returns whether a rule was added to a builder. */
    public static boolean hasRules(BuilderOwner builder) {
        return builder.hasRules();
    }

    /**
     * Returns the attachments of a store.
     *
     * @throws IllegalStateException if it has no bucket
     */
    public static StoredAttachments attachments(ManagedStore store, ExternalBlobs blobs) {
        return new StoredAttachments(store, blobs) {};
    }
}
