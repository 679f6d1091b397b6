package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which cluster a node joins, and with which key, depending on the nodes that it finds in the database. */
@Tag("processes")
class MembershipTest implements Membership.Node {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final CompletableFuture<Encryption> started = new CompletableFuture<>();
    private final CompletableFuture<String> restarted = new CompletableFuture<>();
    private final CompletableFuture<String> refused = new CompletableFuture<>();
    private final CompletableFuture<Boolean> reloaded = new CompletableFuture<>();
    private PostgresDatabase database;
    private NodeTable other;
    private Membership membership;

    @BeforeEach
    void open() throws Exception {
        database = PostgresDatabase.open(TestDatabase.create());
        other = new NodeTable(database.pool(), "10.0.0.1:7072");
        membership = new Membership(this, "10.0.0.2:7072", database.pool(), new ListedNodes(List.of()),
                ClusterOptions.DEFAULT);
    }

    @AfterEach
    void close() {
        membership.close();
        database.close();
    }

    @Override
    public CompletableFuture<Cluster> start(Encryption encryption) {
        started.complete(encryption);
        return new CompletableFuture<>();
    }

    @Override
    public void restart(String reason) {
        restarted.complete(reason);
    }

    @Override
    public void refuse(String reason) {
        refused.complete(reason);
    }

    @Override
    public void reload() {
        reloaded.complete(true);
    }

    @Override
    public Set<String> members() {
        return Set.of("10.0.0.2:7072", "10.0.0.3:7072");
    }

    @Test
    void aNodeDoesNotShareTheRowOfALoopbackAddressWithOneOnAnotherMachine() throws Exception {
        NodeTable elsewhere = new NodeTable(database.pool(), "127.0.0.1:7072");
        Credentials credentials = Credentials.generate();
        elsewhere.renew(credentials);
        try (Membership second = new Membership(this, "127.0.0.1:7072", database.pool(), new ListedNodes(List.of()),
                ClusterOptions.DEFAULT)) {
            second.start();
            await().atMost(LIMIT).until(() -> {
                elsewhere.renew(credentials);
                return refused.isDone();
            });
        }
        assertThat(refused.get()).startsWith("A node on another machine also has the address 127.0.0.1:7072");
        assertThat(started).isNotDone();
        assertThat(elsewhere.all()).extracting(NodeTable.Row::credentials).containsExactly(credentials);
    }

    @Test
    void aNodeDoesNotJoinAnUnencryptedCluster() throws Exception {
        other.renew(null);
        membership.start();
        await().atMost(LIMIT).until(() -> {
            other.renew(null);
            return refused.isDone();
        });
        assertThat(refused.get()).contains("10.0.0.1:7072", "neither authenticated nor encrypted", "Stop all nodes");
        assertThat(started).isNotDone();
    }

    @Test
    void theClusterAfterKilledUnencryptedNodesIsEncrypted() throws Exception {
        other.renew(null);
        TestDatabase.query(database.pool(), "UPDATE cluster_node SET seen = seen - interval '1 minute'");
        membership.start();
        Encryption encryption = started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(other.othersOrAdd(false, Credentials.generate())).extracting(NodeTable.Row::credentials)
                .containsExactly(encryption.credentials());
    }

    @Test
    @Tag("deep")
    void aCopyCreatesItsClusterDespiteReplicatedRowsAndRowsFromTheFuture() throws Exception {
        Credentials production = Credentials.generate();
        other.renew(production);
        new NodeTable(database.pool(), "10.0.0.3:7072").renew(production);
        TestDatabase.query(database.pool(),
                "UPDATE cluster_node SET seen = now() + interval '1 hour', instance = NULL");
        membership.start();
        await().atMost(LIMIT).until(() -> {
            TestDatabase.query(database.pool(),
                    "UPDATE cluster_node SET seen = now(), instance = 'production' WHERE address = '10.0.0.1:7072'");
            return other.all().stream().map(NodeTable.Row::address).toList().equals(List.of("10.0.0.2:7072"));
        });
        assertThat(other.all().getFirst().credentials()).isNotNull().isNotEqualTo(production);
    }

    @Test
    void theLargerClusterLoadsItsDocumentsAgainWhenTheOtherOneHasLeft() throws Exception {
        Credentials foreign = Credentials.generate();
        membership.joined();
        membership.start();
        await().atMost(LIMIT).until(() -> {
            other.renew(foreign);
            return membership.status().disagreeing().contains("10.0.0.1:7072");
        });
        assertThat(reloaded).isNotDone();
        other.remove();
        assertThat(reloaded.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aJoiningNodeUsesTheCredentialsOfTheCurrentCluster() throws Exception {
        Credentials first = Credentials.generate();
        Credentials second = Credentials.generate();
        other.renew(first);
        membership.start();
        Encryption encryption = started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(encryption.credentials()).isEqualTo(first);
        await().atMost(LIMIT).until(() -> {
            other.renew(second);
            return encryption.credentials().equals(second);
        });
    }
}
