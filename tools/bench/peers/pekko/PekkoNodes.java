import com.typesafe.config.ConfigFactory;
import dev.thalweg.bench.entities.Nodes;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.ReplicatedEntity;
import org.apache.pekko.cluster.sharding.typed.ReplicatedEntityProvider;
import org.apache.pekko.cluster.sharding.typed.ReplicatedShardingExtension;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.typed.ReplicaId;
import org.apache.pekko.persistence.typed.ReplicationId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.ReplicatedEventSourcing;
import org.apache.pekko.persistence.typed.javadsl.ReplicationContext;

/**
 * Pekko's replicated event sourcing with the JDBC journal: one replica on each node, in cluster sharding. Events are published
 * directly. An entity polls the journal for those that it has missed, which must happen before it is passivated after ten seconds.
 */
public final class PekkoNodes implements Nodes {
    private static final String TYPE = "counter";
    private static final Set<ReplicaId> REPLICAS = Set.of(new ReplicaId("n0"), new ReplicaId("n1"), new ReplicaId("n2"));
    private static final AtomicLong STORED = new AtomicLong();
    private static final String CONFIG = """
            pekko {
              loglevel = WARNING
              actor.provider = cluster
              remote.artery.canonical { hostname = "127.0.0.1", port = %d }
              cluster {
                roles = [n%d]
                seed-nodes = ["pekko://bench@127.0.0.1:%d"]
                jmx.multi-mbeans-in-same-jvm = on
                failure-detector.acceptable-heartbeat-pause = 60s
                sharding.number-of-shards = 30
                sharding.passivation.default-idle-strategy.idle-entity.timeout = 10s
              }
              persistence.journal.plugin = jdbc-journal
              persistence.snapshot-store.plugin = jdbc-snapshot-store
            }
            jdbc-journal.use-shared-db = slick
            jdbc-snapshot-store.use-shared-db = slick
            jdbc-read-journal { use-shared-db = slick, refresh-interval = 5s }
            pekko-persistence-jdbc.shared-databases.slick {
              profile = "slick.jdbc.PostgresProfile$"
              db {
                url = "%s"
                driver = org.postgresql.Driver
                numThreads = %5$d
                maxConnections = %5$d
                minConnections = %5$d
                queueSize = 100000
              }
            }
            """;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    private final List<EntityTypeKey<Object>> keys = new ArrayList<>();

    /** Commands go to the local replica, so they are never serialized. */
    private record Add(ActorRef<Integer> replyTo) {}

    private static final class Counter extends ReplicatedEventSourcedBehavior<Object, Integer, Integer> {
        Counter(ReplicationContext context) {
            super(context);
        }

        static Behavior<Object> create(ReplicationId id) {
            return ReplicatedEventSourcing.commonJournalConfig(id, REPLICAS, JdbcReadJournal.Identifier(), Counter::new);
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<Object, Integer, Integer> commandHandler() {
            return (total, command) -> Effect().persist(1).thenReply(((Add) command).replyTo, after -> after);
        }

        /* Pekko calls this just before it stores the event. */
        @Override
        public EventHandler<Integer, Integer> eventHandler() {
            return (total, amount) -> {
                STORED.addAndGet(getReplicationContext().recoveryRunning() ? 0 : 1);
                return total + amount;
            };
        }

        @Override
        public boolean withEventPublishing() {
            return true;
        }
    }

    /** @param url of an empty database */
    public PekkoNodes(String url) throws IOException, InterruptedException {
        int seed = ChildProcess.freePort();
        for (int i = 0; i < COUNT; i++) {
            String config = CONFIG.formatted(i == 0 ? seed : ChildProcess.freePort(), i, seed, url, CONNECTIONS);
            systems.add(ActorSystem.create(Behaviors.empty(), "bench",
                    ConfigFactory.parseString(config).withFallback(ConfigFactory.load())));
            keys.add(EntityTypeKey.create(Object.class, TYPE + "|n" + i));
        }
        SchemaUtils.createIfNotExists(systems.get(0)).toCompletableFuture().join();
        for (ActorSystem<Void> system : systems) {
            while (Cluster.get(system).selfMember().status() != MemberStatus.up()) {
                Thread.sleep(100);
            }
            ReplicatedShardingExtension.get(system).init(Cluster.get(system).selfMember().getRoles().stream()
                    .filter(role -> role.startsWith("n")).map(ReplicaId::new).findAny().orElseThrow(),
                    ReplicatedEntityProvider.create(Object.class, TYPE, REPLICAS,
                            (key, replica) -> ReplicatedEntity.create(replica,
                                    Entity.of(key, context -> Counter.create(ReplicationId.fromString(context.getEntityId())))
                                            .withRole(replica.id())))
                            .withDirectReplication(true));
        }
    }

    @Override
    public CompletionStage<?> command(int node, String id) {
        String entity = new ReplicationId(TYPE, id, new ReplicaId("n" + node)).persistenceId().id();
        return ClusterSharding.get(systems.get(node)).entityRefFor(keys.get(node), entity).<Integer>ask(Add::new,
                Duration.ofMinutes(1));
    }

    @Override
    public long storedEvents() {
        return STORED.get();
    }
}
