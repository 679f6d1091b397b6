package dev.thalweg.schema;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.schema.internal.NodeCopy;
import java.util.Optional;
import java.util.function.Consumer;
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

    /**
     * Copies a node of a tree within this document, as one edit and one step of undo. Typed nodes have {@link TypedNode#copy} for that.
     *
     * <p>The copy and its descendants get new identifiers. Each structure to which their handles lead, also through other ones, is
     * copied once. Handles of parts, of attachments and of the node's own tree stay as they are. Texts lose their pending suggestions
     * and the anchors of comments, and their mentions notify nobody.
     *
     * <p>A string that names another node by its identifier stays as it is. Copied texts have the same pictures, and
     * comments stay on the original. Trees, maps, directories, cells, matrices, counters, sets and OR-maps are copied
     * with their content.
     *
     * @param insert puts the content into a tree of this document, once
     * @throws IllegalArgumentException before anything changes, if a handle leads to nothing, to a data store, or to a structure that is
     *                                  unreadable, is the application's own, or coordinates clients, like a queue
     */
    public void copy(TreeNode node, Consumer<TreeContent> insert) {
        // Throws for the tree of another document.
        var _ = handle(node.tree());
        new NodeCopy(node).insert(insert);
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
