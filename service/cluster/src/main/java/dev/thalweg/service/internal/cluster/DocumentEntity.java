package dev.thalweg.service.internal.cluster;

import dev.thalweg.server.storage.DocumentKey;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ReceiveTimeout;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.jspecify.annotations.Nullable;

/**
 * Exists on the node that owns a document. It passes on the requests of clients, and closes the document before another node
 * becomes the owner.
 */
final class DocumentEntity extends AbstractActor {
    /** Tells an entity to close its document and to end. It is sent within a node only. */
    enum Stop {
        STOP
    }

    /** Tells all entities of a node to close their documents, whose clients then reconnect. It is an event of Pekko. */
    enum Reload {
        RELOAD
    }

    private enum Closed {
        CLOSED
    }

    /**
     * The documents of a node.
     *
     * @param owned how many it owns
     * @param handovers how many it has closed so that another node could continue them
     */
    record Counts(AtomicInteger owned, AtomicLong handovers) {}

    private static final Duration CHECK = Duration.ofMinutes(1);

    private final OwnedDocuments owned;
    private final Counts counts;
    private @Nullable DocumentKey document;
    private boolean stopping;
    private boolean handedOver;

    DocumentEntity(OwnedDocuments owned, Counts counts) {
        this.owned = owned;
        this.counts = counts;
    }

    @Override
    public void preStart() {
        counts.owned().incrementAndGet();
        getContext().setReceiveTimeout(CHECK);
        getContext().getSystem().getEventStream().subscribe(getSelf(), Reload.class);
    }

    @Override
    public void postStop() {
        counts.owned().decrementAndGet();
        if (document != null && !handedOver) {
            owned.lost(document);
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().match(byte[].class, request -> {
            if (!stopping) {
                document = Arrival.document(request);
                owned.received(request);
            }
            // Otherwise, it is soon repeated, and then reaches the new owner.
        }).match(ReceiveTimeout.class, idle -> {
            if (document == null || !owned.isOpen(document)) {
                getContext().getParent().tell(new ShardRegion.Passivate(Stop.STOP), getSelf());
            }
        }).match(Reload.class, reload -> {
            if (document != null && !stopping) {
                owned.lost(document);
            }
        }).match(Stop.class, stop -> {
            stopping = true;
            DocumentKey key = document;
            if (key == null || !owned.isOpen(key)) {
                getContext().stop(getSelf());
                return;
            }
            handedOver = true;
            counts.handovers().incrementAndGet();
            var self = getSelf();
            var _ = owned.handOver(key).whenComplete((closed, failure) -> self.tell(Closed.CLOSED, self));
        }).match(Closed.class, closed -> getContext().stop(getSelf())).build();
    }
}
