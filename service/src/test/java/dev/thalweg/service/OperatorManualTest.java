package dev.thalweg.service;

import static dev.thalweg.service.Operator.block;
import static dev.thalweg.service.Operator.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the pages in {@code docs/operating}, with their own commands and configurations. */
@Tag("processes")
class OperatorManualTest {
    private static final String RUNNING = "operating/running.md";
    private static final String STORAGE = "operating/storage.md";
    private static final String DEPLOYMENT = "operating/deployment.md";
    private static final String CLUSTERS = "operating/clusters.md";
    private static final DocumentType<SharedCounter> VOTES = DocumentType
            .of(parts -> parts.object("votes", SharedCounter.TYPE));
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private Operator operator;
    private int port;

    @BeforeEach
    void prepare(@TempDir Path folder) throws Exception {
        operator = new Operator(folder);
        port = ChildProcess.freePort();
        operator.replace("127.0.0.1:7070", "127.0.0.1:" + port);
        operator.environment.put("THALWEG_METRICS", "off");
    }

    @AfterEach
    void stop() {
        operator.close();
    }

    @Test
    void theFirstCommandsServeNoDevelopmentTenant() throws Exception {
        operator.environment.put("THALWEG_PORT", "" + port);
        String token = new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "anyone")
                .sign(ServiceEndpoint.DEVELOPMENT_TENANT, "plan");
        for (String command : List.of("--no-development-tenant", "THALWEG_ADMINISTRATOR_KEY")) {
            ChildProcess service = operator.start(block(RUNNING, command));
            service.awaitLine("http://");
            await().atMost(LIMIT).until(() -> service.log().contains("/console/#code="));
            assertThat(operator.run("curl -s -H 'Authorization: Bearer " + token
                    + "' http://127.0.0.1:7070/documents/tinylicious/plan")).containsIgnoringCase("unknown tenant");
            assertThat(service.terminate()).isEqualTo(143);
        }
    }

    @Test
    @Tag("deep")
    void connectionsAreEncryptedWithAndWithoutAProxy() throws Exception {
        operator.createCertificate();
        int encrypted = ChildProcess.freePort();
        String settings = Files.readString(Path.of("deployment/thalweg.conf"));
        String health = "curl -sS --cacert /etc/thalweg/cert.pem https://127.0.0.1:%d/health";
        operator.replace("listen 443", "listen 127.0.0.1:" + encrypted);
        operator.replace("host = 0.0.0.0\nport = 443", "host = 127.0.0.1\nport = " + port);

        operator.write("thalweg.conf", settings + "port = " + port);
        ChildProcess service = operator.start("exec thalweg --config thalweg.conf");
        service.awaitLine("http://");
        operator.startProxy(block(DEPLOYMENT, "proxy_pass"), encrypted);
        assertThat(operator.run(health.formatted(encrypted))).contains("\"status\":\"ok\"");
        service.terminate();

        operator.write("thalweg.conf", settings.replace("proxies = 1\n", block(DEPLOYMENT, "tls-key")));
        operator.start("exec thalweg --config thalweg.conf").awaitLine("https://");
        assertThat(operator.run(health.formatted(port))).contains("\"status\":\"ok\"");
    }

    @Test
    void theCommandsForAFolderWork() throws Exception {
        ChildProcess service = operator.start("exec thalweg --port " + port + " --tenant acme:SECRET");
        service.awaitLine("http://");
        try (ThalwegClient client = client(port, new InsecureTokenProvider("SECRET", "ada"))) {
            SharedDocument<SharedCounter> plan = get(client.open("plan", VOTES));
            plan.edit(votes -> votes.increment(5));
            get(plan.synced());
            get(client.open("draft", VOTES));
            operator.run(inTable("backup thalweg-data") + inTable("verify"));
        }
        service.terminate();
        operator.run(inTable("restore") + inTable("export thalweg-data acme/plan plan.json`") + inTable("import")
                + inTable("delete"));
        for (String document : List.of("thalweg-data acme/plan-of-may", "new-data acme/plan")) {
            assertThat(operator.run("rm plan.json\n" + inTable("export thalweg-data acme/plan plan.json --values")
                    .replace("thalweg-data acme/plan", document) + "cat plan.json")).containsPattern("\"votes\": ?5");
        }
    }

    @Test
    @Tag("deep")
    void usersOfAClusterContinueAfterItsDatabaseWasDestroyedAndRestored() throws Exception {
        URI server = URI.create(TestDatabase.create().url().substring("jdbc:".length()));
        String postgres = "jdbc:postgresql://" + server.getAuthority();
        operator.replace("db.example.org", server.getAuthority());
        String createDatabase = block("operating/postgresql.md", "CREATE DATABASE");
        sql(postgres + "/postgres", createDatabase);
        List<Integer> ports = configureNodes();
        List<ChildProcess> nodes = startNodes();
        startLoadBalancer(ports);
        String url = "http://127.0.0.1:" + port;
        createTenantAndOwner();
        // The other nodes know a new tenant at once.
        for (int node : ports) {
            try (ThalwegClient client = client(node, login(url))) {
                get(client.open("first", VOTES));
            }
        }

        try (ThalwegClient ada = client(port, login(url)); ThalwegClient phone = client(ports.get(1), login(url))) {
            SharedDocument<SharedCounter> plan = get(ada.open("plan", VOTES));
            SharedDocument<SharedCounter> onPhone = get(phone.open("plan", VOTES));
            SharedDocument<RichText> notes = get(ada.openText("notes"));
            plan.edit(votes -> votes.increment(1000_000));
            get(plan.synced());

            sql(postgres + "/thalweg", block(STORAGE, "CREATE ROLE"));
            ChildProcess backup = operator.start("export THALWEG_DATABASE_USER=backup\n"
                    + line(STORAGE, "backup postgresql:"));
            StringBuilder typed = new StringBuilder();
            do {
                plan.edit(votes -> votes.increment(1));
                notes.edit(text -> text.insert(0, "x"));
                typed.append('x');
                get(plan.synced());
                get(notes.synced());
            } while (backup.isAlive() && typed.length() < 500);
            assertThat(backup.awaitExit()).as(backup.log()).isZero();
            plan.edit(votes -> votes.increment(1));
            notes.edit(text -> text.insert(0, "after the backup "));
            get(plan.synced());
            get(notes.synced());

            nodes.forEach(ChildProcess::kill);
            sql(postgres + "/postgres", "DROP DATABASE thalweg WITH (FORCE);" + createDatabase.split(";\n", -1)[1]);
            operator.run("export THALWEG_DATABASE_USER=thalweg_service\n"
                    + line(STORAGE, "restore /backup/thalweg postgresql:"));
            List<SharedCounter> lost = new CopyOnWriteArrayList<>();
            plan.onHistoryLost(lost::add);
            startNodes();

            await().atMost(LIMIT).until(() -> !lost.isEmpty());
            plan.edit(votes -> votes.increment(2000_000));
            get(plan.synced());
            long total = plan.read(SharedCounter::value);
            assertThat(total).isBetween(3000_000L, 3000_000L + typed.length());
            await().atMost(LIMIT).until(() -> onPhone.read(SharedCounter::value) == total);
            try (ThalwegClient laptop = client(ports.get(2), login(url))) {
                SharedDocument<SharedCounter> opened = get(laptop.openExisting("plan", VOTES));
                SharedDocument<RichText> text = get(laptop.openText("notes"));
                await().atMost(LIMIT).until(() -> opened.read(SharedCounter::value) == total
                        && text.read(RichText::text).equals("after the backup " + typed));
            }
        }
    }

    /** Writes the settings of three nodes, and returns their ports. */
    private List<Integer> configureNodes() throws Exception {
        List<Integer> ports = new ArrayList<>();
        // Ten times as long, because no node is to be removed here.
        String times = block(CLUSTERS, "cluster-stable-time").replace("\n", "0\n");
        for (int node = 0; node < 3; node++) {
            ports.add(ChildProcess.freePort());
            operator.write(node + ".conf", block(CLUSTERS, "cluster = ")
                    .replace("10.0.0.1:7072", "127.0.0.1:" + ChildProcess.freePort()).replace("10.0.0.1", "127.0.0.1")
                    + times + "port = " + ports.get(node));
        }
        return ports;
    }

    private List<ChildProcess> startNodes() throws Exception {
        List<ChildProcess> nodes = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            nodes.add(operator.start("exec thalweg --config " + node + ".conf"));
        }
        nodes.forEach(node -> node.awaitLine("http://"));
        return nodes;
    }

    private void startLoadBalancer(List<Integer> ports) throws Exception {
        for (int node = 0; node < 3; node++) {
            operator.replace("10.0.0." + (node + 1) + ":7070", "127.0.0.1:" + ports.get(node));
        }
        // The clients of this test do not know its certificate.
        operator.replace("listen 443 ssl", "listen 127.0.0.1:" + port);
        operator.createCertificate();
        operator.startProxy(block(CLUSTERS, "upstream")
                + block(DEPLOYMENT, "proxy_pass").replace("http://127.0.0.1:7070", "http://thalweg"), port);
    }

    private void createTenantAndOwner() throws Exception {
        operator.replace("localhost:7070", "127.0.0.1:" + port);
        String start = line("accounts.md", "api=") + "\n" + line("accounts.md", "as()")
                + "\nKEY='" + line(CLUSTERS, "administrator-key").split(" = ", -1)[1] + "'\n";
        JsonObject user = (JsonObject) JsonValue.parse(operator.run(start + line("accounts.md", "$api/users")));
        assertThat(operator.run(start + line("accounts.md", "$api/tenants -d").replace("ID", user.string("id"))))
                .contains("\"acme\"");
    }

    private static TokenProvider login(String url) throws Exception {
        return get(SessionTokenProvider.login(url, "ada@example.org", "correct horse"));
    }

    private static ThalwegClient client(int port, TokenProvider tokens) {
        return ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, "acme"), tokens);
    }

    /** Returns the first command in the tables about storage that begins with a text. */
    private static String inTable(String start) throws Exception {
        return Pattern.compile("\\| `(?=thalweg " + Pattern.quote(start) + ")([^`]+)`").matcher(Operator.page(STORAGE))
                .results().findFirst().orElseThrow().group(1) + "\n";
    }

    private static void sql(String url, String statements) throws Exception {
        try (Connection connection = DriverManager.getConnection(url, "postgres", "");
                Statement statement = connection.createStatement()) {
            for (String each : statements.strip().split(";")) {
                statement.execute(each);
            }
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
