package dev.thalweg.spring.internal.rows;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;

/** A PostgreSQL or MariaDB server with an empty database. */
public record DatabaseServer(String url, long pid, Closeable process) implements Closeable {
    public static DatabaseServer postgres() throws IOException {
        return postgres(Map.of());
    }

    public static DatabaseServer postgres(Map<String, String> settings) throws IOException {
        EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder().setPort(ChildProcess.freePort())
                .setPGStartupWait(Duration.ofMinutes(1));
        settings.forEach(builder::setServerConfig);
        EmbeddedPostgres server = builder.start();
        String url = server.getJdbcUrl("postgres", "postgres");
        String file = new JdbcTemplate(server.getPostgresDatabase())
                .queryForObject("select pg_read_file('postmaster.pid')", String.class);
        return new DatabaseServer(url, Long.parseLong(file.lines().findFirst().orElseThrow()), server);
    }

    public static DatabaseServer mariaDb(Path folder) throws IOException {
        String data = "--datadir=" + Files.createDirectories(folder.resolve("mariadb"));
        int port = ChildProcess.freePort();
        ChildProcess server = ProcessCommand.of(InstalledProgram.find("mariadbd"), "--no-defaults", data,
                "--user=" + System.getProperty("user.name"), "--skip-grant-tables", "--bind-address=127.0.0.1",
                "--port=" + port, "--socket=" + folder.resolve("socket"), "--innodb-log-file-size=8M")
                .log(folder.resolve("mariadb.log")).start();
        server.awaitPort(port);
        return new DatabaseServer(
                "jdbc:mariadb://127.0.0.1:" + port + "/clinic?user=root&createDatabaseIfNotExist=true",
                server.pid(), server::close);
    }

    /** Sends {@code STOP} or {@code CONT} to all its processes. */
    void signal(String name) throws IOException {
        String children = ProcessHandle.of(pid).orElseThrow().descendants().map(child -> " " + child.pid())
                .collect(Collectors.joining());
        // The process of a connection may have ended meanwhile.
        ProcessCommand.of("sh", "-c", "kill -" + name + " " + pid + children + " || true").run();
    }

    @Override
    public void close() throws IOException {
        signal("CONT");
        process.close();
    }
}
