package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import org.jspecify.annotations.Nullable;

/**
 * What a container must know about the channel type of trees, without making their code a part of every program.
 *
 * @param <C> the handle class
 */
public interface TreeChannelType<C extends SharedObject<?, ?>> extends ChannelType<C> {
    /** The maximum nesting of the JSON of a received operation. Each level of a tree takes five levels. */
    int MAX_DEPTH = 560;

    /** Creates an empty tree with the compressed ids of a container. */
    C create(String id, DocumentIds ids);

    /**
     * Loads a tree with the compressed ids of a container.
     *
     * @throws ProtocolException if the summary is invalid
     */
    C load(String id, SummaryNode.Tree summary, DocumentIds ids) throws ProtocolException;

    /**
     * Returns a tree in place of one whose summary cannot be read, so that the document can be opened. Reading or
     * editing it throws an exception with the reason.
     *
     * @return null if the program cannot have trees
     */
    @Nullable
    Object unreadable(String id, DocumentIds ids, String reason);
}
