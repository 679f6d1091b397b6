package dev.thalweg.schema;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data structures of a document that are reached through handles, for example a string for each card of a tree.
 *
 * <p>The subscribers of a document are notified of their changes, and its undo includes them.
 *
 * @see DocumentType.Parts#objects
 */
public final class DocumentObjects {
    private final @Nullable Container container;

    DocumentObjects(@Nullable Container container) {
        this.container = container;
    }

    /**
     * Adds an empty data structure. Other clients can find it once its {@link #handle} is stored in the document.
     *
     * @throws IllegalStateException if the document does not accept edits
     */
    public <C extends SharedObject<?, ?>> C create(ChannelType<C> type) {
        return container().create(type);
    }

    /**
     * Returns the handle of a data structure.
     *
     * @throws IllegalArgumentException if it belongs to another document
     */
    public Handle handle(SharedObject<?, ?> object) {
        return container().handle(object);
    }

    /** Returns the target of a handle, or nothing if it is missing, cannot be read or has another type. */
    public <C extends SharedObject<?, ?>> Optional<C> find(Handle handle, ChannelType<C> type) {
        if (!(container().resolve(handle) instanceof Resolved.Structure structure)) {
            return Optional.empty();
        }
        try {
            return Optional.of(container().channel(handle(structure.object()).path(), type));
        } catch (IllegalArgumentException otherType) {
            return Optional.empty();
        }
    }

    /** Returns an initial object by its key, also if the type does not declare it. */
    public Optional<SharedObject<?, ?>> findPart(String key) {
        return Optional.ofNullable(container().initialObjects().get(key));
    }

    private Container container() {
        if (container == null) {
            throw new IllegalStateException("the function of a DocumentType may keep objects(), but not use them");
        }
        return container;
    }
}
