package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelAttributes;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.function.Predicate;

/**
 * A type whose channels a container may load from their summaries when they are first used. Their state must depend on
 * nothing but their own operations: not on connections, the quorum or compressed ids.
 *
 * @param <C> the handle class
 */
public final class LazyChannelType<C extends SharedObject<?, ?>> implements ChannelType<C> {
    private final ChannelType<C> type;
    private final Predicate<SummaryNode.Tree> canWait;

    /** Wraps a type whose summaries have no history of edits. */
    public LazyChannelType(ChannelType<C> type) {
        this(type, summary -> true);
    }

    /** Wraps a type, given the test for {@link #canWait}. */
    public LazyChannelType(ChannelType<C> type, Predicate<SummaryNode.Tree> canWait) {
        this.type = type;
        this.canWait = canWait;
    }

    /** Returns false if a summary may have edits that the next one must {@linkplain PositionalKernel#forgetEdits omit}. */
    public boolean canWait(SummaryNode.Tree summary) {
        return canWait.test(summary);
    }

    @Override
    public ChannelAttributes attributes() {
        return type.attributes();
    }

    @Override
    public C create(String id, String replica) {
        return type.create(id, replica);
    }

    @Override
    public C load(String id, String replica, SummaryNode.Tree summary) throws ProtocolException {
        return type.load(id, replica, summary);
    }
}
