package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;

/**
 * The part of a replica that is the same for texts, lists and tables.
 *
 * @param <D> the type of the document
 * @param <C> the type of a change
 */
public abstract class GraphReplica<D extends EventDocument<?>, C> implements Replica<C> {
    /** The limit for waiting events. After damage, all events of a store may have to wait. */
    static final int MAX_WAITING = Integer.MAX_VALUE / 2;

    final D document;

    GraphReplica(D document) {
        this.document = document;
    }

    /** Returns the document. */
    public final D document() {
        return document;
    }

    @Override
    public final DocumentKind kind() {
        return document.kind();
    }

    @Override
    public final String agent() {
        return document.agent();
    }

    @Override
    public final int size() {
        return document.graph().size();
    }

    @Override
    public final int waiting() {
        return document.waiting();
    }

    @Override
    public final byte[] encode() {
        return document.encode();
    }

    @Override
    public final byte[] encodeFrom(int size) {
        return document.encodeFrom(size);
    }
}
