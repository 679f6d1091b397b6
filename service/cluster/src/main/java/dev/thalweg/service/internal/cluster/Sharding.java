package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardCoordinator;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/** Sends requests to the owners of documents of one kind. Requests begin with the document. */
final class Sharding {
    /* Must be the same on all nodes, also during an upgrade. */
    private static final int SHARDS = 128;
    private static final Duration CHECK = Duration.ofMillis(400);

    private final ActorSystem system;
    private final ActorRef region;

    /**
     * @param kind the name of the kind
     * @param owned receives the requests for documents of this node
     * @param counts of this node
     */
    Sharding(ActorSystem system, String kind, OwnedDocuments owned, DocumentEntity.Counts counts) {
        this.system = system;
        region = ClusterSharding.get(system).start(kind,
                Props.create(DocumentEntity.class, () -> new DocumentEntity(owned, counts)),
                ClusterShardingSettings.create(system), new ShardRegion.HashCodeMessageExtractor(SHARDS) {
                    @Override
                    public @Nullable String entityId(Object message) {
                        if (!(message instanceof byte[] request)) {
                            return null;
                        }
                        try {
                            DocumentKey key = Arrival.document(request);
                            return key.tenantId() + '\n' + key.documentId();
                        } catch (IllegalArgumentException e) {
                            // Pekko would restart the region, and ignores the request after null.
                            SafeLog.of(Sharding.class).log(System.Logger.Level.ERROR, e.getMessage());
                            return null;
                        }
                    }
                }, ShardCoordinator.ShardAllocationStrategy$.MODULE$.leastShardAllocationStrategy(SHARDS, 1),
                DocumentEntity.Stop.STOP);
    }

    void send(byte[] request) {
        region.tell(request, ActorRef.noSender());
    }

    /** Hands the documents of this node over to the others. */
    CompletionStage<Boolean> handOver(Duration limit) {
        Cancellable checks = system.scheduler().scheduleWithFixedDelay(CHECK, CHECK, this::stopIfEmpty,
                system.dispatcher());
        return Patterns.gracefulStop(region, limit, ShardRegion.gracefulShutdownInstance())
                .whenComplete((stopped, failure) -> checks.cancel());
    }

    /* Pekko would also wait until all requests have found an owner, and there is none if all nodes are stopping. */
    private void stopIfEmpty() {
        var _ = Patterns.ask(region, ShardRegion.getShardRegionStateInstance(), CHECK).thenAccept(answer -> {
            if (answer instanceof ShardRegion.CurrentShardRegionState state && state.getShards().isEmpty()
                    && state.getFailed().isEmpty()) {
                region.tell(PoisonPill.getInstance(), ActorRef.noSender());
            }
        });
    }

    /**
     * Stops the actors that assign documents to nodes, when all nodes are leaving. Pekko would wait ten seconds for
     * another node to take them over.
     */
    static void stopCoordinators(ActorSystem system) {
        system.actorSelection("/system/sharding/*Coordinator").tell(PoisonPill.getInstance(), ActorRef.noSender());
    }
}
