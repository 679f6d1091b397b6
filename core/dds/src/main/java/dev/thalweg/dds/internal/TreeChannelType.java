package dev.thalweg.dds.internal;

import org.jspecify.annotations.Nullable;

/** What a container must know about the channel type of trees, without making their code a part of every program. */
public interface TreeChannelType {
    /** The maximum nesting of the JSON of a received operation. Each level of a tree takes five levels. */
    int MAX_DEPTH = 560;

    /**
     * Returns a tree in place of one whose summary cannot be read, so that the document can be opened. Reading or
     * editing it throws an exception with the reason.
     *
     * @return null if the program cannot have trees
     */
    @Nullable
    Object unreadable(String id, DocumentIds ids, String reason);
}
