package dev.thalweg.jvm.internal.platform;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.device.StoredContainer;
import dev.thalweg.dds.Handle;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.StoredDocument;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the work of one opening of a document on the {@link Device}. The default methods keep nothing. */
public interface Keeper {
    /** Returns the tokens for the document. A page refuses those of another user than the one whose work it has. */
    default TokenProvider tokens(TokenProvider ofClient) {
        return ofClient;
    }

    /** Reports the damaged parts of the store that have not been reported yet. */
    default void reportDamage(Consumer<Failure> listener) {}

    /** Called once, when the document has ended for any reason. Its work stays for the next opening. */
    default void release() {}

    /**
     * Called after that, possibly several times, once the application has closed the document.
     *
     * @param discard whether it gives up the work that no store has
     */
    default void leave(boolean discard) {}

    /** For a service document. */
    interface OfContainer extends Keeper {
        OfContainer NONE = new OfContainer() {};

        /**
         * Opens the document with the work of earlier openings.
         *
         * @param online loads or creates it at the service
         */
        default void open(DocumentUrl url, ContainerServices services, ContainerSchema schema,
                Consumer<Outcome<Container>> online, Outcome<Container> outcome) {
            online.accept(outcome);
        }

        /** Returns the opened document in its store, or null if it has none. */
        default @Nullable StoredContainer stored() {
            return null;
        }

        /** Called with the document's container, and with each one that replaces it. */
        default void follow(Container container) {}

        /** Runs an upload. */
        default void upload(Consumer<Outcome<Handle>> upload, Outcome<Handle> outcome) {
            upload.accept(outcome);
        }
    }

    /** For a local-first document. */
    interface OfReplica extends Keeper {
        /** Reads the document into an empty replica. The result is null without a store, and {@link #release} closes it. */
        default <C> void open(Replica<C> empty, boolean adopt, Outcome<@Nullable StoredDocument<C>> outcome) {
            outcome.succeeded(null);
        }

        /** @param atRisk whether there are edits that would end with the program */
        default void follow(BooleanSupplier atRisk) {}

        /** Called after each edit, in the same turn. */
        default void edited() {}
    }
}
