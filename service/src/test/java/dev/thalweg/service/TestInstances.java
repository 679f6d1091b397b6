package dev.thalweg.service;

import static org.awaitility.Awaitility.await;

import dev.thalweg.service.internal.postgres.RestartableServer;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Two processes of {@link EmbeddedInstance} behind load balancers, with a PostgreSQL server of their own. */
final class TestInstances implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(3);

    /** An instance, which can be started again at the same addresses. */
    final class Instance {
        final int port = ChildProcess.freePort();
        final DatabaseRelay relay = new DatabaseRelay(() -> database.port());
        private final ProcessCommand command;
        ChildProcess process;

        Instance(String classPath, Path log) throws IOException {
            Files.deleteIfExists(log);
            command = ProcessCommand.java(List.of("--enable-native-access=ALL-UNNAMED", "-Xmx384m",
                    "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, EmbeddedInstance.class.getName(),
                    relay.url(), "" + port, "" + ChildProcess.freePort())).log(log).limit(PATIENCE);
            launch();
        }

        void launch() throws IOException {
            process = command.start();
        }

        boolean isUp() {
            String log = process.log();
            return process.isAlive() && log.lastIndexOf("health: up") > log.lastIndexOf("health: down");
        }

        /** Sends a signal such as STOP or CONT. */
        void signal(String name) throws IOException {
            ProcessCommand.of("kill", "-" + name, "" + process.pid()).run();
        }

        /** Sends new connections to the other instance. Open ones stay. */
        void avoid() {
            balancers.forEach(balancer -> balancer.avoid(port));
        }
    }

    final List<Instance> instances = new ArrayList<>();
    volatile RestartableServer database;
    private final List<Balancer> balancers = new ArrayList<>();
    private final Path folder;
    private int servers;

    /**
     * @param logs the folder for the logs of the instances
     * @param released the jar of the service of another release for the first instance, or null
     */
    TestInstances(Path folder, Path logs, @Nullable String released) throws IOException, SQLException {
        this.folder = folder;
        database = new RestartableServer(folder.resolve("server"));
        database.execute(EmbeddedInstance.TABLES);
        String own = System.getProperty("java.class.path");
        instances.add(new Instance(released == null ? own : released + File.pathSeparator + "target/test-classes",
                logs.resolve("first.log")));
        instances.add(new Instance(own, logs.resolve("second.log")));
        List<Integer> ports = instances.stream().map(instance -> instance.port).toList();
        balancers.add(new Balancer(ports));
        balancers.add(new Balancer(ports.reversed()));
    }

    /** Returns an address for each instance, which leads to the other one while that is not available. */
    List<String> balancers() {
        return balancers.stream().map(Balancer::address).toList();
    }

    String query(String sql) throws SQLException {
        return TestDatabase.query(TestDatabase.plain(database.settings()), sql);
    }

    /** Returns whether both instances are up, and running members of one cluster. */
    boolean areOneCluster() throws SQLException {
        return instances.stream().allMatch(Instance::isUp)
                && query("SELECT count(*) || ' ' || count(DISTINCT credentials) FROM thalweg.cluster_node"
                        + " WHERE seen > now() - interval '5 seconds'").equals("2 1");
    }

    /** Repairs the network, starts what has ended, and waits until clients can use both instances. */
    void repair() throws IOException {
        for (Instance instance : instances) {
            instance.relay.repair();
            if (!instance.process.isAlive()) {
                instance.launch();
            }
        }
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).ignoreExceptions().until(this::areOneCluster);
        instances.forEach(instance -> balancers.forEach(balancer -> balancer.include(instance.port)));
    }

    /** Connects the clients of each balancer to its preferred instance. */
    void rebalance() {
        for (int i = 0; i < balancers.size(); i++) {
            int other = instances.get(1 - i).port;
            balancers.get(i).exclude(other);
            balancers.get(i).include(other);
        }
    }

    /** Restarts the database, and returns a standby server that has every commit before it is confirmed. */
    RestartableServer synchronousStandby() throws IOException, SQLException {
        RestartableServer standby = database.standby(folder.resolve("server-" + ++servers));
        database.execute("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()");
        await().atMost(PATIENCE).until(() -> "sync streaming"
                .equals(query("SELECT sync_state || ' ' || state FROM pg_stat_replication")));
        return standby;
    }

    @Override
    public void close() throws IOException {
        for (Balancer balancer : balancers) {
            balancer.close();
        }
        for (Instance instance : instances) {
            instance.process.kill();
            instance.relay.close();
        }
        database.close();
    }
}
