package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.AutomaticSummaries;
import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.container.internal.summary.FallbackSummaries;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.internal.session.SummaryResult;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.storage.SummaryNode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service writes summaries from its replica, and compares those of clients with it. */
class ReplicaSummariesTest {
    private static final long HOUR = 3_600_000;
    private static final DocumentKey KEY = new DocumentKey(TestServer.TENANT, "lunch");
    private static final ChannelType<SharedCounter> FOREIGN = ChannelType.of("https://example.org/counter", "1",
            SharedCounter.TYPE::create, SharedCounter.TYPE::load);
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("text", SharedString.TYPE).object("foreign", FOREIGN).build();
    /* It would write a summary after each edit. */
    private static final AutomaticSummaries EAGER = new AutomaticSummaries(1, 1, 1, 0, 10);

    private final MemoryStore store = new MemoryStore();
    private final JvmPlatform machine = new JvmPlatform();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private ThalwegServer server;
    private volatile UnaryOperator<SummaryNode.Tree> fault = tree -> tree;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(1), store);
    }

    @AfterEach
    void stop() throws Exception {
        machine.close();
        server.close();
    }

    @Test
    void clientsNeitherWriteNorReadSummariesWhileTheServiceWritesThem() throws Exception {
        control().start(new SummaryControl.Times(HOUR, 40, HOUR));
        Container ada = create(services().withSummaries(new FallbackSummaries(EAGER)));
        requests.clear();
        for (int i = 0; i < 40; i++) {
            type(ada, "x");
        }
        until(() -> latest().sequenceNumber() > 0);

        assertThat(requests).doesNotContain("latestSummary", "load", "uploadSummary");
        assertThat(types(latest().sequenceNumber())).containsExactly(MessageType.JOIN, MessageType.SUMMARIZE,
                MessageType.SUMMARY_ACK,
                MessageType.LEAVE);
        assertThat(text(open())).isEqualTo("x".repeat(40));

        // A client's summary follows the service's, and the other way round.
        String own = latest().id();
        type(ada, "y");
        SummaryReport report = summarize();
        assertThat(latest().commit().parents()).containsExactly(own);
        edit(ada, () -> map(ada).set("dish", JsonValue.of("soup")));
        summarizeInService();
        assertThat(latest().commit().parents()).containsExactly(report.handle());
        Container ben = open();
        assertThat(text(ben)).isEqualTo("y" + "x".repeat(40));
        assertThat(join(machine.call(() -> map(ben).get("dish")))).isEqualTo(JsonValue.of("soup"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatAsksForSummariesGetsThemWhileTheServiceWritesItsOwn(boolean reserved) throws Exception {
        control().start(new SummaryControl.Times(HOUR, 1000, HOUR));
        control().reserve(document -> reserved);
        // The two elder clients leave the summaries to the service.
        create(services());
        type(open(services().withSummaries(FallbackSummaries.DEFAULT)), "a");
        Container cy = open(services().withSummaries(EAGER));
        List<String> acknowledged = new CopyOnWriteArrayList<>();
        join(machine.run(() -> cy.subscribe(event -> {
            if (event instanceof ContainerEvent.SummaryAcknowledged summary) {
                acknowledged.add(summary.handle());
            }
        })));
        type(cy, "brisket");
        until(() -> contents().contains("brisket") && acknowledged.contains(latest().id()));
    }

    @Test
    void clientsTakeOverWhenTheServiceCannotReadTheDocument() throws Exception {
        control().start(new SummaryControl.Times(HOUR, 1000, HOUR));
        Container ada = create(services().withSummaries(new FallbackSummaries(EAGER)));
        for (int i = 0; i < 100; i++) {
            edit(ada, () -> ada.object("foreign", FOREIGN).increment(1));
        }
        until(() -> latest().sequenceNumber() > 100);
        assertThat(requests).contains("uploadSummary");

        // With that summary, the service can continue until the structure is edited again.
        Container ben = open();
        join(machine.run(ada::dispose));
        type(ben, "x");
        summarizeInService();
        Container cy = open();
        assertThat(join(machine.call(() -> cy.object("foreign", FOREIGN).value()))).isEqualTo(100);
        assertThat(text(cy)).isEqualTo("x");
    }

    @Test
    void clientsTakeOverWhenTheServiceStopsWritingSummaries() throws Exception {
        control().start(new SummaryControl.Times(HOUR, 1000, HOUR));
        Container ada = create(services().withSummaries(new FallbackSummaries(EAGER)));
        type(ada, "x");
        control().stop();
        type(ada, "y");
        until(() -> latest().sequenceNumber() > 0);
        assertThat(requests).contains("uploadSummary");
    }

    @Test
    void theSummaryAfterTheLastClientHasLeftDropsErasedText() throws Exception {
        control().start(new SummaryControl.Times(1, 1000, HOUR));
        Container ada = create(services());
        type(ada, "salary, kept");
        edit(ada, () -> ada.object("text", SharedString.TYPE).removeText(0, 8));
        summarizeInService();

        join(machine.run(ada::dispose));
        until(() -> !contents().contains("salary"));
        assertThat(contents()).contains("kept");
    }

    @Test
    void aSummaryThatDoesNotLeadToTheContentOfTheReplicaIsRejected() throws Exception {
        Container ada = create(services());
        Handle photo = join(machine.<Handle>ask(outcome -> ada.uploadBlob(new byte[] {1}, outcome)));
        edit(ada, () -> map(ada).set("dish", JsonValue.of("soup")));
        edit(ada, () -> map(ada).set("photo", photo.toJson()));
        type(ada, "noon");
        String map = path(ada, "map");
        String text = path(ada, "text");
        String foreign = path(ada, "foreign");
        Map<String, UnaryOperator<SummaryNode.Tree>> faults = new LinkedHashMap<>();
        faults.put("cannot be read", tree -> replace(tree, "soup\"", "soup"));
        faults.put(map.substring(map.lastIndexOf('/')) + " differs", tree -> replace(tree, "soup", "stew"));
        faults.put(text.substring(text.lastIndexOf('/')) + " differs",
                tree -> with(tree, text, new SummaryNode.Handle("/" + text, false)));
        faults.put(foreign.substring(foreign.lastIndexOf('/')) + " is missing", tree -> with(tree, foreign, null));
        faults.put("/extra is no part",
                tree -> with(tree, map + "/../extra", new SummaryNode.Handle("/" + map, false)));
        faults.put(map.substring(map.lastIndexOf('/')) + " differs from",
                tree -> replace(tree, "types/map", "types/new"));
        faults.put("has no .metadata", tree -> with(tree, ".metadata", null));
        faults.put(".aliases differs", tree -> with(tree, ".aliases", null));
        faults.put(".blobs differs", tree -> with(tree, ".blobs", null));
        faults.put(".idCompressor is missing", tree -> with(tree, ".idCompressor", SummaryNode.Blob.of("7")));
        faults.put("gc lists parts", tree -> with(tree, "gc",
                new SummaryNode.Tree(Map.of("__deletedNodes", SummaryNode.Blob.of("[\"/A\"]")))));
        String first = latest().id();
        faults.forEach((reason, change) -> {
            fault = change;
            assertThatThrownBy(this::summarize, reason).hasMessageContaining("rejected").hasMessageContaining(reason);
        });
        assertThat(latest().id()).isEqualTo(first);

        fault = tree -> tree;
        assertThat(summarize().handle()).isEqualTo(latest().id());
        assertThat(text(open())).isEqualTo("noon");
    }

    @Test
    void editsThatFollowASummaryOfAClientDoNotMakeItDiffer() throws Exception {
        Container ada = create(services());
        type(ada, "noon");
        fault = tree -> {
            ada.object("text", SharedString.TYPE).insertText(0, "after");
            map(ada).set("card", ada.handle(ada.create(SharedString.TYPE)).toJson());
            ada.flush();
            return tree;
        };
        SummaryReport report = summarize();
        assertThat(types(report.sequenceNumber())).containsSubsequence(MessageType.OP, MessageType.SUMMARY_ACK);
        assertThat(text(open())).isEqualTo("afternoon");
    }

    @Test
    void onlyTheServiceWritesTheSummariesOfAReservedDocument() throws Exception {
        control().reserve(KEY::equals);
        Container ada = create(services());
        type(ada, "noon");
        fault = tree -> {
            ada.object("text", SharedString.TYPE).insertText(0, "after");
            ada.flush();
            return replace(tree, "noon", "dusk");
        };
        SummaryReport report = summarize();
        assertThat(latest().id()).isEqualTo(report.handle());
        assertThat(latest().sequenceNumber()).isEqualTo(report.sequenceNumber());
        assertThat(contents()).contains("noon").doesNotContain("dusk", "after");
        assertThat(text(open())).isEqualTo("afternoon");
    }

    @Test
    void aSummaryOfAReservedDocumentFailsIfTheServiceCannotReadIt() throws Exception {
        control().reserve(KEY::equals);
        Container ada = create(services());
        edit(ada, () -> ada.object("foreign", FOREIGN).increment(1));
        assertThatThrownBy(this::summarize).hasMessageContaining("rejected")
                .hasMessageContaining("https://example.org/counter");
        assertThat(latest().sequenceNumber()).isZero();
    }

    @Test
    void aDeletedDocumentDoesNotWaitForASummary() throws Exception {
        control().start(new SummaryControl.Times(1, 1000, HOUR));
        Container ada = create(services());
        edit(ada, () -> ada.object("foreign", FOREIGN).increment(1));
        join(machine.run(ada::dispose));
        until(() -> control().waiting().containsKey(KEY));

        store.delete(KEY);
        join(server.disconnect(KEY, "deleted"));
        assertThat(control().waiting()).isEmpty();
    }

    private SummaryControl control() {
        return server.replicas().summaries();
    }

    private Version latest() throws Exception {
        return Version.latest(store, KEY);
    }

    private List<MessageType> types(int after) throws Exception {
        List<MessageType> types = new ArrayList<>();
        for (LoggedMessage message : store.messages(KEY, after, Integer.MAX_VALUE, 100)) {
            types.add(message.read().type());
        }
        types.removeIf(MessageType.NOOP::equals);
        return types;
    }

    private String contents() {
        return join(machine.<DocumentService.StoredSummary>ask(
                outcome -> services().service().open("lunch").latestSummary(outcome))).tree().toString();
    }

    private void summarizeInService() throws Exception {
        String before = latest().id();
        assertThat(join(server.run(KEY, OpenDocument::summarize))).isInstanceOf(SummaryResult.Written.class);
        until(() -> !latest().id().equals(before));
    }

    private SummaryReport summarize() {
        return join(machine.<SummaryReport>ask(outcome -> Container.summarize(services(), "lunch", outcome)));
    }

    /* Its requests are recorded, and its summaries pass through `fault`. */
    private ContainerServices services() {
        ServiceFactory real = server.access(DocumentAccess.writer(TestServer.TENANT, "ada")).apply(machine.platform());
        ServiceFactory recorded = new ServiceFactory() {
            @Override
            public void create(String id, SummaryNode.Tree summary, Outcome<String> outcome) {
                real.create(id, summary, outcome);
            }

            @Override
            public DocumentService open(String id) {
                DocumentService document = real.open(id);
                return (DocumentService) Proxy.newProxyInstance(getClass().getClassLoader(),
                        new Class<?>[] {HistoryService.class}, (proxy, method, arguments) -> {
                            requests.add(method.getName());
                            if (method.getName().equals("uploadSummary")) {
                                arguments[0] = fault.apply((SummaryNode.Tree) arguments[0]);
                            }
                            return method.invoke(document, arguments);
                        });
            }
        };
        return new ContainerServices(recorded, machine.platform().timers(), machine.platform().ids(),
                ChannelTypes.of(SharedMap.TYPE, SharedString.TYPE, FOREIGN));
    }

    private Container create(ContainerServices services) {
        Container container = join(machine.call(() -> Container.create(services, SCHEMA)));
        join(machine.<String>ask(outcome -> container.attach("lunch", outcome)));
        until(() -> join(machine.call(container::connectionState)) == ConnectionState.CONNECTED);
        return container;
    }

    private Container open() {
        return open(services());
    }

    private Container open(ContainerServices services) {
        return join(machine.<Container>ask(outcome -> Container.load(services, "lunch", SCHEMA, outcome)));
    }

    private void edit(Container container, Runnable edit) {
        join(machine.run(edit));
        until(() -> !join(machine.call(container::dirty)));
    }

    private void type(Container container, String text) {
        edit(container, () -> container.object("text", SharedString.TYPE).insertText(0, text));
    }

    private String text(Container container) {
        return join(machine.call(() -> container.object("text", SharedString.TYPE).getText()));
    }

    private static SharedMap map(Container container) {
        return container.object("map", SharedMap.TYPE);
    }

    /* Returns the path of an initial object in a summary. */
    private String path(Container container, String key) {
        return join(machine.call(() -> container.path(container.initialObjects().get(key))))
                .replace("/", "/.channels/").substring(1);
    }

    private static SummaryNode.Tree replace(SummaryNode.Tree tree, String text, String replacement) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(tree.entries());
        entries.replaceAll((name, node) -> node instanceof SummaryNode.Tree folder ? replace(folder, text, replacement)
                : node instanceof SummaryNode.Blob blob ? SummaryNode.Blob.of(blob.text().replace(text, replacement))
                        : node);
        return new SummaryNode.Tree(entries);
    }

    /* Sets an entry, or removes it for null. */
    private static SummaryNode.Tree with(SummaryNode.Tree tree, String path, SummaryNode node) {
        String[] names = path.replaceAll("[^/]+/\\.\\./", "").split("/", 2);
        Map<String, SummaryNode> entries = new LinkedHashMap<>(tree.entries());
        entries.compute(names[0],
                (name, old) -> names.length == 1 ? node : with((SummaryNode.Tree) old, names[1], node));
        return new SummaryNode.Tree(entries);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2)).until(condition);
    }
}
