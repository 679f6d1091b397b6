package dev.thalweg.e2e.fluid;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentVersion;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.async.Futures;
import dev.thalweg.testkit.process.ContainerClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients on the JVM with a real service. The same tests run with Thalweg's and with Fluid's service. */
abstract class ClientContract {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ChannelTypes TYPES = ChannelTypes.of(SharedMap.TYPE, SharedCounter.TYPE, SharedPnCounter.TYPE,
            SharedOrMap.TALLY, SharedClaims.TYPE);
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("counter", SharedCounter.TYPE).object("votes", SharedPnCounter.TYPE)
            .object("stock", SharedOrMap.TALLY).object("seats", SharedClaims.TYPE).build();
    private static final Client BOT = new Client(ConnectionMode.WRITE, false, "summarizer", "test",
            ContainerServices.WRITER.user(), List.of());

    private final List<ContainerClient> clients = new ArrayList<>();

    /** Returns the port of the service on this machine. */
    abstract int port();

    @AfterEach
    void closeClients() {
        clients.forEach(ContainerClient::close);
    }

    @Test
    void concurrentClientsConverge() {
        ContainerClient ada = client("Ada");
        ContainerClient ben = client("Ben");
        Container hers = join(ada.createContainer(SCHEMA));
        join(ada.run(() -> {
            map(hers).set("title", JsonValue.of("before attaching"));
            counter(hers).increment(5);
        }));
        String id = join(ada.attach(hers));
        Container his = join(ben.getContainer(id, SCHEMA));
        assertThat(join(ben.call(() -> map(his).get("title")))).isEqualTo(JsonValue.of("before attaching"));
        assertThat(join(ben.call(() -> counter(his).value()))).isEqualTo(5);
        join(ada.connected(hers));
        join(ben.connected(his));
        List<String> won = new CopyOnWriteArrayList<>();
        var both = List.of(ada.run(() -> race(hers, "Ada", won)), ben.run(() -> race(his, "Ben", won)));
        both.forEach(Futures::join);
        settle(ada, hers, ben, his);
        assertThat(join(ada.call(() -> counter(hers).value()))).isEqualTo(5 + 2 * 50);
        assertThat(join(ada.call(() -> hers.object("votes", SharedPnCounter.TYPE).value()))).isEqualTo(2 * (50 - 25));
        assertThat(join(ada.call(() -> hers.object("stock", SharedOrMap.TALLY).count("apples")))).isEqualTo(100);
        assertThat(state(ada, hers)).isEqualTo(state(ben, his));
        assertThat(won).hasSize(2).containsAnyOf("Ada has it", "Ben has it");
        assertThat(won.stream().filter(it -> it.endsWith("has it"))).hasSize(1);
        assertThat(join(ada.call(() -> hers.audience().members()))).hasSize(2);
    }

    @Test
    void offlineEditsAreSentAfterReconnecting() {
        ContainerClient ada = client("Ada");
        ContainerClient ben = client("Ben");
        Container hers = join(ada.createContainer(SCHEMA));
        String id = join(ada.attach(hers));
        Container his = join(ben.getContainer(id, SCHEMA));
        join(ada.connected(hers));
        join(ben.connected(his));
        join(ada.run(hers::disconnect));
        join(ada.run(() -> edit(hers, "Ada")));
        join(ben.run(() -> edit(his, "Ben")));
        join(ben.saved(his));
        assertThat(join(ada.call(hers::dirty))).isTrue();
        assertThat(join(ada.call(() -> map(hers).has("Ben")))).isFalse();
        assertThat(join(ada.call(hers::connectionState))).isEqualTo(ConnectionState.DISCONNECTED);
        join(ada.run(hers::connect));
        settle(ada, hers, ben, his);
        assertThat(state(ada, hers)).isEqualTo(state(ben, his)).contains("\"Ada\"", "\"Ben\"");
    }

    @Test
    void repeatedDisconnectsNeitherLoseNorDuplicateOperations() throws IOException, InterruptedException {
        try (ResettingProxy link = new ResettingProxy(port())) {
            ContainerClient ada = client("Ada", link.url(), ContainerServices.WRITER);
            ContainerClient ben = client("Ben");
            Container hers = join(ada.createContainer(SCHEMA));
            String id = join(ada.attach(hers));
            Container his = join(ben.getContainer(id, SCHEMA));
            join(ada.connected(hers));
            join(ben.connected(his));
            int rounds = 200;
            for (int i = 0; i < rounds; i++) {
                int round = i;
                join(ada.run(() -> {
                    counter(hers).increment(1);
                    map(hers).set("k" + round % 7, JsonValue.of("Ada " + round));
                    hers.object("votes", SharedPnCounter.TYPE).update(round % 2 == 0 ? 3 : -2);
                }));
                join(ben.run(() -> {
                    counter(his).increment(1);
                    his.object("stock", SharedOrMap.TALLY).increment("pears", 1);
                }));
                if (i % 40 == 20) {
                    link.cut();
                    Thread.sleep(50);
                }
            }
            settle(ada, hers, ben, his);
            assertThat(join(ada.call(() -> counter(hers).value()))).isEqualTo(2L * rounds);
            assertThat(join(ada.call(() -> hers.object("votes", SharedPnCounter.TYPE).value()))).isEqualTo(rounds / 2);
            assertThat(join(ada.call(() -> hers.object("stock", SharedOrMap.TALLY).count("pears")))).isEqualTo(rounds);
            assertThat(state(ada, hers)).isEqualTo(state(ben, his));
        }
    }

    @Test
    void aNewClientLoadsTheSummaryOfABot() {
        ContainerClient ada = client("Ada");
        ContainerClient bot = client("bot", url(), BOT);
        Container hers = join(ada.createContainer(SCHEMA));
        String id = join(ada.attach(hers));
        join(ada.connected(hers));
        join(ada.run(() -> edit(hers, "Ada")));
        join(ada.saved(hers));
        Container summarizing = join(bot.getContainer(id, SCHEMA));
        join(bot.connected(summarizing));
        SummaryReport report = join(bot.summarize(summarizing));
        assertThat(report.handle()).matches("[0-9a-f]{40}");
        join(ada.run(() -> map(hers).set("after", JsonValue.of(1))));
        join(ada.saved(hers));
        await().atMost(PATIENCE).until(() -> join(bot.call(() -> map(summarizing).has("after"))));
        SummaryReport second = join(bot.summarize(summarizing));
        assertThat(second.handle()).isNotEqualTo(report.handle());
        ContainerClient cleo = client("Cleo");
        Container hers2 = join(cleo.getContainer(id, SCHEMA));
        join(cleo.connected(hers2));
        assertThat(state(cleo, hers2)).isEqualTo(state(ada, hers)).contains("after");
    }

    @Test
    void earlierVersionsCanBeReadAndCopied() {
        try (ThalwegClient ada = documents("Ada", ContainerServices.WRITER);
                ThalwegClient ben = documents("Ben", ContainerServices.WRITER);
                ThalwegClient bot = documents("bot", BOT)) {
            DocumentType<Container> type = DocumentType.of(SCHEMA);
            SharedDocument<Container> plan = join(ada.create(type, first -> counter(first).increment(5)));
            plan.edit(now -> edit(now, "Ada"));
            join(plan.synced());
            SharedDocument<Container> summarizing = join(bot.openExisting(plan.id(), type));
            await().atMost(PATIENCE).until(() -> summarizing.connectionState() == ConnectionState.CONNECTED);
            SummaryReport report = join(summarizing.<SummaryReport>ask(Container::summarize));
            plan.edit(now -> counter(now).increment(100));
            join(plan.synced());

            List<DocumentVersion> versions = join(ada.versions(plan.id()));
            assertThat(versions).hasSize(2).extracting(DocumentVersion::id).first().isEqualTo(report.handle());
            assertThat(versions).extracting(DocumentVersion::time).doesNotContainNull();
            assertThat(versions.get(0).sequenceNumber()).isPositive();
            assertThat(versions.get(1).sequenceNumber()).isZero();
            assertThat(value(join(ada.openVersion(plan.id(), versions.get(1).id(), type)))).isEqualTo(5);
            assertThat(value(join(ada.openVersion(plan.id(), report.handle(), type)))).isEqualTo(15);

            SharedDocument<Container> copy = join(ada.openExisting(join(ada.copy(plan.id(), report.handle())), type));
            copy.edit(now -> edit(now, "Ada"));
            join(copy.synced());
            assertThat(value(join(ben.openExisting(copy.id(), type)))).isEqualTo(25);
            assertThat(value(plan)).isEqualTo(115);
        }
    }

    private static long value(SharedDocument<Container> document) {
        return document.read(now -> counter(now).value());
    }

    @Test
    void signalsReachOtherClients() {
        ContainerClient ada = client("Ada");
        ContainerClient ben = client("Ben");
        Container hers = join(ada.createContainer(SCHEMA));
        Container his = join(ben.getContainer(join(ada.attach(hers)), SCHEMA));
        join(ada.connected(hers));
        join(ben.connected(his));
        List<String> heard = new CopyOnWriteArrayList<>();
        join(ben.run(() -> {
            var unused = his.subscribe(event -> {
                if (event instanceof ContainerEvent.SignalReceived signal) {
                    heard.add(signal.type() + " " + signal.content().toJson() + " " + signal.local());
                }
            });
        }));
        join(ada.run(() -> hers.signal("cursor", JsonValue.of(7))));
        await().atMost(PATIENCE).until(() -> heard.contains("cursor 7 false"));
    }

    @Test
    void aMissingDocumentFailsWith404() {
        assertThatThrownBy(() -> join(client("Ada").getContainer("no-such-document", SCHEMA)))
                .hasRootCauseInstanceOf(ServiceException.class)
                .satisfies(error -> assertThat(((ServiceException) root(error)).failure().code()).isEqualTo(404));
    }

    private static void race(Container container, String who, List<String> won) {
        for (int i = 0; i < 50; i++) {
            counter(container).increment(1);
            map(container).set("same", JsonValue.of(who + i));
            container.object("votes", SharedPnCounter.TYPE).update(i % 2 == 0 ? 2 : -1);
            container.object("stock", SharedOrMap.TALLY).increment("apples", 1);
        }
        container.object("seats", SharedClaims.TYPE).claim("window", JsonValue.of(who),
                outcome -> won.add(who + (holds(container, who) ? " has it" : " has it not")));
    }

    private static boolean holds(Container container, String who) {
        return JsonValue.of(who).equals(container.object("seats", SharedClaims.TYPE).holder("window"));
    }

    private static void edit(Container container, String who) {
        map(container).set(who, JsonValue.of("was here"));
        map(container).set("last", JsonValue.of(who));
        counter(container).increment(10);
        container.object("stock", SharedOrMap.TALLY).increment(who, 2);
        container.object("votes", SharedPnCounter.TYPE).update(-4);
    }

    private static SharedMap map(Container container) {
        return container.object("map", SharedMap.TYPE);
    }

    private static SharedCounter counter(Container container) {
        return container.object("counter", SharedCounter.TYPE);
    }

    /** Waits until both clients have sent and received everything. */
    private static void settle(ContainerClient one, Container first, ContainerClient two, Container second) {
        join(one.connected(first));
        join(two.connected(second));
        join(one.saved(first));
        join(two.saved(second));
        await().atMost(PATIENCE).until(() -> state(one, first).equals(state(two, second)));
    }

    /** Returns the visible state of all structures. */
    private static String state(ContainerClient client, Container container) {
        return join(client.call(() -> {
            StringBuilder text = new StringBuilder();
            map(container).keys().stream().sorted()
                    .forEach(key -> text.append('"').append(key).append("\": ").append(map(container).get(key))
                            .append('\n'));
            SharedOrMap stock = container.object("stock", SharedOrMap.TALLY);
            stock.keys().stream().sorted()
                    .forEach(key -> text.append(key).append(": ").append(stock.count(key)).append('\n'));
            return text.append(counter(container).value()).append(' ')
                    .append(container.object("votes", SharedPnCounter.TYPE).value()).append(' ')
                    .append(container.object("seats", SharedClaims.TYPE).holder("window")).toString();
        }));
    }

    private static Throwable root(Throwable error) {
        return error.getCause() == null ? error : root(error.getCause());
    }

    private String url() {
        return "http://127.0.0.1:" + port();
    }

    private ThalwegClient documents(String name, Client kind) {
        return ThalwegClient.at(ServiceEndpoint.at(url(), ServiceEndpoint.DEVELOPMENT_TENANT),
                new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, name), TYPES, kind);
    }

    private ContainerClient client(String name) {
        return client(name, url(), ContainerServices.WRITER);
    }

    private ContainerClient client(String name, String url, Client kind) {
        JvmPlatform machine = new JvmPlatform();
        ContainerClient client = new ContainerClient(machine::ask, machine::close,
                ContainerClient.services(machine.platform(),
                        url, new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, name), TYPES)
                        .withClient(kind));
        clients.add(client);
        return client;
    }
}
