package dev.thalweg.service.internal.postgres;

import static org.awaitility.Awaitility.await;

import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A PostgreSQL server of its own, which can be stopped, killed and started again with the same data. */
public final class RestartableServer implements AutoCloseable {
    private final Path folder;
    private final int port;
    private EmbeddedPostgres running;

    public RestartableServer(Path folder) throws IOException {
        this.folder = folder;
        port = ChildProcess.freePort();
        start();
    }

    public PostgresSettings settings() {
        return TestDatabase.settings(port, "postgres");
    }

    void start() throws IOException {
        running = EmbeddedPostgres.builder().setDataDirectory(folder).setCleanDataDirectory(false).setPort(port)
                .setPGStartupWait(TestDatabase.START).start();
    }

    public int port() {
        return port;
    }

    /** Stops the server, and copies its files. */
    void stopAndCopy(Path copy) throws IOException {
        stop();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(folder.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Starts a standby server, which replicates this one from now on. */
    public RestartableServer standby(Path copy) throws IOException {
        stopAndCopy(copy);
        Files.writeString(copy.resolve("standby.signal"), "");
        Files.writeString(copy.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 port=" + port + " user=postgres application_name=standby'\n");
        start();
        return new RestartableServer(copy);
    }

    /** Waits until this standby server has everything that another one has written. */
    public void awaitReplicationOf(RestartableServer primary) throws SQLException {
        String position = TestDatabase.query(TestDatabase.plain(primary.settings()),
                "SELECT pg_current_wal_flush_lsn()");
        await().atMost(TestDatabase.START).until(() -> holds("pg_last_wal_replay_lsn() >= '" + position + "'"));
    }

    /** Makes this standby server lag behind: it receives nothing from now on. */
    public void stopReplication() throws SQLException {
        execute("ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()");
        await().atMost(TestDatabase.START).until(() -> holds("NOT EXISTS (SELECT FROM pg_stat_wal_receiver)"));
    }

    private boolean holds(String condition) throws SQLException {
        return "t".equals(TestDatabase.query(TestDatabase.plain(settings()), "SELECT " + condition));
    }

    /** Returns the settings for this server and its standby. */
    public PostgresSettings settingsWith(RestartableServer standby) {
        return new PostgresSettings("postgresql://127.0.0.1:" + port + ",127.0.0.1:" + standby.port + "/postgres",
                "postgres", null);
    }

    /** Sends a signal such as STOP or CONT to all its processes. */
    public void signal(String name) throws IOException, InterruptedException {
        String first = Files.readAllLines(folder.resolve("postmaster.pid")).getFirst();
        new ProcessBuilder("kill", "-" + name, first).start().waitFor();
        List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        ProcessHandle.of(Long.parseLong(first)).orElseThrow().children()
                .forEach(child -> command.add("" + child.pid()));
        new ProcessBuilder(command).start().waitFor();
    }

    public void stop() throws IOException {
        running.close();
    }

    /** Kills one of its processes, after which it ends all others and recovers from its log. */
    public void crash() throws SQLException {
        try (Connection connection = running.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet pid = statement.executeQuery("SELECT pg_backend_pid()")) {
            pid.next();
            ProcessHandle.of(pid.getLong(1)).orElseThrow().destroyForcibly();
        }
    }

    public void execute(String... statements) throws SQLException {
        try (Connection connection = running.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    @Override
    public void close() throws IOException {
        stop();
    }
}
